package node

import (
	"context"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
)

// startedCluster is like foundedCluster, but its nodes have a history, as on real machines.
func startedCluster(t *testing.T, ids ...string) *cluster {
	c := newCluster(t, ids...)
	c.startWithFounders(c.ids...)
	c.makeLeader(ids[0])
	c.foundConference()
	c.waitSynced()
	return c
}

// startOnCopies starts stopped nodes with the sign that they may have forgotten a write.
func (c *cluster) startOnCopies(ids ...string) {
	for _, id := range ids {
		_ = c.stores[id].SetForgotten("its data file is a copy") // memory never fails
	}
	c.startWithFounders(ids...)
}

func (c *cluster) awaitNoSign(ids ...string) {
	c.t.Helper()
	for _, id := range ids {
		c.await(id+" to catch up", func() bool {
			sign, _ := c.stores[id].Forgotten()
			return sign == "" && c.nodes[id].NoVoteReason() == ""
		})
	}
}

// afterForgetting returns a stopped cluster in which only kyiv still has the acknowledged move "veto".
func afterForgetting(t *testing.T) *cluster {
	c := startedCluster(t, "kyiv", "london", "moscow")
	c.crash("moscow")
	old := copyStores(t, c.stores["london"])
	c.say("kyiv", "veto")
	c.crash("kyiv")
	c.crash("london")
	c.stores["london"] = old
	return c
}

func TestACopyWaitsForEveryVoterAndSaysSo(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := afterForgetting(t)
		defer c.stop()
		c.startOnCopies("london")
		c.startWithFounders("moscow")
		time.Sleep(10 * time.Second)
		s := c.nodes["london"].Stats()
		if s.Leader != "" || !slices.Equal(s.WaitsFor, []string{"kyiv"}) || !strings.Contains(s.NoVoteReason, "--without kyiv") {
			t.Fatalf("london has the leader %q and waits for %q, because %q; want it to wait for kyiv", s.Leader, s.WaitsFor, s.NoVoteReason)
		}
		c.startWithFounders("kyiv")
		c.awaitNoSign("london")
		c.checkStatements("veto")
	})
}

func TestACopyElectsNobodyBehindAReportedLog(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := afterForgetting(t)
		defer c.stop()
		c.startOnCopies("london")
		c.startWithFounders("kyiv", "moscow")
		c.await("london to hear from all", func() bool { return c.nodes["london"].joining.floor.Load() != nil })
		c.crash("kyiv")
		for range 2 { // the second time after a restart
			time.Sleep(10 * time.Second)
			if leader := c.nodes["moscow"].Leader(); leader != "" {
				t.Fatalf("%s was elected without the veto", leader)
			}
			if needed := c.nodes["london"].Stats().WaitsFor; !slices.Equal(needed, []string{"kyiv"}) {
				t.Errorf("london waits for %q, want kyiv", needed)
			}
			c.crash("london")
			c.startWithFounders("london")
		}
		c.startWithFounders("kyiv")
		c.awaitNoSign("london")
		c.checkStatements("veto")
	})
}

// earlierLinks asks as if the other nodes ran release 0.20.0, which ignores wantsLog.
type earlierLinks struct{ Links }

func (l earlierLinks) Call(ctx context.Context, to string, body []byte) ([]byte, error) {
	if q, err := decodeRequest(body); err == nil && q.Kind == kindRecall {
		q.Entries = 0
		body = q.encode()
	}
	return l.Links.Call(ctx, to, body)
}

func TestACopyStartsBesideEarlierReleases(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := afterForgetting(t)
		defer c.stop()
		c.changeConfig = func(cfg *Config) { cfg.Links = earlierLinks{cfg.Links} }
		c.cut("kyiv", "moscow", true) // so they need london's vote
		c.startOnCopies("london")
		c.startWithFounders("kyiv", "moscow")
		c.awaitNoSign("london")
		c.cut("kyiv", "moscow", false)
		c.checkStatements("veto")
	})
}

func TestACopyOfAWholeClusterStarts(t *testing.T) {
	for _, ids := range [][]string{{"kyiv"}, {"kyiv", "oslo"}, {"kyiv", "london"}, {"kyiv", "london", "moscow", "oslo"}} {
		synctest.Test(t, func(t *testing.T) {
			c := startedCluster(t, ids...)
			defer c.stop()
			c.say("kyiv", "before")
			for _, id := range ids[1:] {
				c.crash(id)
			}
			_, _ = c.nodes["kyiv"].Submit(withTimeout(t, time.Second), statement("ahead")) // the others lag
			c.crash("kyiv")
			c.startOnCopies(ids...)
			c.awaitNoSign(ids...)
			c.say("kyiv", "after")
			c.checkStatements("before", "ahead", "after")
		})
	}
}

func TestCopiesElectANodeThatMissedAnElection(t *testing.T) {
	for _, missed := range []uint64{1, 3} { // Raft terms
		synctest.Test(t, func(t *testing.T) {
			c := startedCluster(t, "kyiv", "london", "moscow")
			defer c.stop()
			c.say("kyiv", "before")
			raftTerm := c.nodes["kyiv"].Stats().RaftTerm
			c.crash("london")
			c.crash("moscow")
			_, _ = c.nodes["kyiv"].Submit(withTimeout(t, time.Second), statement("ahead")) // so only kyiv can be elected
			c.crash("kyiv")
			for _, id := range []string{"london", "moscow"} {
				_ = c.stores[id].Stable.SetUint64([]byte("CurrentTerm"), raftTerm+missed) // as after split votes
			}
			c.startOnCopies("london", "moscow")
			c.startWithFounders("kyiv")
			c.awaitNoSign("london", "moscow")
			c.checkStatements("before", "ahead")
		})
	}
}

