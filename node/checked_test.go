package node

import (
	"bytes"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

func TestARestartChecksOnlyAnAlteredRecord(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "a")
		var checks atomic.Int64
		c.changeConfig = func(cfg *Config) {
			cfg.OnApply = nil
			cfg.Terms.Verify = func(s *terms.Submission, key []byte) bool {
				checks.Add(1)
				return s.SignedBy(key)
			}
		}
		c.start()
		defer c.stop()
		c.makeLeader("a")
		c.foundConference()
		c.say("a", "first")
		c.say("a", "we accept")
		moves := c.nodes["a"].Moves()
		c.stop()

		checks.Store(0)
		c.start()
		if got := c.nodes["a"].Moves(); got.Hash() != moves.Hash() || checks.Load() != 0 {
			t.Errorf("got %d of %d moves after %d checks, want all without a check", got.Len(), moves.Len(), checks.Load())
		}
		c.stop()

		var entry raft.Log
		log := c.stores["a"].Log
		if err := log.GetLog(moves.End().Index, &entry); err != nil {
			t.Fatal(err)
		}
		entry.Data = bytes.Replace(entry.Data, []byte("accept"), []byte("refuse"), 1)
		if err := log.StoreLog(&entry); err != nil {
			t.Fatal(err)
		}
		if _, err := Start(t.Context(), c.config("a")); !errors.Is(err, storage.ErrDamaged) || checks.Load() == 0 {
			t.Errorf("with an altered move, Start returned %v after %d checks; want ErrDamaged", err, checks.Load())
		}
	})
}

// cutLastEntry deletes the last entry in the log of a stopped node.
func (c *cluster) cutLastEntry(id string) {
	last, _ := c.stores[id].Log.LastIndex() // memory never fails
	must(c.t, c.stores[id].Log.DeleteRange(last, last))
}

func TestAShortLogIsFilledByTheOthers(t *testing.T) {
	for _, ids := range [][]string{{"kyiv", "london"}, {"kyiv", "london", "moscow"}} {
		synctest.Test(t, func(t *testing.T) {
			c := startedCluster(t, ids...)
			defer c.stop()
			c.say("kyiv", "veto")
			c.waitSynced()
			c.stop()
			c.cutLastEntry("london")
			for range 2 { // the second time, only the sign is left
				c.startWithFounders("london")
				c.await("london to say why it waits", func() bool {
					return strings.Contains(c.nodes["london"].NoVoteReason(), "noted as committed")
				})
				c.crash("london")
			}
			c.startWithFounders(ids...)
			c.awaitNoSign("london")
			c.checkStatements("veto")
		})
	}
}

func TestAShortLogThatNobodyCanFillIsDamaged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := startedCluster(t, "kyiv")
		c.say("kyiv", "veto")
		c.stop()
		c.cutLastEntry("kyiv")
		for range 2 {
			if _, err := Start(t.Context(), c.config("kyiv")); !errors.Is(err, storage.ErrDamaged) {
				t.Fatalf("Start returned %v, want ErrDamaged", err)
			}
		}
	})
}
