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

// TestMalformedMovesAreNotLogged checks that a malformed move gets neither a number nor a log
// entry. The capital that makes the move refuses it. If this capital is faulty and sends the move,
// the leader refuses it.
func TestMalformedMovesAreNotLogged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		c.waitSynced()
		before := c.nodes["kyiv"].Stats().LastIndex
		tooLong := statement(strings.Repeat("c", terms.MaxText+1))
		tooLarge := terms.Move{Verb: terms.VerbPropose, Plan: "peace", Draft: &terms.Draft{}}
		for i := range 2000 { // each part is small enough, but the whole move is too large
			name := strings.Repeat("t", 200) + string(rune('a'+i%26)) + strings.Repeat("u", i/26)
			tooLarge.Draft.Terms = append(tooLarge.Draft.Terms, terms.Setting{Term: name, Value: terms.Choice(strings.Repeat("v", 250))})
			tooLarge.Drop = append(tooLarge.Drop, name)
			tooLarge.Of = append(tooLarge.Of, name)
		}
		for _, id := range []string{"kyiv", "london"} {
			for _, m := range []terms.Move{tooLong, tooLarge, {Verb: "surrender"}} {
				r, err := c.nodes[id].Submit(withTimeout(t, time.Minute), m)
				if err != nil || r.Outcome != Refused || r.Result.Code != terms.RefusedMalformed || r.MayBeRecorded || r.Result.Sequence != 0 {
					t.Errorf("Submit at %s returned %+v, %v for a malformed move with the verb %s, want Code:%s and Sequence:0", id, r, err, m.Verb, terms.RefusedMalformed)
				}
			}
		}
		want, _ := c.nodes["london"].Submit(withTimeout(t, time.Minute), tooLong)
		_, encoded := c.signedStatement("london", 1, tooLong.Text)
		tooLong.Conference, tooLong.Capital, tooLong.Number = "test", "london", 2
		valid := statement("fine")
		valid.Conference, valid.Capital, valid.Number = "test", "london", 1
		both, err := (&terms.Submission{Moves: []terms.Move{valid, tooLong}}).Encode()
		if err != nil {
			t.Fatal(err)
		}
		for _, body := range [][]byte{encoded, both, []byte("{")} {
			q := request{Kind: kindSubmit, Wait: time.Minute, Move: body}
			a := c.nodes["kyiv"].answer(context.Background(), "london", q.encode())
			if a.Fate != answered || len(a.Results) != 1 || a.Results[0].Code != terms.RefusedMalformed ||
				len(body) > 1 && a.Results[0].Reason != want.Result.Reason {
				t.Errorf("the leader answered a malformed submission with %+v, want one result with Code:%s; if a text is too long, also with the reason %q",
					a, terms.RefusedMalformed, want.Result.Reason)
			}
		}
		c.waitSynced()
		if after := c.nodes["kyiv"].Stats().LastIndex; after != before {
			t.Errorf("the last log index is %d, want %d as before", after, before)
		}
		if r, err := c.nodes["london"].Submit(withTimeout(t, time.Minute), statement("hello")); err != nil || r.Number != 1 {
			t.Errorf("the first valid move: Submit returned %+v, %v, want number 1", r, err)
		}
	})
}

// TestMovesWithNumbers checks the outcomes of moves that the caller submits with a number.
func TestMovesWithNumbers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		submit := func(wait time.Duration, number uint64, text string) (Receipt, error) {
			m := statement(text)
			m.Number = number
			return c.nodes["london"].Submit(withTimeout(t, wait), m)
		}
		checkRecorded := func(name string, r Receipt, err error) {
			t.Helper()
			if err != nil || r.Outcome != Recorded || r.MayBeRecorded || r.Result.Sequence == 0 || r.Index == 0 {
				t.Errorf("%s: Submit returned %+v, %v, want the move recorded", name, r, err)
			}
		}
		r, err := submit(time.Minute, 0, "one")
		checkRecorded("a move without a number", r, err)
		r, err = submit(time.Minute, 1, "one")
		checkRecorded("the same move with its number", r, err)

		r, err = submit(time.Minute, 1, "two")
		if r.Outcome != Unknown || r.MayBeRecorded || !errors.Is(err, ErrNotRecorded) || !errors.Is(err, ErrWrongNumber) {
			t.Errorf("a new move with the number of an earlier move: Submit returned %+v, %v, want ErrNotRecorded and ErrWrongNumber", r, err)
		}
		r, err = submit(time.Minute, 1_000_000, "two")
		if r.Outcome != Unknown || r.MayBeRecorded || !errors.Is(err, ErrNotRecorded) || !errors.Is(err, ErrWrongNumber) {
			t.Errorf("a number that is too high: Submit returned %+v, %v, want ErrNotRecorded and ErrWrongNumber", r, err)
		}
		r, err = submit(time.Minute, 0, "two")
		checkRecorded("the second move", r, err)
		c.loseAnswers(func(string, string) bool { return true })
		for range 2 { // the second call gets an answer, but the first call's copy may still be recorded
			r, err = submit(time.Second, 4, "four")
			if r.Outcome != Unknown || !r.MayBeRecorded || !errors.Is(err, ErrUnknown) {
				t.Errorf("number 4 before number 3: Submit returned %+v, %v, want ErrUnknown", r, err)
			}
			c.loseAnswers(nil)
		}
		r, err = submit(time.Minute, 3, "three")
		checkRecorded("number 3", r, err)
		r, err = submit(time.Minute, 4, "four")
		checkRecorded("number 4 after number 3", r, err)

		c.waitSynced()
		c.crash("kyiv")
		c.crash("washington")
		time.Sleep(10 * time.Second) // until london knows no leader any more
		r, err = submit(time.Millisecond, 4, "four")
		checkRecorded("a recorded move, without a majority", r, err)
		r, err = submit(time.Second, 5, "five")
		if r.Outcome != Unknown || !r.MayBeRecorded || !errors.Is(err, ErrUnknown) {
			t.Errorf("a new move with a number, without a majority: Submit returned %+v, %v, want ErrUnknown", r, err)
		}
		r, err = submit(time.Second, 0, "six")
		if r.Outcome != Unknown || r.MayBeRecorded || !errors.Is(err, ErrNotRecorded) {
			t.Errorf("a new move without a number, without a majority: Submit returned %+v, %v, want ErrNotRecorded", r, err)
		}
		_, _ = submit(2*time.Second, 5, "five")
		r, err = submit(2*time.Second, 0, "five")
		if r.Outcome != Unknown || r.MayBeRecorded || !errors.Is(err, ErrNotRecorded) {
			t.Errorf("without its number, and after another move, move 5 is a new one: Submit returned %+v, %v, want ErrNotRecorded", r, err)
		}
	})
}

