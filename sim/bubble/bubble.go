// Package bubble runs a function in virtual time. The function and all goroutines that it starts
// are a bubble: they share a fake clock. When all of them wait, the clock jumps to the next timer.
// So thirteen seconds of Raft take a few milliseconds.
// This package serves the parley command. Other programs play a scenario with
// [github.com/parley-sim/parley/sim].
//
// The package uses testing/synctest, which is made for tests but also works in an ordinary program.
// The rules for code in a bubble:
//
//   - Create channels, timers and contexts with a deadline inside the bubble, and use them only
//     there.
//   - Do not wait for anything outside. A goroutine that blocks in a system call, or on a channel
//     from outside, stops the clock until it continues.
//   - Do not sleep while you hold a sync.Mutex. If another goroutine waits for this mutex, the
//     clock stops for ever.
//   - Two goroutines that give each other work without any delay stop the clock for ever. Then
//     [Run] returns an error: see Options.Watchdog.
//   - If timers fire in the same nanosecond, their order can change from run to run. Use different
//     delays.
//
// # Limits
//
// A panic in a goroutine that the function started ends the process, as in any Go program. If [Run]
// returns an error, goroutines of the bubble can remain, since Go cannot end them. They use memory,
// and can use the processor. If a bubble may fail, run it in a worker process (see [ChildEnv]).
package bubble

import (
	"errors"
	"fmt"
	"math/rand"
	"runtime"
	"runtime/debug"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node/support/textfile"
)

// DefaultWatchdog is the real time without progress after which Run gives up by default.
const DefaultWatchdog = 60 * time.Second

// DefaultLinger is how long Run waits by default, in virtual time, for goroutines that still run
// after the function has returned. It is longer than the waits of hashicorp/raft with its default
// settings (a leadership transfer: 1 s; the longest pause before a replication is tried again:
// 10.24 s). Only the pause between snapshots is longer, but a shutdown ends this pause.
const DefaultLinger = 15 * time.Second

// Options configure a bubble. The zero value is usable. In the comments of the fields, f is the
// function that runs in the bubble: see [Run].
type Options struct {
	// Seed is the seed of the global math/rand source, which hashicorp/raft uses for its timeouts.
	// It works only after [EnableSeed].
	Seed int64

	// Deterministic gives the bubble the process to itself: such bubbles wait for each other, so no
	// other one draws from the seeded source. While f runs, the process uses one processor, and
	// collects garbage only if it needs more memory than MemoryLimit, which is faster. The order of
	// the goroutines of one instant is still Go's choice: package sim gives them turns. Afterwards,
	// the source gets a random seed.
	Deterministic bool

	// MemoryLimit is a number of bytes. A deterministic bubble collects garbage only if the process
	// uses more memory than this. If the memory in use then comes near it, the limit rises. Zero
	// means 1 GiB, or GOMEMLIMIT if that is less.
	MemoryLimit int64

	// Watchdog is the real time without progress after which Run returns an error. If the computer
	// sleeps, this pause counts as only a sixtieth of Watchdog, however long it is. Zero means
	// DefaultWatchdog, and a negative value means never.
	Watchdog time.Duration

	// Alive is a counter that f increases when it makes progress. If Alive is nil, Watchdog limits
	// the real time of the whole bubble.
	Alive *atomic.Uint64

	// Linger is the longest virtual time for which Run waits, after f has returned, until all other
	// goroutines have ended. Zero means DefaultLinger, and a negative value means no wait.
	Linger time.Duration
}

// alone is held by the deterministic bubble that runs. A second one would take the settings of the
// first for those of the process, and restore them for good.
var alone sync.Mutex

// Run runs f in a new bubble and waits until f and all goroutines that it started have ended. The
// fake clock starts at midnight UTC, 2000-01-01. Run must not be called inside a bubble. It returns
// an error if f panics, if the bubble makes no progress, if goroutines of f do not end, or if the
// race detector reports a race.
func Run(opts Options, f func()) error {
	if opts.Deterministic {
		alone.Lock()
		defer alone.Unlock()
		defer forgetSeed()
		defer setDeterministic(opts.MemoryLimit)()
	}
	//lint:ignore SA1019 rand.Seed is deprecated, but hashicorp/raft uses the global source
	rand.Seed(opts.Seed)

	ended := make(chan error, 1)
	go runSynctest(opts.Linger, f, ended)

	timeout := opts.Watchdog
	if timeout == 0 {
		timeout = DefaultWatchdog
	}
	if timeout < 0 {
		return <-ended
	}
	ticker := time.NewTicker(timeout / watchdogTicks)
	defer ticker.Stop()
	for last, idle := uint64(0), 0; idle < watchdogTicks; idle++ {
		select {
		case err := <-ended:
			return err
		case <-ticker.C:
		}
		if opts.Alive != nil && opts.Alive.Load() != last {
			last, idle = opts.Alive.Load(), 0
		}
	}
	return fmt.Errorf("no progress for %v of real time. This computer may be too busy; close other programs, and try again\n\n%s",
		textfile.Duration(timeout), goroutines())
}

