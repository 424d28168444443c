// Package winners tells a run without messages who wins its elections. Such a run ends where it depends on
// an unknown winner, so [Always] plays it again with each capital that can have won.
package winners

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Known returns the winner of an election at an instant, or "" if any capital can win.
type Known func(terms.Instant) string

// Elections are those of one run. A nil *Elections knows no winner.
type Elections struct {
	known      Known
	chosen     []string // the winners of the first elections; "": unknown
	winners    []string // the same for the elections that the run has held
	contenders []string // see Needs
}

// Hold returns the winner of the run's next election, or "" if that is unknown.
func (e *Elections) Hold(at terms.Instant) (winner string) {
	if e == nil {
		return ""
	}
	if held := len(e.winners); held < len(e.chosen) {
		winner = e.chosen[held]
	} else {
		winner = e.known(at)
	}
	e.winners = append(e.winners, winner)
	return winner
}

// Needs notes that the run has failed without knowing which of some capitals won its last election.
func (e *Elections) Needs(contenders []string) {
	if e != nil {
		e.contenders = contenders
	}
}

// mostRuns is about how many runs without messages cost as much as one on Raft.
const mostRuns = 100

// Always reports whether a run passes, whoever wins the elections on which it depends. It returns
// false if it cannot show that, or if Raft would be quicker. A run that has failed must not pass.
func Always(known Known, passes func(*Elections) bool) bool {
	return alwaysAfter(nil, mostRuns, known, passes)
}

// alwaysAfter is like Always, with the winners of the first elections and the runs that they may take.
// Contenders get equal shares of these runs, so too many elections show in the first branch, before much is wasted.
func alwaysAfter(chosen []string, runs int, known Known, passes func(*Elections) bool) bool {
	e := &Elections{known: known, chosen: chosen}
	if passes(e) {
		return true
	}
	isNewElection := len(e.winners) > len(chosen)
	if !isNewElection || len(e.contenders) == 0 || len(e.contenders) > runs {
		return false
	}
	earlier := e.winners[:len(e.winners)-1]
	for _, id := range e.contenders {
		if !alwaysAfter(append(slices.Clone(earlier), id), runs/len(e.contenders), known, passes) {
			return false
		}
	}
	return true
}
