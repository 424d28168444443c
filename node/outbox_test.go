package node

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// callers makes london's moves, and watches what its node sends. Each move has a text of its own.
type callers struct {
	*cluster
	running sync.WaitGroup

	lock     sync.Mutex
	texts    []string           // in the order of their first calls
	waits    map[string]bool    // whether a call with the text is in progress
	receipts map[string]Receipt // of the last call
	retried  map[string]bool
	holds    bool     // submissions get no answer, and go into held
	held     []func() // each delivers a copy
}

// watchedLinks are london's links.
type watchedLinks struct {
	Links
	*callers
}

func (l watchedLinks) Call(ctx context.Context, to string, body []byte) ([]byte, error) {
	q, err := decodeRequest(body)
	if err != nil || q.Kind != kindSubmit || len(q.Via) > 1 {
		return l.Links.Call(ctx, to, body)
	}
	sent, err := terms.DecodeSubmission(q.Move)
	if err != nil {
		return nil, err
	}
	l.lock.Lock()
	for _, m := range sent.Moves {
		if m.Verb != terms.VerbClock && !l.waits[m.Text] {
			l.t.Errorf("london sends %q as number %d, although its call has ended", m.Text, m.Number)
		}
	}
	holds := l.holds
	if holds {
		l.held = append(l.held, func() { _, _ = l.Links.Call(withTimeout(l.t, time.Second), to, body) })
	}
	l.lock.Unlock()
	if holds {
		return nil, errors.New("no answer")
	}
	return l.Links.Call(ctx, to, body)
}

func newCallers(t *testing.T) *callers {
	c := &callers{cluster: newCluster(t, "kyiv", "london", "washington"),
		waits: map[string]bool{}, receipts: map[string]Receipt{}, retried: map[string]bool{}}
	c.changeConfig = func(cfg *Config) {
		if cfg.ID == "london" {
			cfg.Links = watchedLinks{cfg.Links, c}
		}
	}
	c.start()
	c.makeLeader("kyiv")
	c.foundConference()
	return c
}

// call starts a call of Submit, and returns when the move is queued. With a number, it is a retry.
func (c *callers) call(m terms.Move, wait time.Duration) {
	c.lock.Lock()
	if c.waits[m.Text], c.retried[m.Text] = true, m.Number != 0; m.Number == 0 {
		c.texts = append(c.texts, m.Text)
	}
	c.lock.Unlock()
	london := c.nodes["london"]
	c.running.Go(func() {
		r, _ := london.Submit(withTimeout(c.t, wait), m)
		c.lock.Lock()
		defer c.lock.Unlock()
		c.waits[m.Text], c.receipts[m.Text] = false, r
	})
	synctest.Wait()
}

// retry submits a move again with its number, if its outcome is unknown.
func (c *callers) retry(m terms.Move, wait time.Duration) {
	c.lock.Lock()
	r, waits := c.receipts[m.Text], c.waits[m.Text]
	c.lock.Unlock()
	if m.Number = r.Number; r.MayBeRecorded && !waits {
		c.call(m, wait)
	}
}

func (c *callers) hold(holds bool) {
	c.lock.Lock()
	defer c.lock.Unlock()
	c.holds = holds
}

// deliver lets a copy arrive that was held back. choose gets the number of copies.
func (c *callers) deliver(choose func(int) int) {
	c.lock.Lock()
	held := c.held
	c.lock.Unlock()
	if len(held) > 0 {
		held[choose(len(held))]()
	}
}

// check compares the receipts with the record.
func (c *callers) check() {
	c.checkRecords()
	entries := map[string]terms.Entry{}
	for _, e := range c.nodes["kyiv"].Record() {
		if _, twice := entries[e.Move.Text]; twice && e.Move.Text != "" {
			c.t.Errorf("%q is recorded twice", e.Move.Text)
		}
		entries[e.Move.Text] = e
	}
	var order []uint64
	for _, text := range c.texts {
		r := c.receipts[text]
		e, isRecorded := entries[text]
		if !r.MayBeRecorded && (r.Result.Sequence != e.Result.Sequence || isRecorded && r.Number != e.Move.Number) {
			c.t.Errorf("%q has the receipt %+v, but the entry %+v", text, r, e)
		}
		if r.Result.Sequence > 0 && !c.retried[text] {
			order = append(order, r.Result.Sequence)
		}
	}
	if !slices.IsSorted(order) {
		c.t.Errorf("the calls that waited have the entries %v, want them in the order of the calls", order)
	}
}