// watchdogTicks is how often Run checks for progress during the time in Options.Watchdog. If the
// computer sleeps, or is too busy to run this process, the whole pause counts as only one check.
const watchdogTicks = 60

// Wait returns when every other goroutine of the bubble waits for a timer or for another goroutine:
// all that could happen at this instant of virtual time has happened. Only one goroutine of a
// bubble may call it at a time.
func Wait() { synctest.Wait() }

// runSynctest runs f under synctest. Then it sends an error or nil to the channel in the parameter
// "ended". The parameter "linger" is Options.Linger.
func runSynctest(linger time.Duration, f func(), ended chan<- error) {
	if linger == 0 {
		linger = DefaultLinger
	}
	var failed error            // error of f
	var returned, finished bool // f has returned; synctest has returned without a panic
	defer func() {
		// guard catches the panics of f, so a panic that arrives here is from synctest.
		reason := recover()
		switch {
		case failed != nil:
			ended <- failed // the other errors follow from this one
		case finished:
			ended <- nil
		case reason == nil:
			// synctest.Test called FailNow. Only the race detector can have failed this testing.T.
			ended <- errors.New("bubble: the race detector found a data race")
		case returned:
			ended <- fmt.Errorf("bubble: %v after the function has returned, some goroutines have not ended (%v)\n\n%s", linger, reason, goroutines())
		default:
			ended <- fmt.Errorf("bubble: deadlock (%v)\n\n%s", reason, goroutines())
		}
	}()
	synctest.Test(new(testing.T), func(*testing.T) {
		// f runs on another goroutine. If f called runtime.Goexit on this goroutine, package
		// testing would panic.
		done := make(chan error)
		go guard(f, done)
		failed = <-done
		returned = true
		if failed == nil && linger > 0 {
			time.Sleep(linger)
		}
	})
	finished = true
}

// guard runs f. Then it sends an error or nil to the channel in the parameter "done". A panic of f
// becomes an error.
func guard(f func(), done chan<- error) {
	result := errors.New("bubble: the function called runtime.Goexit")
	defer func() {
		if value := recover(); value != nil {
			result = fmt.Errorf("bubble: panic: %v\n\n%s", value, debug.Stack())
		}
		done <- result
	}()
	f()
	result = nil
}

// garbageLimit is a number of bytes. If the process uses more memory than this, garbage is
// collected before a deterministic bubble starts. Many short runs are faster if they use the same
// memory again, since it is in the processor's cache.
const garbageLimit = 16 << 20

// setDeterministic gives the process one processor, and pauses garbage collection. It
// returns a function that restores them.
func setDeterministic(memoryLimit int64) (restore func()) {
	if memoryLimit == 0 {
		memoryLimit = min(1<<30, debug.SetMemoryLimit(-1)) // a negative number only asks
	}
	procs := runtime.GOMAXPROCS(1)    // first: otherwise the next calls wake a second thread, and the run keeps changing processors
	percent := debug.SetGCPercent(-1) // before SetMemoryLimit, which would otherwise give memory back to the system
	limit := debug.SetMemoryLimit(memoryLimit)
	var memory runtime.MemStats
	if runtime.ReadMemStats(&memory); memory.HeapAlloc > garbageLimit {
		collectGarbage()
	}
	stop := raiseLimitAsNeeded(memoryLimit)
	return func() {
		stop()
		debug.SetMemoryLimit(limit)
		debug.SetGCPercent(percent)
		runtime.GOMAXPROCS(procs)
	}
}

// collectGarbage collects garbage. Go then also measures the stacks of all goroutines, and gives
// new goroutines a stack of the average size. Before a run, the stacks are small. The variable
// large makes their average greater. Otherwise the stacks would have to grow again and again during
// the run, which takes a tenth of its time.
func collectGarbage() {
	var large [120 << 10]byte
	runtime.GC()
	runtime.KeepAlive(&large)
}

// goroutines returns the stacks of all goroutines, at most one megabyte.
func goroutines() []byte {
	dump := make([]byte, 1<<20)
	return dump[:runtime.Stack(dump, true)]
}
