package check

import (
	"cmp"
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// extensionVotes returns the votes that decide on an extension. If the plan has extended_by, there
// is one vote, among the capitals named there. Otherwise there is a vote for each stage. Capitals
// that left the agreement, or were excluded from it, are not asked.
func (w *world) extensionVotes(p *plan) (votes []*vote) {
	if b := p.draft.ExtendedBy; b != nil {
		votes = []*vote{{world: w, rule: &b.Rule, members: b.Members, asked: b.Members}}
	} else {
		for stage := range p.procedure.Stages {
			votes = append(votes, w.stageVote(p, stage))
		}
	}
	isOut := func(capital string) bool { return p.agreement.isOut(capital, denounced, excluded) }
	for _, v := range votes {
		v.members = slices.DeleteFunc(slices.Clone(v.members), isOut)
		v.asked = slices.DeleteFunc(slices.Clone(v.asked), isOut)
		v.position = func(capital string) terms.Position {
			if isOut(capital) {
				return terms.Absent
			}
			return p.agreement.answers[capital]
		}
	}
	return votes
}

// askedInAny returns the capitals that are asked in one or more votes, in the charter's order.
func (w *world) askedInAny(votes []*vote) []string {
	return w.capitalsThat(func(capital string) bool {
		return slices.ContainsFunc(votes, func(v *vote) bool { return slices.Contains(v.asked, capital) })
	})
}

// answerExtension carries out a move about an extension. The verb "extend" proposes an extension or
// consents to it. The verbs "object", "veto" and "abstain" answer it. The verb "lift" takes an
// objection back.
func (w *world) answerExtension(p *plan, m *terms.Move) (accepted bool) {
	a := p.agreement
	if a.Status != terms.InForce || !a.hasEnd() || !slices.Contains(w.askedInAny(w.extensionVotes(p)), m.Capital) {
		return false
	}
	switch m.Verb {
	case terms.VerbExtend:
		proposed := cmp.Or(terms.Moment{After: m.For, At: m.Until}, a.proposed, w.longestDuration(p))
		if proposed == (terms.Moment{}) || m.Until != 0 && m.Until <= cmp.Or(a.Until, w.now) {
			return false
		}
		if proposed != a.proposed && !w.renewsByEnds(p) {
			maps.DeleteFunc(a.answers, func(_ string, p terms.Position) bool { return p == terms.Consent })
		}
		a.proposed, a.named[m.Capital], a.answers[m.Capital] = proposed, proposed, terms.Consent
	case terms.VerbObject, terms.VerbVeto:
		a.answers[m.Capital] = terms.Object
	case terms.VerbAbstain:
		a.answers[m.Capital] = terms.Abstain
	case terms.VerbLift:
		if a.answers[m.Capital] != terms.Object {
			return false
		}
		delete(a.answers, m.Capital)
	}
	return true
}

// longestDuration returns the longest duration that the plan gives its agreement, such as 30 days.
// If the plan gives only a date, or no end at all, the result is zero.
func (w *world) longestDuration(p *plan) (longest terms.Moment) {
	from := cmp.Or(p.agreement.Until, w.now)
	for _, l := range p.lifetimes() {
		if w.after(from, l.For.After) > w.after(from, longest.After) {
			longest.After = l.For.After
		}
	}
	return longest
}

// extendEarly extends an agreement before its end, if the vote on the extension is won and all
// capitals that are asked have answered. Capitals that have left the conference need not answer.
func (w *world) extendEarly(p *plan, _ counting) bool {
	return p.agreement.Status == terms.InForce && w.extend(p, false)
}

// extend extends an agreement if the vote on the extension is won. If silence does not mean
// consent, at least one capital must also consent. It returns false if it does not extend the
// agreement.
//
// The parameter atEnd is true if the agreement has reached its end. Then the answers so far decide,
// and silence can mean consent. If atEnd is false, all capitals that are asked must have answered,
// except those that have left the conference.
func (w *world) extend(p *plan, atEnd bool) bool {
	a, b := p.agreement, p.draft.ExtendedBy
	if !a.hasEnd() {
		return false
	}
	if w.renewsByEnds(p) {
		return w.renew(p, atEnd)
	}
	before, consents, won := maps.Clone(a.answers), false, true
	if atEnd && b != nil && b.Silence == terms.SilenceConsent {
		for _, c := range b.Members {
			if !a.isOut(c, denounced, excluded) {
				consents, a.proposed = true, cmp.Or(a.proposed, w.longestDuration(p))
				if !w.isAway(c) {
					a.answers[c] = cmp.Or(a.answers[c], terms.Consent)
				}
			}
		}
	}
	for _, v := range w.extensionVotes(p) {
		won = won && v.wins() && !w.extendsOverHolder(p, v) && (atEnd || v.allAnswered(false))
		consents = consents || len(v.tally().Consent) > 0
	}
	if !won || !consents || a.proposed == (terms.Moment{}) {
		a.answers = before
		return false
	}
	a.extendTo(max(w.endOf(a.proposed, cmp.Or(a.Until, w.now)), w.now))
	return true
}

// extendTo gives an agreement a new end, and forgets the vote on it.
func (a *agreement) extendTo(end terms.Instant) {
	a.Until, a.endPassed = end, false
	a.Extensions++
	a.proposed, a.answers = terms.Moment{}, map[string]terms.Position{}
}
