package schedules

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/network"
)

// world is the conference of a schedule, in virtual time.
type world struct {
	schedule schedule
	net      *network.Network
	capitals []*capital
	charter  *terms.Charter
	ledger   ledger
	leader   *capital // has the role "leader": see find
	talks    talks
	motions  sync.WaitGroup // the moves of the steps that admit and expel
	confined func()         // cuts the links of a step "confine" again; nil if there is none
	onHealed func()         // called when all faults are healed

	// mu protects verified. Never sleep while you hold mu: virtual time stops while a goroutine
	// waits for mu, so the sleep would not end.
	mu       sync.Mutex
	verified map[string]bool // results of the method verify
}

// verify reports whether key has signed a submission. It checks each signature only once for all
// capitals, because a check is slow.
func (w *world) verify(s *terms.Submission, key []byte) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	b, err := s.Encode()
	id := string(b) + string(key)
	if valid, known := w.verified[id]; known && err == nil {
		return valid
	}
	valid := s.SignedBy(key)
	w.verified[id] = valid
	return valid
}

// recoveryTimeout is the virtual time in which a healed conference must record a move. If a capital
// was absent for long, Raft can wait ten seconds before it sends to this capital again.
const recoveryTimeout = time.Minute

// timerOffset is added to the pauses of the test, so that they do not end at the same moment as
// Raft's timers. Such timers would run in random order, and then two runs could differ.
const timerOffset = 137 * time.Nanosecond

// play plays a schedule and returns the failures that it found.
func play(s schedule) []string { return (&world{schedule: s, onHealed: func() {}}).play() }

func (w *world) play() []string {
	s := w.schedule
	var failures []string
	options := bubble.Options{Seed: s.seed, Deterministic: true, MemoryLimit: 256 << 20,
		Watchdog: undertest.Patience, Alive: new(atomic.Uint64)}
	err := bubble.Run(options, func() {
		over := make(chan struct{})
		defer close(over)
		go countSeconds(options.Alive, over)
		w.ledger.mayLose = s.mayLose
		w.verified = map[string]bool{}
		w.net = network.New(network.Config{Seed: s.seed, RPCTimeout: time.Second})
		for _, id := range capitalIDs[:s.capitals] {
			w.capitals = append(w.capitals, newCapital(w, id))
		}
		w.charter, w.leader = charterOf(w.founders()), w.capitals[0]
		if s.talks {
			addTalks(w.charter, s.seed%2 == 1)
		}
		if err := w.open(); err != nil {
			w.ledger.fail("no start: %v", err)
		} else {
			w.run()
		}
		w.checkTalks()
		w.checkVoters()
		failures = w.ledger.check(w.records())
		for _, c := range w.capitals {
			c.crash()
		}
		for _, c := range w.capitals {
			c.waitStopped()
		}
		w.net.Close()
	})
	if err != nil {
		failures = append(failures, "stuck: "+err.Error())
	}
	return failures
}

// countSeconds shows the watchdog that virtual time passes, however slowly. No schedule takes an hour, so it then
// stops, and the watchdog also ends a run that would wait for ever.
func countSeconds(alive *atomic.Uint64, over <-chan struct{}) {
	for range time.Hour / time.Second {
		select {
		case <-time.After(time.Second + time.Nanosecond):
			alive.Add(1)
		case <-over:
			return
		}
	}
}

// founders returns the capitals that are members from the start.
func (w *world) founders() []*capital { return w.capitals[:len(w.capitals)-w.schedule.newcomers] }

// open starts all capitals, waits until the first one leads, and submits the charter there.
func (w *world) open() error {
	for _, c := range w.capitals {
		if err := c.start(); err != nil {
			return err
		}
	}
	first := w.capitals[0]
	if !w.await(func() bool { return first.leaderTerm() > 0 }) {
		return errors.New("the first capital was not elected")
	}
	ctx, cancel := context.WithTimeout(context.Background(), recoveryTimeout)
	defer cancel()
	r, err := first.node.Submit(ctx, terms.Move{Verb: terms.VerbCharter, Charter: w.charter})
	if err == nil && r.Outcome != node.Recorded {
		err = errors.New(r.Result.Reason)
	}
	return err
}

