package feasible

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Under a majority, there are far more coalitions than texts: 14 of 27 parties make 20 million. So
// if the search over parties is cut and the texts are few, a walk goes through the texts instead.
const (
	maxTexts      = 1 << 20
	maxQuickTexts = 20_000
)

// Quick is for callers that must answer at once. The finder then goes through every text only if
// there are very few, so more of its answers are not exact.
func (f *Finder) Quick() *Finder {
	f.model.quick = true
	return f
}

// walk goes through all texts that differ in some variables. It sets one variable after the other,
// and notes each limit as soon as all texts below break it.
type walk struct {
	*search
	text    []int
	levels  []level
	burdens [][]burden // by the number of variables that are set, and by party

	reservedLevels int      // the first levels have the reserved terms, which decide who is asked
	ballots        []ballot // on the text, once these are set
	lastNeed       []int    // by party: how many variables decide all its needs

	hoped     [][allStances + 1]terms.Position // see hopeTable
	positions []terms.Position                 // room for one count
}

// level is a variable of a walk.
type level struct {
	v       int
	options []int            // the cheapest first
	last    []int            // the clauses of which this is the last variable, without walk-aways
	losses  [][]terms.Number // by option and party: how many points less it gives than the best option
	rest    int64            // the least that the later levels cost
}

// burden has the prices of those limits of a party that a text breaks.
type burden struct {
	redLines, needs int64
	walkAway        int64        // its price, which is due if spare is negative
	spare           terms.Number // the points above the walk-away, if the later variables give their most
}

func (b *burden) stance() stances {
	switch {
	case b.redLines > 0:
		return refuses
	case b.needs > 0:
		return holdsBack
	case b.spare < 0:
		return refuses
	}
	return accepts
}

// price returns what it costs to drop all the limits.
func (b *burden) price() int64 {
	if b.spare < 0 {
		return b.redLines + b.needs + b.walkAway
	}
	return b.redLines + b.needs
}

// newWalk returns a walk over some variables, or nil if they make too many texts. The clauses that
// have a price must be about these variables only.
func (s *search) newWalk(vars []int) *walk {
	w := &walk{search: s, text: slices.Clone(s.start), lastNeed: make([]int, len(s.of)), positions: make([]terms.Position, len(s.of))}
	texts, most := 1, maxTexts
	if s.quick {
		most = maxQuickTexts
	}
	for _, v := range vars {
		x := level{v: v}
		for o, cost := range s.costs[v] {
			if cost < never {
				x.options = append(x.options, o)
			}
		}
		texts *= len(x.options)
		if texts == 0 || texts > most {
			return nil
		}
		slices.SortStableFunc(x.options, func(a, b int) int { return cmp.Compare(s.costs[v][a], s.costs[v][b]) })
		w.levels = append(w.levels, x)
	}
	if s.vote != nil {
		w.hoped = s.vote.hopeTable()
	}
	w.sortLevels()
	w.placeClauses()
	return w
}

// sortLevels puts the reserved terms first, and then those with most limits, which end a branch soonest.
func (w *walk) sortLevels() {
	urgency := func(x level) int {
		if slices.Contains(w.reserved, x.v) {
			return len(w.clauses) + 1
		}
		return len(w.vars[x.v].clauses)
	}
	slices.SortStableFunc(w.levels, func(a, b level) int { return urgency(b) - urgency(a) })
	rest := int64(0)
	for i := len(w.levels) - 1; i >= 0; i-- {
		x := &w.levels[i]
		x.rest = rest
		rest += w.costs[x.v][x.options[0]]
		if slices.Contains(w.reserved, x.v) {
			w.reservedLevels++
		}
	}
}

// placeClauses gives each clause that counts to the levels that decide it.
func (w *walk) placeClauses() {
	for range len(w.levels) + 1 {
		w.burdens = append(w.burdens, make([]burden, len(w.of)))
	}
	place := make([]int, len(w.vars))
	for i, x := range w.levels {
		place[x.v] = i
	}
	for k := range w.clauses {
		c := &w.clauses[k]
		if w.price[k] == 0 {
			continue
		}
		if c.Kind == WalkAway {
			b := &w.burdens[0][c.party]
			b.walkAway, b.spare = w.price[k], -w.least[k]
			for i, v := range c.vars {
				b.spare += w.levels[place[v]].addPoints(c.party, len(w.of), c.points[i])
			}
			continue
		}
		last := 0
		for _, v := range c.vars {
			last = max(last, place[v])
		}
		w.levels[last].last = append(w.levels[last].last, k)
		if c.Kind == Need {
			w.lastNeed[c.party] = max(w.lastNeed[c.party], last+1)
		}
	}
}

