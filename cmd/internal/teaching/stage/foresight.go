package stage

import (
	"cmp"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// What the logs and the messages have already decided, although no node knows it. Dead ends rely on this.
// It holds only for puzzles whose members are fixed.

func (s *Stage) fixedMajority() int { return len(s.nodes)/2 + 1 }

// amendmentExists reports whether a log or a message has an amendment.
func (s *Stage) amendmentExists() bool {
	amends := func(e entry) bool { return e.move.Verb == terms.VerbAmend }
	for _, m := range s.underWay() {
		switch body := m.body.(type) {
		case move:
			return true
		case *raft.AppendEntriesRequest:
			if slices.ContainsFunc(body.Entries, func(l *raft.Log) bool { return amends(entryOf(l)) }) {
				return true
			}
		}
	}
	return s.count(func(n state) bool { return slices.ContainsFunc(n.log, amends) }) > 0
}

// isVetoSafe reports whether a majority has the veto in logs that are more up-to-date than any log without it can
// become. That majority refuses both the entries and the candidacy of a node without the veto (§5.4.1).
func (s *Stage) isVetoSafe() bool {
	if s.count(hasVeto) < s.fixedMajority() {
		return false
	}
	rival := s.latestTermWithoutVeto()
	return s.count(func(n state) bool { return hasVeto(n) && n.end().Term >= rival }) >= s.fixedMajority()
}

// latestTermWithoutVeto bounds the term in which a log without the veto can end, short of a new election.
func (s *Stage) latestTermWithoutVeto() (term uint64) {
	for c, n := range s.shown {
		switch {
		case hasVeto(n):
		case n.role == raft.Candidate && s.possibleVotes(c) >= s.fixedMajority():
			term = max(term, n.term)
		default:
			term = max(term, n.end().Term)
		}
	}
	for _, m := range s.underWay() { // entries can outlive their sender's copy
		r, isAppend := m.body.(*raft.AppendEntriesRequest)
		if isAppend && !s.shown[m.from].hasEntryOf(r.Term) {
			term = max(term, r.Term)
		}
	}
	return term
}

func (s state) hasEntryOf(term uint64) bool {
	_, found := slices.BinarySearchFunc(s.log, term, func(e entry, term uint64) int { return cmp.Compare(e.term, term) })
	return found
}

// possibleVotes bounds the votes that a candidate can get in its present term.
func (s *Stage) possibleVotes(c int) int {
	candidate, votes := s.shown[c], s.nodes[c].votes
	for _, m := range s.underWay() {
		switch body := m.body.(type) {
		case *raft.RequestVoteResponse:
			if m.to == c && body.Term == candidate.term && body.Granted {
				votes++
			}
		case *raft.RequestVoteRequest:
			if m.from == c && body.Term == candidate.term && s.shown[m.to].mightGrant(body) {
				votes++
			}
		}
	}
	return votes
}

func (s state) mightGrant(r *raft.RequestVoteRequest) bool {
	return s.term <= r.Term && !s.isAheadOf(raftsteps.End{Index: r.LastLogIndex, Term: r.LastLogTerm})
}
