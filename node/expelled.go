package node

import (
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
	for _, entry := range slices.Backward(n.fsm.Entries()) {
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

// CheckExpelled keeps this capital from starting elections if it is expelled and knows no leader.
// When the capital has a leader again, CheckExpelled allows elections again. If the conference has
// admitted the capital again, CheckExpelled also asks the leader to let the capital vote in Raft.
// Package host calls CheckExpelled every few seconds.
//
// If this capital is not really expelled, the others may need it to elect a leader. So
// CheckExpelled stops elections only if one of these says that this capital is expelled:
//   - this capital's own record, after the capital has applied its whole log
//   - a majority of the voters in Raft, because they can elect a leader without this capital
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
	reason := ""
	if r.AppliedIndex() == r.LastIndex() {
		reason = n.expulsion(n.cfg.ID)
	}
	if reason == "" {
		if reason = n.askIfExpelled(ctx, r); reason == "" {
			return
		}
	}
	if n.Leader() != "" { // a leader was elected meanwhile
		return
	}
	if n.expelled.get() == "" {
		n.log.Warn("this node's capital has been expelled, so the node no longer tries to become the Raft leader",
			zap.String("reason", reason))
	}
	n.expelled.set(reason)
	n.setTimeouts(r, expelledTimeout, expelledTimeout)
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
// their reason. Otherwise it returns "".
func (n *Node) askIfExpelled(ctx context.Context, r *raft.Raft) string {
	if n.cfg.Links == nil {
		return ""
	}
	voters := votersOf(r)
	reason, yes := "", 0
	for _, a := range n.askAll(ctx, n.others(voters), request{Kind: kindStanding}, n.cfg.AttemptTimeout) {
		if a.Fate == answered && a.Result.Refused && a.Result.Reason != "" {
			reason = a.Result.Reason
			yes++
		}
	}
	if yes <= len(voters)/2 {
		return ""
	}
	return reason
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
