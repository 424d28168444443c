package node

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// startWithFounders starts capitals with Config.Founders instead of Bootstrap. If their stores are
// empty, they found the conference or join it.
func (c *cluster) startWithFounders(ids ...string) {
	c.t.Helper()
	for _, id := range ids {
		cfg := c.config(id)
		cfg.Founders = Servers(c.charter.Capitals)
		n, err := Start(context.Background(), cfg)
		if err != nil {
			c.t.Fatal(err)
		}
		c.nodes[id] = n
	}
}

// wipe gives a stopped capital empty stores.
func (c *cluster) wipe(id string) { c.stores[id] = storage.Memory() }

// hasVote reports whether a capital has a vote in the leader's configuration.
func (c *cluster) hasVote(id string) bool {
	leader := c.nodes[c.leader()]
	if leader == nil {
		return false
	}
	r, err := leader.currentRaft()
	return err == nil && slices.ContainsFunc(r.GetConfiguration().Configuration().Servers, func(s raft.Server) bool {
		return string(s.ID) == id && s.Suffrage == raft.Voter
	})
}

// TestFoundingNeedsAllVoters checks that a conference is founded only when all voters run.
func TestFoundingNeedsAllVoters(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "moscow", "oslo")
		defer c.stop()
		c.startWithFounders("kyiv", "oslo", "london")
		time.Sleep(time.Minute)
		if leader := c.leader(); leader != "" {
			t.Fatalf("%s leads, want no leader before moscow runs", leader)
		}
		if got, want := c.nodes["kyiv"].NoVoteReason(), "the node is waiting for moscow: the cluster is created when all voting nodes are running"; got != want {
			t.Errorf("the reason why kyiv has no vote is %q, want %q", got, want)
		}
		c.startWithFounders("moscow")
		c.await("a leader", func() bool { return c.leader() != "" })
		c.foundConference()
		c.waitSynced()
		histories := map[string]bool{}
		for _, id := range c.ids {
			history, err := c.stores[id].History()
			if err != nil || !storage.IsHistory(history) {
				t.Errorf("%s has the history %q (error: %v), want a valid id", id, history, err)
			}
			histories[history] = true
		}
		if len(histories) != 1 {
			t.Errorf("the capitals have %d different histories, want 1", len(histories))
		}
		for _, id := range []string{"kyiv", "london", "moscow"} {
			if !c.hasVote(id) {
				t.Errorf("after the founding, %s has no vote in Raft", id)
			}
		}
	})
}

// TestInterruptedFounding checks that an interrupted founding continues with the same history id.
// Here, only london has already stored the id.
func TestInterruptedFounding(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "moscow")
		defer c.stop()
		c.startWithFounders("london", "moscow")
		if err := c.nodes["london"].enterHistory("00000000deadbeef"); err != nil {
			t.Fatal(err)
		}
		c.startWithFounders("kyiv")
		c.await("a leader", func() bool { return c.leader() != "" })
		c.foundConference()
		c.waitSynced()
		for _, id := range c.ids {
			if history, _ := c.stores[id].History(); history != "00000000deadbeef" {
				t.Errorf("%s has the history %q, want \"00000000deadbeef\", which london had stored", id, history)
			}
		}
	})
}

// TestCapitalWithALostDiskDoesNotVote checks that a capital that has lost its disk does not vote
// before it has the record again. Here, moscow has lost its disk. If moscow voted, london could
// become the leader without the committed moves.
func TestCapitalWithALostDiskDoesNotVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "moscow")
		defer c.stop()
		c.startWithFounders(c.ids...)
		c.makeLeader("kyiv")
		c.foundConference()
		c.waitSynced()
		c.crash("london")
		c.say("kyiv", "old 1", "old 2")
		c.crash("kyiv")
		c.crash("moscow")
		c.wipe("moscow")
		c.startWithFounders("london", "moscow")
		time.Sleep(time.Minute)
		if leader := c.leader(); leader != "" {
			t.Fatalf("%s was elected, but only kyiv has the committed moves", leader)
		}
		c.startWithFounders("kyiv")
		c.await("moscow to vote again", func() bool { return c.hasVote("moscow") && c.nodes["moscow"].NoVoteReason() == "" })
		c.say("moscow", "new")
		c.checkStatements("old 1", "old 2", "new")
		c.crash("kyiv") // now london needs the vote of moscow
		c.say("london", "newer")
	})
}

