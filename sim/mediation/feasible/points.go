package feasible

import (
	"cmp"
	"math"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// points is the part of a group that deals with walk-aways. Each point of a party is given a worth,
// and the reduced cost of an option is its cost less the worth of its points. Whatever the worths
// are, no text that reaches all walk-aways costs less than the least reduced costs plus the worth of
// the walk-aways (a Lagrangian relaxation). Subgradient steps find worths that make this bound high.
type points struct {
	base  float64          // this bound
	grain int64            // every cost is a multiple of it
	scale []float64        // by walk-away: how many points a change of one term can make, on average
	slack [][]terms.Number // by slot and walk-away: the points to spare if this and all later slots give their most
	most  [][]terms.Number // by slot and walk-away
}

// prepare works out the bounds, tries a greedy text, and puts the slots with the clearest choice
// first. It reports whether a search can find a cheaper text.
func (g *group) prepare() bool {
	ceiling := g.tabulate()
	if slices.Min(g.slack[0]) < 0 {
		return false
	}
	g.bound = (min(g.bound, ceiling+1) + g.grain - 1) / g.grain * g.grain
	g.weigh()
	if !g.excludes(g.base) {
		g.greedy()
	}
	if g.excludes(g.base) {
		return false
	}
	regret, best := make([]float64, len(g.place)), make([]int, len(g.place))
	for i, x := range g.slots {
		if regret[x.v], best[x.v] = math.Inf(1), g.best[i]; len(x.options) > 1 {
			regret[x.v] = x.options[1].reduced - x.options[0].reduced
		}
	}
	slices.SortStableFunc(g.slots, func(a, b slot) int { return cmp.Compare(regret[b.v], regret[a.v]) })
	for i, x := range g.slots {
		g.place[x.v], g.best[i] = i+1, best[x.v]
	}
	g.tabulate()
	return true
}

// tabulate notes the points of all options, and returns the most that a text can cost.
func (g *group) tabulate() (ceiling int64) {
	n := len(g.walks)
	rows := func(count int) (all [][]terms.Number) {
		return slices.AppendSeq(make([][]terms.Number, 0, count), slices.Chunk(make([]terms.Number, count*n), n))
	}
	g.slack, g.most, g.scale, g.grain = rows(len(g.slots)+1), rows(len(g.slots)), make([]float64, n), 0
	for _, x := range g.slots {
		dearest := int64(0)
		for j, row := range rows(len(x.options)) {
			x.options[j].points, dearest, g.grain = row, max(dearest, x.options[j].cost), gcd(g.grain, x.options[j].cost)
		}
		ceiling += dearest
	}
	for _, k := range g.tied {
		if price := g.s.price[k]; price < never {
			ceiling, g.grain = ceiling+price, gcd(g.grain, price)
		}
	}
	for w, k := range g.walks {
		c := &g.s.clauses[k]
		for at, v := range c.vars {
			i, least, most := g.place[v]-1, terms.Number(math.MaxInt64), terms.Number(math.MinInt64)
			for _, o := range g.slots[i].options {
				o.points[w] = c.points[at][o.option]
				least, most = min(least, o.points[w]), max(most, o.points[w])
			}
			g.most[i][w], g.slack[0][w], g.scale[w] = most, g.slack[0][w]+most, g.scale[w]+float64(most-least)
		}
		g.slack[0][w], g.scale[w] = g.slack[0][w]-g.s.least[k], max(g.scale[w]/float64(len(c.vars)), 1)
	}
	g.grain = max(g.grain, 1)
	return ceiling
}

func gcd(a, b int64) int64 {
	for b != 0 {
		a, b = b, a%b
	}
	return a
}

// excludes reports whether a lower bound leaves no room for a text that costs less than the best.
func (g *group) excludes(floor float64) bool {
	return floor > float64(g.bound-g.grain)+1e-6*float64(g.grain)+1e-9*math.Abs(floor)
}

// canReach reports whether all walk-aways can still be reached if the i-th slot takes an option.
func (g *group) canReach(i int, o *candidate) bool {
	for w, slack := range g.slack[i] {
		if g.slack[i+1][w] = slack + o.points[w] - g.most[i][w]; g.slack[i+1][w] < 0 {
			return false
		}
	}
	return true
}

// weigh finds the worths, and sets the reduced costs and the bound by them.
func (g *group) weigh() {
	n := len(g.walks)
	worths, best, lacks := make([]float64, n), make([]float64, n), make([]float64, n)
	g.base = math.Inf(-1)
	for pace, stalled, i := 1.0, 0, 0; i < min(20+4*len(g.slots), 160) && pace > 1e-4 && !g.excludes(g.base); i++ {
		floor, norm := g.reduce(worths, lacks), 0.0
		if stalled++; floor > g.base {
			g.base, stalled = floor, 0
			copy(best, worths)
		} else if stalled%4 == 0 {
			pace /= 2
		}
		for w := range lacks {
			if lacks[w] /= g.scale[w]; lacks[w] > 0 || worths[w] > 0 {
				norm += float64(lacks[w] * lacks[w])
			}
		}
		if norm == 0 {
			break
		}
		for w := range worths {
			worths[w] = max(0, worths[w]+pace*(float64(g.bound)-floor)*lacks[w]/norm/g.scale[w])
		}
		g.s.spend(len(g.slots) * (n + 4) / 16)
	}
	g.reduce(best, lacks)
	for _, x := range g.slots {
		slices.SortStableFunc(x.options, func(a, b candidate) int { return cmp.Compare(a.reduced, b.reduced) })
	}
}

// reduce sets the reduced costs, and returns the bound. It stores in lacks how many points the
// options with the least reduced costs are short of each walk-away. The conversions keep a compiler
// from fusing operations, which would round in another way on another processor.
func (g *group) reduce(worths, lacks []float64) (floor float64) {
	for w, k := range g.walks {
		lacks[w] = float64(g.s.least[k])
		floor += float64(worths[w] * lacks[w])
	}
	for _, x := range g.slots {
		best := &x.options[0]
		for j := range x.options {
			o, worth := &x.options[j], 0.0
			for w, p := range o.points {
				worth += float64(worths[w] * float64(p))
			}
			if o.reduced = float64(o.cost) - worth; o.reduced < best.reduced {
				best = o
			}
		}
		floor += best.reduced
		for w, p := range best.points {
			lacks[w] -= float64(p)
		}
	}
	return floor
}

// greedy starts from the options with the least reduced costs. It makes the change that mends most
// for its reduced cost, until all limits are kept, and then takes back what is not needed.
func (g *group) greedy() {
	s, at, spare := g.s, make([]*candidate, len(g.slots)), slices.Clone(g.slack[0])
	ties := make([][]int, len(g.slots))
	for _, k := range g.tied {
		for _, v := range s.clauses[k].vars {
			ties[g.place[v]-1] = append(ties[g.place[v]-1], k)
		}
	}
	take := func(i int, o *candidate) {
		for w := range spare {
			spare[w] += o.points[w] - at[i].points[w]
		}
		at[i], g.text[g.slots[i].v] = o, o.option
	}
	for i := range at {
		at[i] = &candidate{points: g.most[i]}
		take(i, &g.slots[i].options[0])
	}
	// rate returns how far the text is from keeping all limits if a slot takes an option, and what
	// the option then costs.
	rate := func(i int, o *candidate) (fault float64, cost int64) {
		for w := range spare {
			if lack := at[i].points[w] - o.points[w] - spare[w]; lack > 0 {
				fault += float64(lack) / g.scale[w]
			}
		}
		g.text[g.slots[i].v], cost = o.option, o.cost
		for _, k := range ties[i] {
			if broken := s.clauses[k].broken(g.text); broken && s.price[k] == never {
				fault += 2
			} else if broken {
				cost += s.price[k]
			}
		}
		g.text[g.slots[i].v] = at[i].option
		return fault, cost
	}
	for range 2 * len(at) {
		slot, option, most := 0, (*candidate)(nil), 0.0
		for i, x := range g.slots {
			before, _ := rate(i, at[i])
			for j := 0; j < len(x.options) && before > 0; j++ {
				after, _ := rate(i, &x.options[j])
				if gain := (before - after - 1e-9) / (max(x.options[j].reduced-at[i].reduced, 0) + float64(g.grain)/20); gain > most {
					slot, option, most = i, &x.options[j], gain
				}
			}
		}
		if s.spend(len(at) * (len(spare) + 4) / 8); option == nil {
			break
		}
		take(slot, option)
	}
	if slices.Min(spare) < 0 || slices.ContainsFunc(g.tied, func(k int) bool { return s.price[k] == never && s.clauses[k].broken(g.text) }) {
		return
	}
	total := int64(0)
	for i, x := range g.slots {
		for j := range x.options {
			_, before := rate(i, at[i])
			if fault, cost := rate(i, &x.options[j]); fault == 0 && cost < before {
				take(i, &x.options[j])
			}
		}
		total += at[i].cost
	}
	for _, k := range g.tied {
		if s.clauses[k].broken(g.text) {
			total += s.price[k]
		}
	}
	if total < g.bound {
		g.keep(total)
	}
}
