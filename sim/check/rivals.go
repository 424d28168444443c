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

// winnerOver returns the rival to which a plan that passes its last stage now would lose, or nil.
func (w *world) winnerOver(p *plan, counts counting) *plan {
	if !slices.ContainsFunc(w.plans, func(q *plan) bool { return areRivals(p, q) }) {
		return nil
	}
	left := slices.DeleteFunc(slices.Clone(w.plans), func(q *plan) bool {
		return q.Outcome != terms.Open || !q.isInLastStage() || !q.passes(w.vote(q, counts))
	})
	consents := func(q *plan) int { return len(w.vote(q, counts).tally().Consent) }
	for slices.Contains(left, p) {
		best := slices.MaxFunc(left, func(a, b *plan) int { return consents(a) - consents(b) }) // of equals, the first
		if areRivals(best, p) {
			return best
		}
		left = slices.DeleteFunc(left, func(q *plan) bool { return q == best || areRivals(q, best) })
	}
	return nil
}

// adopt adopts a plan, and ends its open rivals. A rival that fails at this deadline anyway keeps that outcome.
// If a rival loses to a stronger plan, that plan is adopted first.
func (w *world) adopt(p *plan, counts counting) {
	for _, q := range w.plans {
		if q.Outcome != terms.Open || !areRivals(p, q) {
			continue
		}
		if winner := w.winnerOver(q, counts); winner != nil && winner != p {
			w.adopt(winner, counts)
		}
	}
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