// TestCapitalWithOldDataDoesNotVote checks that a capital whose data is an older copy does not vote
// before it has the whole record. The other capitals remember that it had newer data.
func TestCapitalWithOldDataDoesNotVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "moscow")
		defer c.stop()
		c.startWithFounders(c.ids...)
		c.makeLeader("kyiv")
		c.foundConference()
		c.waitSynced()
		c.crash("moscow")
		copied := copyStores(t, c.stores["moscow"])
		c.startWithFounders("moscow")
		c.say("kyiv", "old 1", "old 2")
		c.waitSynced()
		c.crash("moscow")
		c.stores["moscow"] = copied
		c.startWithFounders("moscow")
		c.await("moscow to notice that its data is old", func() bool { return c.nodes["moscow"].joining.currentRole() == roleLearner || !c.hasVote("moscow") })
		c.await("moscow to vote again", func() bool { return c.hasVote("moscow") && c.nodes["moscow"].joining.currentRole() == roleFull })
		c.checkStatements("old 1", "old 2")
	})
}

// afterMissedRemoval returns a cluster that kyiv leads. Moscow is down, and has missed the removal of paris.
func afterMissedRemoval(t *testing.T) *cluster {
	c := newCluster(t, "kyiv", "london", "moscow", "paris")
	c.startWithFounders(c.ids...)
	c.makeLeader("kyiv")
	c.foundConference()
	c.submit("moscow", terms.Move{Verb: terms.VerbExpel, Against: "paris"})
	c.waitSynced()
	c.crash("moscow")
	for _, id := range []string{"kyiv", "london"} {
		c.submit(id, terms.Move{Verb: terms.VerbExpel, Against: "paris"})
	}
	c.updateServers()
	c.say("london", "before")
	c.crash("paris")
	return c
}

func TestMajorityElectsAfterAMissedRemoval(t *testing.T) {
	for _, restarted := range [][]string{nil, {"london"}} {
		synctest.Test(t, func(t *testing.T) {
			c := afterMissedRemoval(t)
			defer c.stop()
			c.crash("kyiv")
			for _, id := range restarted {
				c.crash(id)
			}
			c.startWithFounders(append(restarted, "moscow")...)
			c.await("london to lead", func() bool { return c.nodes["moscow"].Leader() == "london" })
			c.say("moscow", "after")
			c.checkStatements("before", "after")
		})
	}
}

func TestOldCopyFromBeforeARemovalDoesNotVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := afterMissedRemoval(t)
		defer c.stop()
		copied := copyStores(t, c.stores["moscow"])
		c.startWithFounders("moscow")
		c.waitSynced()
		c.crash("london")
		c.say("kyiv", "forgotten")
		c.crash("moscow")
		c.stores["moscow"] = copied
		c.startWithFounders("moscow")
		c.await("moscow to notice that its data is old", c.nodes["moscow"].joining.lost.Load)
		c.startWithFounders("london")
		c.await("moscow to vote again", func() bool { return c.nodes["moscow"].joining.currentRole() == roleFull })
		c.checkStatements("before", "forgotten")
	})
}

func TestWhichRemainingVotersConfirmADisk(t *testing.T) {
	says := func(raftTerm, index uint64, voters string) reply {
		view := voterView{raftTerm, index, strings.Split(voters, "")}
		return reply{Hash: terms.Encode(view.fields)}
	}
	own := voterView{2, 5, strings.Split("abcdef", "")}
	for name, test := range map[string]struct {
		replies map[string]reply
		want    bool
	}{
		"later index":          {map[string]reply{"b": says(2, 9, "abc")}, true},
		"later Raft term":      {map[string]reply{"b": says(3, 4, "abc")}, true},
		"earlier log":          {map[string]reply{"b": says(1, 9, "abc")}, false},
		"earlier release":      {map[string]reply{"b": {}}, false},
		"half":                 {map[string]reply{"b": says(2, 9, "abcd")}, false},
		"removed node replies": {map[string]reply{"b": says(2, 9, "abcd"), "e": {}}, false},
		"new voter":            {map[string]reply{"b": says(2, 9, "abg")}, false},
		"source removed":       {map[string]reply{"b": says(2, 9, "a")}, false},
		"self removed":         {map[string]reply{"b": says(2, 9, "b")}, false},
		"superseded":           {map[string]reply{"b": says(2, 9, "abc"), "c": says(3, 9, "abcdef")}, false},
	} {
		if got := own.isConfirmedByRemaining("a", test.replies); got != test.want {
			t.Errorf("%s: got %t, want %t", name, got, test.want)
		}
	}
}