func TestACopyWithoutALogRejoins(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := startedCluster(t, "kyiv", "london", "moscow")
		defer c.stop()
		c.say("kyiv", "before")
		c.crash("moscow")
		c.wipe("moscow") // it has asked for the record, and a power loss has torn the write of the first entries
		_ = c.stores["moscow"].SetHistory(c.nodes["kyiv"].History())
		_ = c.stores["moscow"].SetRole(uint64(roleLearner))
		_ = c.stores["moscow"].Stable.SetUint64([]byte("CurrentTerm"), c.nodes["kyiv"].Stats().RaftTerm)
		c.startOnCopies("moscow")
		c.awaitNoSign("moscow")
		c.checkStatements("before")
	})
}

func TestACopyBehindANonVoterAsksForARestoreFromIt(t *testing.T) {
	voters := []string{"paris", "rome"}
	for rome, want := range map[uint64]string{7: "from the data directory of oslo", 8: "--without rome"} {
		logs := reportedLogs{"oslo": {2, 8, voters}, "paris": {2, 6, voters}, "rome": {2, rome, voters}}
		floor := voteFloor{log: logs[logs.holder()], holder: logs.holder()}
		if text := floor.waitText(logs["paris"]); !strings.Contains(text, want) {
			t.Errorf("with rome at index %d, paris says %q; want %q", rome, text, want)
		}
	}
}

func TestASoleVoterDoesNotOverruleANonVoter(t *testing.T) {
	for _, late := range []time.Duration{0, nonVoterTime / 2} {
		synctest.Test(t, func(t *testing.T) {
			c := startedCluster(t, "kyiv", "oslo")
			defer c.stop()
			old := copyStores(t, c.stores["kyiv"])
			c.say("kyiv", "veto")
			c.waitSynced()
			c.crash("kyiv")
			c.crash("oslo")
			c.stores["kyiv"] = old
			c.startOnCopies("kyiv")
			before := c.nodes["kyiv"].Stats().LastIndex
			time.Sleep(late)
			c.startWithFounders("oslo")
			time.Sleep(time.Minute)
			s := c.nodes["kyiv"].Stats()
			if s.Leader != "" || s.LastIndex != before || !slices.Equal(s.WaitsFor, []string{"oslo"}) {
				t.Errorf("kyiv has the leader %q and %d new entries, and waits for %q", s.Leader, s.LastIndex-before, s.WaitsFor)
			}
		})
	}
}

func TestASoleVoterStartsWithoutItsNonVoters(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := startedCluster(t, "kyiv", "oslo")
		defer c.stop()
		c.crash("kyiv")
		c.crash("oslo")
		c.startOnCopies("kyiv")
		time.Sleep(nonVoterTime)
		c.awaitNoSign("kyiv")
		c.say("kyiv", "after")
	})
}

func TestALeaderEndsTheWaitOfACopy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := startedCluster(t, "kyiv", "london", "moscow", "paris", "rome")
		defer c.stop()
		c.crash("paris")
		c.crash("rome")
		c.say("kyiv", "before")
		c.startOnCopies("rome")
		c.awaitNoSign("rome")
		c.crash("london")
		c.say("rome", "after")
		c.checkStatements("before", "after")
	})
}

func TestACopyDoesNotWaitForAnExpelledVoter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := afterMissedRemoval(t)
		defer c.stop()
		c.crash("kyiv")
		c.crash("london")
		c.startOnCopies("kyiv", "london", "moscow")
		c.awaitNoSign("kyiv", "london", "moscow")
		c.say("moscow", "after")
		c.checkStatements("before", "after")
	})
}

// lastNote is a storage.CommitNote that sends each index to a function.
type lastNote func(index uint64)

func (f lastNote) Raise(index, _ uint64)              { f(index) }
func (f lastNote) Position() (index, raftTerm uint64) { return 0, 0 }

func TestAMoveIsNotedBeforeItIsAcknowledged(t *testing.T) {
	for _, id := range []string{"kyiv", "london"} { // the leader, and a follower
		synctest.Test(t, func(t *testing.T) {
			c := newCluster(t, "kyiv", "london")
			defer c.stop()
			noted := make(chan uint64, 100)
			c.changeConfig = func(cfg *Config) {
				if cfg.ID == id {
					cfg.Stores.Committed = lastNote(func(index uint64) { noted <- index })
				}
			}
			c.start()
			c.makeLeader("kyiv")
			c.foundConference()
			c.say(id, "veto")
			var latest uint64
			for len(noted) > 0 {
				latest = max(latest, <-noted)
			}
			if record := c.nodes["kyiv"].Record(); latest != record[len(record)-1].Index {
				t.Errorf("%s has noted index %d, but acknowledged %d", id, latest, record[len(record)-1].Index)
			}
		})
	}
}
