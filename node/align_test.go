package node

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// isolateLeader starts five capitals, and makes kyiv the leader. london crashes, and is not
// restarted. Then kyiv is isolated, and stores entries that are never committed. Meanwhile, the
// others commit entries and write snapshots. At the end, the connections of kyiv are restored.
func isolateLeader(t *testing.T, uncommitted, committed int) *cluster {
	c := newCluster(t, "kyiv", "london", "paris", "rome", "warsaw")
	c.changeConfig = func(cfg *Config) {
		cfg.TrailingLogs, cfg.MaxAppendEntries = 0, 4
		checkHash := cfg.OnApply
		cfg.OnApply = func(e *terms.Entry, hash func() [32]byte) {
			if e.Move.Text == "never agreed" {
				t.Errorf("%s applied log entry %d, %q, which was never committed", cfg.ID, e.Index, e.Move.Text)
			}
			checkHash(e, hash)
		}
	}
	c.start()
	c.foundConference()
	c.makeLeader("kyiv")
	submitMany := func(id string, n int) {
		for i := range n {
			c.say(id, fmt.Sprint(id, i))
		}
	}
	submitMany("kyiv", 5)
	c.waitSynced()
	c.crash("london")
	submitMany("kyiv", 3)
	c.isolate("kyiv", true)
	move := statement("never agreed")
	b, err := move.AsSubmission().Encode() // the move has no capital, so the rules would refuse it; but OnApply receives refused moves, too
	if err != nil {
		t.Fatal(err)
	}
	for range uncommitted {
		c.nodes["kyiv"].raft.Apply(b, time.Second)
	}
	c.await("another leader than kyiv", func() bool { return c.leader() != "" && !c.nodes["kyiv"].IsLeader() })
	submitMany(c.leader(), committed)
	for _, id := range []string{"paris", "rome", "warsaw"} {
		if err := c.nodes[id].Snapshot(withTimeout(t, time.Minute)); err != nil {
			t.Fatal(err)
		}
	}
	c.isolate("kyiv", false)
	c.waitSynced()
	return c
}

// TestUncommittedEntriesAreNotApplied checks that no capital applies entries that were never
// committed, even if the capital that stored them receives a snapshot and leads again.
func TestUncommittedEntriesAreNotApplied(t *testing.T) {
	for _, n := range []struct{ uncommitted, committed, restarts int }{{1, 60, 0}, {3, 60, 0}, {60, 20, 1}} {
		t.Run(fmt.Sprintf("%d-uncommitted-%d-committed", n.uncommitted, n.committed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := isolateLeader(t, n.uncommitted, n.committed)
				defer c.stop()
				if got := c.nodes["kyiv"].Stats().Restarts; got != n.restarts {
					t.Errorf("kyiv restarted Raft %d times, want %d", got, n.restarts)
				}
				c.makeLeader("kyiv")
				c.start("london")
				c.checkRecords()
			})
		})
	}
}

// TestStartClearsALogThatContradictsTheSnapshot checks that a capital can start again if it crashed
// after it stored a snapshot, and before it cleared a log that differs from the snapshot.
func TestStartClearsALogThatContradictsTheSnapshot(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "washington")
		defer c.stop()
		c.say("kyiv", "before")
		c.waitSynced()
		if err := c.nodes["kyiv"].Snapshot(withTimeout(t, time.Minute)); err != nil {
			t.Fatal(err)
		}
		c.crash("london")
		c.stores["london"] = copyStores(t, c.stores["kyiv"])
		snapshot, err := c.stores["london"].LatestSnapshot()
		if err != nil {
			t.Fatal(err)
		}
		for i := range uint64(5) {
			if err := c.stores["london"].Log.StoreLog(&raft.Log{Index: snapshot.Index + i, Term: snapshot.Term - 1}); err != nil {
				t.Fatal(err)
			}
		}
		c.start("london")
		c.say("london", "after")
		c.checkStatements("before", "after")
	})
}

// slowTurns gives each turn only after all that happens in the present instant, as a simulation does.
type slowTurns struct{ starts []time.Time }

func (s *slowTurns) NewRaft(c *raft.Config, fsm raft.FSM, log raft.LogStore, stable raft.StableStore,
	snapshots raft.SnapshotStore, transport raft.Transport) (*raft.Raft, error) {
	s.starts = append(s.starts, time.Now())
	return raft.NewRaft(c, fsm, log, stable, snapshots, transport)
}

func (*slowTurns) Ask(f func() error) error {
	time.Sleep(time.Nanosecond) // a turn that takes time
	return f()
}

// Without a turn, the restart would race with Raft's reply to the leader, and a seed could give two runs.
func TestTheRestartForASnapshotWaitsForItsTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, turns := newCluster(t, "kyiv"), &slowTurns{}
		defer c.stop()
		c.changeConfig = func(cfg *Config) { cfg.Turns = turns }
		c.start()
		c.foundConference()
		n := c.nodes["kyiv"]
		if err := n.Snapshot(withTimeout(t, time.Minute)); err != nil {
			t.Fatal(err)
		}
		snapshot, err := n.stores.LatestSnapshot()
		if err != nil {
			t.Fatal(err)
		}
		if err := n.stores.Log.StoreLog(&raft.Log{Index: snapshot.Index, Term: snapshot.Term - 1}); err != nil {
			t.Fatal(err)
		}
		refused := time.Now()
		if err := n.beforeRestore(); !errors.Is(err, storage.ErrBeyond) {
			t.Fatalf("got %v, want ErrBeyond", err)
		}
		c.await("the restart", func() bool { return n.Stats().Restarts == 1 })
		if !turns.starts[1].After(refused) {
			t.Error("Raft restarted in the instant in which it refused the snapshot")
		}
	})
}
