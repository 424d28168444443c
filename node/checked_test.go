package node

import (
	"bytes"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/hashicorp/raft"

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
		c.start()
		if got := c.nodes["a"].Record(); len(got) != moves.Len()-1 {
			t.Errorf("the record ends with %+v, want the altered move left out", got[len(got)-1].Move)
		}
	})
}
