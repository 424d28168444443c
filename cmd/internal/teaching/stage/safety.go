package stage

import (
	"slices"

	"github.com/parley-sim/parley/sim/observe/raftsteps"
)

// The properties of figure 3 that a missing rule can break. None breaks Leader Append-Only.
const (
	electionSafety     = "Election Safety"
	logMatching        = "Log Matching"
	leaderCompleteness = "Leader Completeness"
	stateMachineSafety = "State Machine Safety"
)

// safety is what the properties of figure 3 need from the past, and the nodes may have forgotten.
type safety struct {
	ballots     []ballot
	wins        []win
	commitments []commitment
	applied     []application // by index: the first one

	// firsthand has, by node and term, the last entry of the node's log that it stored while it was in the entry's term.
	// Only such copies commit an entry (§5.4.2).
	firsthand [mostNodes]map[uint64]uint64

	blindVotes []ballot // those that the election restriction would have refused
	lapses     []lapse

	checkedWins int  // how many were compared with the commitments
	wasWaived   bool // the missing rule would have acted in some step

	violation *violation // the first, with which play has ended
}

func newSafety() *safety {
	h := &safety{}
	for c := range h.firsthand {
		h.firsthand[c] = map[uint64]uint64{}
	}
	return h
}

// ballot is a vote that a node has given.
type ballot struct {
	term             uint64
	voter, candidate int
}

// win is an election that a node has won, and the log with which it began to lead.
type win struct {
	term   uint64
	leader int
	log    []entry
}

// commitment is the beginning of a log that was committed in a term, even if no node knew.
type commitment struct {
	term      uint64
	log       []entry
	isChecked bool // it was compared with the first checkedWins wins
}

// application is an entry that a node has applied.
type application struct {
	entry
	by int
}

func (e entry) equals(other entry) bool {
	return e.term == other.term && e.kind == other.kind && e.move == other.move
}

func (h *safety) hasVoted(term uint64, voter, candidate int) bool {
	return slices.Contains(h.ballots, ballot{term, voter, candidate})
}

// isCommitted reports whether the entry of an index and a term was committed. It is false for a nil history.
func (h *safety) isCommitted(index, term uint64) bool {
	hasEntry := func(c commitment) bool { return index <= uint64(len(c.log)) && c.log[index-1].term == term }
	return h != nil && slices.ContainsFunc(h.commitments, hasEntry)
}

// watch ends play if a click has violated a property, because the captions and Stage.plan assume that Raft is safe.
func (s *Stage) watch() {
	if s.safety == nil || len(s.frames) == 0 {
		return
	}
	s.noteHistory()
	if slices.ContainsFunc(s.frames, func(f Frame) bool { return f.Waived }) {
		s.safety.wasWaived = true
	}
	v := s.findViolation()
	if v == nil {
		return
	}
	s.safety.violation = v
	if s.puzzle == nil || !s.puzzle.Forgets { // released links of that puzzle end with the election's step
		s.tell(v.step)
	}
	s.showViolation(&s.frames[len(s.frames)-1], v)
}

// noteHistory records the votes, elections, commitments and applied entries that are new.
func (s *Stage) noteHistory() {
	h := s.safety
	for c, n := range s.shown {
		if n.vote != raftsteps.Nobody && !h.hasVoted(n.term, c, n.vote) {
			h.ballots = append(h.ballots, ballot{n.term, c, n.vote})
		}
		for i := uint64(len(h.applied)); i < min(n.applied, n.last()); i++ {
			h.applied = append(h.applied, application{n.log[i], c})
		}
		h.noteCopies(c, n)
	}
	for _, c := range s.leaders() {
		n := s.shown[c]
		if !slices.ContainsFunc(h.wins, func(w win) bool { return w.term == n.term && w.leader == c }) {
			h.wins = append(h.wins, win{n.term, c, n.log})
		}
		if n.termAt(n.commit) == n.term {
			h.noteCommitment(n.log[:n.commit])
		}
	}
	for c, n := range s.shown {
		if last := min(s.lastOfMajority(n.term), h.firsthand[c][n.term]); last > 0 {
			h.noteCommitment(n.log[:last])
		}
	}
}

