package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// addCause says whether a fault decided the outcome that a plan has now.
func (b *Book) addCause(p *Plan) {
	r := b.machines.run
	var final *terms.PlanView
	if r != nil && r.report != nil {
		if !r.faulted {
			p.Cause = Parties
			return
		}
		final = planIn(r.report, p.View.ID)
	}
	var ideal *terms.PlanView
	if final != nil && (p.Closed || p.View.Outcome != terms.Open) {
		ideal = planIn(r.Faultless(), p.View.ID)
	}
	p.Cause = Unknown
	switch {
	case ideal == nil:
		if p.Closed && b.couldMatter(p, func(Hindrance) bool { return true }) {
			p.Cause = MaybeFault
		}
	case p.View.Version != final.Version: // it was proposed again, and only the ends of the runs are compared
	case !Differs(final, ideal) && !OtherText(final, ideal) && !EndedSooner(final, ideal):
		p.Cause, p.Faultless = Parties, ideal
		if b.couldMatter(p, func(h Hindrance) bool { return h.Is != Lost && r.isScripted(h.Move.Capital) }) {
			p.Cause = MaybeFault
		}
	case final.Outcome != ideal.Outcome || OtherText(final, ideal) || OutcomeOf(p.View) == OutcomeOf(final) && (b.ended || isOver(p.View)):
		p.Cause, p.Faultless = Fault, ideal
		b.addDelays(p)
	default: // the parties adopted it, and a fault will decide what becomes of the agreement
		p.Cause = Parties
	}
	b.markParties(p)
}

// OtherText reports whether two plans are adopted with different texts.
func OtherText(a, b *terms.PlanView) bool {
	same := func(x, y terms.Setting) bool { return x.Term == y.Term && x.Value.Equal(y.Value) }
	return a.Agreement != nil && b.Agreement != nil && !slices.EqualFunc(a.Terms, b.Terms, same)
}

// EndedSooner reports whether an agreement has expired for lack of an extension that it gets without faults.
func EndedSooner(with, without *terms.PlanView) bool {
	a, b := with.Agreement, without.Agreement
	return a != nil && b != nil && a.Status == terms.Expired && a.Extensions < b.Extensions
}

func isOver(v *terms.PlanView) bool {
	return v.Agreement != nil && (v.Agreement.Status == terms.Expired || v.Agreement.Status == terms.Collapsed)
}

// addDelays gives a plan that a fault decided, although no move missed a deadline, the moves that came later than they should.
func (b *Book) addDelays(p *Plan) {
	if len(p.Hindrances) > 0 {
		return
	}
	for _, m := range b.heldFor(p.View) {
		p.Hindrances = append(p.Hindrances, Hindrance{Delayed, m.Move})
	}
	for _, m := range b.machines.run.dropped {
		if (m.Plan == p.View.ID || m.Plan == "") && m.First <= b.now {
			p.Hindrances = append(p.Hindrances, Hindrance{Delayed, m.Move})
		}
	}
}

// markParties gives each party whose answer no fault hindered its last other hindrance, such as a late step.
func (b *Book) markParties(p *Plan) {
	for i := range slices.Backward(p.Hindrances) {
		h := &p.Hindrances[i]
		if a := p.Answer(h.Move.Capital); a != nil && a.Fault == nil {
			a.Fault = h
		}
	}
}

// couldMatter reports whether some of the hindrances of a plan could have changed its outcome. For
// answers, it asks the rule of their stage. Any other move could.
func (b *Book) couldMatter(p *Plan, counts func(Hindrance) bool) bool {
	for _, h := range p.Hindrances {
		isAnswer := h.Move.Verb == "" || IsAnswer(&h.Move)
		if counts(h) && (!isAnswer || p.View.Outcome == terms.Open) {
			return true
		}
	}
	return slices.ContainsFunc(p.Stages, func(s Stage) bool {
		isHindered := func(a Answer) bool { return a.Fault != nil && counts(*a.Fault) }
		return slices.ContainsFunc(s.Answers, isHindered) && b.couldTurn(p.View, s, isHindered)
	})
}

// couldTurn reports whether a stage would have passed instead of failed, or the reverse, had some
// parties all consented, or all objected. Another way to fail leaves the no that stopped it as the cause.
func (b *Book) couldTurn(v *terms.PlanView, s Stage, isHindered func(Answer) bool) bool {
	procedure := b.charter.Procedure(v.Procedure)
	if procedure == nil {
		return true
	}
	index := slices.IndexFunc(procedure.Stages, func(x terms.Stage) bool { return x.Name == s.Name })
	if index < 0 {
		return true
	}
	ballot, err := b.charter.StageBallot(procedure, index, v.Terms)
	if err != nil {
		return true
	}
	answers := map[string]Answer{}
	for _, a := range s.Answers {
		answers[a.Capital] = a
	}
	passesIf := func(position func(Answer) terms.Position) bool {
		var all []terms.Position
		for _, voter := range ballot.Voters() {
			all = append(all, position(answers[voter.ID]))
		}
		return ballot.Wins(all)
	}
	was := passesIf(func(a Answer) terms.Position { return a.Counts })
	return slices.ContainsFunc([]terms.Position{terms.Consent, terms.Object}, func(guess terms.Position) bool {
		return was != passesIf(func(a Answer) terms.Position {
			if !isHindered(a) {
				return a.Counts
			}
			if known, is := positions[a.Fault.Move.Verb]; is {
				return known
			}
			return guess
		})
	})
}

var positions = map[terms.Verb]terms.Position{terms.VerbConsent: terms.Consent, terms.VerbObject: terms.Object, terms.VerbVeto: terms.Object, terms.VerbAbstain: terms.Abstain}
