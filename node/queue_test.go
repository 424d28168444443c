package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// TestConcurrentMoves checks that each move is recorded once if many callers submit moves at all
// capitals. Meanwhile, answers are lost, and the leader may change.
func TestConcurrentMoves(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		calls := 0
		c.loseAnswers(func(string, string) bool { calls++; return calls%7 == 0 })
		var all sync.WaitGroup
		var want []string
		for _, id := range c.ids {
			for caller := range 20 {
				for i := range 5 {
					want = append(want, fmt.Sprint(id, caller, i))
				}
				all.Go(func() {
					for i := range 5 {
						r, err := c.nodes[id].Submit(withTimeout(t, 5*time.Minute), statement(fmt.Sprint(id, caller, i)))
						if err != nil || r.Outcome != Recorded {
							t.Errorf("Submit at %s returned %+v, %v for move %d of caller %d, want it recorded", id, r, err, i, caller)
						}
					}
				})
			}
		}
		time.Sleep(20 * time.Millisecond)
		if n := c.nodes[c.leader()]; n != nil {
			_ = n.TransferLeadership(context.Background(), "london") // the test also works if this fails
		}
		all.Wait()
		got := c.checkRecords()
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			t.Errorf("%d statements are recorded, want each of the %d submitted ones once", len(got), len(want))
		}
	})
}

// TestConcurrentRetries checks that each move is recorded once if several calls of Submit end with
// the outcome Unknown, and the callers submit their moves again with the numbers of their receipts.
func TestConcurrentRetries(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		c.say("london", "first")
		want := []string{"first"}
		var all sync.WaitGroup
		c.isolate("london", true)
		var numbers [10]uint64
		for i := range 10 {
			want = append(want, fmt.Sprint(i))
			all.Go(func() {
				r, err := c.nodes["london"].Submit(withTimeout(t, 100*time.Millisecond), statement(fmt.Sprint(i)))
				numbers[i] = r.Number
				if err == nil || errors.Is(err, ErrUnknown) != r.MayBeRecorded {
					t.Errorf("while london was isolated, Submit returned %+v, %v for move %d, want an error, which must wrap ErrUnknown exactly if MayBeRecorded is true", r, err, i)
				}
			})
		}
		all.Wait()
		c.isolate("london", false)
		for i := range 10 {
			all.Go(func() {
				move := statement(fmt.Sprint(i))
				move.Number = numbers[i]
				r, err := c.nodes["london"].Submit(withTimeout(t, 5*time.Minute), move)
				if errors.Is(err, ErrWrongNumber) && !r.MayBeRecorded { // another move has taken the number
					r, err = c.nodes["london"].Submit(withTimeout(t, 5*time.Minute), statement(move.Text))
				}
				if err != nil || r.Outcome != Recorded {
					t.Errorf("the second Submit returned %+v, %v for move %d, want it recorded", r, err, i)
				}
			})
		}
		all.Wait()
		got := c.checkRecords()
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			t.Errorf("the record has the statements %q, want %q", got, want)
		}
	})
}

