package node

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/terms"
)

// ErrExpelled: the conference has expelled this capital, which receives no new moves. This is a
// political decision, not a fault.
var ErrExpelled = errors.New("an expelled capital receives no new moves")

// expulsion returns a sentence which says that the given capital is expelled, and which move
// decided this. It returns "" if the record of this node does not say that the capital is expelled.
func (n *Node) expulsion(capital string) string {
	expelled := false
	n.fsm.View(func(s *terms.State) { expelled = s.IsExpelled(capital) })
	if !expelled {
		return ""
	}
	for _, entry := range n.fsm.Moves().Notable() {
		for _, e := range entry.Result.Events {
			if e.Kind == terms.EventExpelled && slices.Contains(e.Capitals, capital) {
				return fmt.Sprintf("%s has been expelled from the talks (decided by move %d of the record)", capital, entry.Result.Sequence)
			}
		}
	}
	return capital + " has been expelled from the talks"
}

// expelledTimeout replaces Raft's timeouts in an expelled capital. It is so long that the capital
// hardly ever starts an election.
const expelledTimeout = 24 * time.Hour

// CheckExpelled finds out whether this capital is expelled, if it knows no leader. If the conference
// has admitted the capital again, CheckExpelled asks the leader to let the capital vote in Raft.
// Package host calls CheckExpelled every few seconds.
//
// The capital counts as expelled if its own record says so after it has applied its whole log, or if a
// majority of the voters says so. But until Raft has removed it, it may be the only voter that can be
// elected. So it stops its elections only for as long as the others have a leader.
func (n *Node) CheckExpelled(ctx context.Context) {
	ctx, end, err := n.begin(ctx)
	if err != nil {
		return
	}
	defer end()
	r, err := n.currentRaft()
	if err != nil || n.fsm.AppliedIndex() == 0 {
		return
	}
	if n.Leader() != "" {
		n.resumeElections(r)
		n.claimVote(r)
		return
	}
	reason, othersHaveLeader := n.askIfExpelled(ctx, r)
	if r.AppliedIndex() == r.LastIndex() {
		reason = cmp.Or(n.expulsion(n.cfg.ID), reason)
	}
	known := n.expelled.get()
	if reason = cmp.Or(reason, known); reason == "" {
		return
	}
	if n.Leader() != "" { // a leader was elected meanwhile
		return
	}
	if known == "" {
		n.log.Warn("this node's capital has been expelled, so the node no longer tries to become the Raft leader "+
			"while the others have one", zap.String("reason", reason))
	}
	n.expelled.set(reason)
	if othersHaveLeader {
		n.setTimeouts(r, expelledTimeout, expelledTimeout)
	} else {
		n.setTimeouts(r, n.cfg.HeartbeatTimeout, n.cfg.ElectionTimeout)
	}
}

// resumeElections ends the long election timeout that CheckExpelled has set, so that this capital
// can start elections again.
func (n *Node) resumeElections(r *raft.Raft) {
	if n.expelled.get() == "" {
		return
	}
	n.expelled.set("")
	n.setTimeouts(r, n.cfg.HeartbeatTimeout, n.cfg.ElectionTimeout)
}

// askIfExpelled asks the voters whether this capital is expelled. If a majority says so, it returns
// their reason. Otherwise the reason is "". haveLeader is true if a voter that says so knows another leader.
func (n *Node) askIfExpelled(ctx context.Context, r *raft.Raft) (reason string, haveLeader bool) {
	if n.cfg.Links == nil {
		return "", false
	}
	voters := votersOf(r)
	yes := 0
	for _, a := range n.askAll(ctx, n.others(voters), request{Kind: kindStanding}, n.cfg.AttemptTimeout) {
		if a.Fate == answered && a.Result.Refused && a.Result.Reason != "" {
			reason = a.Result.Reason
			yes++
			haveLeader = haveLeader || a.Leader != "" && a.Leader != n.cfg.ID
		}
	}
	if yes <= len(voters)/2 {
		return "", haveLeader
	}
	return reason, haveLeader
}

// expelledReply reports whether a capital is expelled. If so, the reply refuses the request of the
// capital, and says why.
func (n *Node) expelledReply(capital string) (a reply, expelled bool) {
	a.Fate = answered
	reason := n.expulsion(capital)
	if reason != "" {
		a.Result = terms.Result{Refused: true, Code: terms.RefusedNotAllowed, Reason: reason}
	}
	return a, reason != ""
}

// refuseExpelled returns the leader's refusal of an expelled capital's new moves. The state machine
// would refuse them too, but it would put them into the record, with their text. A move whose number
// is taken is not new: the state machine answers it with the first result, and records nothing.
func (n *Node) refuseExpelled(ctx context.Context, s *terms.Submission) (*terms.Result, error) {
	first := &s.Moves[0]
	// An expelled capital can be the leader until Raft has removed it, and only the leader records deadlines.
	isOwnClock := len(s.Moves) == 1 && first.Capital == n.cfg.ID && first.Verb == terms.VerbClock && first.Text == ""
	if isOwnClock || first.Capital == "" || !n.mayBeExpelled(first.Capital) {
		return nil, nil
	}
	index, err := n.readIndex(ctx)
	if err == nil {
		err = n.waitApplied(ctx, index)
	}
	if err != nil {
		return nil, err
	}
	isNew := false
	n.fsm.View(func(state *terms.State) { isNew = first.Number > state.LastNumber(first.Capital) })
	if a, expelled := n.expelledReply(first.Capital); expelled && isNew {
		return &a.Result, nil
	}
	return nil, nil
}

// mayBeExpelled reports whether a capital is expelled in this node's record, or is not in Raft's
// configuration. A leader that has just started knows the configuration before it has applied its log.
func (n *Node) mayBeExpelled(capital string) (expelled bool) {
	n.fsm.View(func(s *terms.State) { expelled = s.IsExpelled(capital) })
	r, err := n.currentRaft()
	if expelled || err != nil {
		return expelled
	}
	servers := r.GetConfiguration().Configuration().Servers
	return !slices.ContainsFunc(servers, func(s raft.Server) bool { return string(s.ID) == capital })
}
