package check

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// areRivals reports whether one of two plans names the other as its rival.
func areRivals(p, q *plan) bool {
	return p != q && (slices.Contains(p.draft.RivalOf, q.ID) || slices.Contains(q.draft.RivalOf, p.ID))
}

// allowsRival reports whether the rivals of a plan allow its proposal. Those that are open or whose
// agreements last must have its procedure, and it must replace the latter.
func (w *world) allowsRival(m *terms.Move) bool {
	proposed := &plan{PlanView: terms.PlanView{ID: m.Plan}, draft: *m.Draft}
	for _, p := range w.plans {
		if p.Outcome != terms.Open && !p.hasAgreement() || !areRivals(p, proposed) {
			continue
		}
		if p.procedure.Name != m.Draft.Procedure || p.hasAgreement() && !slices.Contains(m.Draft.Replaces, p.ID) {
			return false
		}
	}
	return true
}

// contest returns the plans with an open rival that pass their last stage now: those that win, the strongest first, and the others.
func (w *world) contest(counts counting) (winners, losers []*plan) {
	isClosed := func(p *plan) bool { return p.Outcome != terms.Open }
	naming := slices.DeleteFunc(slices.Clone(w.plans), func(p *plan) bool { return isClosed(p) || len(p.draft.RivalOf) == 0 })
	if len(naming) == 0 {
		return nil, nil
	}
	open := slices.DeleteFunc(slices.Clone(w.plans), isClosed)
	left := slices.DeleteFunc(slices.Clone(open), func(p *plan) bool {
		candidates := naming
		if len(p.draft.RivalOf) > 0 {
			candidates = open
		}
		hasRival := slices.ContainsFunc(candidates, func(q *plan) bool { return areRivals(p, q) })
		return !hasRival || !p.isInLastStage() || !p.passes(w.vote(p, counts))
	})
	consents := map[*plan]int{}
	for _, p := range left {
		consents[p] = len(w.vote(p, counts).tally().Consent)
	}
	for len(left) > 0 {
		best := slices.MaxFunc(left, func(a, b *plan) int { return consents[a] - consents[b] }) // of equals, the first
		winners = append(winners, best)
		for _, p := range left {
			if areRivals(p, best) {
				losers = append(losers, p)
			}
		}
		left = slices.DeleteFunc(left, func(p *plan) bool { return p == best || areRivals(p, best) })
	}
	return winners, losers
}

// adopt adopts a plan, and ends its open rivals. A rival that fails at this deadline anyway keeps that outcome.
func (w *world) adopt(p *plan, counts counting) {
	w.decide(p, terms.Adopted, w.vote(p, counts))
	for _, q := range w.plans {
		if q.Outcome != terms.Open || !areRivals(p, q) {
			continue
		}
		if v := w.vote(q, counts); q.closing && !q.called && !q.passes(v) {
			w.count(q, counts)
		} else {
			w.decide(q, terms.Withdrawn, v)
		}
	}
	w.createAgreement(p)
}