// TestQueuedMovesShareASubmission checks that queued moves are sent together, with one signature,
// if they fit into one submission. A refused move does not affect the others.
func TestQueuedMovesShareASubmission(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		var all sync.WaitGroup
		for i := range 9 {
			all.Go(func() {
				move, want := statement(fmt.Sprint(i)), Recorded
				if i == 4 {
					move, want = terms.Move{Verb: terms.VerbConsent, Plan: "none"}, Refused
				}
				if r, err := c.nodes["london"].Submit(withTimeout(t, time.Minute), move); err != nil || r.Outcome != want || r.Attempts != 1 {
					t.Errorf("Submit returned %+v, %v for move %d, want the outcome %s after one attempt", r, err, i, want)
				}
			})
		}
		all.Wait()
		c.waitSynced()
		record := c.nodes["washington"].Record()
		if len(record) != 10 {
			t.Fatalf("the record has %d moves, want 10", len(record))
		}
		submissions := 0
		for first, s := range terms.Submissions(record) {
			if submissions++; first > 0 && !s.SignedBy(c.charter.Capital("london").Key) {
				t.Errorf("the signature of the submission with %d moves, which begins at move %d of the record, is not valid", len(s.Moves), first+1)
			}
		}
		if submissions > 3 { // the charter, the first move if it is sent alone, and the rest
			t.Errorf("the moves are in %d submissions, want at most 3", submissions)
		}
		for range terms.MaxMoveBytes/terms.MaxText + 10 { // too many bytes for one submission
			all.Go(func() {
				if r, err := c.nodes["london"].Submit(withTimeout(t, time.Minute), statement(strings.Repeat("x", terms.MaxText))); err != nil || r.Outcome != Recorded {
					t.Errorf("Submit returned the outcome %s, the reason %q and the error %v for a long statement, want it recorded", r.Outcome, r.Result.Reason, err)
				}
			})
		}
		all.Wait()
	})
}

// TestTakenNumbers checks what happens if other moves get the numbers of two moves that were sent
// together. If a caller still waits, its move gets another number. Otherwise the move is not
// recorded, because the caller may submit it again. Later moves keep their times.
func TestTakenNumbers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		london := c.nodes["london"]
		var all sync.WaitGroup
		var now terms.Instant
		submit := func(wait time.Duration, m terms.Move, want string) {
			m.Time = now
			all.Go(func() {
				r, err := london.Submit(withTimeout(t, wait), m)
				if got := fmt.Sprintf("%s, number %d%s", r.Outcome, r.Number, map[bool]string{true: ", may be recorded"}[r.MayBeRecorded]); got != want {
					t.Errorf("Submit of %q: got %q and the error %v, want %q", m.Text, got, err, want)
				}
			})
			time.Sleep(100 * time.Microsecond)
		}
		if _, err := london.Submit(withTimeout(t, time.Minute), statement("first")); err != nil {
			t.Fatal(err)
		}
		// cutOff submits three moves and then isolates london. The parameters are the wanted
		// outcomes. The last two moves share a submission, which gets no answer during the
		// isolation. The caller of the move "left" stops waiting after a second.
		cutOff := func(before, left, waits string) {
			submit(time.Minute, statement("before"), before)
			submit(time.Second, statement("left"), left)
			submit(time.Minute, statement("waits"), waits)
			time.Sleep(time.Millisecond) // the leader has received the first move, and the answer arrives in spite of the isolation
			c.isolate("london", true)
			time.Sleep(2 * time.Second)
		}
		cutOff("recorded, number 2", "unknown, number 3, may be recorded", "recorded, number 5")
		for i := range 2 {
			now++
			submit(time.Minute, statement(fmt.Sprint("later", i)), fmt.Sprintf("recorded, number %d", 6+i))
		}
		never := statement("never")
		never.Number = 1_000_000
		submit(time.Minute, never, "unknown, number 1000000")
		for i := range 2 {
			c.recordOldCopy("london", uint64(3+i), fmt.Sprint("ghost", i))
		}
		c.isolate("london", false)
		all.Wait()
		c.waitSynced()
		for i, e := range london.Record()[6:] {
			if e.Move.Time != terms.Instant(i+1) {
				t.Errorf("the move %q has the time %s, want %s", e.Move.Text, e.Move.Time, terms.Instant(i+1))
			}
		}
		// Now no other moves get the numbers. The move whose caller has stopped waiting is not sent
		// again, and the other one keeps its number.
		cutOff("recorded, number 8", "unknown, number 9, may be recorded", "recorded, number 10")
		c.isolate("london", false)
		all.Wait()
		submit(time.Minute, statement("left"), "recorded, number 11")
		all.Wait()
		c.checkStatements(strings.Fields("first before ghost0 ghost1 waits later0 later1 before waits left")...)
	})
}