// TestEndedCallsAreNotSentAgain makes overlapping calls, of which many give up, during random faults.
func TestEndedCallsAreNotSentAgain(t *testing.T) {
	seeds := 60
	if testing.Short() {
		seeds = 4
	}
	for seed := range seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { playCalls(t, rand.New(rand.NewPCG(uint64(seed), 0))) })
		})
	}
}

func playCalls(t *testing.T, random *rand.Rand) {
	c := newCallers(t)
	defer c.stop()
	var moves []terms.Move
	verbs := []terms.Verb{terms.VerbConsent, terms.VerbVeto, terms.VerbObject}
	wait := func() time.Duration {
		return []time.Duration{5 * time.Millisecond, 70 * time.Millisecond, 400 * time.Millisecond, time.Minute}[random.IntN(4)]
	}
	for range 50 {
		switch id := c.ids[random.IntN(3)]; random.IntN(12) {
		case 0:
			c.isolate(id, true)
			time.Sleep(wait() % time.Second)
		case 1:
			c.crash(id)
			c.start(id)
		case 2, 3:
			c.hold(false)
			for _, id := range c.ids {
				c.isolate(id, false)
			}
			time.Sleep(2 * time.Second)
		case 4, 5:
			c.deliver(func(n int) int { return n - 1 - random.IntN(min(n, 20)) })
		case 6, 7:
			if n := len(moves); n > 0 {
				c.retry(moves[n-1-random.IntN(min(n, 4))], wait())
			}
		default:
			for range 1 + random.IntN(4) {
				m := terms.Move{Verb: verbs[random.IntN(3)], Plan: fmt.Sprint("plan", random.IntN(2)), Version: 1 + random.IntN(2),
					Text: fmt.Sprint("move ", len(moves))}
				moves = append(moves, m)
				c.call(m, wait())
			}
			c.hold(random.IntN(2) == 0) // the first move is on its way, and the others share a submission
		}
		time.Sleep(time.Duration(random.IntN(100)) * time.Millisecond)
	}
	c.hold(false)
	for _, id := range c.ids {
		c.isolate(id, false)
	}
	c.running.Wait()
	c.call(statement("last"), time.Minute)
	c.running.Wait()
	if r := c.receipts["last"]; r.Outcome != Recorded {
		t.Errorf("after all repairs, a move has the receipt %+v", r)
	}
	c.check()
}

// TestSharedSubmission lets each subset of three callers give up, while a copy of their submission is on its way.
func TestSharedSubmission(t *testing.T) {
	texts := []string{"a", "b", "c"}
	for leaving := range 1 << len(texts) {
		for _, copyWins := range []bool{false, true} {
			synctest.Test(t, func(t *testing.T) {
				c := newCallers(t)
				defer c.stop()
				c.call(statement("first"), time.Minute)
				c.running.Wait()
				c.call(statement("second"), time.Minute)
				c.hold(true)
				want := []string{"first", "second"}
				for i, text := range texts {
					wait, leaves := time.Minute, leaving>>i&1 == 1
					if leaves {
						wait = 100 * time.Millisecond
					}
					if c.call(statement(text), wait); copyWins || !leaves {
						want = append(want, text)
					}
				}
				time.Sleep(200 * time.Millisecond)
				c.call(statement("new"), time.Minute)
				time.Sleep(100 * time.Millisecond)
				if copyWins {
					c.deliver(func(int) int { return 0 })
				}
				c.hold(false)
				c.running.Wait()
				c.deliver(func(int) int { return 0 })
				c.checkStatements(append(want, "new")...)
				c.check()
			})
		}
	}
}

// TestRetryFromADroppedSubmission retries the second move of a submission whose first number is still free.
// A wrong-number would be false, since the copy can arrive afterwards.
func TestRetryFromADroppedSubmission(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCallers(t)
		defer c.stop()
		c.call(statement("first"), time.Minute)
		c.running.Wait()
		c.call(statement("second"), time.Minute)
		c.hold(true)
		c.call(statement("a"), 100*time.Millisecond)
		c.call(statement("b"), 100*time.Millisecond)
		c.running.Wait()
		c.call(statement("new"), 100*time.Millisecond)
		c.running.Wait()
		c.hold(false)
		c.retry(statement("b"), time.Minute)
		c.running.Wait()
		c.deliver(func(int) int { return 0 })
		c.checkStatements("first", "second", "b")
		c.check()
	})
}
