package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/veto"
	"github.com/parley-sim/parley/sim/observe/keptout"
)

// addBlockers says who keeps a plan from passing. The answers must have only the faults of their own stage.
func (b *Book) addBlockers(p *Plan) {
	answers := p.Present().Answers
	p.Blockers, p.Excused = veto.Blockers(p.View, func(capital string) (terms.Verb, bool) {
		i := slices.IndexFunc(answers, func(a Answer) bool { return a.Capital == capital })
		if i < 0 {
			return "", false
		}
		a := &answers[i]
		voter := b.voter(a, p.View.ID, p.View.Version)
		voter.MissedText = voter.MissedText || a.Withheld != nil || b.cameEarly(capital, p.View.ID)
		return voter.KeptOut()
	})
}

// voter returns the facts about an answer and its fault.
func (b *Book) voter(a *Answer, plan string, version int) keptout.Voter {
	v := keptout.Voter{Capital: a.Capital, Plan: plan, Version: version, HasAnswered: a.IsMove(), StaysOut: a.HeldBack != nil || a.Away != ""}
	switch h, r := a.Fault, b.machines.run; {
	case h == nil, h.Is == Outage: // nothing shows that it tried
	case h.IsOfAnswer():
		wasMadeAgain := h.GivenUp && a.Entry != nil && h.Made < a.Entry.Move.Time
		v.Lost = []keptout.Lost{{Verb: h.Move.Verb, IsForOlderText: h.OldVersion > 0, WasMadeAgain: wasMadeAgain}}
	case h.Is == Dropped, h.IsStale():
		v.MissedText = true
	default:
		v.IsUnable, v.HeardLate, v.IsScripted = h.Is != HeardLate, h.Is == HeardLate, r.isScripted(a.Capital)
		if !v.IsScripted && r.Faultless() != nil {
			v.Faultless = r.Faultless().Record
		}
	}
	return v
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
