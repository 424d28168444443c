package surprise

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// This file finds the window in which the moves that missed a vote would be in time. Plans can share a stage, so
// its window must also suit their other moves.

// leastNewWindow leaves policies time to reply in a vote that had no deadline.
const leastNewWindow = 5 * terms.Day

// VotingStage returns the stage that a surprise is about, or nil.
func (x *Surprise) VotingStage() *terms.Stage {
	if x.Procedure == nil {
		return nil
	}
	return &x.Procedure.Stages[x.Stage]
}

// wasLostByLastAnswer reports whether a vote closed without passing, because all had voted.
func (v *vote) wasLostByLastAnswer() bool {
	return v.closing == terms.ClosedAllSpoken && v.ended.Kind == terms.EventDecided
}

// couldLastLonger reports whether a vote is open, or would be with more time.
func (v *vote) couldLastLonger() bool {
	return v.ended == nil || v.closing == terms.ClosedByWindow || v.wasLostByLastAnswer()
}

// noteDelay keeps how long after the opening of its vote a move came. It must be called before the move's events
// are followed, since an amendment opens a new vote.
func (f *finder) noteDelay(item *sim.Item) {
	m, p := item.Move, f.plan(item.Move.Plan)
	v := p.voteFor(&m.Move)
	if v == nil || !needsOpenVote(&m.Move) || !v.couldLastLonger() {
		return
	}
	x := f.about(m.Plan, v)
	stage := x.VotingStage()
	f.delays[stage] = max(f.delays[stage], item.At.Sub(v.opened.Time))
}

// lacksTime reports whether a refused move needs a window, or a longer one.
func (f *finder) lacksTime(step int, m *sim.Played, v *vote) bool {
	own := &f.scenario.Script[step]
	followsDefeat := awaits(own, m.Plan, terms.Outcome(v.ended.Detail)) || awaits(own, m.Plan, model.Failed)
	hasWindowForIt := v.wasLostByLastAnswer() && v.opened.Until != 0 && v.hadTimeFor(m)
	return v.couldLastLonger() && !followsDefeat && !hasWindowForIt
}

// chooseWindows gives the same window to all moves that lack time in one stage.
func (f *finder) chooseWindows() {
	var reactions terms.Duration // the delays of the steps that may have waited for a refused move
	for i := range f.scenario.Script {
		step := &f.scenario.Script[i]
		if step.Move != nil && needsOpenVote(step.Move) && len(f.items[step.Pos]) == 0 {
			reactions += step.After.Max.Nominal()
		}
	}
	for i := range f.found {
		x := &f.found[i]
		stage := x.VotingStage()
		if !x.lacksTime || stage == nil {
			continue
		}
		x.Needed = wholeDaysOver(f.delays[stage] + reactions)
		if stage.Window == 0 && stage.Closes == 0 {
			x.Needed = max(x.Needed, leastNewWindow)
		}
	}
}
