package node

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
)

// TestThreeOutcomes checks when the outcome of a move is Recorded, Refused or Unknown.
func TestThreeOutcomes(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()

		r, err := c.nodes["kyiv"].Submit(withTimeout(t, time.Minute), statement("we are here"))
		if err != nil || r.Outcome != Recorded || r.Number != 1 || r.Result.Sequence != 2 || !slices.Equal(r.Via, []string{"kyiv"}) {
			t.Errorf("Submit at the leader returned %+v, %v, want the move recorded via kyiv, with Number:1 and Sequence:2", r, err)
		}
		r, err = c.nodes["london"].Submit(withTimeout(t, time.Minute), statement("so are we"))
		if err != nil || r.Outcome != Recorded || r.Number != 1 || !slices.Equal(r.Via, []string{"kyiv"}) {
			t.Errorf("Submit at a follower returned %+v, %v, want the move recorded via kyiv, with Number:1", r, err)
		}

		r, err = c.nodes["london"].Submit(withTimeout(t, time.Minute), terms.Move{Verb: terms.VerbConsent, Plan: "peace"})
		if err != nil || r.Outcome != Refused || r.Result.Code != terms.RefusedUnknown || r.Number != 2 || r.MayBeRecorded {
			t.Errorf("a consent to an unknown plan: Submit returned %+v, %v, want Code:%s and Number:2", r, err, terms.RefusedUnknown)
		}
		early := statement("yesterday")
		early.Time = -1e9
		r, err = c.nodes["london"].Submit(withTimeout(t, time.Minute), early)
		if err != nil || r.Outcome != Refused || r.Result.Code != terms.RefusedTime || r.Result.Sequence != 0 {
			t.Errorf("a move that is older than the record: Submit returned %+v, %v, want Code:%s and Sequence:0", r, err, terms.RefusedTime)
		}

		c.isolate("london", true)
		r, err = c.nodes["london"].Submit(withTimeout(t, 20*time.Second), statement("can you hear us?"))
		if r.Outcome != Unknown || !r.MayBeRecorded || !errors.Is(err, ErrUnknown) {
			t.Errorf("while london was isolated, Submit returned %+v, %v, want ErrUnknown", r, err)
		}
		c.isolate("london", false)
		again := statement("can you hear us?")
		again.Number, again.Time = r.Number, 5
		meanwhile := statement("meanwhile")
		meanwhile.Time = again.Time // then the record has a later time than the first copy of the move
		if _, err := c.nodes["kyiv"].Submit(withTimeout(t, time.Minute), meanwhile); err != nil {
			t.Error(err)
		}
		r, err = c.nodes["london"].Submit(withTimeout(t, time.Minute), again)
		if err != nil || r.Outcome != Recorded || r.Number != 3 {
			t.Errorf("the second Submit with number 3 returned %+v, %v, want the move recorded with this number", r, err)
		}

		c.crash("kyiv")
		c.crash("washington")
		r, err = c.nodes["london"].Submit(withTimeout(t, 20*time.Second), statement("anyone?"))
		if r.Outcome != Unknown || r.MayBeRecorded || r.Attempts == 0 || !errors.Is(err, ErrNotRecorded) || errors.Is(err, ErrUnknown) {
			t.Errorf("while the other capitals were down, Submit returned %+v, %v, want ErrNotRecorded after at least one attempt", r, err)
		}
		if _, err := c.nodes["london"].Submit(withTimeout(t, time.Minute), terms.Move{Capital: "kyiv", Verb: terms.VerbSay}); err == nil {
			t.Error("Submit at london returned no error for a move of kyiv, want an error")
		}
	})
}

// TestLeaderWithoutAMajority checks that the outcome of a move is unknown if the leader has stored
// it, but no majority has.
func TestLeaderWithoutAMajority(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		c.say("kyiv", "one")
		c.isolate("kyiv", true)
		r, err := c.nodes["kyiv"].Submit(withTimeout(t, 10*time.Second), statement("two"))
		if r.Outcome != Unknown || !r.MayBeRecorded || !errors.Is(err, ErrUnknown) || r.Number != 2 {
			t.Errorf("while kyiv was isolated, Submit returned %+v, %v, want number 2 and ErrUnknown", r, err)
		}
		for range 3 {
			if _, err := c.nodes["kyiv"].Submit(withTimeout(t, time.Second), statement("meanwhile")); !errors.Is(err, ErrNotRecorded) {
				t.Errorf("Submit of a later move returned the error %v, want ErrNotRecorded", err)
			}
		}
		c.isolate("kyiv", false)
		r, err = c.nodes["kyiv"].Submit(withTimeout(t, time.Minute), statement("three"))
		if err != nil || r.Outcome != Recorded || r.Number != 2 {
			t.Errorf("after kyiv was connected again, Submit returned %+v, %v, want the move recorded with number 2", r, err)
		}
		c.checkStatements("one", "three")
	})
}

