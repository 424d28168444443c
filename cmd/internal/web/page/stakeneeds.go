package page

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/wording"
)

// ownConditions names the plan in its conditions, so that a state can judge them alone.
func ownConditions(all []terms.Condition, plan string) []terms.Condition {
	return terms.Rewriter{Visit: func(c *terms.Condition) {
		if len(c.Consented)+len(c.Bound) > 0 || c.Test != nil {
			c.To = cmp.Or(c.To, plan)
		}
	}}.Conditions(all)
}

// takeNeeds notes how far each requirement is met after an entry.
func (p *planStakes) takeNeeds(state *terms.State, e *terms.Entry, at terms.Instant, w wording.Words) {
	now := map[string]piece{}
	for _, c := range p.requires {
		key := "Needs: " + wording.Clean(w.Condition(c))
		row, next := &stakeRow{Key: key, Name: key, Source: c.Plan}, piece{span: span{Kind: pieceUnmet, Words: []string{"not met"}}}
		if state.Holds(c) {
			next.Kind, next.Words = pieceMet, []string{"met"}
		}
		if c.Pledged != "" && !c.Not {
			row.Name, row.Needed = "Needs: "+w.TermName(c.Pledged), c.ByAtLeast
			next.Count, next.Words = countPledges(&c, state.Pledges(), w)
		}
		now[key] = next
		if !slices.ContainsFunc(p.needs, func(r *stakeRow) bool { return r.Key == key }) {
			p.needs = append(p.needs, row)
		}
	}
	for _, row := range p.needs {
		since := at
		for _, event := range e.Result.Events { // the other plan can have changed at a deadline before the move
			if row.Source != "" && event.Plan == row.Source && row.Pieces != nil {
				since = event.Time
			}
		}
		row.Pieces.set(since, now[row.Key])
	}
}

// countPledges returns how many pledges count towards a condition, and the labels for that.
func countPledges(c *terms.Condition, all []terms.PledgeView, w wording.Words) (n int, words []string) {
	missing, total := slices.Clone(c.By), terms.Number(0)
	for _, p := range all {
		if p.Term != c.Pledged || !p.Counts {
			continue
		}
		n++
		missing = slices.DeleteFunc(missing, func(id string) bool { return id == p.Capital })
		if p.Value != nil {
			total += max(p.Value.Quantity, 0)
		}
	}
	amount := func(x terms.Number) string {
		return w.Value(c.Pledged, terms.Value{Kind: terms.KindQuantity, Quantity: x})
	}
	switch {
	case len(missing) > 0:
		return n, []string{"waiting for " + w.List(missing), "waits"}
	case c.TotalAtLeast > 0 && n >= c.ByAtLeast:
		return n, []string{amount(total) + " pledged, " + amount(c.TotalAtLeast) + " needed", amount(total)}
	case c.ByAtLeast > 0:
		return n, []string{fmt.Sprint(n, " pledged"), fmt.Sprint(n)}
	}
	return n, []string{"pledged by " + w.List(c.By), "pledged"}
}
