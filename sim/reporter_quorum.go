package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Connected nodes are not always a quorum: their links can be too slow, or lose the entries of the log, and a
// node that has lost its disk has no vote. This file judges the quorum by what the nodes can commit.

// judgeQuorum adds to the report whether the run ends without a quorum, and why.
func (rp *reporter) judgeQuorum() {
	rep := rp.report
	rep.Raft.Leader = rp.machines.leader()
	if !rp.machines.majorityConnected() {
		rep.NoQuorum = true
		return
	}
	isStuck := rp.hasMissedDeadline(rp.agenda.end()) || rp.hasWaitingMove() && rp.failsToCommit()
	if isStuck || rep.Raft.Leader == "" {
		rep.Voteless = rp.machines.missingVotes()
	}
	rep.CannotCommit = isStuck && rep.Voteless == nil
	rep.NoQuorum = isStuck || rep.Voteless != nil
}

// hasWorkingQuorum reports whether the nodes have a leader, and can commit all that is due by a time.
func (rp *reporter) hasWorkingQuorum(at terms.Instant) bool {
	return rp.machines.leader() != "" && !rp.hasMissedDeadline(at) && !rp.failsToCommit()
}

// hasMissedDeadline reports whether a deadline up to some time has not taken effect, because no node could record it.
func (rp *reporter) hasMissedDeadline(until terms.Instant) bool {
	if !rp.submitter.stalled {
		return false
	}
	deadline, isDue := rp.state.NextDeadline() // stalled is also set if only the reply was lost
	return isDue && deadline <= until
}

func (rp *reporter) hasWaitingMove() bool {
	return slices.ContainsFunc(rp.capitals, func(c *capital) bool { return rp.waitingMove(c) != nil })
}

// waitingMove returns the first move of a capital that is left to commit, or nil. A move that was given up
// counts if its node was connected then, and the record has not moved on since.
func (rp *reporter) waitingMove(c *capital) *pending {
	for _, p := range c.givenUp {
		if p.wasConnected && !p.inTimeline && p.made() >= rp.state.Now() {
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
func (rp *reporter) failsToCommit() bool {
	mostLoss := rp.hopelessLoss()
	carriesVotes := func(a, b *capital) bool {
		return rp.machines.isPrompt(a, b) && rp.machines.lossBetween(a, b) < mostLoss
	}
	carriesEntries := func(a, b *capital) bool {
		return carriesVotes(a, b) && !rp.machines.lines[model.Link{From: a.id, To: b.id}].LosesEntries
	}
	hasRaftStalled := rp.machines.gaveUpSettling && !rp.machines.hasLossyLink() // with loss, leaders come and go, and still commit
	leader := rp.byID[rp.machines.leader()]
	if leader != nil && rp.machines.hasMajority(leader, carriesVotes) { // it stays in office, even if its entries are lost
		s := leader.machine.Status()
		return !rp.machines.hasMajority(leader, carriesEntries) || hasRaftStalled && s.Applied < s.Last
	}
	couldCommit := func(c *capital) bool { return rp.machines.hasMajority(c, carriesEntries) }
	return hasRaftStalled || !slices.ContainsFunc(rp.capitals, couldCommit)
}

// ruinousLoss is a rate of loss at which no election succeeds in practice: a leader and its first commit
// need six messages in a row, and one such series in a million arrives.
const ruinousLoss = 0.9

// hopelessLoss returns the rate of loss from which a link counts as cut. If a move has failed over links
// with less than ruinousLoss, this is the rate of the best of them.
func (rp *reporter) hopelessLoss() float64 {
	rate := ruinousLoss
	for _, c := range rp.capitals {
		if p := rp.waitingMove(c); p == nil || p.wait == nil || !rp.machines.canRecord(c) {
			continue
		}
		for _, other := range rp.capitals {
			if loss := rp.machines.lossBetween(c, other); loss > 0 && rp.machines.isPrompt(c, other) {
				rate = min(rate, loss)
			}
		}
	}
	return rate
}

// needsNoQuorum reports whether a finding has the same result, whatever the nodes have failed to commit.
// That includes all findings about the nodes themselves, which test just what the faults have done.
func needsNoQuorum(e *model.Expectation, f *Finding) bool {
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
