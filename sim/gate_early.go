package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/hold"
)

// Unless answers wait, a move can come before what it answers. A fault can also make it too late, or prevent
// what it answers for good, and the rules refuse all three alike. This file tells them apart: see Played.Early.

// judgeEarly is called before each try of a move.
func (g *gate) judgeEarly(p *pending) {
	if p.inTimeline {
		return
	}
	p.mayBeEarly = !g.scenario.AnswersWait && g.comesTooEarly(p)
	m := &p.played.Move
	canBeAwaited := func(earlier *terms.Move) bool {
		if g.isBeforeCue(p) {
			return earlier.Plan == m.Plan || earlier.Verb == terms.VerbPledge
		}
		isOnSameThing := earlier.Plan == m.Plan && earlier.Step == m.Step && !earlier.IsAnswer()
		return isOnSameThing || answers(m, earlier) || slices.Contains(g.unadopted(m), earlier.Plan)
	}
	isOfUnheardText := p.mayBeEarly && m.Version != 0 && m.Version < g.state.Version(m.Plan)
	p.played.Early = isOfUnheardText || p.mayBeEarly && g.followsUnrecorded(p, canBeAwaited)
}

// followEarly is called when the record has a move that may be early.
func (g *gate) followEarly(p *pending, e *terms.Entry) {
	deadlines, _ := e.SplitEvents()
	switch {
	case len(deadlines) > 0 && !g.isBeforeCue(p): // only the record was behind, for lack of a quorum
		p.played.Early = false
	case !p.played.Early && g.isBeforeCue(p):
		g.beforeCue = append(g.beforeCue, p)
	}
}

// confirmEarly marks the recorded moves whose cues have come after all.
func (g *gate) confirmEarly() {
	g.beforeCue = slices.DeleteFunc(g.beforeCue, func(p *pending) bool {
		p.played.Early = !g.isBeforeCue(p) && g.progressOf(p.played.Plan).Phase != hold.Over
		return p.played.Early
	})
}

// isBeforeCue reports whether the plan of a scripted move has not come as far as in the rehearsal.
func (g *gate) isBeforeCue(p *pending) bool {
	return g.progressOf(p.played.Plan).IsBehind(g.rehearsal.cues.of[scripted{p.step.Move, p.played.Capital}].Progress)
}
