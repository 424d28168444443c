package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// maxRows is how many texts are shown for a clash: see shown.
const maxRows = 3

// Clash is a choice of who gives way.
type Clash struct {
	Terms    []string  // that the limits are about, in the order of the file; none if only walk-aways clash
	Openings [][]Limit // each set of limits that settles it

	Rows     []Row // the best texts that settle it
	MoreRows int   // how many other texts were found
	Gap      *Gap  // if it is about one number or duration
}

// Gap has the values at which two sides end: one goes up to Low, and the other down to High.
type Gap struct {
	Low, High terms.Value
	Room      bool // there is a value between them
}

// clashes lays the ways of the parts side by side, and returns all their limits.
func (r *wayBuilder) clashes(complete map[*part]bool) (all []Clash, decisive []Limit) {
	var named []int
	for _, p := range r.parts {
		var ways [][]int
		for _, e := range p.ways {
			ways, named = append(ways, e.drop), append(named, e.drop...)
		}
		lists := [][][]int{ways}
		if complete[p] {
			lists = r.joined(factors(ways))
		}
		for _, list := range lists {
			if c := r.clash(p, list); c.Rows != nil {
				all = append(all, c)
			}
		}
	}
	first := func(c Clash) int {
		if len(c.Terms) == 0 {
			return len(r.place)
		}
		return r.place[c.Terms[0]]
	}
	slices.SortStableFunc(all, func(a, b Clash) int { return first(a) - first(b) })
	return all, r.limits(slices.Compact(slices.Sorted(slices.Values(named))))
}

// joined makes one of the lists of openings that are about the same article, since an article can
// have only one value.
func (r *wayBuilder) joined(lists [][][]int) (all [][][]int) {
	for _, list := range lists {
		for i := len(all) - 1; i >= 0; i-- {
			if !overlap(r.varsOf(all[i]), r.varsOf(list)) {
				continue
			}
			var both [][]int
			for _, a := range all[i] {
				for _, b := range list {
					both = append(both, slices.Concat(a, b))
				}
			}
			list, all = both, slices.Delete(all, i, i+1)
		}
		all = append(all, list)
	}
	return all
}

// varsOf returns the variables of the red lines and needs in some openings.
func (r *wayBuilder) varsOf(openings [][]int) (vars []int) {
	for _, k := range slices.Concat(openings...) {
		if r.clauses[k].Kind != WalkAway {
			vars = append(vars, r.clauses[k].vars...)
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(vars)))
}

// clash describes some openings of a part.
func (r *wayBuilder) clash(p *part, openings [][]int) (c Clash) {
	slices.SortStableFunc(openings, func(a, b []int) int { return r.compareLimits(r.limits(a), r.limits(b)) })
	vars, among := r.varsOf(openings), slices.Concat(openings...)
	for _, v := range vars {
		c.Terms = append(c.Terms, r.vars[v].ID)
	}
	slices.SortFunc(c.Terms, func(a, b string) int { return r.place[a] - r.place[b] })
	for _, drop := range openings {
		c.Openings = append(c.Openings, r.limits(drop))
	}
	for _, x := range inOrderOfRows(r.settlements(p, openings, vars)) {
		isWorse := len(c.Rows) >= maxRows && !slices.Equal(x.rank, c.Rows[maxRows-1].rank)
		if isWorse && len(vars) != 1 || len(c.Rows) == maxWays { // the gap on one number depends on all rows
			c.MoreRows++
		} else if row := r.row(p, x, vars, among); row != nil && !slices.ContainsFunc(c.Rows, row.isLike) {
			c.Rows = append(c.Rows, *row)
		}
	}
	if len(vars) == 1 {
		c.Gap = gapOf(&r.vars[vars[0]], c.Rows)
	}
	n := shown(c.Rows)
	c.Rows, c.MoreRows = c.Rows[:n], c.MoreRows+len(c.Rows)-n
	return c
}

// shown returns how many rows a clash shows. To cut between equally good rows would take a side, so
// it cuts before them or, if that leaves no choice, after them.
func shown(rows []Row) int {
	isCut := func(n int) bool { return n >= len(rows) || !slices.Equal(rows[n-1].rank, rows[n].rank) }
	n := maxRows
	if !isCut(n) && isCut(n-1) {
		return n - 1
	}
	for !isCut(n) {
		n++
	}
	return min(n, len(rows))
}

func (l *Limit) is(o Limit) bool {
	return l.Capital == o.Capital && l.Kind == o.Kind && l.Index == o.Index
}

// gapOf returns the gap between the lowest and the highest values that rows on one term open,
// or nil if these are not ordered or overlap.
func gapOf(x *variable, rows []Row) *Gap {
	var g *Gap
	for _, o := range rows {
		all := o.either(x.ID)
		if slices.ContainsFunc(o.Opens, func(c Change) bool { return c.Evades != nil }) || len(all) == 0 || all[0].Low.Kind != terms.KindQuantity && all[0].Low.Kind != terms.KindDuration {
			return nil
		}
		top, bottom := all[len(all)-1].High, all[0].Low
		if all[len(all)-1].Below {
			top.Quantity++
		}
		if all[0].Above {
			bottom.Quantity--
		}
		if g == nil {
			g = &Gap{Low: top, High: bottom}
		}
		if magnitude(&top) < magnitude(&g.Low) {
			g.Low = top
		}
		if magnitude(&bottom) > magnitude(&g.High) {
			g.High = bottom
		}
	}
	if g == nil || magnitude(&g.Low) >= magnitude(&g.High) {
		return nil
	}
	for _, o := range rows { // a party that wants the middle stands on neither side
		if all := o.either(x.ID); magnitude(&all[0].Low) > magnitude(&g.Low) && magnitude(&all[len(all)-1].High) < magnitude(&g.High) {
			return nil
		}
	}
	if x.Kind == terms.KindQuantity {
		g.Room = g.High.Quantity-g.Low.Quantity > max(x.Step, 1)
	} else {
		g.Room = len(x.Durations) == 0 || slices.ContainsFunc(x.Durations, func(d terms.Duration) bool {
			return int64(d.Nominal()) > magnitude(&g.Low) && int64(d.Nominal()) < magnitude(&g.High)
		})
	}
	return g
}

func (r *Row) either(term string) []Choice {
	return r.Opens[slices.IndexFunc(r.Opens, func(c Change) bool { return c.Term == term })].Either
}
