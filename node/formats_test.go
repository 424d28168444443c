package node

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node/internal/format"
	"github.com/parley-sim/parley/node/terms"
)

// testPrograms is what one capital believes about the others. A capital that it lacks is upgraded.
type testPrograms struct{ reads sync.Map }

func (p *testPrograms) Refresh(context.Context, []string) {}

func (p *testPrograms) Reads(capital string) (int, bool) {
	reads, _ := p.reads.LoadOrStore(capital, format.Newest)
	return reads.(int), true
}

// clusterWithPrograms returns a founded cluster in which "a" leads, and what each capital believes.
func clusterWithPrograms(t *testing.T, ids ...string) (*cluster, map[string]*testPrograms) {
	c, programs := newCluster(t, ids...), map[string]*testPrograms{}
	for _, id := range ids {
		programs[id] = &testPrograms{}
	}
	c.changeConfig = func(cfg *Config) { cfg.Programs, cfg.Vouch = programs[cfg.ID], true }
	c.start()
	c.makeLeader("a")
	c.foundConference()
	c.waitSynced()
	return c, programs
}

func inMonths() terms.Move {
	return terms.Move{Verb: terms.VerbExtend, Plan: "truce", For: terms.Months(3)}
}

func TestAMoveWaitsForTheLastMember(t *testing.T) {
	for _, knows := range []string{"a", "b", "c"} { // the leader, the capital itself, or its relay
		synctest.Test(t, func(t *testing.T) {
			c, programs := clusterWithPrograms(t, "a", "b", "c", "oslo")
			defer c.stop()
			programs[knows].reads.Store("oslo", format.Oldest)
			c.cut("a", "b", knows == "c")
			last := c.nodes["a"].Stats().LastMoveIndex
			receipt, err := c.nodes["b"].Submit(withTimeout(t, time.Minute), inMonths())
			if !errors.Is(err, ErrMustUpgrade) || errors.Is(err, ErrNotRecorded) == receipt.MayBeRecorded || receipt.MayBeRecorded && knows != "c" || receipt.Outcome != Unknown || !strings.Contains(err.Error(), "at oslo.") {
				t.Errorf("if %s knows: Submit = %+v, %v; want a move that is not recorded because of oslo", knows, receipt, err)
			}
			if now := c.nodes["a"].Stats().LastMoveIndex; now != last {
				t.Errorf("if %s knows: the last move is at log index %[3]d, and was at %[2]d", knows, last, now)
			}
			programs[knows].reads.Clear()
			if receipt := c.submit("b", inMonths()); receipt.Result.Sequence == 0 || receipt.Number != 1 {
				t.Errorf("after the upgrade: %+v, want move 1 in the record", receipt)
			}
		})
	}
}

func TestTheCommonFormatFollowsTheMembersUntilItIsRecorded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, programs := clusterWithPrograms(t, "a", "b", "c")
		defer c.stop()
		replacement := terms.Move{Verb: terms.VerbPropose, Plan: "peace", Draft: &terms.Draft{Replaces: []string{"truce"}}}
		for i, step := range []struct {
			reads, want int
			move        terms.Move
		}{
			{format.NewestMove, format.NewestMove, statement("all are upgraded")},
			{format.Vouching, format.Vouching, statement("c goes back before a replacement")},
			{format.Replacing, format.Replacing, statement("all can read a replacement")},
			{format.NewestMove, format.NewestMove, replacement},
			{format.Vouching, format.Replacing, statement("c goes back after it")},
			{format.NewestMove, format.NewestMove, terms.Move{Verb: terms.VerbExpel, Against: "c", Seating: &terms.Seating{}}},
			{format.Replacing, format.Seating, statement("c goes back after a seating that is not carried")},
		} {
			programs["a"].reads.Store("c", step.reads)
			c.submit("a", step.move)
			if got := c.nodes["a"].Stats().CommonFormat; got != step.want {
				t.Errorf("step %d: the common format is %d, want %d", i+1, got, step.want)
			}
		}
	})
}

