package check

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// hear notes that a capital has had its say on the present text, if it has ever vetoed the plan.
func (p *plan) hear(capital string) {
	if _, hasVetoed := p.heardOn[capital]; hasVetoed {
		p.heardOn[capital] = p.Version
	}
}

// needsAnswerOf reports whether a capital without a position that counts would have had no say if the stage ended now.
func (w *world) needsAnswerOf(p *plan, capital string) bool {
	if w.hearsVetoers() && p.Closes != 0 && p.Closes == p.Opened {
		return true
	}
	version, hasVetoed := p.heardOn[capital]
	windowHasRunOut := p.closing && !p.called && !p.amended && p.procedure.Stages[p.stage].Closes == 0
	return hasVetoed && (p.said[capital].when != nil || version != p.Version && !windowHasRunOut)
}

// lacksAnswer reports whether a stage must not pass, because it needs the answer of a capital with a veto.
func (p *plan) lacksAnswer(v *vote) bool {
	return !p.called && slices.ContainsFunc(v.asked, func(c string) bool {
		return v.world.needsAnswerOf(p, c) && v.position(c) == terms.Absent && v.waitsFor(c) && v.holdsVeto(c)
	})
}

// hearVoters notes who has had its say in a stage that passes.
func (w *world) hearVoters(p *plan, v *vote) {
	for _, c := range v.asked {
		letsItPass := v.position(c) == terms.Consent || v.position(c) == terms.Abstain
		couldVeto := v.holdsVeto(c) && (v.position(c) == terms.Object || !w.needsAnswerOf(p, c))
		if !w.isAway(c) && (letsItPass || couldVeto) {
			p.hear(c)
		}
	}
}

// hasLeftVetoerBehind reports whether a capital that has vetoed a plan has a veto in an earlier stage, but not in the present one.
func (w *world) hasLeftVetoerBehind(p *plan) bool {
	hasVeto := func(capital string, stage int) bool {
		v := w.stageVote(p, stage)
		return slices.Contains(v.asked, capital) && v.holdsVeto(capital)
	}
	for capital := range p.heardOn {
		for stage := range p.stage {
			if hasVeto(capital, stage) && !hasVeto(capital, p.stage) {
				return true
			}
		}
	}
	return false
}

// extendsOverHolder reports whether a vote on an extension lacks the answer of a bound capital with a veto. It needs
// none if the capital is away, or the agreement renews itself, or binds the capital although that has neither consented nor vetoed.
func (w *world) extendsOverHolder(p *plan, v *vote) bool {
	if b := p.draft.ExtendedBy; !w.hearsVetoers() || b != nil && b.Silence == terms.SilenceConsent {
		return false
	}
	return slices.ContainsFunc(v.asked, func(c string) bool {
		_, hasVetoed := p.heardOn[c]
		isBystander := len(p.procedure.Binds) > 0 && !p.consented[c] && !hasVetoed
		return p.agreement.binds(c) && !w.isAway(c) && !isBystander && v.position(c) == terms.Absent && v.holdsVeto(c)
	})
}
