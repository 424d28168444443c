package node

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/parley-sim/parley/node/terms"
)

// expel makes all other capitals expel a capital.
func (c *cluster) expel(capital string) {
	c.t.Helper()
	for _, id := range c.ids {
		if id == capital {
			continue
		}
		if r := c.submit(id, terms.Move{Verb: terms.VerbExpel, Against: capital}); r.Outcome != Recorded {
			c.t.Fatalf("%s cannot expel %s: %+v", id, capital, r)
		}
	}
	c.updateServers()
}

// updateServers makes the leader change Raft's configuration to the members in the record.
func (c *cluster) updateServers() {
	c.t.Helper()
	leader := c.nodes[c.leader()]
	var servers []RaftServer
	if _, err := leader.Read(context.Background(), Local, func(s *terms.State) { servers = Servers(s.Members()) }); err != nil {
		c.t.Fatal(err)
	}
	for i := range servers {
		servers[i].Address = servers[i].ID
	}
	if err := leader.SetServers(withTimeout(c.t, time.Minute), servers); err != nil {
		c.t.Fatal(err)
	}
}

// checkExpelled calls CheckExpelled at a capital. It returns why the capital believes that it is
// expelled, or "" if it does not believe this.
func (c *cluster) checkExpelled(id string) string {
	c.nodes[id].CheckExpelled(withTimeout(c.t, time.Minute))
	return c.nodes[id].expelled.get()
}

// TestExpelledCapital checks that an expelled capital gets the reason from the others if its own
// record lacks the expulsion, and that it can take part again after it was admitted again.
func TestExpelledCapital(t *testing.T) {
	for name, cut := range map[string]bool{"connected": false, "isolated": true} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := foundedCluster(t, "kyiv", "london", "moscow", "washington")
				defer c.stop()
				c.waitSynced()
				moscow := c.nodes["moscow"]
				if c.checkExpelled("moscow") != "" {
					t.Fatal("moscow believes that it is expelled, but it is not")
				}
				c.isolate("moscow", cut)
				c.expel("moscow")
				c.await("moscow to have no leader", func() bool { return moscow.Leader() == "" })
				if c.checkExpelled("moscow") != "" && cut {
					t.Fatal("moscow knows of its expulsion although it was isolated")
				}
				c.isolate("moscow", false)

				if _, err := moscow.Read(withTimeout(t, time.Minute), Linearizable, func(*terms.State) {}); !errors.Is(err, ErrExpelled) ||
					!strings.Contains(err.Error(), "move 4 of the record") {
					t.Errorf("a read at moscow returned the error %v, want ErrExpelled with \"move 4 of the record\"", err)
				}
				r, err := moscow.Submit(withTimeout(t, time.Minute), statement("are we still here?"))
				if err != nil || r.Outcome != Refused || r.Result.Code != terms.RefusedNotAllowed {
					t.Errorf("Submit at moscow returned %+v, %v, want Code:%s", r, err, terms.RefusedNotAllowed)
				}
				if r.Result.Sequence != 0 || len(c.nodes[c.leader()].Record()) != 4 {
					t.Errorf("the record has a move of the expelled capital: %+v", r)
				}
				for _, kind := range []string{kindLost, kindVote} {
					q := request{Kind: kind, Wait: time.Minute}
					if a := c.nodes[c.leader()].answer(context.Background(), "moscow", q.encode()); !strings.Contains(a.Result.Reason, "has been expelled") {
						t.Errorf("the leader answered moscow's request of the kind %q with %+v, want a refusal with \"has been expelled\"", kind, a)
					}
				}
				if reason := c.checkExpelled("moscow"); !strings.Contains(reason, "moscow has been expelled") || moscow.Stats().Expelled != reason {
					t.Errorf("after CheckExpelled, the reason of moscow's expulsion is %q, and Stats has %q; want the same in both, with \"moscow has been expelled\"", reason, moscow.Stats().Expelled)
				}
				raft, err := moscow.currentRaft()
				if err != nil {
					t.Fatal(err)
				}
				if got := raft.ReloadableConfig().ElectionTimeout; got != expelledTimeout {
					t.Errorf("moscow is expelled, and has the election timeout %v, want %v", got, expelledTimeout)
				}

				for _, id := range []string{"kyiv", "london", "washington"} {
					c.submit(id, terms.Move{Verb: terms.VerbAdmit, Admit: c.charter.Capital("moscow")})
				}
				c.updateServers()
				if r, err := moscow.Submit(withTimeout(t, time.Minute), statement("we are back")); err != nil || r.Outcome != Recorded {
					t.Errorf("after moscow was admitted again, Submit returned %+v, %v, want the move recorded", r, err)
				}
				c.waitSynced()
				if got := raft.ReloadableConfig().ElectionTimeout; got != moscow.cfg.ElectionTimeout || moscow.Stats().Expelled != "" {
					t.Errorf("after moscow was admitted again, its election timeout is %v, want %v; the reason of the expulsion is %q, want none", got, moscow.cfg.ElectionTimeout, moscow.Stats().Expelled)
				}
				if got := c.checkRecords(); !slices.Contains(got, "we are back") {
					t.Errorf("the record has the statements %q, want also %q", got, "we are back")
				}
			})
		})
	}
}