// TestLostAnswerAndARelay checks that the outcome is unknown if the leader's answer was lost, even
// if the answer through another capital is a refusal.
func TestLostAnswerAndARelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "washington")
		c.changeConfig = func(cfg *Config) { cfg.CompareInterval = 0 } // then london always asks the leader first
		c.start()
		defer c.stop()
		c.makeLeader("kyiv")
		c.loseAnswers(func(from, to string) bool { return from == "london" && to == "kyiv" })
		r, err := c.nodes["london"].Submit(withTimeout(t, time.Minute), statement("before the charter"))
		if !r.MayBeRecorded || r.Result.Code != terms.RefusedNotFounded || r.Attempts != 1 || !errors.Is(err, ErrUnknown) {
			t.Errorf("kyiv's answer to london was lost, and then kyiv refused the same move, which washington had passed on: Submit returned %+v, %v, want ErrUnknown, Code:%s and Attempts:1", r, err, terms.RefusedNotFounded)
		}
		losesAnswer := c.losesAnswer
		c.loseAnswers(nil)
		c.foundConference()
		c.say("london", "one")
		c.loseAnswers(losesAnswer)
		c.crash("washington")
		r, err = c.nodes["london"].Submit(withTimeout(t, time.Second), statement("two"))
		if !r.MayBeRecorded || !errors.Is(err, ErrUnknown) {
			t.Errorf("without any answer, Submit returned %+v, %v, want ErrUnknown", r, err)
		}
	})
}

// fixedAnswer implements Links. Call always returns the same answer.
type fixedAnswer struct {
	Links
	answer []byte
}

func (l fixedAnswer) Call(context.Context, string, []byte) ([]byte, error) { return l.answer, nil }

// TestInvalidAnswers checks that the fate of a move is inDoubt if the answer is not valid.
func TestInvalidAnswers(t *testing.T) {
	for name, change := range map[string]func(a *reply){
		"none":                   func(*reply) {},
		"no results":             func(a *reply) { a.Results = nil },
		"an invalid history":     func(a *reply) { a.History = "x" },
		"too long a name":        func(a *reply) { a.Leader = strings.Repeat("x", maxIDBytes+1) },
		"a relay without a name": func(a *reply) { a.Via = []string{""} },
		"an unknown fate":        nil,
		"another version":        nil,
	} {
		a := reply{Fate: answered, Results: make([]terms.Result, 1)}
		if change != nil {
			change(&a)
		}
		body := a.encode()
		switch name {
		case "an unknown fate":
			body = bytes.Replace(body, []byte("answered"), []byte("devoured"), 1)
		case "another version":
			body[0] += 2 // in this encoding, this adds 1 to the version
		}
		n := &Node{cfg: Config{ID: "london", AttemptTimeout: time.Minute, Links: fixedAnswer{answer: body}}}
		got := n.forward(context.Background(), &request{Kind: kindSubmit, Hops: maxHops}, "kyiv")
		if want := map[bool]fate{true: answered, false: inDoubt}[name == "none"]; got.Fate != want {
			t.Errorf("an answer with the mistake %q: got the fate %q and the reason %q, want the fate %q", name, fateNames[got.Fate], got.Reason, fateNames[want])
		}
	}
}

// TestClosedGate checks that a closed applyGate gives Raft no more commands. The gate is closed
// before Raft stops, because a stopped Raft does not answer commands.
func TestClosedGate(t *testing.T) {
	g, r := applyGate{mu: newLock()}, &raft.Raft{}
	g.close(r)
	if err := g.execute(r, func() raft.Future { t.Error("Raft got a command after the gate was closed"); return nil }); !errors.Is(err, raft.ErrNotLeader) {
		t.Errorf("execute returned the error %v, want raft.ErrNotLeader", err)
	}
}

