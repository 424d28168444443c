package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// clashes lays the ways of the parts side by side, and returns all their limits. The n-th text that
// it has played takes the n-th way of each part.
func (r *realiser) clashes(complete map[*part]bool) (all []Clash, decisive []Limit) {
	var named []int
	for _, p := range r.parts {
		var ways [][]int
		for _, e := range p.ways {
			ways, named = append(ways, e.drop), append(named, e.drop...)
		}
		lists := [][][]int{ways}
		if complete[p] {
			lists = factors(ways)
		}
		for _, list := range lists {
			if c := r.clash(p, list[:min(len(list), maxWays)], slices.Concat(list...)); c.Either != nil {
				all = append(all, c)
			}
		}
	}
	first := func(c Clash) int {
		if len(c.Terms) == 0 {
			return len(r.vars)
		}
		return r.index[c.Terms[0]]
	}
	slices.SortStableFunc(all, func(a, b Clash) int { return first(a) - first(b) })
	return all, r.limits(slices.Compact(slices.Sorted(slices.Values(named))))
}

// clash describes some openings of a part. among has the limits of all openings of the clash.
func (r *realiser) clash(p *part, openings [][]int, among []int) (c Clash) {
	var vars []int
	for _, k := range slices.Concat(openings...) {
		if c.Parties = append(c.Parties, r.clauses[k].Capital); r.clauses[k].Kind != WalkAway {
			vars = append(vars, r.clauses[k].vars...)
		}
	}
	c.Parties, vars = slices.Compact(Alphabetical(&r.s.Charter, c.Parties)), slices.Compact(slices.Sorted(slices.Values(vars)))
	for _, v := range vars {
		c.Terms = append(c.Terms, r.vars[v].ID)
	}
	for _, drop := range openings {
		n := slices.IndexFunc(p.ways, func(e *escape) bool {
			return within(drop, e.drop) && !slices.ContainsFunc(e.drop, func(k int) bool { return slices.Contains(among, k) && !slices.Contains(drop, k) })
		})
		picks := make([]int, len(r.parts))
		for i, other := range r.parts {
			picks[i] = min(n, len(other.ways)-1)
		}
		if w := r.realise(picks); w != nil {
			limits := slices.DeleteFunc(slices.Clone(w.Limits), func(l Limit) bool {
				return !slices.ContainsFunc(drop, func(k int) bool { return r.clauses[k].is(l) })
			})
			c.Either = append(c.Either, Opening{limits, r.changes(w.found, vars, w.Limits)})
		}
	}
	slices.SortStableFunc(c.Either, func(a, b Opening) int { return r.compareLimits(a.Limits, b.Limits) })
	if len(vars) == 1 {
		c.Gap = gapOf(c.Either)
	}
	return c
}

func (l *Limit) is(o Limit) bool {
	return l.Capital == o.Capital && l.Kind == o.Kind && l.Index == o.Index
}

// gapOf returns the gap between the lowest and the highest values that openings on one term open,
// or nil if these are not ordered or overlap.
func gapOf(either []Opening) *Gap {
	var g *Gap
	for _, o := range either {
		all := o.Opens[0].Either
		if len(all) == 0 || all[0].Low.Kind != terms.KindQuantity && all[0].Low.Kind != terms.KindDuration {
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
			g = &Gap{top, bottom}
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
	for _, o := range either { // a party that wants the middle stands on neither side
		if all := o.Opens[0].Either; magnitude(&all[0].Low) > magnitude(&g.Low) && magnitude(&all[len(all)-1].High) < magnitude(&g.High) {
			return nil
		}
	}
	return g
}