func TestACapitalStopsAtALaterFormat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "a", "b", "c")
		defer c.stop()
		c.say("a", "before")
		later := fmt.Appendf(nil, "parley submission %d\nnew fields", format.Newest+1)
		if a := c.nodes["a"].route(withTimeout(t, time.Minute), &request{Kind: kindSubmit, Move: later}); !a.needsUpgrade() || !strings.Contains(a.Reason, "upgrade a") {
			t.Errorf("the leader answers %+v to a move of a later format", a)
		}
		r, _ := c.nodes["a"].currentRaft()
		r.Apply(later, 0) // as a leader does that knows no better
		n := c.nodes["a"]
		c.await("a stops", func() bool { return n.Stats().Outdated != "" && !n.IsLeader() })
		_, readErr := n.Read(withTimeout(t, time.Minute), Local, func(*terms.State) {})
		_, backupErr := n.Backup(withTimeout(t, time.Minute), Local)
		_, submitErr := n.Submit(withTimeout(t, time.Minute), statement("after"))
		for _, err := range []error{readErr, backupErr, submitErr} {
			if !errors.Is(err, ErrOutdated) || !strings.Contains(err.Error(), "a must be upgraded") {
				t.Errorf("the error is %v, want that a must be upgraded", err)
			}
		}
		time.Sleep(time.Minute)
		if s := n.Stats(); s.Forked != "" || s.Broken {
			t.Errorf("%+v: a repair or a restart would not help", s)
		}
	})
}

func TestAMoveThatTheEditionMisreadsIsRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "a", "b", "c") // under edition 2
		defer c.stop()
		move := terms.Move{Verb: terms.VerbExtend, Step: "pull", For: 3 * terms.Day}
		if r := c.submit("b", move); r.Outcome != Refused || r.Result.Sequence != 0 || r.Attempts != 0 {
			t.Errorf("the capital's own answer is %+v, want a refusal without the leader", r)
		}
		move.Conference, move.Capital, move.Number = "test", "c", 1 // from a capital that runs an earlier release
		move.Sign(c.keys["c"])
		encoded, _ := move.AsSubmission().Encode()
		if a := c.nodes["a"].recordAll(withTimeout(t, time.Minute), encoded); !a.Results[0].Refused || a.Index != 0 {
			t.Errorf("the leader's answer is %+v, want a refusal without a log entry", a)
		}
	})
}

// TestNoNewNumberForAMoveThatIsRecorded lets the leader skip an entry, as a release does that cannot
// read it. The leader then refuses the number of the next move, which its capital records.
func TestNoNewNumberForAMoveThatIsRecorded(t *testing.T) {
	for _, vouch := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			c := newCluster(t, "a", "b", "c")
			c.changeConfig = func(cfg *Config) {
				cfg.OnApply, cfg.CompareInterval, cfg.Vouch = nil, time.Hour, vouch
				cfg.Decode = func(entry []byte) (*terms.Submission, error) {
					if cfg.ID == "a" && strings.Contains(string(entry), "skipped") {
						return nil, errors.New("cannot be read")
					}
					return terms.DecodeSubmission(entry)
				}
			}
			c.start()
			defer c.stop()
			c.makeLeader("b")
			c.foundConference()
			c.say("b", "skipped")
			c.makeLeader("a")
			receipt, err := c.nodes["b"].Submit(withTimeout(t, time.Second), statement("once"))
			if errors.Is(err, ErrNotRecorded) || receipt.Number != 2 || receipt.Attempts > 25 {
				t.Errorf("Submit = %+v, %v; want few attempts with number 2, and no claim that it is not recorded", receipt, err)
			}
			if record := c.nodes["b"].Record(); len(record) != 3 {
				t.Errorf("the record has %d moves, want 3", len(record))
			}
		})
	}
}