// TestMovesWithLostAnswers checks that each move is recorded once if many answers are lost.
func TestMovesWithLostAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		calls := 0
		c.loseAnswers(func(from, to string) bool {
			calls++
			return calls%4 != 0
		})
		var want []string
		for _, text := range []string{"a", "b", "c", "d", "e"} {
			r, err := c.nodes["london"].Submit(withTimeout(t, time.Minute), statement(text))
			if err != nil || r.Outcome != Recorded || r.MayBeRecorded {
				t.Fatalf("Submit returned %+v, %v for %q, want it recorded", r, err, text)
			}
			want = append(want, text)
		}
		// The caller gets no answer, and submits the move again: first with its number, and then
		// without it. The capital must recognise the move both times.
		c.loseAnswers(func(string, string) bool { return true })
		r, err := c.nodes["london"].Submit(withTimeout(t, 100*time.Millisecond), statement("f"))
		if !errors.Is(err, ErrUnknown) || !r.MayBeRecorded {
			t.Fatalf("without any answer, Submit returned %+v, %v, want ErrUnknown", r, err)
		}
		again := statement("f")
		again.Number = r.Number
		if r, err = c.nodes["london"].Submit(withTimeout(t, 100*time.Millisecond), again); err != nil || r.Outcome != Recorded {
			t.Errorf("Submit returned %+v, %v for a move in london's own record, want it recorded", r, err)
		}
		c.loseAnswers(nil)
		later := statement("f")
		later.Time = 1e9
		if r, err = c.nodes["london"].Submit(withTimeout(t, time.Minute), later); err != nil || !r.Result.Repeat {
			t.Fatalf("the same move without its number: Submit returned %+v, %v, want the first result, with Repeat:true", r, err)
		}
		c.checkStatements(append(want, "f")...)
	})
}

func TestRestartDoesNotReuseNumbers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		c.say("london", "one", "two")
		c.crash("london")
		c.say("kyiv", "meanwhile")
		c.start("london")
		r, err := c.nodes["london"].Submit(withTimeout(t, time.Minute), statement("three"))
		if err != nil || r.Outcome != Recorded || r.Number != 3 {
			t.Errorf("after a restart, Submit returned %+v, %v, want the move recorded with number 3", r, err)
		}

		// An old copy from before the crash takes the next number of the restarted capital.
		c.recordOldCopy("london", 4, "a ghost")
		r, err = c.nodes["london"].Submit(withTimeout(t, time.Minute), statement("four"))
		if err != nil || r.Outcome != Recorded || r.Number != 5 {
			t.Errorf("after the old copy, Submit returned %+v, %v, want the move recorded with number 5", r, err)
		}
		c.checkStatements("one", "two", "meanwhile", "three", "a ghost", "four")
	})
}

// TestRelay checks that another capital passes a move on if the leader cannot be reached directly.
func TestRelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "paris", "washington")
		c.start()
		defer c.stop()
		c.makeLeader("washington")
		c.foundConference()
		c.cut("kyiv", "washington", true)
		c.cut("kyiv", "paris", true)
		start := time.Now()
		r, err := c.nodes["kyiv"].Submit(withTimeout(t, time.Minute), statement("over London"))
		if err != nil || r.Outcome != Recorded {
			t.Fatalf("Submit returned %+v, %v, want the move recorded", r, err)
		}
		// kyiv can reach only london. Meanwhile, london may have become the leader.
		if r.Via[0] != "london" {
			t.Errorf("the move was sent via %q, want london first", r.Via)
		}
		t.Logf("via %q in %v, %d attempts", r.Via, time.Since(start), r.Attempts)
		if len(r.Via) == 2 && !slices.Equal(r.Via, []string{"london", "washington"}) {
			t.Errorf("the move was sent via %q, want london and washington", r.Via)
		}
		if c.nodes["washington"].IsLeader() && len(r.Via) != 2 {
			t.Errorf("the move was sent via %q, want also the leader washington", r.Via)
		}
	})
}

// TestRelaysDoNotLoop checks that two capitals do not send a request back and forth if both believe
// that a stopped capital is the leader.
func TestRelaysDoNotLoop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "paris")
		defer c.stop()
		c.crash("kyiv")
		calls := 0
		c.loseAnswers(func(string, string) bool { calls++; return false })
		if a := c.nodes["london"].route(withTimeout(t, time.Minute),
			&request{Kind: kindSubmit, Hops: maxHops, Move: []byte("{}")}); a.Fate != notStored {
			t.Errorf("while the leader was down, route returned the fate %q and the reason %q, want the fate %q", fateNames[a.Fate], a.Reason, fateNames[notStored])
		}
		if calls > 3 { // london calls kyiv and paris, and paris calls kyiv
			t.Errorf("the capitals made %d calls for one request, want at most 3", calls)
		}
	})
}

