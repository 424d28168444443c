package feasible

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// groupSteps is the most that one group gets of the steps of a search.
const groupSteps = 60_000

// group is a branch and bound over variables that limits tie together. A search uses the same
// memory for all its groups.
type group struct {
	s     *search
	text  []int // of the node; changed in place
	slots []slot
	walks []int // the walk-aways that the text must reach
	tied  []int // the other clauses on several variables

	best  []int // by slot: the option in the cheapest text so far
	bound int64 // what it costs, or what a text must stay below
	found bool
	steps int

	points // if there are walks

	place  []int  // by variable: the number of its slot, from 1; 0 outside the group
	listed []bool // by clause
}

// slot is a variable of a group.
type slot struct {
	v       int
	options []candidate // the most promising first
	last    []int       // the clauses on several variables of which this is the last
	rest    int64       // the least that the later slots cost
}

// candidate is an option that a variable can have.
type candidate struct {
	option  int
	cost    int64          // with the prices of the limits that it breaks alone
	reduced float64        // see points
	points  []terms.Number // by walk-away
}

// solve finds the cheapest values for the group of a variable. It first ties the variables of a
// clause, unless that is nobody. It reports whether the node then costs less than the bound.
func (s *search) solve(n *node, v, fresh int) bool {
	g := &s.group
	if g.s == nil {
		g.s, g.place, g.listed = s, make([]int, len(s.vars)), make([]bool, len(s.clauses))
	}
	others := n.cost - g.gather(n, v, fresh)
	g.text, g.bound, g.found, g.steps = n.text, s.bound-others, false, 0
	if !slices.ContainsFunc(g.slots, func(x slot) bool { return len(x.options) == 0 }) && (len(g.walks) == 0 || g.prepare()) {
		g.order()
		g.try(0, 0, g.base)
	}
	for i := range g.slots {
		if g.place[g.slots[i].v] = 0; g.found {
			n.text[g.slots[i].v] = g.best[i]
		}
	}
	s.spend(g.steps*(1+len(g.walks)/4) + 4*len(g.slots))
	s.cut, n.cost = s.cut || g.steps > groupSteps, others+g.bound
	return g.found
}

// gather makes the slots of a group, and returns what the group has cost so far.
func (g *group) gather(n *node, first, fresh int) (cost int64) {
	s := g.s
	g.slots, g.walks, g.base = g.slots[:0], g.walks[:0], 0
	// Once points tie the articles together, there is little to gain from leaving other limits out.
	whole := fresh != nobody && s.clauses[fresh].Kind == WalkAway
	var room [16]int
	clauses := room[:0]
	g.add(first)
	for i := 0; i < len(g.slots); i++ {
		v := g.slots[i].v
		cost += s.costs[v][n.text[v]]
		for _, k := range s.vars[v].clauses {
			if g.listed[k] || n.roles[k] != tying && (n.roles[k] != watched || k != fresh && !whole) {
				continue
			}
			c := &s.clauses[k]
			if n.roles[k] == tying && c.Kind != WalkAway && s.price[k] < never && c.broken(n.text) {
				cost += s.price[k]
			}
			if n.roles[k], g.listed[k], clauses = tying, true, append(clauses, k); c.Kind == WalkAway {
				g.walks = append(g.walks, k)
			}
			for _, w := range c.vars {
				g.add(w)
			}
		}
	}
	for _, k := range clauses {
		g.listed[k] = false
	}
	for i := range g.slots {
		g.list(n, &g.slots[i])
	}
	g.best = slices.Grow(g.best[:0], len(g.slots))[:len(g.slots)]
	g.tied = g.tied[:0]
	for _, k := range clauses {
		if c := &s.clauses[k]; c.Kind != WalkAway && len(c.vars) > 1 {
			g.tied = append(g.tied, k)
		}
	}
	return cost
}

func (g *group) add(v int) {
	if g.place[v] == 0 {
		n := len(g.slots)
		g.slots = slices.Grow(g.slots, 1)[:n+1]
		g.slots[n].v, g.place[v] = v, n+1
	}
}

// list finds the options of a slot. The one that the text has comes first among the cheapest.
func (g *group) list(n *node, x *slot) {
	s, now := g.s, n.text[x.v]
	x.options, x.last = x.options[:0], x.last[:0]
	for i := range s.costs[x.v] {
		o := (now + i) % len(s.costs[x.v])
		cost := s.costs[x.v][o]
		for _, k := range s.vars[x.v].clauses {
			if c := &s.clauses[k]; n.roles[k] == tying && c.Kind != WalkAway && cost < never {
				at := slices.Index(c.vars, x.v)
				meets := c.when[at][o]
				if c.Kind == Need && !meets && (len(c.vars) == 1 || s.price[k] == never) ||
					len(c.vars) == 1 && meets && (c.Kind == RedLine || !c.then[at][o]) {
					cost += s.price[k]
				}
			}
		}
		if cost < never && s.allows(n, x.v, o) {
			x.options = append(x.options, candidate{option: o, cost: cost, reduced: float64(cost)})
		}
	}
}

// order puts the options of each slot into the order in which they are tried, and sums up the bounds.
func (g *group) order() {
	rest := int64(0)
	for i := len(g.slots) - 1; i >= 0; i-- {
		x := &g.slots[i]
		slices.SortStableFunc(x.options, func(a, b candidate) int { return cmp.Compare(a.reduced, b.reduced) })
		x.rest = rest
		rest += slices.MinFunc(x.options, func(a, b candidate) int { return cmp.Compare(a.cost, b.cost) }).cost
	}
	for _, k := range g.tied {
		last := 0
		for _, v := range g.s.clauses[k].vars {
			last = max(last, g.place[v]-1)
		}
		g.slots[last].last = append(g.slots[last].last, k)
	}
}

// try goes through the options of the slots from the i-th on. floor is the Lagrangian bound.
func (g *group) try(i int, cost int64, floor float64) {
	if i == len(g.slots) {
		g.keep(cost)
		return
	}
	x := &g.slots[i]
	for j := range x.options {
		o := &x.options[j]
		if g.steps++; g.steps > groupSteps {
			return
		}
		g.text[x.v] = o.option
		sum := cost + o.cost
		for _, k := range x.last {
			if sum < never && g.s.clauses[k].broken(g.text) {
				sum += g.s.price[k]
			}
		}
		switch {
		case sum+x.rest >= g.bound:
		case len(g.walks) == 0:
			g.try(i+1, sum, 0)
		default:
			if floor := floor + o.reduced - x.options[0].reduced + float64(sum-cost-o.cost); !g.excludes(floor) && g.canReach(i, o) {
				g.try(i+1, sum, floor)
			}
		}
	}
}

// keep stores the present text as the cheapest.
func (g *group) keep(cost int64) {
	g.bound, g.found = cost, true
	for i := range g.slots {
		g.best[i] = g.text[g.slots[i].v]
	}
}
