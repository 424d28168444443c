package check

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// supportExpulsion carries out a move with the verb "expel". The subject is expelled once enough of the others have made it.
func (w *world) supportExpulsion(supporter, subject string) (accepted bool) {
	if w.charter.Capital(subject) == nil || w.expelled[subject] || subject == supporter {
		return false
	}
	w.expellers[subject] = append(w.expellers[subject], supporter)
	voters := w.capitalsThat(func(c string) bool {
		return c != subject && !w.expelled[c] && w.charter.Capital(c).Role != terms.Observer
	})
	rule := cmp.Or(w.charter.Membership, &terms.Rule{Kind: terms.RuleUnanimous})
	v := vote{world: w, rule: rule, members: voters, asked: voters, awaited: voters, open: true,
		position: positionsOf(w.expellers[subject], nil)}
	if v.wins() {
		w.expel(subject)
	}
	return true
}

// expel removes a capital, with its pledges and its support for other expulsions.
func (w *world) expel(capital string) {
	w.expelled[capital] = true
	w.pledges = slices.DeleteFunc(w.pledges, func(g terms.Move) bool { return g.Capital == capital })
	for subject, supporters := range w.expellers {
		w.expellers[subject] = slices.DeleteFunc(supporters, func(c string) bool { return c == capital })
	}
	for _, p := range w.plans {
		p.unchanged = false
		p.forgetRequest(capital)
		switch {
		case p.Outcome != terms.Open:
		case !w.holdsVetoes():
			delete(p.vetoes, capital)
			delete(p.said, capital)
		case p.said[capital].Position != terms.Object && !w.left[capital]:
			delete(p.said, capital)
			p.awaited = append(p.awaited, capital)
		}
	}
}
