package page

import "slices"

// stake is what stands under the bar of a plan.
type stake struct {
	Plan   string     `json:"plan"`
	Rows   []stakeRow `json:"rows"`
	Others []string   `json:"others,omitempty"` // the terms that nobody disputes, with their values
	More   int        `json:"more,omitempty"`   // how many disputed terms have no row
}

const mostTermRows = 5

// Why a term gets a row, the weightiest reason last.
const (
	undisputed = iota
	differsBetweenPlans
	wasChanged
	wasVetoed
)

func (s stakes) weightOf(row *stakeRow) int {
	differs := func(r *stakeRow) bool { return r.term == row.term && r.value() != row.value() }
	switch {
	case row.Flags != nil:
		return wasVetoed
	case len(row.Pieces) != 1 || row.Pieces[0].Version > 1:
		return wasChanged
	case slices.ContainsFunc(s, func(p *planStakes) bool { return slices.ContainsFunc(p.terms, differs) }):
		return differsBetweenPlans
	}
	return undisputed
}

// addStakes chooses the rows of each plan.
func (p *plotter) addStakes(all stakes) {
	for _, plan := range all {
		s := stake{Plan: plan.id, Rows: []stakeRow{}}
		var rows []*stakeRow
		weights := map[*stakeRow]int{}
		for _, row := range plan.terms {
			if weights[row] = all.weightOf(row); weights[row] == undisputed {
				s.Others = append(s.Others, row.article)
			} else {
				rows = append(rows, row)
			}
		}
		if s.More = max(len(rows)-mostTermRows, 0); s.More > 0 {
			slices.SortStableFunc(rows, func(a, b *stakeRow) int { return weights[b] - weights[a] })
			rows = rows[:mostTermRows]
		}
		if plan.whole.Flags != nil {
			rows = append(rows, &plan.whole)
		}
		for _, row := range append(rows, plan.needs...) {
			shown := *row
			shown.Pieces, shown.Flags = p.placed(row.Pieces), p.placed(row.Flags)
			s.Rows = append(s.Rows, shown)
		}
		p.Stakes = append(p.Stakes, s)
	}
}

// placed returns a copy with the order of each end, in which what still lasts reaches the end of the run.
func (p *plotter) placed(all pieces) pieces {
	all = slices.Clone(all)
	for i := range all {
		one := &all[i]
		one.From, one.FromOrder = p.exactly(one.From, one.begunBy-1), p.entryOrders[one.begunBy-1]
		if one.Open {
			one.To = max(p.run.EndsAt, one.From)
		} else {
			one.To, one.ToOrder = max(p.exactly(one.To, one.endedBy-1), one.From), p.entryOrders[one.endedBy-1]
		}
	}
	return all
}
