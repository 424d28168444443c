package node

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/peers"
)

// probingLinks lets a test say whose port a node finds closed.
type probingLinks struct {
	Links
	isGone func(capital string) bool
}

func (probingLinks) CloseIdle()                                      {}
func (probingLinks) OnHangUp(func(string))                           {}
func (l probingLinks) IsGone(_ context.Context, capital string) bool { return l.isGone(capital) }

// behindNAT is the transport of a node that cannot reach its own published address.
type behindNAT struct{ peers.Transport }

func (b behindNAT) TimeoutNow(id raft.ServerID, at raft.ServerAddress, req *raft.TimeoutNowRequest, resp *raft.TimeoutNowResponse) error {
	if string(id) == string(req.ID) {
		return errors.New("no route to the node's own address")
	}
	return b.Transport.TimeoutNow(id, at, req, resp)
}

// probingCluster returns a cluster that a leads. The witnesses find the port of every node closed. The older
// nodes cannot probe, like those of release 0.21.0.
func probingCluster(t *testing.T, ids, witnesses, older []string) *cluster {
	c := newCluster(t, ids...)
	c.changeConfig = func(cfg *Config) {
		if id := cfg.ID; !slices.Contains(older, id) {
			cfg.Transport = behindNAT{cfg.Transport}
			cfg.Links = probingLinks{cfg.Links, func(string) bool { return slices.Contains(witnesses, id) }}
		}
	}
	c.start()
	c.makeLeader("a")
	c.foundConference()
	return c
}

func someOf(r *rand.Rand, ids []string, most int) (some []string) {
	for _, i := range r.Perm(len(ids))[:r.IntN(most+1)] {
		some = append(some, ids[i])
	}
	return some
}

func (c *cluster) hangUp(r *rand.Rand, leader string) {
	for _, i := range r.Perm(len(c.ids)) {
		if n := c.nodes[c.ids[i]]; n != nil && c.ids[i] != leader {
			n.noticeHangUp(leader)
			time.Sleep(time.Duration(r.IntN(3000)) * time.Microsecond)
		}
	}
}

func votersAndObserver(r *rand.Rand) (ids, followers []string, majority int) {
	voters := []string{"a", "b", "c", "d", "e", "f", "g"}[:3+r.IntN(5)]
	return append(slices.Clone(voters), "o"), voters[1:], len(voters)/2 + 1
}

func TestLessThanAMajorityNeverDeposesALeader(t *testing.T) {
	for seed := range uint64(25) {
		synctest.Test(t, func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 1))
			ids, followers, majority := votersAndObserver(r)
			r.Shuffle(len(followers), func(i, j int) { followers[i], followers[j] = followers[j], followers[i] })
			witnesses := append(slices.Clone(followers[:majority-1]), "o")
			c := probingCluster(t, ids, witnesses, someOf(r, followers, 1))
			defer c.stop()
			before := c.nodes["a"].Stats().RaftTerm
			for i := range 3 {
				c.hangUp(r, "a")
				c.say("b", fmt.Sprint(i))
			}
			time.Sleep(5 * time.Second)
			for id, n := range c.nodes {
				if s := n.Stats(); s.RaftTerm != before || n.Leader() != "a" {
					t.Fatalf("seed %d: after the report of %v, %s follows %q in Raft term %d, not a in %d", seed, witnesses, id, n.Leader(), s.RaftTerm, before)
				}
			}
		})
	}
}

// Some voters are down, behind or older, and some answers are lost. Even then there is at most one early election.
func TestAGoneLeaderIsReplacedInOneElection(t *testing.T) {
	for seed := range uint64(40) {
		synctest.Test(t, func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 2))
			ids, followers, majority := votersAndObserver(r)
			spare := followers[:len(followers)-majority] // these come first in every order
			down, older, behind := someOf(r, spare, len(spare)), someOf(r, spare, len(spare)), followers[:r.IntN(2)]
			c := probingCluster(t, ids, ids, older)
			defer c.stop()
			for _, id := range behind {
				c.cut("a", id, true)
			}
			c.say("a", "the last move")
			time.Sleep(200 * time.Millisecond)
			before := c.nodes["a"].Stats().RaftTerm
			for _, id := range append(down, "a") {
				c.crash(id)
			}
			isLossy := seed%2 == 1
			if lost := rand.New(rand.NewPCG(seed, 3)); isLossy {
				c.loseAnswers(func(string, string) bool { return lost.IntN(3) == 0 })
			}
			c.hangUp(r, "a")
			time.Sleep(DefaultConfig().HeartbeatTimeout / 5)
			if c.leader() == "" && !isLossy {
				t.Errorf("seed %d: no leader yet among %v; down: %v, older: %v, behind: %v", seed, ids, down, older, behind)
			}
			for id, n := range c.nodes {
				if got := n.Stats().RaftTerm; got > before+1 {
					t.Errorf("seed %d: %s is in Raft term %d, after %d", seed, id, got, before)
				}
			}
			c.loseAnswers(nil)
			c.say(followers[len(followers)-1], "the next move")
		})
	}
}

func TestAVoterBacksOneSuccessorInARaftTerm(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ids := []string{"a", "b", "c"}
		c := probingCluster(t, ids, ids, nil)
		defer c.stop()
		now := c.nodes["a"].Stats().RaftTerm
		for i, step := range []struct {
			q    goneQuestion
			want bool
		}{
			{goneQuestion{"a", now - 1, true}, false},
			{goneQuestion{"c", now, true}, false},
			{goneQuestion{"a", now, true}, true},
			{goneQuestion{"a", now, true}, false},
			{goneQuestion{"a", now, false}, true},
		} {
			if _, got := c.nodes["b"].confirmGone(&step.q); got != step.want {
				t.Errorf("question %d, %+v: confirmed: %t", i, step.q, got)
			}
		}
	})
}