// addPoints notes what the options are worth to one of the parties, and returns the most.
func (x *level) addPoints(party, parties int, points []terms.Number) terms.Number {
	for len(x.losses) < len(points) {
		x.losses = append(x.losses, make([]terms.Number, parties))
	}
	most := points[x.options[0]]
	for _, o := range x.options {
		most = max(most, points[o])
	}
	for _, o := range x.options {
		x.losses[o][party] = most - points[o]
	}
	return most
}

// descend visits the text once set variables have their options, and goes on below it if visit
// returns true. It leaves out texts that break a link, or that cost as much as the bound.
func (w *walk) descend(set int, cost int64, visit func(set int, cost int64) bool) {
	if set == w.reservedLevels && w.vote != nil {
		w.ballots = w.ballotsOf(&node{text: w.text}, true)
	}
	if set >= w.reservedLevels && !visit(set, cost) || set == len(w.levels) {
		return
	}
	x := &w.levels[set]
	for _, o := range x.options {
		sum := cost + w.costs[x.v][o]
		if sum+x.rest >= w.bound {
			return
		}
		if w.choose(set, o) {
			w.descend(set+1, sum, visit)
		}
	}
}

// choose gives the next variable an option, and reports whether the links allow it.
func (w *walk) choose(set, option int) bool {
	x, burdens := &w.levels[set], w.burdens[set+1]
	w.text[x.v] = option
	copy(burdens, w.burdens[set])
	if x.losses != nil {
		for party, loss := range x.losses[option] {
			burdens[party].spare -= loss
		}
	}
	for _, k := range x.last {
		c := &w.clauses[k]
		if !c.broken(w.text) {
			continue
		}
		switch c.Kind {
		case Link:
			return false
		case Need:
			burdens[c.party].needs = min(burdens[c.party].needs+w.price[k], never)
		default:
			burdens[c.party].redLines = min(burdens[c.party].redLines+w.price[k], never)
		}
	}
	return true
}

// may returns the stances that a party can have in the texts below, if it drops nothing.
func (w *walk) may(set, party int) stances {
	b := &w.burdens[set][party]
	switch {
	case b.redLines > 0 || set == len(w.levels):
		return b.stance()
	case set < w.lastNeed[party]:
		return b.stance() | holdsBack | refuses
	}
	return b.stance() | refuses
}

// canWin reports whether a text below can win the vote. For a whole text, the answer is exact.
func (w *walk) canWin(set int) bool {
	for party := range w.positions {
		w.positions[party] = w.hoped[party][w.may(set, party)]
	}
	return w.vote.wins(w.ballots, w.positions)
}

// hopeTable returns [Vote.hope] for each party and each set of stances.
func (v *Vote) hopeTable() [][allStances + 1]terms.Position {
	table := make([][allStances + 1]terms.Position, len(v.usual))
	for party := range table {
		for may := accepts; may <= allStances; may++ {
			table[party][may] = v.hope(party, may)
		}
	}
	return table
}

const allStances = accepts | holdsBack | refuses

// tryEveryText finds the cheapest text that wins the vote with no limit dropped. It reports whether
// the texts were few enough.
func (s *search) tryEveryText() bool {
	vars := make([]int, len(s.vars))
	for v := range vars {
		vars[v] = v
	}
	w := s.newWalk(vars)
	if w == nil {
		return false
	}
	w.descend(0, 0, func(set int, cost int64) bool {
		if !w.canWin(set) {
			return false
		}
		if set == len(w.levels) && cost < s.bound {
			s.best = &node{text: slices.Clone(w.text), cost: cost, roles: make([]role, len(s.clauses)), may: make([]stances, len(s.of))}
			s.bound = cost
		}
		return true
	})
	return true
}
