package stage

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/sim/internal/core/raftsteps"
)

// In the last puzzle, a crash wipes a node's vote. So the stage has to remember what the disks do not.

// ballot is a vote that a node has given.
type ballot struct {
	term             uint64
	voter, candidate int
}

// win is an election that a node has won.
type win struct {
	term   uint64
	leader int
}

func (s *Stage) forgets() bool { return s.puzzle != nil && s.puzzle.Forgets }

// forgetVote overwrites the key under which hashicorp/raft stores the term of its vote.
func (d *disk) forgetVote() { must(d.SetUint64([]byte("LastVoteTerm"), 0)) }

func (s *Stage) noteElections() {
	for c, n := range s.shown {
		s.ballots[ballot{n.term, c, n.vote}] = true
	}
	for _, c := range s.leaders() {
		if w := (win{s.shown[c].term, c}); w.term > firstTerm && !slices.Contains(s.wins, w) {
			s.wins = append(s.wins, w)
		}
	}
}

// lastWins returns the last win, after the earlier one of the same term if there is one.
func (s *Stage) lastWins() (wins []win) {
	for _, w := range s.wins {
		if w.term == s.wins[len(s.wins)-1].term {
			wins = append(wins, w)
		}
	}
	return wins
}

func twoWinners(s *Stage) []Tick {
	ticks := []Tick{{Text: "A node wins a new term"}, {Text: "Another node wins the same term"}}
	for i, w := range s.lastWins() {
		ticks[i].Held, ticks[i].Now = true, fmt.Sprintf("%s, term %d", s.names[w.leader], w.term)
	}
	return ticks
}

// breach says how a term has got two leaders, or returns "". Play ends there, because the captions and
// Stage.plan assume that Raft is safe.
func (s *Stage) breach() string {
	wins := s.lastWins()
	if len(wins) < 2 {
		return ""
	}
	term, a, b := wins[0].term, wins[0].leader, wins[1].leader
	twice := s.those(func(c int) bool { return s.ballots[ballot{term, c, a}] && s.ballots[ballot{term, c, b}] })
	return fmt.Sprintf("%s %s voted twice in term %d: for %s and for %s. The puzzle ends here.",
		s.names.List(twice), raftsteps.Agree(len(twice), "has", "have"), term, s.names[a], s.names[b])
}
