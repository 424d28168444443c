package standing

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
)

// Expected returns what follows from the limits and the objections of a party for a text about which nobody asked it.
func (b *Book) Expected(party string, text []terms.Setting) Standing {
	x := Standing{Party: party, Computed: true, Limits: policy.Assess(b.Scenario, party, text)}
	otherwise := model.AnswerConsent
	if p := feasible.PartyOf(b.Scenario, party).Policy; p != nil && !x.Limits.Scored && !p.Bargains {
		otherwise = p.Otherwise
	}
	objections := b.Said.Against(party, text)
	switch stance := x.Limits.Stance(); {
	case objections != nil:
		x.Is, x.Terms = Objects, x.Limits.Terms(text)
		for _, o := range objections {
			if o.Term != "" {
				x.Terms = append(x.Terms, o.Term)
			}
		}
	case stance == policy.HoldsBack:
		x.Is, x.Terms = HoldsBack, x.Limits.Terms(text)
	case stance == policy.Refuses || otherwise == model.AnswerObject:
		x.Is, x.Terms = Objects, x.Limits.Terms(text)
	case otherwise == model.AnswerAbstain:
		x.Is = Abstains
	case otherwise == model.AnswerSilence:
		x.Is = NoAnswer
	default:
		x.Is, x.Unknown = b.acceptance(party, text)
	}
	x.Unsure = objections == nil && x.Refuses() && b.isUnsure(party, text, x.Limits)
	return x
}

// isUnsure reports whether a text breaks limits of a party, and all of these are unsure.
func (b *Book) isUnsure(party string, text []terms.Setting, a policy.Assessment) bool {
	p := feasible.PartyOf(b.Scenario, party).Policy
	if p == nil || a.Stance() == policy.Accepts || a.TooFewPoints() && !p.Unsure.WalkAway {
		return false
	}
	for i, line := range p.RedLines {
		if policy.AllHold(line, text) && !p.IsUnsure("red_lines", i) {
			return false
		}
	}
	for i, need := range p.Needs {
		if !policy.AllHold(need, text) && !p.IsUnsure("needs", i) {
			return false
		}
	}
	return true
}

// acceptance tells "would accept" from "no known objection".
func (b *Book) acceptance(party string, text []terms.Setting) (Kind, []string) {
	known, unknown := b.Said.KnownToAccept(feasible.PartyOf(b.Scenario, party), text)
	if !known {
		return NoKnownObjection, unknown
	}
	return Accepts, nil
}

// IsSimulated reports whether the outcome of a plan rests on something that nobody has said.
func (b *Book) IsSimulated(v *terms.PlanView) bool {
	switch {
	case b.votes[v.ID] == nil || b.computed == nil:
		return false
	case b.IsWorking(v.ID) || b.papers[v.ID] != nil:
		return true
	case b.Unsaid != nil:
		return b.Unsaid[v.ID]
	case v.Outcome == terms.Adopted:
		isUnsaid := func(a account.Answer) bool { return a.Counts == terms.Consent && b.isUnsaid(v.ID, a) }
		return slices.ContainsFunc(b.Account(v).Stages, func(s account.Stage) bool { return slices.ContainsFunc(s.Answers, isUnsaid) })
	}
	return slices.ContainsFunc(b.counted(v, false), func(x Standing) bool { return x.Needed && x.Computed })
}