// TestRestoredCapitalAsksUntilItHasAnswers checks that a restored capital asks the others again if
// they did not answer. Otherwise, it would not notice that they have another record.
func TestRestoredCapitalAsksUntilItHasAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "moscow")
		defer c.stop()
		c.startWithFounders(c.ids...)
		c.makeLeader("kyiv")
		c.foundConference()
		c.say("kyiv", "old")
		backup, err := c.nodes["kyiv"].Backup(withTimeout(t, time.Minute), Linearizable)
		if err != nil {
			t.Fatal(err)
		}
		c.say("kyiv", "new")
		c.crash("moscow")
		c.wipe("moscow")
		if err := backup.Restore(c.stores["moscow"], Configuration(Servers(c.charter.Capitals)), record.HistoryStart{}); err != nil {
			t.Fatal(err)
		}
		c.isolate("moscow", true)
		c.startWithFounders("moscow")
		time.Sleep(recallTimeout / 2)
		c.isolate("moscow", false) // the requests that moscow has sent until now get no answer
		moscow := c.nodes["moscow"]
		c.await("moscow to notice that the others have another record", func() bool { return moscow.joining.currentRole() != roleNone || moscow.fork.isConfirmed() })
		if !moscow.fork.isConfirmed() {
			t.Error("moscow continues from its backup, but the others have another record")
		}
		c.crash("moscow")
	})
}

// TestAdmittedCapitalGetsAVote checks that an admitted capital votes in Raft only when it has
// received the record. It also checks that the others can continue if the capital never starts.
func TestAdmittedCapitalGetsAVote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "moscow")
		defer c.stop()
		charter := *c.charter
		c.charter.Capitals = charter.Capitals[:1]
		c.charter.Procedures = []terms.Procedure{{Name: "plain", Stages: []terms.Stage{{Name: "all", Members: []string{"kyiv"}, Rule: terms.Rule{Kind: terms.RuleConsensus}}}}}
		c.startWithFounders("kyiv")
		c.await("a leader", func() bool { return c.leader() == "kyiv" })
		c.foundConference()
		submit := func(m terms.Move, ids ...string) {
			t.Helper()
			for _, id := range ids {
				if r := c.submit(id, m); r.Outcome != Recorded {
					t.Fatalf("Submit at %s returned %+v for the verb %s, want the move recorded", id, r, m.Verb)
				}
			}
		}
		london, moscow := charter.Capitals[1], charter.Capitals[2]
		london.Address, moscow.Address = "london", "moscow"
		updateServers := func() {
			var servers []RaftServer
			c.nodes["kyiv"].fsm.View(func(s *terms.State) { servers = Servers(s.Members()) })
			servers[0].Address = "kyiv"
			if err := c.nodes["kyiv"].SetServers(withTimeout(t, time.Minute), servers); err != nil {
				t.Fatal(err)
			}
		}
		submit(terms.Move{Verb: terms.VerbAdmit, Admit: &london}, "kyiv")
		updateServers()
		c.say("kyiv", "london is not there")
		c.startWithFounders("london")
		c.await("london to vote", func() bool { return c.hasVote("london") })
		submit(terms.Move{Verb: terms.VerbAdmit, Admit: &moscow}, "kyiv", "london")
		updateServers()
		if !c.hasVote("london") || c.hasVote("moscow") {
			t.Errorf("moscow was admitted but not started: london votes: %t, want true; moscow votes: %t, want false", c.hasVote("london"), c.hasVote("moscow"))
		}
		c.say("london", "moscow never appears")
		submit(terms.Move{Verb: terms.VerbExpel, Against: "moscow"}, "kyiv", "london")
		updateServers()
		c.say("kyiv", "moscow is expelled")
	})
}

