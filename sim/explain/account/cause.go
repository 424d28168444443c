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
	if final != nil && p.Closed {
		ideal = planIn(r.Faultless(), p.View.ID)
	}
	p.Cause = Unknown
	switch {
	case ideal == nil, ideal.Version == 0 && IsFailure(final.Outcome): // without a vote, nothing shows how one would end
		if p.Closed && b.couldMatter(p) {
			p.Cause = MaybeFault
		}
	case p.View.Version != final.Version: // it was proposed again, and only the ends of the runs are compared
	case Compare(final, ideal) == Unchanged:
		p.Cause, p.Faultless = Parties, ideal
		b.addDoubts(p)
	case final.Agreement == nil || ideal.Agreement == nil || OtherText(final, ideal) || b.ended || isOver(p.View):
		p.Cause, p.Faultless, p.Change = Fault, ideal, Compare(final, ideal)
		b.addDeciding(p, final)
	default: // the parties adopted it, and a fault will decide what becomes of the agreement
		p.Cause = Parties
	}
	if p.Faultless != nil && max(final.Version, ideal.Version) > 1 { // otherwise all answers are for one version
		p.Shifts = r.shiftsOf(p.View.ID)
	}
	if p.Cause == MaybeFault && !p.IsDoubtLinked {
		p.Deciding = p.Hindrances
	}
	b.markParties(p)
}

// addDoubts weighs the missed answers for a plan that ends the same without faults: first its own, then those to other plans.
func (b *Book) addDoubts(p *Plan) {
	own := b.missedChances(p)
	var d doubt
	if own == nil {
		d = b.machines.run.doubts()[p.View.ID]
	}
	if d.depth == inVote {
		own = slices.DeleteFunc(slices.Clone(d.missed), func(h Hindrance) bool { return h.Move.Plan != p.View.ID })
	}
	switch {
	case len(own) > 0:
		p.Cause = MaybeFault
		p.addMissedChances(own)
	case d.depth == inVote:
		p.Cause, p.Deciding, p.IsDoubtLinked = MaybeFault, d.missed, true
	case d.depth == inCourse:
		p.isCourseDoubtful = true
	}
}

// hidesAMove is false if a fault only struck a scripted party, whose answer to that vote is in the record all the same.
func (b *Book) hidesAMove(h *Hindrance, a *Answer) bool {
	return !h.isOfNode() || b.IsForParty() || !b.machines.run.isScripted(h.Move.Capital) || a == nil || !a.isGiven()
}

// markParties gives each party whose answer no fault hindered its last other hindrance, such as a late step.
func (b *Book) markParties(p *Plan) {
	mark := func(all []Answer, h *Hindrance) {
		i := slices.IndexFunc(all, func(a Answer) bool { return a.Capital == h.Move.Capital })
		if i >= 0 && all[i].Fault == nil {
			all[i].Fault = h
		}
	}
	for i := range slices.Backward(p.Hindrances) {
		h := &p.Hindrances[i]
		mark(p.Answers, h)
		if h.IsOfAnswer() {
			mark(p.Present().Answers, h)
		}
	}
}

// couldMatter reports whether the hindrances of a plan could have changed its outcome. For
// answers, it asks the rule of their stage. Any other move could.
func (b *Book) couldMatter(p *Plan) bool {
	for _, h := range p.Hindrances {
		if b.hidesAMove(&h, p.Answer(h.Move.Capital)) && (!mayBeAnswer(&h.Move) || p.View.Outcome == terms.Open) {
			return true
		}
	}
	return slices.ContainsFunc(p.Stages, func(s Stage) bool {
		isHindered := func(a Answer) bool { return a.Fault != nil && b.hidesAMove(a.Fault, &a) }
		return slices.ContainsFunc(s.Answers, isHindered) && b.couldTurn(p.View, s, isHindered)
	})
}

// couldTurn reports whether a stage would have passed instead of failed, or the reverse, had some
// parties all consented, or all objected. Another way to fail leaves the no that stopped it as the cause.
func (b *Book) couldTurn(v *terms.PlanView, s Stage, isHindered func(Answer) bool) bool {
	ballot := b.Ballot(v, s.Name)
	if ballot == nil {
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
			if a.Fault == nil {
				return guess
			}
			if known, is := positions[a.Fault.Move.Verb]; is {
				return known
			}
			return guess
		})
	})
}

// PositionOf returns what a vote counts for the verb of an answer. A veto counts as an objection.
func PositionOf(verb terms.Verb) terms.Position { return positions[verb] }

var positions = map[terms.Verb]terms.Position{terms.VerbConsent: terms.Consent, terms.VerbObject: terms.Object, terms.VerbVeto: terms.Object, terms.VerbAbstain: terms.Abstain}
