package node

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// behindRelay returns a cluster in which moscow has lost its link to kyiv, the leader, and kyiv has
// amended the plan since.
func behindRelay(t *testing.T, ids ...string) *cluster {
	c := clusterWithPlan(t, ids...)
	c.waitSynced()
	c.cut("moscow", "kyiv", true)
	c.submit("kyiv", terms.Move{Verb: terms.VerbAmend, Plan: "truce", Set: troops(9)})
	return c
}

// changeAnswers lets a function replace the answers that a capital gives to fetch requests.
func (c *cluster) changeAnswers(id string, change func(answer []byte) []byte) {
	n := c.nodes[id]
	c.links[id].Handle(func(ctx context.Context, from string, body []byte) []byte {
		answer := n.serve(ctx, from, body)
		if bytes.HasPrefix(body, []byte(fetchForm)) {
			return change(answer)
		}
		return answer
	})
}

func TestMovesAndReadsBehindARelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := behindRelay(t, "kyiv", "london", "moscow", "paris")
		defer c.stop()
		for _, verb := range []terms.Verb{terms.VerbObject, terms.VerbConsent} {
			r := c.submit("moscow", terms.Move{Verb: verb, Plan: "truce", Version: 2})
			if r.Outcome != Recorded || c.nodes["kyiv"].Record()[r.Result.Sequence-1].Move.Vouch.Length < 3 {
				t.Errorf("%s: got %+v, want it recorded, with a vouch for the amendment", verb, r)
			}
		}
		long := strings.Repeat("x", terms.MaxText)
		for range 12 { // more than can arrive within an AttemptTimeout
			c.say("kyiv", long)
		}
		c.changeAnswers("london", func(answer []byte) []byte {
			took := time.Duration(len(answer)) * time.Second / 80_000 // a line of 640 kbit/s
			time.Sleep(took)
			if took > DefaultConfig().AttemptTimeout {
				return nil
			}
			return answer
		})
		c.cut("moscow", "paris", true)
		var hash [32]byte
		_, err := c.nodes["moscow"].ReadExclusive(withTimeout(t, 20*time.Second), Linearizable, func(s *terms.State) { hash = s.Hash() })
		c.nodes["kyiv"].fsm.ViewExclusive(func(s *terms.State) {
			if err != nil || hash != s.Hash() {
				t.Errorf("a linearizable read gave another state than the leader's (error %v)", err)
			}
		})
		if got := c.nodes["moscow"].fsm.Moves().Len(); got != 2 {
			t.Errorf("Raft's state machine has %d moves, want only the 2 that Raft has delivered", got)
		}
		c.isolate("moscow", false)
		c.waitSynced()
		if n := c.nodes["moscow"]; n.latest() != n.fsm {
			t.Error("the fetched record is kept although Raft has caught up")
		}
	})
}

// TestNoAnswerWithoutTheText checks that a capital signs for nothing that a relay withholds or has
// changed, and that the move which has to wait holds up no later one.
func TestNoAnswerWithoutTheText(t *testing.T) {
	for name, change := range map[string]func([]byte) []byte{
		"another text": func(answer []byte) []byte { return bytes.ReplaceAll(answer, []byte("troops"), []byte("troupe")) },
	} {
		synctest.Test(t, func(t *testing.T) {
			c := behindRelay(t, "kyiv", "london", "moscow")
			defer c.stop()
			c.say("moscow", "before")
			c.changeAnswers("london", change)
			c.nodes["moscow"].silent.Clear() // the first copy goes to kyiv, and stays without an answer
			r, err := c.nodes["moscow"].Submit(withTimeout(t, 5*time.Second), terms.Move{Verb: terms.VerbConsent, Plan: "truce"})
			if got := len(c.nodes["moscow"].Record()); err == nil || got != 2 {
				t.Errorf("%s: got %+v, %v and a record of %d moves; want no outcome, and 2 moves", name, r, err, got)
			}
			c.say("moscow", "after")
			if got := len(c.nodes["kyiv"].Record()); got != 5 {
				t.Errorf("%s: the record has %d moves, want 5, without the consent", name, got)
			}
		})
	}
}

func TestAnExpelledCapitalFetchesNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "moscow")
		defer c.stop()
		c.waitSynced()
		hash := c.nodes["kyiv"].Moves().First(0).Hash()
		ask := terms.Encode((&fetchRequest{Hash: hash[:]}).fields)
		if _, err := c.nodes["kyiv"].answerFetch(t.Context(), "moscow", ask); err != nil {
			t.Fatalf("a member: %v", err)
		}
		for _, id := range []string{"london", "kyiv"} {
			c.submit(id, terms.Move{Verb: terms.VerbExpel, Against: "moscow"})
		}
		c.await("the expulsion", func() bool { return c.nodes["kyiv"].expulsion("moscow") != "" })
		if _, err := c.nodes["kyiv"].answerFetch(t.Context(), "moscow", ask); !errors.Is(err, ErrExpelled) {
			t.Errorf("got the error %v, want ErrExpelled", err)
		}
	})
}

// TestALostDiskBehindARelay checks that the capital can object, and that it says why it has no vote.
func TestALostDiskBehindARelay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := behindRelay(t, "kyiv", "london", "moscow")
		defer c.stop()
		c.crash("moscow")
		c.wipe("moscow")
		c.startWithFounders("moscow")
		if r := c.submit("moscow", terms.Move{Verb: terms.VerbObject, Plan: "truce"}); r.Outcome != Recorded {
			t.Errorf("got %+v, want the objection recorded", r)
		}
		c.await("that moscow names its relay", func() bool { return strings.Contains(c.nodes["moscow"].NoVoteReason(), "kyiv, only through london") })
	})
}

// TestAFetchOutlastsAnEarlierDrop replays latest with a pause between its comparison and its drop.
func TestAFetchOutlastsAnEarlierDrop(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := behindRelay(t, "kyiv", "london", "moscow")
		defer c.stop()
		n := c.nodes["moscow"]
		var before *ahead
		for range 2 {
			before = n.fetched.ahead.Load()
			c.say("kyiv", "more")
			_, _ = n.Read(withTimeout(t, time.Minute), Linearizable, func(*terms.State) {})
		}
		n.fetched.ahead.CompareAndSwap(before, nil)
		if got := len(n.Record()); got != 5 {
			t.Errorf("the record has %d moves, want 5", got)
		}
	})
}