// TestExpelledVoterResumesElections checks a voter that has stopped its elections because the others had a leader.
// When that leader fails, it must stand again.
func TestExpelledVoterResumesElections(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "moscow")
		defer c.stop()
		c.makeLeader("kyiv")
		for _, id := range []string{"kyiv", "london"} {
			c.submit(id, terms.Move{Verb: terms.VerbExpel, Against: "moscow"})
		}
		c.waitSynced()
		c.cut("kyiv", "moscow", true)
		moscow := c.nodes["moscow"]
		c.await("moscow to have no leader", func() bool { return moscow.Leader() == "" })
		r, _ := moscow.currentRaft()
		if c.checkExpelled("moscow"); r.ReloadableConfig().ElectionTimeout != expelledTimeout {
			t.Error("moscow stands for election, although the others have a leader")
		}
		c.crash("kyiv")
		c.crash("london")
		if c.checkExpelled("moscow"); r.ReloadableConfig().ElectionTimeout != moscow.cfg.ElectionTimeout {
			t.Error("moscow does not stand for election, although the others have no leader")
		}
	})
}

// TestExpulsionNeedsAMajority checks a capital whose own record does not say that it is expelled.
// If two of the five voters say that it is expelled, the capital must not believe this. If three
// voters say so, it must.
func TestExpulsionNeedsAMajority(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "moscow", "paris", "washington")
		defer c.stop()
		c.waitSynced()
		c.isolate("moscow", true)
		c.await("moscow to have no leader", func() bool { return c.nodes["moscow"].Leader() == "" })
		claimExpulsion := func(id string) {
			c.mu.Lock()
			defer c.mu.Unlock()
			c.cuts[[2]string{"moscow", id}] = false // restores the connection for requests, but not for Raft's messages
			c.links[id].handler = func(context.Context, string, []byte) []byte {
				a := reply{Fate: answered, Result: terms.Result{Refused: true, Reason: "out"}}
				return a.encode()
			}
		}
		claimExpulsion("london")
		claimExpulsion("paris")
		if reason := c.checkExpelled("moscow"); reason != "" {
			t.Errorf("two of five capitals say that moscow is expelled: moscow accepted the reason %q, want none", reason)
		}
		claimExpulsion("washington")
		if reason := c.checkExpelled("moscow"); reason != "out" {
			t.Errorf("three of five capitals say that moscow is expelled: moscow accepted the reason %q, want \"out\"", reason)
		}
	})
}

func TestExpelledCapitalCanOnlyRetry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := foundedCluster(t, "kyiv", "london", "moscow", "washington")
		defer c.stop()
		first := c.submit("moscow", statement("before"))
		recorded := c.nodes[c.leader()].Record()
		c.expel("moscow")
		leader := c.nodes[c.leader()]
		length := len(leader.Record())

		encoded, err := recorded[len(recorded)-1].Move.AsSubmission().Encode()
		if err != nil {
			t.Fatal(err)
		}
		a := leader.recordAll(withTimeout(t, time.Minute), encoded)
		if len(a.Results) != 1 || a.Results[0].Refused || a.Results[0].Sequence != first.Result.Sequence {
			t.Errorf("a retry got %+v, want the first result %+v", a, first.Result)
		}
		for _, m := range []terms.Move{statement("after"), {Verb: terms.VerbClock, Text: "after"}} {
			if r := c.submit("moscow", m); r.Result.Code != terms.RefusedNotAllowed {
				t.Errorf("the new move %+v got %+v, want the code %s", m, r, terms.RefusedNotAllowed)
			}
		}
		if got := leader.Record(); len(got) != length {
			t.Errorf("the expelled capital has added %+v", got[length:])
		}
	})
}