// TestRetryThatIsNotSent checks a move that the caller submits with a number, but that the capital
// cannot send. The outcome must be unknown, because an earlier copy of the move may be recorded.
func TestRetryThatIsNotSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		n := c.nodes["london"]
		c.isolate("london", true)
		go func() { _, _ = n.Submit(withTimeout(t, time.Minute), statement("before it")) }()
		time.Sleep(time.Second)
		m := statement("one")
		m.Number = 1
		for _, want := range []error{context.DeadlineExceeded, ErrClosed} {
			r, err := n.Submit(withTimeout(t, time.Second), m)
			if r.Outcome != Unknown || !r.MayBeRecorded || r.Number != 1 || !errors.Is(err, ErrUnknown) || !errors.Is(err, want) {
				t.Errorf("Submit returned %+v, %v, want ErrUnknown and the error %q", r, err, want)
			}
			if want == context.DeadlineExceeded {
				c.crash("london")
			}
		}
	})
}

// TestReadsDoNotWaitForAnOldLeader checks that a read stops waiting for the old leader when another
// capital is elected.
func TestReadsDoNotWaitForAnOldLeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "washington")
		c.start()
		defer c.stop()
		// Repeat this, because a round can pass by chance: the read also stops waiting when its
		// attempt times out, and this can happen at the moment of the election.
		for round := range 30 {
			c.makeLeader("kyiv")
			c.foundConference()
			c.waitSynced()
			c.isolate("kyiv", true)
			if round >= 5 { // kyiv is silent when the read begins, and then an earlier call gets its answer
				silent := &c.nodes["london"].silent
				silent.Store("kyiv", true)
				time.AfterFunc(time.Millisecond, func() { silent.Delete("kyiv") })
			}
			read := make(chan time.Time, 1)
			go func() {
				if _, err := c.nodes["london"].Read(withTimeout(t, time.Minute), Linearizable, func(*terms.State) {}); err != nil {
					t.Error(err)
				}
				read <- time.Now()
			}()
			c.await("another leader than kyiv", func() bool {
				l := c.nodes["london"].Leader()
				return l != "" && l != "kyiv"
			})
			elected := time.Now()
			if late := (<-read).Sub(elected); late > 500*time.Millisecond {
				t.Errorf("the read ended %v after the election, want at most 500ms", late)
			}
			c.isolate("kyiv", false)
		}
	})
}

// TestRetriesAfterACrash checks that each move is recorded once if a capital crashes while the
// outcome of its moves is unknown. After the restart, the caller submits the moves again, the last
// one first. If the number of a move is refused, the caller submits the move without the number.
func TestRetriesAfterACrash(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		var want []string
		var numbers [8]uint64 // the numbers of the moves "in doubt"; 0 if a move is certainly not recorded
		for _, round := range []string{"together ", "in doubt "} {
			var all sync.WaitGroup
			for i := range numbers {
				want = append(want, fmt.Sprint(round, i))
				all.Go(func() {
					r, err := c.nodes["kyiv"].Submit(withTimeout(t, 300*time.Millisecond), statement(fmt.Sprint(round, i)))
					if errors.Is(err, ErrUnknown) {
						numbers[i] = r.Number
					}
				})
			}
			all.Wait()
			c.isolate("kyiv", true)
		}
		c.crash("kyiv")
		c.isolate("kyiv", false)
		c.say("london", "meanwhile") // after this, kyiv's uncommitted entries can never be committed
		want = append(want, "meanwhile")
		c.start("kyiv")
		retries := 0
		for i := range slices.Backward(numbers[:]) {
			m := statement(fmt.Sprint("in doubt ", i))
			if m.Number = numbers[i]; m.Number != 0 {
				retries++
			}
			r, err := c.nodes["kyiv"].Submit(withTimeout(t, time.Minute), m)
			if m.Number != 0 && errors.Is(err, ErrNotRecorded) {
				m.Number = 0
				r, err = c.nodes["kyiv"].Submit(withTimeout(t, time.Minute), m)
			}
			if err != nil || r.Outcome != Recorded {
				t.Errorf("after the restart of kyiv, Submit returned %+v, %v for %q, want it recorded", r, err, m.Text)
			}
		}
		if retries == 0 {
			t.Error("no move had an unknown outcome, so the test checks nothing")
		}
		got := c.checkRecords()
		slices.Sort(got)
		slices.Sort(want)
		if !slices.Equal(got, want) {
			t.Errorf("the record has the statements %q, want %q", got, want)
		}
	})
}
