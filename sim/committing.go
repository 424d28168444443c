package sim

import (
	"slices"

	"github.com/parley-sim/parley/scenarios"
)

// Connected nodes are not always a quorum: their links can be too slow, or lose the entries of the log, and a
// node that has lost its disk has no vote. This file judges the quorum by what the nodes can commit.

// judgeQuorum adds to the report whether the run ends without a quorum, and why.
func (r *runner) judgeQuorum() {
	rep := r.report
	rep.Raft.Leader = r.leader()
	if !r.majorityConnected() {
		rep.NoQuorum = true
		return
	}
	isStuck := r.hasMissedDeadline() || r.hasWaitingMove() && r.failsToCommit()
	if isStuck || rep.Raft.Leader == "" {
		rep.Voteless = r.missingVotes()
	}
	rep.CannotCommit = isStuck && rep.Voteless == nil
	rep.NoQuorum = isStuck || rep.Voteless != nil
}

// hasMissedDeadline reports whether a deadline of the run has not taken effect, because no node could record it.
func (r *runner) hasMissedDeadline() bool {
	if !r.stalled {
		return false
	}
	deadline, isDue := r.state.NextDeadline() // stalled is also set if only the reply was lost
	return isDue && deadline <= r.end()
}

// hasWaitingMove reports whether a move is left to commit. One that was given up counts if it is no older than the record.
func (r *runner) hasWaitingMove() bool {
	isUnrecorded := func(p *pending) bool { return !p.inTimeline }
	isLatest := func(p *pending) bool { return !p.inTimeline && p.made() >= r.state.Now() }
	return slices.ContainsFunc(r.capitals, func(c *capital) bool {
		return slices.ContainsFunc(c.queue, isUnrecorded) || slices.ContainsFunc(c.givenUp, isLatest)
	})
}

// failsToCommit reports whether the nodes of a connected majority cannot commit a move now.
func (r *runner) failsToCommit() bool {
	// Otherwise, unfinished work only means that a step with "settle: false" did not wait for the nodes.
	hasStruggled := r.report.Unsettled > 0 || r.hasLossyLink()
	leader := r.byID[r.leader()]
	if leader == nil {
		return hasStruggled
	}
	if !r.replicatesToMajority(leader) {
		return true
	}
	s := leader.machine.Status()
	return hasStruggled && s.Applied < s.Last
}

// hasWorkingQuorum reports whether a leader can commit a move now.
func (r *runner) hasWorkingQuorum() bool { return r.leader() != "" && !r.failsToCommit() }

// replicatesToMajority reports whether a majority of the voters can acknowledge a leader's entries in time.
func (t *topology) replicatesToMajority(leader *capital) bool {
	holders := 1
	for _, c := range t.capitals {
		if c == leader || !c.votes || c.machine == nil || !t.connected(leader, c) {
			continue
		}
		losesEntries := t.lines[scenarios.Link{From: leader.id, To: c.id}].LosesEntries
		if !losesEntries && !t.isTooSlow(leader, c) && c.machine.Status().NoVote == "" {
			holders++
		}
	}
	return holders > t.voters/2
}

// needsNoQuorum reports whether a finding has the same result, whatever the nodes have failed to commit.
// That includes all findings about the nodes themselves, which test just what the faults have done.
func needsNoQuorum(e *scenarios.Expectation, f *Finding) bool {
	switch {
	case f.Facts == nil:
		return false
	case len(e.Nodes) > 0:
		return true
	case len(f.Facts.Parts) > 0:
		needsOne := func(p FoundPart) bool { return !needsNoQuorum(&e.Parts()[p.Index], &Finding{Facts: &p.FindingFacts}) }
		return !slices.ContainsFunc(f.Facts.Parts, needsOne)
	}
	return e.AboutNodes() || f.Facts.hasMoves || isFinal(e, f)
}
