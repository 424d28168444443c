package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// With "settle: false", two amendments race. In the rehearsal the first always wins, but on Raft either can.
// Votes must not wait for the loser's text, nor for a later text that builds on it. So once Raft has refused
// the loser, the script is rehearsed again without it.

// noteCounted is called with each move of this run that has counted.
func (rh *rehearsal) noteCounted(p *pending) {
	if !makesText(&p.played.Move) || rh.options.On == Direct || rh.options.On == directWithFaults {
		return
	}
	if rh.newest == nil {
		rh.newest = map[string]*pending{}
	}
	rh.newest[p.played.Plan] = p
}

// noteRefused is called with each move of this run that the rules have refused.
func (rh *rehearsal) noteRefused(p *pending) {
	if !rh.scenario.AnswersWait || !hasLostRace(p, rh.newest[p.played.Plan]) {
		return
	}
	rh.losers = append(rh.losers, scripted{p.step.Move, p.played.Capital})
	if rh.cues != nil {
		rh.leaveOutLosers()
	}
}

// hasLostRace reports whether a move of the script was refused because another, which can be nil, was faster.
// A move that a fault has delayed has not lost a race: the votes for its text still must not count for another.
func hasLostRace(p, winner *pending) bool {
	if winner == nil || p.step == nil || winner.step == nil || !makesText(&p.played.Move) {
		return false
	}
	haveRaced := (p.step.NoSettle || winner.step.NoSettle) && p.played.Fate.Due == winner.played.Fate.Due
	isOutdated := p.played.Code == terms.RefusedVersion || p.played.Code == terms.RefusedNoChange
	return haveRaced && isOutdated && !p.played.Fate.Stalled
}

// leaveOutLosers replaces the cues if the loser of a race has made a text in the rehearsal.
func (rh *rehearsal) leaveOutLosers() {
	if !slices.ContainsFunc(rh.losers, func(loser scripted) bool { return rh.cues.of[loser].Accepted }) {
		return
	}
	s := *rh.scenario
	s.Script = slices.Clone(s.Script)
	for i, step := range s.Script {
		if slices.ContainsFunc(rh.losers, func(loser scripted) bool { return loser.move == step.Move }) {
			s.Script[i].By = nil // the step keeps its place, since random times depend on that
		}
	}
	p, err := CompileBrief(&s)
	if err != nil { // never, as in takeCues
		return
	}
	stages := rh.cues.stages // the policies have drawn their delays from these
	rh.cues = p.rehearse(rh.seed)
	rh.cues.stages = stages
}