// run plays the steps while the capitals submit moves. Then it heals all faults, and checks that
// the conference continues.
func (w *world) run() {
	if w.schedule.talks {
		time.Sleep(time.Second) // of two clocks that differ, only a third that was heard once tells which is right
	}
	quit := make(chan struct{})
	stopStatements := sync.OnceFunc(func() { close(quit) })
	var busy sync.WaitGroup
	for i, c := range w.capitals {
		busy.Go(func() { w.submitMoves(c, rand.New(rand.NewSource(w.schedule.seed+int64(i))), quit) })
	}
	lastRound := make(chan struct{})
	var talking sync.WaitGroup
	if w.schedule.talks {
		for i, c := range w.capitals {
			talking.Go(func() { w.negotiate(c, rand.New(rand.NewSource(-w.schedule.seed-int64(i))), lastRound) })
		}
	}
	w.playSteps()
	close(lastRound)
	if w.schedule.talks {
		stopStatements() // they would take the numbers that the objections ask for
		w.awaitLastRound()
	}
	w.heal()
	w.onHealed()
	time.Sleep(time.Second)
	stopStatements()
	busy.Wait()
	talking.Wait()
	w.awaitReports()
	w.checkProgress(w.awaitMembers())
}

// submitMoves submits up to four moves at a time, with pauses, until quit is closed.
func (w *world) submitMoves(c *capital, random *rand.Rand, quit chan struct{}) {
	for i := 1; ; i++ {
		timer := time.NewTimer(w.schedule.every/2 + time.Duration(random.Int63n(int64(w.schedule.every))))
		select {
		case <-timer.C:
			var together sync.WaitGroup
			for j := range 1 + i%4 {
				together.Go(func() { c.submit(fmt.Sprintf("%s %d.%d", c.id, i, j), 2*time.Second) })
			}
			together.Wait()
		case <-quit:
			timer.Stop()
			return
		}
	}
}

// playSteps begins and ends the steps at their times.
func (w *world) playSteps() {
	type event struct {
		at time.Duration
		do func()
	}
	var events []event
	for _, s := range w.schedule.steps {
		end := func() {}
		events = append(events, event{s.at, func() { end = w.begin(s) }}, event{s.at + s.duration, func() { end() }})
	}
	slices.SortStableFunc(events, func(a, b event) int { return cmp.Compare(a.at, b.at) })
	start := time.Now()
	for _, e := range events {
		time.Sleep(time.Until(start.Add(e.at)) + timerOffset)
		e.do()
	}
}

// checkProgress checks that every member can record a move, and that all members receive it.
func (w *world) checkProgress(members []*capital) {
	var busy sync.WaitGroup
	for _, c := range members {
		busy.Go(func() {
			if !c.submit(c.id+" at the end", recoveryTimeout) {
				w.ledger.fail("standstill: after all faults were healed, %s could not record a move within %v", c.id, recoveryTimeout)
			}
		})
	}
	busy.Wait()
	for _, c := range members {
		if !w.await(func() bool { return len(lastMoves(c.record())) == len(members) }) {
			w.ledger.fail("left behind: after all faults were healed, %s did not receive the last moves of all capitals within %v, but only %q", c.id, recoveryTimeout, lastMoves(c.record()))
		}
	}
}

// lastMoves returns the texts of those moves in a record that come from checkProgress.
func lastMoves(record []terms.Entry) (texts []string) {
	for _, e := range record {
		if strings.HasSuffix(e.Move.Text, " at the end") {
			texts = append(texts, e.Move.Text)
		}
	}
	return texts
}

// await waits until the condition is true. It returns false after recoveryTimeout.
func (w *world) await(condition func() bool) bool {
	for end := time.Now().Add(recoveryTimeout); !condition(); time.Sleep(10*time.Millisecond + timerOffset) {
		if time.Now().After(end) {
			return false
		}
	}
	return true
}

// records returns the records of all running capitals.
func (w *world) records() map[string][]terms.Entry {
	records := map[string][]terms.Entry{}
	for _, c := range w.capitals {
		if n, _ := c.current(); n != nil {
			records[c.id] = n.Record()
		}
	}
	return records
}
