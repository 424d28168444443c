package feasible

import (
	"cmp"
	"fmt"
	"slices"
)

const (
	maxWays   = 12 // that are shown, and the same for the openings of a clash
	maxListed = 64 // ways that are looked for in one part

	// What it costs to drop a limit. One firm limit outweighs any number of unsure ones.
	unsurePrice int64 = 1
	firmPrice   int64 = 1<<16 + unsurePrice
)

// part has limits that give way, or not, whatever becomes of the others.
type part struct {
	vars    []int
	clauses []int
	voted   bool      // the vote decides which of them matter; else all do
	ways    []*escape // the best first
}

// escape is a smallest set of limits to drop, and a text that then passes.
type escape struct {
	drop []int
	text []int
}

// parts divides the limits. A group of articles is a part of its own if only parties that the vote
// cannot do without have limits on it, and nobody has points for it. The first part has the rest.
func (sp *space) parts() []*part {
	s := sp.newSearch(sp.vote, sp.starts[0], 0, false, &effort{})
	root := s.root()
	if root == nil {
		return nil
	}
	rest := len(sp.vars) // stands for the first part
	leader := make([]int, rest+1)
	for v := range leader {
		leader[v] = v
	}
	find := func(v int) int {
		for ; leader[v] != v; v = leader[v] {
			leader[v] = leader[leader[v]]
		}
		return v
	}
	asked := make([]bool, len(sp.of))
	everything := &node{text: make([]int, len(sp.vars))} // it sets all terms
	for _, b := range slices.Concat(s.ballotsOf(root, false), s.ballotsOf(everything, true)) {
		for _, party := range b.parties {
			asked[party] = !sp.vote.scripted[party]
		}
	}
	counts := func(c *clause) bool { return c.party == nobody || asked[c.party] }
	for k := range sp.clauses {
		if c := &sp.clauses[k]; counts(c) {
			to := c.vars[0]
			if root.roles[k] != watched || c.Kind == WalkAway {
				to = rest
			}
			for _, v := range c.vars {
				leader[find(v)] = find(to)
			}
		}
	}
	for _, v := range sp.reserved {
		if sp.starts[0][v] == sp.vars[v].absent() {
			leader[find(v)] = find(rest)
		}
	}
	all := []*part{{voted: true}}
	of := map[int]*part{find(rest): all[0]}
	for v := range sp.vars {
		if of[find(v)] == nil {
			of[find(v)] = &part{}
			all = append(all, of[find(v)])
		}
		of[find(v)].vars = append(of[find(v)].vars, v)
	}
	for k := range sp.clauses {
		if c := &sp.clauses[k]; counts(c) {
			of[find(c.vars[0])].clauses = append(of[find(c.vars[0])].clauses, k)
		}
	}
	return all
}

// digger finds the ways of one part after the other.
type digger struct {
	*search
	vote  *Vote
	part  *part
	order func(a, b *escape) int // the better way first
}

// cheapest returns the best way that drops none of some limits, or nil. With only, it drops no
// others than these, and not the fewest.
func (d *digger) cheapest(keep, only []int) *escape {
	s := d.search
	d.setPrices(keep, only)
	n := s.root()
	if n == nil {
		return nil
	}
	for _, k := range d.part.clauses {
		if !d.part.voted && s.price[k] > 0 {
			n.roles[k] = watched
		}
	}
	s.try(n)
	if s.best == nil {
		return nil
	}
	n = s.best
	return &escape{slices.DeleteFunc(slices.Clone(d.part.clauses), func(k int) bool {
		return n.roles[k] < tying && !slices.Contains(only, k) || !s.breaks(n.text, k)
	}), n.text}
}

// setPrices prepares a search in the part: see cheapest.
func (d *digger) setPrices(keep, only []int) {
	s := d.search
	s.vote, s.best, s.bound = nil, nil, never
	clear(s.price)
	for _, k := range d.part.clauses {
		switch c := &s.clauses[k]; {
		case c.Kind == Link || slices.Contains(keep, k) || only != nil && !slices.Contains(only, k):
			s.price[k] = never
		case only != nil:
		case c.Unsure:
			s.price[k] = unsurePrice
		default:
			s.price[k] = firmPrice
		}
	}
	if d.part.voted {
		s.vote = d.vote
	}
}

