package node

import (
	"io"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"
)

// heartbeatCounter counts the heartbeats that a transport sends.
type heartbeatCounter struct {
	*raft.InmemTransport
	count *atomic.Int64
}

func (h heartbeatCounter) AppendEntries(id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if req.PrevLogEntry == 0 && len(req.Entries) == 0 {
		h.count.Add(1)
	}
	return h.InmemTransport.AppendEntries(id, to, req, resp)
}

// TestMoveAfterALeaderCrash checks the timeouts of LiveConfig: the leader sends few heartbeats, and
// after most crashes of the leader, the next move is recorded within two seconds.
func TestMoveAfterALeaderCrash(t *testing.T) {
	const crashes = 40
	synctest.Test(t, func(t *testing.T) {
		var heartbeats atomic.Int64
		c := newCluster(t, "kyiv", "london", "moscow", "paris", "washington")
		c.changeConfig = func(cfg *Config) {
			live := LiveConfig()
			cfg.HeartbeatTimeout, cfg.ElectionTimeout, cfg.StartupTimeout = live.HeartbeatTimeout, live.ElectionTimeout, live.StartupTimeout
			cfg.LeaderLeaseTimeout, cfg.HeartbeatInterval = live.LeaderLeaseTimeout, live.HeartbeatInterval
			cfg.Transport = heartbeatCounter{cfg.Transport.(*raft.InmemTransport), &heartbeats}
		}
		c.start()
		defer c.stop()
		c.makeLeader("kyiv")
		c.foundConference()
		var took []time.Duration
		for range crashes {
			time.Sleep(5 * time.Second)
			leader := c.leader()
			c.crash(leader)
			began := time.Now()
			next := c.ids[(slices.Index(c.ids, leader)+1)%len(c.ids)]
			c.say(next, "after "+leader)
			took = append(took, time.Since(began))
			c.start(leader)
		}
		slices.Sort(took)
		t.Logf("median %v, longest %v", took[crashes/2], took[crashes-1])
		// Sometimes two candidates share the votes, and the election is repeated. So a few moves
		// may take longer.
		if late := took[crashes*9/10]; late > 2*time.Second {
			t.Errorf("after %d crashes, the 90th percentile of the time to the next move is %v, want at most 2s", crashes, late)
		}
		if median := took[crashes/2]; median > 1400*time.Millisecond {
			t.Errorf("after %d crashes, the median time to the next move is %v, want at most 1.4s", crashes, median)
		}

		time.Sleep(5 * time.Second)
		heartbeats.Store(0)
		time.Sleep(10 * time.Second)
		if perSecond := float64(heartbeats.Load()) / 10 / 4; perSecond < 4 || perSecond > 6 {
			t.Errorf("the leader sends %.1f heartbeats a second to each follower, want 4 to 6", perSecond)
		}
	})
}

func TestALeaderYieldsOnlyAfterItsSecondFailure(t *testing.T) {
	store, config := raft.NewInmemStore(), raft.DefaultConfig()
	config.LocalID, config.LogOutput = "kyiv", io.Discard
	_, transport := raft.NewInmemTransport("kyiv")
	r, err := raft.NewRaft(config, &raft.MockFSM{}, store, store, raft.NewInmemSnapshotStore(), transport) // it has no voters, so it stays idle
	if err != nil {
		t.Fatal(err)
	}
	defer r.Shutdown()
	w := &watch{node: &Node{cfg: DefaultConfig()}}
	w.node.cfg.CompareInterval, w.node.stores.Log = time.Second, store
	for term := uint64(1); term <= 3; term++ {
		for _, state := range []raft.RaftState{raft.Candidate, raft.Leader, raft.Follower} {
			w.yieldAfterFailure(r, &RaftEvent{Kind: EventState, State: state.String(), RaftTerm: term})
		}
		if yields := r.ReloadableConfig().HeartbeatTimeout > w.node.cfg.HeartbeatTimeout; yields != (term > 1) {
			t.Errorf("after %d leaderships without a commit, it yields: %v", term, yields)
		}
	}
	if !w.node.hasCommittedSince(3, 7) {
		t.Error("an entry that has been compacted does not count as a commit")
	}
}