// TestObservers checks that observers receive the record and submit moves, but do not vote in Raft.
func TestObservers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington", "osce", "oslo")
		defer c.stop()
		if r, err := c.nodes["osce"].Submit(withTimeout(t, time.Minute), statement("we observe")); err != nil || r.Outcome != Recorded {
			t.Errorf("Submit at an observer returned %+v, %v, want the move recorded", r, err)
		}
		c.checkStatements("we observe")
		if err := c.nodes["kyiv"].TransferLeadership(withTimeout(t, time.Minute), "osce"); err == nil {
			t.Error("TransferLeadership to an observer returned no error, want an error")
		}
		// Three of five machines run, but only one of them votes.
		c.crash("kyiv")
		c.crash("london")
		_, err := c.nodes["washington"].Submit(withTimeout(t, 10*time.Second), statement("alone"))
		if err == nil || c.leader() != "" {
			t.Errorf("while one of three voters ran, Submit returned the error %v, and the leader was %q; want an error and no leader", err, c.leader())
		}
	})
}

func TestCloseEndsPendingCalls(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "washington")
		c.start("kyiv")
		n := c.nodes["kyiv"]
		done := make(chan error)
		go func() {
			again := statement("nobody hears this")
			again.Number = 1 // as if the move was submitted before, so an earlier copy may be recorded
			_, err := n.Submit(context.Background(), again)
			if !errors.Is(err, ErrUnknown) {
				t.Errorf("the pending Submit returned the error %v, want ErrUnknown", err)
			}
			done <- err
		}()
		go func() {
			_, err := n.Read(context.Background(), Linearizable, func(*terms.State) {})
			done <- err
		}()
		time.Sleep(time.Second)
		c.stop()
		for range 2 {
			if err := <-done; !errors.Is(err, ErrClosed) {
				t.Errorf("a pending call returned the error %v, want ErrClosed", err)
			}
		}
		if _, err := n.Submit(context.Background(), statement("too late")); !errors.Is(err, ErrClosed) || !errors.Is(err, ErrNotRecorded) {
			t.Errorf("Submit after Close returned the error %v, want ErrClosed and ErrNotRecorded", err)
		}
		if err := n.Close(context.Background()); err != nil {
			t.Errorf("the second Close returned the error %v", err)
		}
		if s := n.Stats(); s.State != "Shutdown" {
			t.Errorf("Stats after Close returned %+v, want the state Shutdown", s)
		}
	})
}

// TestFateOf checks after which errors of Raft a move is certainly not stored.
func TestFateOf(t *testing.T) {
	notStoredAfter := []error{raft.ErrNotLeader, raft.ErrLeadershipTransferInProgress, raft.ErrEnqueueTimeout}
	inDoubtAfter := []error{raft.ErrLeadershipLost, raft.ErrRaftShutdown, raft.ErrAbortedByRestore, context.DeadlineExceeded,
		context.Canceled, ErrClosed, errors.New("disk full")}
	for _, err := range notStoredAfter {
		if fateOf(err) != notStored {
			t.Errorf("fateOf(%v) = %s, want %s", err, fateNames[fateOf(err)], fateNames[notStored])
		}
	}
	for _, err := range inDoubtAfter {
		if fateOf(err) != inDoubt {
			t.Errorf("fateOf(%v) = %s, want %s", err, fateNames[fateOf(err)], fateNames[inDoubt])
		}
	}
	if fateOf(nil) != answered {
		t.Errorf("fateOf(nil) = %s, want %s", fateNames[fateOf(nil)], fateNames[answered])
	}
}

// TestRepeatedMoveEndsTheFirstCall checks a call of Submit that has stopped waiting, but has no
// receipt yet. If the same move is submitted again, the first call must get its receipt.
func TestRepeatedMoveEndsTheFirstCall(t *testing.T) {
	var s outbox
	move := statement("hello")
	first, _ := s.add(move, []byte{0})
	s.open, s.queue = &submission{calls: s.queue, doubt: true}, nil
	s.giveUp(first, context.Canceled)
	if second, _ := s.add(move, []byte{0}); second == first || s.open.calls[0] != second {
		t.Fatal("the second call does not get the outcome of the first copy")
	}
	select {
	case <-first.done:
		if !first.receipt.MayBeRecorded || !errors.Is(first.err, context.Canceled) {
			t.Errorf("the first call got %+v, %v, want an unknown outcome and context.Canceled", first.receipt, first.err)
		}
	default:
		t.Error("the first call did not get a receipt")
	}
}