// best is like cheapest. If the search is cut, it then spares each limit that it can.
func (d *digger) best(keep []int) *escape {
	d.cut = d.partial
	e := d.cheapest(keep, nil)
	if e == nil || !d.cut {
		return e
	}
	left := d.left
	for _, k := range slices.Backward(slices.Clone(e.drop)) {
		if d.left = searchSteps / 200; slices.Contains(e.drop, k) {
			e = cmp.Or(d.cheapest([]int{k}, e.drop), e)
		}
	}
	d.left, d.cut = left, true
	return e
}

// dig lists the ways of a part. It reports whether the first is proved the best, and whether it has all.
func (d *digger) dig(p *part) (fewest, all bool) {
	fewest, all = d.digTree(p)
	if all || d.partial {
		return fewest, all
	}
	ways, complete := d.waysOfEveryText()
	if ways == nil && !complete {
		return fewest, false
	}
	p.ways = ways
	return true, complete
}

// digTree is like dig, with Reiter's hitting-set tree: another way keeps one of the limits that a
// known way drops.
func (d *digger) digTree(p *part) (fewest, all bool) {
	d.part, d.left = p, searchSteps
	first := d.best(nil)
	if fewest, all = !d.cut, !d.cut; first == nil {
		return fewest, all
	}
	p.ways, d.left = []*escape{first}, min(d.left, searchSteps/4)
	var dead [][]int // no way keeps all limits of one of these sets
	queue, seen := [][]int{nil}, map[string]bool{}
	for ; len(queue) > 0 && len(p.ways) <= maxListed && d.spend(20); queue = queue[1:] {
		keep := queue[0]
		var way *escape
		if i := slices.IndexFunc(p.ways, func(e *escape) bool { return !overlap(e.drop, keep) }); i >= 0 {
			way = p.ways[i]
		} else if slices.ContainsFunc(dead, func(set []int) bool { return within(set, keep) }) {
			continue
		} else if way = d.best(keep); way == nil {
			dead, all = append(dead, keep), all && !d.cut
			continue
		} else {
			p.ways, all = append(slices.DeleteFunc(p.ways, func(e *escape) bool { return within(way.drop, e.drop) }), way), all && !d.cut
		}
		for _, k := range way.drop {
			more := slices.Sorted(slices.Values(append(slices.Clip(keep), k)))
			if key := fmt.Sprint(more); !seen[key] {
				seen[key], queue = true, append(queue, more)
			}
		}
	}
	return fewest, all && len(queue) == 0
}

func overlap(a, b []int) bool {
	return slices.ContainsFunc(a, func(k int) bool { return slices.Contains(b, k) })
}

func within(a, b []int) bool {
	return !slices.ContainsFunc(a, func(k int) bool { return !slices.Contains(b, k) })
}

// factors divides complete ways into lists of openings, so that each way is one opening of each
// list. Two limits are in one list if no way drops both.
func factors(ways [][]int) (lists [][][]int) {
	limits := slices.Compact(slices.Sorted(slices.Values(slices.Concat(ways...))))
	restrict := func(ways [][]int, in func(int) bool) (all [][]int) {
		for _, way := range ways {
			some := slices.DeleteFunc(slices.Clone(way), func(k int) bool { return !in(k) })
			if !slices.ContainsFunc(all, func(o []int) bool { return slices.Equal(o, some) }) {
				all = append(all, some)
			}
		}
		return all
	}
	for len(limits) > 0 {
		set := []int{limits[0]}
		limits = limits[1:]
		for i := 0; i < len(set); i++ {
			limits = slices.DeleteFunc(limits, func(k int) bool {
				rivals := !slices.ContainsFunc(ways, func(way []int) bool { return within([]int{k, set[i]}, way) })
				if rivals {
					set = append(set, k)
				}
				return rivals
			})
		}
		own, others := restrict(ways, func(k int) bool { return slices.Contains(set, k) }), restrict(ways, func(k int) bool { return !slices.Contains(set, k) })
		if len(own)*len(others) == len(ways) {
			lists, ways = append(lists, own), others
		}
	}
	if len(ways[0]) > 0 {
		lists = append(lists, ways)
	}
	return lists
}
