package feasible

import "slices"

const (
	// walkSteps is the work for the ways of one price: many times what the texts alone take. It ends
	// the search for a rule in which the parties to win over can hardly be told from the others.
	walkSteps = 20 * maxTexts

	// maxTies is how many ways of one price are compared, to list the best of them.
	maxTies = 20_000
)

// wayWalk finds the cheapest ways of a part that contain no known way.
type wayWalk struct {
	*walk
	order func(a, b *escape) int
	rule  *quota // of the ballots on the text; nil if the part is not voted

	known []*escape
	found []*escape // all have the same price; the best first
	paid  int64     // this price
	most  int64     // no dearer way is wanted
	ties  int

	drop    []int  // the limits that are dropped so far
	dropped []bool // the same, by clause
}

// waysOfEveryText returns the best ways of the part, the cheapest first, and whether these are all.
// It returns nil and false if there are too many texts, or if it cannot prove the first.
func (d *digger) waysOfEveryText() (ways []*escape, all bool) {
	d.setPrices(nil, nil)
	for len(ways) <= maxListed {
		texts := d.newWalk(d.part.vars)
		if texts == nil {
			return nil, false
		}
		d.left = walkSteps
		if d.quick || len(ways) > maxWays { // these will not be shown
			d.left = walkSteps / 100
		}
		w := &wayWalk{walk: texts, order: d.order, known: ways, paid: never, most: never - 1, dropped: make([]bool, len(d.clauses))}
		w.descend(0, 0, w.visit)
		if d.left < 0 {
			break
		}
		if w.found == nil {
			return ways, true
		}
		ways = append(ways, w.found...)
		if w.paid == 0 { // nothing must give way
			return ways, true
		}
		for _, e := range w.found {
			if len(e.drop) == 1 { // no other way has this limit, and knowing so ends branches early
				d.price[e.drop[0]] = never
			}
		}
	}
	return ways[:min(len(ways), maxListed+1)], false
}

func (w *wayWalk) visit(set int, _ int64) bool {
	if set == w.reservedLevels && w.vote != nil {
		w.rule = w.vote.quotaOf(w.ballots)
	}
	if set == len(w.levels) {
		w.winOver(0, 0)
		return false
	}
	return w.spend(1) && w.floor(set, 0, w.most) <= w.most
}

// floor returns a price below which no text below wins the vote, if the parties before first drop
// nothing more. It can stop at any price above most.
func (w *wayWalk) floor(set, first int, most int64) (price int64) {
	if w.vote != nil {
		return w.rule.floor(w.walk, set, first, most)
	}
	for party := range w.burdens[set] {
		due := w.burdens[set][party].price()
		if due > 0 && party < first {
			return never
		}
		price += due
	}
	return price
}

// winOver tries for a whole text which parties, from first on, drop their limits.
func (w *wayWalk) winOver(first int, paid int64) {
	set := len(w.levels)
	floor := w.floor(set, first, w.most-paid)
	if !w.spend(1) || paid+floor > w.most {
		return
	}
	if floor == 0 && (w.vote == nil || w.canWin(set)) {
		w.keep(paid)
		return
	}
	for party := first; party < len(w.of); party++ {
		b := &w.burdens[set][party]
		if b.stance() == accepts {
			continue
		}
		before, size := *b, len(w.drop)
		price := w.relent(party)
		if paid+price <= w.most && !slices.ContainsFunc(w.known, w.hasDropped) {
			w.winOver(party, paid+price)
		}
		for _, k := range w.drop[size:] {
			w.dropped[k] = false
		}
		*b, w.drop = before, w.drop[:size]
	}
}

// relent drops the limits that decide the stance of a party, and returns their price. Fewer of them
// would change nothing.
func (w *wayWalk) relent(party int) (price int64) {
	b := &w.burdens[len(w.levels)][party]
	var kind Kind
	switch {
	case b.redLines > 0:
		kind, price, b.redLines = RedLine, b.redLines, 0
	case b.needs > 0:
		kind, price, b.needs = Need, b.needs, 0
	default:
		kind, price, b.spare = WalkAway, b.walkAway, 0
	}
	for _, k := range w.of[party] {
		if w.clauses[k].Kind == kind && w.price[k] > 0 && w.breaks(w.text, k) {
			w.drop, w.dropped[k] = append(w.drop, k), true
		}
	}
	return price
}

// hasDropped reports whether all limits of a way are dropped.
func (w *wayWalk) hasDropped(e *escape) bool {
	return !slices.ContainsFunc(e.drop, func(k int) bool { return !w.dropped[k] })
}

// keep notes that the text passes without the dropped limits.
func (w *wayWalk) keep(price int64) {
	if price < w.paid {
		w.found, w.paid, w.most, w.ties = nil, price, price, 0
	}
	if slices.ContainsFunc(w.found, w.hasDropped) {
		return
	}
	way := &escape{slices.Sorted(slices.Values(w.drop)), slices.Clone(w.text)}
	at := len(w.found)
	if at <= maxListed || w.order(way, w.found[at-1]) < 0 {
		at, _ = slices.BinarySearchFunc(w.found, way, w.order)
		w.found = slices.Insert(w.found, at, way)
		w.found = w.found[:min(len(w.found), maxListed+1)]
	}
	w.ties++
	if w.ties > maxTies {
		w.most = price - 1
	}
}
