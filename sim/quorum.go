package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// Connected nodes are not always a quorum: their links can be too slow, or lose the entries of the log, and a
// node that has lost its disk has no vote. This file judges the quorum by what the nodes can commit.

// judgeQuorum adds to the report whether the run ends without a quorum, and why.
func (r *runner) judgeQuorum() {
	rep := r.report
	rep.Raft.Leader = r.machines.leader()
	if !r.machines.majorityConnected() {
		rep.NoQuorum = true
		return
	}
	isStuck := r.hasMissedDeadline(r.agenda.end()) || r.hasWaitingMove() && r.failsToCommit()
	if isStuck || rep.Raft.Leader == "" {
		rep.Voteless = r.machines.missingVotes()
	}
	rep.CannotCommit = isStuck && rep.Voteless == nil
	rep.NoQuorum = isStuck || rep.Voteless != nil
}

// hasWorkingQuorum reports whether the nodes have a leader, and can commit all that is due now.
func (r *runner) hasWorkingQuorum() bool {
	return r.machines.leader() != "" && !r.hasMissedDeadline(r.now) && !r.failsToCommit()
}

// hasMissedDeadline reports whether a deadline up to some time has not taken effect, because no node could record it.
func (r *runner) hasMissedDeadline(until terms.Instant) bool {
	if !r.submitter.stalled {
		return false
	}
	deadline, isDue := r.state.NextDeadline() // stalled is also set if only the reply was lost
	return isDue && deadline <= until
}

func (r *runner) hasWaitingMove() bool {
	return slices.ContainsFunc(r.capitals, func(c *capital) bool { return r.waitingMove(c) != nil })
}

// waitingMove returns the first move of a capital that is left to commit, or nil. A move that was given up
// counts if its node was connected then, and the record has not moved on since.
func (r *runner) waitingMove(c *capital) *pending {
	for _, p := range c.givenUp {
		if p.wasConnected && !p.inTimeline && p.made() >= r.state.Now() {
			return p
		}
	}
	for _, p := range c.queue {
		if !p.inTimeline {
			return p
		}
	}
	return nil
}

// failsToCommit reports whether the nodes of a connected majority cannot commit a move now.
func (r *runner) failsToCommit() bool {
	mostLoss := r.hopelessLoss()
	carriesVotes := func(a, b *capital) bool { return r.machines.isPrompt(a, b) && r.machines.lossBetween(a, b) < mostLoss }
	carriesEntries := func(a, b *capital) bool {
		return carriesVotes(a, b) && !r.machines.lines[scenarios.Link{From: a.id, To: b.id}].LosesEntries
	}
	hasRaftStalled := r.machines.gaveUpSettling && !r.machines.hasLossyLink() // with loss, leaders come and go, and still commit
	leader := r.byID[r.machines.leader()]
	if leader != nil && r.machines.hasMajority(leader, carriesVotes) { // it stays in office, even if its entries are lost
		s := leader.machine.Status()
		return !r.machines.hasMajority(leader, carriesEntries) || hasRaftStalled && s.Applied < s.Last
	}
	couldCommit := func(c *capital) bool { return r.machines.hasMajority(c, carriesEntries) }
	return hasRaftStalled || !slices.ContainsFunc(r.capitals, couldCommit)
}

// ruinousLoss is a rate of loss at which no election succeeds in practice: a leader and its first commit
// need six messages in a row, and one such series in a million arrives.
const ruinousLoss = 0.9

// hopelessLoss returns the rate of loss from which a link counts as cut. If a move has failed over links
// with less than ruinousLoss, this is the rate of the best of them.
func (r *runner) hopelessLoss() float64 {
	rate := ruinousLoss
	for _, c := range r.capitals {
		if p := r.waitingMove(c); p == nil || p.wait == nil || !r.machines.canRecord(c) {
			continue
		}
		for _, other := range r.capitals {
			if loss := r.machines.lossBetween(c, other); loss > 0 && r.machines.isPrompt(c, other) {
				rate = min(rate, loss)
			}
		}
	}
	return rate
}

// needsNoQuorum reports whether a finding has the same result, whatever the nodes have failed to commit.
// That includes all findings about the nodes themselves, which test just what the faults have done.
func needsNoQuorum(e *scenarios.Expectation, f *Finding) bool {
	switch {
	case f.Facts == nil:
		return false
	case len(e.Nodes) > 0:
		return true
	case len(f.Facts.Parts) == 0:
		return e.AboutNodes() || f.Facts.hasMoves || isFinal(e, f)
	}
	partsHeld, certain := f.Held != e.Not, 0
	for _, p := range f.Facts.Parts {
		if needsNoQuorum(&e.Parts()[p.Index], &Finding{Held: partsHeld, Facts: &p.FindingFacts}) {
			certain++
		}
	}
	isOneEnough := partsHeld == (len(e.Any) > 0)
	return certain == len(f.Facts.Parts) || isOneEnough && certain > 0
}