// TestRoles checks which roles allow votes, and which allow log entries.
func TestRoles(t *testing.T) {
	vote, entries := &raft.RequestVoteRequest{}, &raft.AppendEntriesRequest{}
	for _, x := range []struct {
		name          string
		role          role
		vote, entries bool
	}{{"roleFull", roleFull, true, true}, {"roleLearner", roleLearner, false, true}, {"roleCaughtUp", roleCaughtUp, true, true}, {"roleNone", roleNone, false, false}} {
		if gotVote, gotEntries := x.role.allows(vote) == nil, x.role.allows(entries) == nil; gotVote != x.vote || gotEntries != x.entries {
			t.Errorf("%s allows votes: %t, want %t; it allows log entries: %t, want %t", x.name, gotVote, x.vote, gotEntries, x.entries)
		}
	}
}

// refusingStable returns an error when a capital stores for the first time that it takes full part
// in Raft.
type refusingStable struct {
	raft.StableStore
	refused atomic.Bool
}

func (s *refusingStable) SetUint64(key []byte, value uint64) error {
	if string(key) == "parley/role" && value == uint64(roleFull) && !s.refused.Swap(true) {
		return errFull
	}
	return s.StableStore.SetUint64(key, value)
}

// TestObserverAfterDiskError checks that an observer with a lost disk tries again if its new disk
// reports an error.
func TestObserverAfterDiskError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london", "moscow", "oslo")
		defer c.stop()
		c.startWithFounders("kyiv", "london", "moscow", "oslo")
		c.await("a leader", func() bool { return c.leader() != "" })
		c.foundConference()
		c.crash("oslo")
		c.wipe("oslo")
		stores := c.stores["oslo"]
		disk := &refusingStable{StableStore: stores.Stable}
		stores.Stable = disk
		c.stores["oslo"] = stores
		c.startWithFounders("oslo")
		c.await("oslo to take part again", func() bool { return disk.refused.Load() && c.nodes["oslo"].NoVoteReason() == "" })
	})
}

// TestSecondVoterCanElect cuts the only voter off while it gives a second capital its vote. From then
// on it needs that vote, and the second has not heard that it has one.
func TestSecondVoterCanElect(t *testing.T) {
	for _, restarted := range [][]string{nil, {"london"}, {"kyiv"}, {"kyiv", "london"}} {
		t.Run(fmt.Sprint("restarted: ", restarted), func(t *testing.T) {
			whileOneVoterBecomesTwo(t, func(c *cluster) {
				for _, id := range restarted {
					c.crash(id)
				}
				c.startWithFounders(restarted...)
				c.cut("kyiv", "london", false)
				c.await("london to vote", func() bool { return c.hasVote("london") && c.nodes["london"].NoVoteReason() == "" })
				c.say("london", "both vote")
			})
		})
	}
}

// TestAStuckSecondVoterNamesTheRestore starts with the role that release 0.7.0 has stored at that moment.
func TestAStuckSecondVoterNamesTheRestore(t *testing.T) {
	whileOneVoterBecomesTwo(t, func(c *cluster) {
		if err := c.nodes["london"].setRole(roleLearner); err != nil {
			c.t.Fatal(err)
		}
		c.crash("london")
		c.startWithFounders("london")
		c.cut("kyiv", "london", false)
		c.await("london to name the way out", func() bool { return strings.Contains(c.nodes["london"].NoVoteReason(), "parley restore") })
	})
}

func whileOneVoterBecomesTwo(t *testing.T, then func(*cluster)) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, "kyiv", "london")
		defer c.stop()
		london := c.charter.Capitals[1]
		london.Address = "london"
		c.charter.Capitals = c.charter.Capitals[:1]
		c.charter.Procedures = []terms.Procedure{{Name: "plain", Stages: []terms.Stage{{Name: "all", Members: []string{"kyiv"}, Rule: terms.Rule{Kind: terms.RuleConsensus}}}}}
		c.startWithFounders("kyiv")
		c.await("a leader", func() bool { return c.leader() == "kyiv" })
		c.foundConference()
		c.submit("kyiv", terms.Move{Verb: terms.VerbAdmit, Admit: &london})
		c.updateServers()

		kyiv := c.nodes["kyiv"]
		var wasCut atomic.Bool
		c.links["kyiv"].Handle(func(ctx context.Context, from string, body []byte) []byte {
			if q, err := decodeRequest(body); err == nil && q.Kind == kindVote && !wasCut.Swap(true) {
				c.cut("kyiv", "london", true)
			}
			return kyiv.serve(ctx, from, body)
		})
		c.startWithFounders("london")
		c.await("kyiv to step down", func() bool { return wasCut.Load() && c.leader() == "" })
		then(c)
	})
}