// lastOfMajority returns the last index of a term's entries of which a majority has firsthand copies, or 0.
func (s *Stage) lastOfMajority(term uint64) uint64 {
	lasts := make([]uint64, len(s.nodes))
	for c := range lasts {
		lasts[c] = s.safety.firsthand[c][term]
	}
	slices.Sort(lasts)
	return lasts[len(lasts)-s.fixedMajority()]
}

// noteCopies updates a node's firsthand entries.
func (h *safety) noteCopies(c int, n state) {
	for term, last := range h.firsthand[c] {
		for last > 0 && n.termAt(last) != term {
			last--
		}
		h.firsthand[c][term] = last
	}
	if n.end().Term == n.term {
		h.firsthand[c][n.term] = n.last()
	}
}

// noteCommitment records that a log was committed in the term of its last entry.
func (h *safety) noteCommitment(log []entry) {
	term := log[len(log)-1].term
	i := slices.IndexFunc(h.commitments, func(c commitment) bool { return c.term == term })
	switch {
	case i < 0:
		h.commitments = append(h.commitments, commitment{term: term, log: log})
	case len(log) > len(h.commitments[i].log):
		h.commitments[i] = commitment{term: term, log: log}
	}
}

// findViolation returns nil if all properties hold. If one click breaks several, it names the first in figure 3.
func (s *Stage) findViolation() *violation {
	for _, find := range []func() *violation{s.twoLeaders, s.unequalLogs, s.incompleteLeader, s.unequalMachines} {
		if v := find(); v != nil {
			return v
		}
	}
	return nil
}

// lastWins returns the last win, after the earlier one of the same term if there is one.
func (h *safety) lastWins() (wins []win) {
	for _, w := range h.wins {
		if w.term == h.wins[len(h.wins)-1].term {
			wins = append(wins, w)
		}
	}
	return wins
}

func (s *Stage) twoLeaders() *violation {
	wins := s.safety.lastWins()
	if len(wins) < 2 {
		return nil
	}
	return s.explainTwoLeaders(wins[0].term, wins[0].leader, wins[1].leader)
}

func (s *Stage) unequalLogs() *violation {
	for b, second := range s.shown {
		for a, first := range s.shown[:b] {
			shared := min(first.last(), second.last())
			for first.termAt(shared) != second.termAt(shared) {
				shared--
			}
			if index := firstMissing(first.log[:shared], second.log); index > 0 {
				return s.explainUnequalLogs(a, b, index)
			}
		}
	}
	return nil
}

func (s *Stage) incompleteLeader() *violation {
	h := s.safety
	for i, c := range h.commitments {
		unchecked := h.wins
		if c.isChecked {
			unchecked = h.wins[h.checkedWins:]
		}
		h.commitments[i].isChecked = true
		for _, w := range unchecked {
			if w.term <= c.term {
				continue
			}
			if index := firstMissing(c.log, w.log); index > 0 {
				return s.explainIncompleteLeader(w, c, index)
			}
		}
	}
	h.checkedWins = len(h.wins)
	return nil
}

func (s *Stage) unequalMachines() *violation {
	for c, n := range s.shown {
		for i, e := range n.log[:min(n.applied, n.last())] {
			if first := s.safety.applied[i]; !first.equals(e) {
				return s.explainUnequalMachines(first, application{e, c}, uint64(i+1))
			}
		}
	}
	return nil
}

// firstMissing returns the index of the first wanted entry that a log lacks, or 0.
func firstMissing(wanted, log []entry) uint64 {
	for i, e := range wanted {
		if i >= len(log) || !e.equals(log[i]) {
			return uint64(i + 1)
		}
	}
	return 0
}
