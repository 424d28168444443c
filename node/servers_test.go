package node

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/peers"
)

// TestAddressesAreReused changes the addresses of machines without a vote, which need not run.
func TestAddressesAreReused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv")
		defer c.stop()
		kyiv := c.nodes["kyiv"]
		servers := func(list string) []RaftServer {
			all := []RaftServer{{ID: "kyiv", Address: "kyiv", Votes: true}}
			for word := range strings.FieldsSeq(list) {
				id, address, _ := strings.Cut(word, "@")
				all = append(all, RaftServer{ID: id, Address: address})
			}
			return all
		}
		for _, step := range []struct{ what, set, want string }{
			{"new nodes", "a@1 b@2 c@3", "a@1 b@2 c@3"},
			{"a takes the old address of b", "a@2 b@4 c@3", "a@2 b@4 c@3"},
			{"three addresses go round", "a@4 b@3 c@2", "a@4 b@3 c@2"},
			{"d takes the address of a, which is expelled", "b@3 c@2 d@4", "b@3 c@2 d@4"},
			{"the mistake of e blocks no other change", "e@3 b@3 d@4 f@5", "b@3 d@4 f@5"},
		} {
			err := kyiv.SetServers(withTimeout(t, time.Minute), servers(step.set))
			r, _ := kyiv.currentRaft()
			if got := serversOf(r); !slices.Equal(got, servers(step.want)) || (err != nil) != (step.set != step.want) {
				t.Errorf("%s: Raft has %v (error: %v), want %s", step.what, got, err, step.want)
			}
		}
	})
}

// laggingTransport loses the entries for one capital, but not its heartbeats.
type laggingTransport struct {
	peers.Transport
	lagging *text
}

func (l laggingTransport) AppendEntries(id raft.ServerID, at raft.ServerAddress,
	req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if string(id) == l.lagging.get() && len(req.Entries) > 0 {
		return errors.New("the entries were lost")
	}
	return l.Transport.AppendEntries(id, at, req, resp)
}

func TestRemovedLeaderHandsOverToAVoterThatIsUpToDate(t *testing.T) {
	for behind, want := range map[string]string{"london": "moscow", "moscow": "london"} {
		synctest.Test(t, func(t *testing.T) {
			var lagging text
			c := newCluster(t, "kyiv", "london", "moscow")
			c.changeConfig = func(cfg *Config) { cfg.Transport = laggingTransport{cfg.Transport, &lagging} }
			c.start()
			defer c.stop()
			c.makeLeader("kyiv")
			c.foundConference()
			c.waitSynced()
			lagging.set(behind)
			c.say("kyiv", "goodbye")
			if err := c.nodes["kyiv"].SetServers(withTimeout(t, time.Minute), Servers(c.charter.Capitals[1:])); err != nil {
				t.Fatalf("while %s lags: %v", behind, err)
			}
			c.await(want+" to lead", c.nodes[want].IsLeader)
		})
	}
}

// TestSkippedMoveIsAFork gives a capital a log with an empty entry where the others have their last
// move. Its indexes equal theirs, and its record is only shorter.
func TestSkippedMoveIsAFork(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := forkedCluster(t, 0, 1, 1)
		c.stores["moscow"] = copyStores(t, c.stores["kyiv"])
		log := c.stores["moscow"].Log
		var entry raft.Log
		for i, _ := log.LastIndex(); entry.Index == 0 || entry.Type != raft.LogCommand; i-- {
			if err := log.GetLog(i, &entry); err != nil {
				t.Fatal(err)
			}
		}
		if err := log.StoreLog(&raft.Log{Index: entry.Index, Term: entry.Term, Type: raft.LogNoop}); err != nil {
			t.Fatal(err)
		}
		c.start("kyiv", "london", "moscow")
		defer c.stop()
		c.await("moscow to notice the fork", c.nodes["moscow"].fork.isConfirmed)
		for _, id := range []string{"kyiv", "london"} {
			if why := c.nodes[id].Stats().Forked; why != "" {
				t.Errorf("%s has the record of the majority, but says: %s", id, why)
			}
		}
	})
}
