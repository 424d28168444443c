package sim

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/core/hold"
)

// actJointly lets the first capital of a step propose or amend, and the others consent to that text.
func (r *runner) actJointly(step *scenarios.Step, settles bool) {
	first := r.actAs(step.By[0], step, true)
	consent := *step
	consent.Move, consent.NoWait = step.Others, false // they consent to the joint text, and no other
	for _, id := range step.By[1:] {
		if r.seconds(id, step, first) {
			r.actAs(id, &consent, settles)
		}
	}
}

// seconds reports whether one of the others consents. Like the author, it does so only if the text is made, and the
// vote asks it. While a fault holds up the text, the rehearsal has the answer.
func (r *runner) seconds(id string, step *scenarios.Step, first *Played) bool {
	switch {
	case first.Code != "":
		return false
	case first.Index > 0:
		return r.state.IsAsked(first.Plan, id) || r.joinsAgreement(id, first)
	case r.scenario.AnswersWait && r.cues != nil:
		_, isRehearsed := r.cues.of[scripted{step.Move, first.Capital}]
		_, hasConsented := r.cues.of[scripted{step.Others, id}]
		return hasConsented || !isRehearsed
	}
	return true
}

// joinsAgreement reports whether those before a capital have adopted the text already, and it can still join.
func (r *runner) joinsAgreement(id string, first *Played) bool {
	return r.progressOf(first.Plan).Phase > hold.Voting && !r.wouldRefuse(terms.Move{Capital: id, Verb: terms.VerbConsent, Plan: first.Plan})
}
