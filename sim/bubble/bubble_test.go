package bubble_test

import (
	"context"
	"errors"
	"math/rand"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/parley-sim/parley/sim/bubble"
)

func TestRunUsesVirtualTime(t *testing.T) {
	var elapsed time.Duration
	if err := bubble.Run(bubble.Options{}, func() {
		began := time.Now()
		time.Sleep(24 * time.Hour)
		elapsed = time.Since(began)
	}); err != nil {
		t.Fatal(err)
	}
	if elapsed != 24*time.Hour {
		t.Errorf("a pause of 24h took %v of virtual time", elapsed)
	}
}

func TestWaitRunsOtherGoroutines(t *testing.T) {
	done := false
	err := bubble.Run(bubble.Options{}, func() {
		go func() { done = true }()
		bubble.Wait()
		if !done {
			t.Error("Wait returned before the other goroutine had run")
		}
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestSeedRepeatsRandomNumbers(t *testing.T) {
	random := func(seed int64) (n int64) {
		if err := bubble.Run(bubble.Options{Seed: seed}, func() { n = rand.Int63() }); err != nil {
			t.Fatal(err)
		}
		return n
	}
	if a, b := random(7), random(7); a != b {
		t.Errorf("seed 7 gave the random number %d, then %d; want the same number twice", a, b)
	}
	if a, b := random(7), random(8); a == b {
		t.Errorf("seeds 7 and 8 both gave the random number %d; want different numbers", a)
	}
}

func TestPanicBecomesError(t *testing.T) {
	cause := errors.New("the cause")
	err := bubble.Run(bubble.Options{}, func() {
		go func() { time.Sleep(time.Hour) }() // still runs after the panic; the error must be about the panic, not about this goroutine
		panic(cause)
	})
	if err == nil || !strings.Contains(err.Error(), "panic: the cause") || !strings.Contains(err.Error(), "TestPanicBecomesError") {
		t.Fatalf("want an error with the cause and the stack of the panic, got: %v", err)
	}
}

func TestGoexitBecomesError(t *testing.T) {
	if err := bubble.Run(bubble.Options{}, runtime.Goexit); err == nil || !strings.Contains(err.Error(), "Goexit") {
		t.Fatalf("want an error about Goexit, got: %v", err)
	}
}

func TestDeadlockBecomesError(t *testing.T) {
	err := bubble.Run(bubble.Options{}, func() { <-make(chan int) })
	if err == nil || !strings.Contains(err.Error(), "deadlock") {
		t.Fatalf("want an error about a deadlock, got: %v", err)
	}
	if !strings.Contains(err.Error(), "TestDeadlockBecomesError") {
		t.Errorf("the error does not name the function that waits:\n%v", err)
	}
}

func TestLeakBecomesError(t *testing.T) {
	err := bubble.Run(bubble.Options{}, func() {
		never := make(chan int)
		go func() { <-never }()
	})
	if err == nil || !strings.Contains(err.Error(), "goroutines have not ended") {
		t.Fatalf("want an error about goroutines that have not ended, got: %v", err)
	}
}

func TestRunWaitsForGoroutines(t *testing.T) {
	ended := false
	if err := bubble.Run(bubble.Options{}, func() {
		go func() {
			time.Sleep(bubble.DefaultLinger - 1)
			ended = true
		}()
	}); err != nil {
		t.Fatal(err)
	}
	if !ended {
		t.Error("Run returned before the goroutine had ended")
	}
}

func TestWatchdogEndsLivelock(t *testing.T) {
	// When the test ends, cancel also ends the goroutines of the livelock. Otherwise they would use
	// the processor during the next tests.
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	for _, deterministic := range []bool{false, true} {
		opts := bubble.Options{Watchdog: 50 * time.Millisecond, Deterministic: deterministic}
		err := bubble.Run(opts, func() {
			ping, pong := make(chan int), make(chan int)
			go func() {
				for n := range ping {
					pong <- n
				}
			}()
			for ctx.Err() == nil {
				ping <- 1
				<-pong
			}
			close(ping)
		})
		if err == nil || !strings.Contains(err.Error(), "no progress") {
			t.Fatalf("with Deterministic %t: want an error with \"no progress\", got: %v", deterministic, err)
		}
	}
}

// TestWatchdogAllowsProgress checks that a bubble may run longer than Options.Watchdog if it makes
// progress.
func TestWatchdogAllowsProgress(t *testing.T) {
	const watchdog = 250 * time.Millisecond
	var alive atomic.Uint64
	over := make(chan struct{})
	time.AfterFunc(3*watchdog, func() { close(over) })
	err := bubble.Run(bubble.Options{Watchdog: watchdog, Alive: &alive}, func() {
		for {
			select {
			case <-over:
				return
			default:
				alive.Add(1)
				runtime.Gosched()
			}
		}
	})
	if err != nil {
		t.Fatal(err)
	}
}

func TestDeterministicRestoresSettings(t *testing.T) {
	procs := runtime.GOMAXPROCS(0)
	percent := debug.SetGCPercent(83)
	defer debug.SetGCPercent(percent)
	if err := bubble.Run(bubble.Options{Deterministic: true}, func() {
		if n := runtime.GOMAXPROCS(0); n != 1 {
			t.Errorf("GOMAXPROCS is %d in the bubble, want 1", n)
		}
	}); err != nil {
		t.Fatal(err)
	}
	if n := runtime.GOMAXPROCS(0); n != procs {
		t.Errorf("GOMAXPROCS is %d after the bubble, want %d as before", n, procs)
	}
	if p := debug.SetGCPercent(83); p != 83 {
		t.Errorf("the percentage of the garbage collector is %d after the bubble, want 83 as before", p)
	}
}

func TestCheckReplayReadsTheEnvironment(t *testing.T) {
	for godebug, ok := range map[string]bool{"randseednop=1": false, "randseednop=0": true} {
		t.Setenv("GODEBUG", godebug)
		if err := bubble.CheckReplay(); (err == nil) != ok {
			t.Errorf("with GODEBUG=%s, CheckReplay returned the error %v; want an error: %t", godebug, err, !ok)
		}
	}
}

func TestAChildGetsAllSettingsButThatOfTheSeed(t *testing.T) {
	t.Setenv("GODEBUG", "http2debug=0")
	bubble.EnableSeed()
	got := slices.DeleteFunc(bubble.ChildEnv(), func(s string) bool { return !strings.HasPrefix(s, "GODEBUG=") })
	if want := []string{"GODEBUG=http2debug=0"}; !slices.Equal(got, want) {
		t.Errorf("a child gets %q, want %q", got, want)
	}
}
