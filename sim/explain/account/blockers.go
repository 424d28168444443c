package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// addBlockers says who keeps a plan from passing. The answers must have only the faults of their own stage.
func (b *Book) addBlockers(p *Plan) {
	answers := p.Present().Answers
	p.Blockers, p.Excused = veto.Blockers(p.View, func(capital string) (terms.Verb, bool) {
		i := slices.IndexFunc(answers, func(a Answer) bool { return a.Capital == capital })
		if i < 0 {
			return "", false
		}
		return b.keptOut(&answers[i], p.View.ID)
	})
}

// keptOut is a [veto.KeptOut] for the party of an answer.
func (b *Book) keptOut(a *Answer, plan string) (terms.Verb, bool) {
	h := a.Fault
	isLost := h != nil && h.IsOfAnswer()
	if !a.IsMove() {
		return "", isLost || a.Is == KeptOut || a.Withheld != nil || b.cameEarly(a.Capital, plan)
	}
	if !isLost {
		return "", false
	}
	isReplaced := h.OldVersion > 0 || h.GivenUp && a.Entry != nil && h.Made < a.Entry.Move.Time
	return h.Move.Verb, !isReplaced
}

// cameEarly reports whether the last answer of a capital to a plan was refused, because a fault had delayed what it answers.
func (b *Book) cameEarly(capital, plan string) bool {
	r := b.machines.run
	if r == nil || !r.hasEarlyMoves {
		return false
	}
	for _, it := range slices.Backward(r.report.Timeline) {
		if m := it.Move; it.Kind == sim.ItemMove && it.At <= b.now && m.Capital == capital && m.Plan == plan && m.IsAnswer() {
			return m.Early && m.Code != ""
		}
	}
	return false
}

// IsBlockedBy reports whether a capital is among the Blockers of a plan.
func (p *Plan) IsBlockedBy(capital string) bool {
	return slices.ContainsFunc(p.Blockers, func(b veto.Block) bool { return slices.Contains(b.Capitals, capital) })
}
