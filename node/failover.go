package node

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/terms"
)

// This file starts an election without Raft's timeout, if the leader's process has ended: see "A leader whose
// process is gone" in DESIGN.md.

// Prober is implemented by [Links] that can tell an ended process from a broken network.
type Prober interface {
	// OnHangUp sets a function that is called when the last of a capital's Raft connections to this one ends.
	OnHangUp(f func(capital string))

	// IsGone reports whether, before ctx ends, a capital has no Raft connection to this one, and its port refuses.
	IsGone(ctx context.Context, capital string) bool

	// CloseIdle closes the Raft connections that this capital has opened and does not use now.
	CloseIdle()
}

const goneForm = "parley gone 1"

// goneQuestion asks a voter whether its leader is gone. The answer is the voter's log, or empty for no.
type goneQuestion struct {
	leader   string
	raftTerm uint64
	claims   bool // the sender wants to be the only node that this voter backs in that Raft term
}

func (q *goneQuestion) fields(c *terms.Codec) {
	c.Form(goneForm)
	c.Fields(&q.leader, &q.raftTerm, &q.claims)
}

// holdsFor reports whether a Raft still follows the leader that the question is about.
func (q *goneQuestion) holdsFor(r *raft.Raft) bool {
	_, leader := r.LeaderWithID()
	return string(leader) == q.leader && r.CurrentTerm() == q.raftTerm && r.State() == raft.Follower
}

// goneAnswer has a form, so that an older node's refusal of the question cannot be read as one.
type goneAnswer struct{ voterView }

func (a *goneAnswer) fields(c *terms.Codec) {
	c.Form(goneForm)
	a.voterView.fields(c)
}

// backing remembers the last Raft term in which this node has backed a successor of the leader.
type backing struct {
	mu       sync.Mutex
	raftTerm uint64
}

// give reports whether this is the first backing in a Raft term.
func (b *backing) give(raftTerm uint64) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	isFirst := raftTerm > b.raftTerm
	b.raftTerm = max(b.raftTerm, raftTerm)
	return isFirst
}

// goneTimeout limits each round of questions, so that both end before Raft's own timeout.
func (n *Node) goneTimeout() time.Duration { return n.cfg.HeartbeatTimeout / 4 }

// confirmGone returns this node's log, if it can vote and agrees that the leader is gone.
func (n *Node) confirmGone(q *goneQuestion) (log voterView, confirms bool) {
	prober, canProbe := n.cfg.Links.(Prober)
	r, err := n.currentRaft()
	canVote := n.NoVoteReason() == "" && !n.joining.holdsElections.Load()
	if err != nil || !canProbe || !canVote || !q.holdsFor(r) {
		return log, false
	}
	ctx, cancel := context.WithTimeout(n.ctx, n.goneTimeout()/2)
	defer cancel()
	if !prober.IsGone(ctx, q.leader) {
		return log, false
	}
	if q.claims && !n.backing.give(q.raftTerm) {
		return log, false
	}
	return n.ownVoterView(r)
}

// answerGone answers another node's goneQuestion.
func (n *Node) answerGone(body []byte) []byte {
	var q goneQuestion
	if terms.Decode(body, q.fields) != nil || !n.group.enter() {
		return nil
	}
	defer n.group.leave()
	log, confirms := n.confirmGone(&q)
	if !confirms {
		return nil
	}
	return terms.Encode((&goneAnswer{log}).fields)
}

// askIfGone returns the logs of those voters that confirm. It asks no other node unless this one does.
func (n *Node) askIfGone(q *goneQuestion, voters []string) reportedLogs {
	own, confirms := n.confirmGone(q)
	if !confirms {
		return nil
	}
	// With a deadline, a node that misses this short wait would count as silent.
	ctx, cancel := context.WithCancel(n.ctx)
	defer cancel()
	defer time.AfterFunc(n.goneTimeout(), cancel).Stop()

	logs := reportedLogs{n.cfg.ID: own}
	var mu sync.Mutex
	var asking sync.WaitGroup
	for _, id := range n.others(voters) {
		asking.Go(func() {
			var a goneAnswer
			if n.ask(ctx, id, n.cfg.AttemptTimeout, q.fields, a.fields) == nil {
				mu.Lock()
				defer mu.Unlock()
				logs[id] = a.voterView
			}
		})
	}
	asking.Wait()
	return logs
}

// noticeHangUp is called when a capital no longer has a Raft connection to this one.
func (n *Node) noticeHangUp(capital string) {
	if n.Leader() == capital {
		n.group.run(func() { n.replaceLeader(capital) })
	}
}

// replaceLeader stands for election at once, if a majority of the voters confirms that the leader is gone, and
// this node has the latest of their logs. In every other case, Raft's timeout starts the election.
func (n *Node) replaceLeader(leader string) {
	r, err := n.currentRaft()
	if err != nil {
		return
	}
	voters := votersOf(r)
	if !slices.Contains(voters, n.cfg.ID) {
		return
	}
	isMajority := func(logs reportedLogs) bool { return 2*len(logs) > len(voters) }
	q := goneQuestion{leader: leader, raftTerm: r.CurrentTerm()}
	logs := n.askIfGone(&q, slices.DeleteFunc(slices.Clone(voters), func(id string) bool { return id == leader }))
	if !isMajority(logs) || logs.latestOf(logs.ids()) != n.cfg.ID {
		return
	}
	claim := goneQuestion{leader: leader, raftTerm: q.raftTerm, claims: true}
	if !isMajority(n.askIfGone(&claim, logs.ids())) || !claim.holdsFor(r) {
		return
	}
	n.log.Info("starting an election, because a majority has confirmed that the process of " + leader + " is gone")
	if err := n.standIf(func() bool { return claim.holdsFor(r) }); err != nil {
		n.log.Debug("could not start the election early", zap.Error(err))
	}
}

// isOnRealPorts reports whether the node has real connections, and not those of a simulation.
func (n *Node) isOnRealPorts() bool {
	_, canProbe := n.cfg.Links.(Prober)
	return canProbe
}

// standIf starts an election from inside the process, if that is still needed when Raft gets to it. The node must be on real ports.
func (n *Node) standIf(isNeeded func() bool) error {
	// An idle connection can lead to a process that has since restarted, and Raft asks for each vote only once.
	n.cfg.Links.(Prober).CloseIdle()
	ctx, cancel := context.WithTimeout(n.ctx, n.cfg.AttemptTimeout)
	defer cancel()
	return n.peers.StandIf(ctx, isNeeded)
}
