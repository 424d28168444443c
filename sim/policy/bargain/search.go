package bargain

import (
	"cmp"
	"math"
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// sum is a number that adds up over the terms of a deal, such as its points.
type sum struct {
	base  float64
	parts [][]float64 // by axis and value
	floor float64     // a search leaves out the deals that have less
}

func (s space) newSum() sum {
	n := 0
	for i := range s {
		n += len(s[i].values)
	}
	f, all := sum{parts: make([][]float64, len(s))}, make([]float64, n)
	for i := range s {
		n = len(s[i].values)
		f.parts[i], all = all[:n:n], all[n:]
	}
	return f
}

// of returns the sum for a deal.
func (f sum) of(d deal) float64 {
	total := f.base
	for i, k := range d {
		total += f.parts[i][k]
	}
	return total
}

// positive returns the sum, raised so far that no deal has a negative one.
func (f sum) positive() sum {
	least := f.base
	for _, part := range f.parts {
		least += slices.Min(part)
	}
	f.base -= min(0, least)
	return f
}

// ban says that somebody refuses all deals that have certain values.
type ban struct {
	by int     // the index of a voter, or always
	on []match // all of them must match; each is about another axis
}

func pointersTo(bans []ban) []*ban {
	all := make([]*ban, len(bans))
	for i := range bans {
		all[i] = &bans[i]
	}
	return all
}

// always is the author of a ban that rules a deal out, whatever the vote would be.
const always = -1

// match says which values of an axis a ban is about.
type match struct {
	axis   int
	values []bool
}

// maxVisits limits the work of a search. It is enough for all deals of a space of
// [model.MaxDraftDeals], since every axis has two values or more.
const maxVisits = 2 * model.MaxDraftDeals

// maxVotes limits how many votes a search counts. With a hundred capitals, many red lines and a rule
// that can do without some capitals, this is what takes the time.
const maxVotes = 20_000_000

// search finds the deal with the greatest product of some sums, by branch and bound: it gives the
// terms their values one by one, and turns back as soon as a ban applies or the product can no
// longer beat the best so far. So it visits few of the deals.
type search struct {
	space
	sums []sum // none may be negative at or above its floor
	bans []ban
	seed uint64 // breaks ties

	// passes reports whether a deal can pass although some voters refuse it: those whose number is
	// not 0. It is needed only if there are bans by voters.
	passes  func(refuses []int) bool
	refuses []int // by voter: how many of its bans apply

	// weigh returns a factor from 0 to 1 for a whole deal; 0 rules it out. It can be nil.
	weigh func(d deal) float64

	levels     []level
	floors     []float64 // by sum
	scales     []float64 // by sum: a factor that makes it about 1
	deal, best deal
	product    float64 // of the best deal, with scaled sums
	mean       float64 // the scaled sums of a better deal must add up to more than this
	visits     int
	votes      int // counted in calls of passes
}

// level is an axis, in the order in which the search settles them.
type level struct {
	axis   int
	values []int     // those that are not ruled out by themselves, the most promising first
	gains  []float64 // by value: what it adds to all scaled sums together
	parts  []float64 // by value, then by sum: what it adds; side by side, since visit takes most of the time
	bans   []*ban    // those that are decided at this level
	totals []float64 // by sum: the total of the levels before this one
	rest   []float64 // by sum: the most that the levels after this one can add
	gain   float64   // the most that they can add to all scaled sums together
}

// run returns the best deal, or nil if it found none. complete is false if it gave up before it had
// ruled out all other deals.
func (s *search) run() (best deal, complete bool) {
	s.product, s.mean, s.deal = -1, math.Inf(-1), make(deal, len(s.space))
	if len(s.space) == 0 || !s.prepare() {
		return nil, true
	}
	gained := 0.0
	for j := range s.sums {
		s.levels[0].totals[j] = s.sums[j].base
		gained += s.sums[j].base * s.scales[j]
	}
	s.visit(0, gained)
	return s.best, !s.isTired()
}

func (s *search) isTired() bool { return s.visits > maxVisits || s.votes > maxVotes }

// allowed returns the values of an axis that no bans on this axis alone rule out.
func (s *search) allowed(axis int) []int {
	var alone []*ban
	for i := range s.bans {
		if b := &s.bans[i]; len(b.on) == 1 && b.on[0].axis == axis {
			alone = append(alone, b)
		}
	}
	values := make([]int, 0, len(s.space[axis].values))
	for v := range s.space[axis].values {
		s.deal[axis] = v
		if s.apply(alone, 1) {
			values = append(values, v)
		}
		s.apply(alone, -1)
	}
	return values
}

// prepare orders the axes and their values, and works out the bounds. It returns false if there is
// plainly no deal.
func (s *search) prepare() bool {
	n := len(s.sums)
	s.levels, s.scales = make([]level, len(s.space)+1), make([]float64, n)
	tied := make([]int, len(s.space)) // how much the bans tie an axis to others
	for _, b := range s.bans {
		for _, m := range b.on {
			tied[m.axis] += len(b.on) * len(b.on)
		}
	}
	levels := s.levels[:len(s.space)]
	for i := range levels {
		if levels[i] = (level{axis: i, values: s.allowed(i)}); len(levels[i].values) == 0 {
			return false
		}
	}
	// Terms that limits are about come first. A dead end among them is then met once, and not again
	// for each value of the terms that nobody disputes.
	slices.SortStableFunc(levels, func(a, b level) int { return cmp.Compare(tied[b.axis], tied[a.axis]) })
	depth := make([]int, len(levels))
	for k := range levels {
		depth[levels[k].axis] = k
	}
	for i := range s.bans {
		last := 0
		for _, m := range s.bans[i].on {
			last = max(last, depth[m.axis])
		}
		levels[last].bans = append(levels[last].bans, &s.bans[i])
	}
	numbers := make([]float64, 2*n*len(s.levels))
	for k := range s.levels {
		s.levels[k].totals, s.levels[k].rest, numbers = numbers[:n], numbers[n:2*n], numbers[2*n:]
	}
	for j, f := range s.sums {
		most, usual := 0.0, 0.0
		s.floors = append(s.floors[:j], f.floor)
		for k := len(levels) - 1; k >= 0; k-- {
			l, top, all := &levels[k], math.Inf(-1), 0.0
			for _, v := range l.values {
				top, all = max(top, f.parts[l.axis][v]), all+f.parts[l.axis][v]
			}
			l.rest[j] = most
			most, usual = most+top, usual+all/float64(len(l.values))
		}
		if s.scales[j] = 1; f.base+most > 0 {
			s.scales[j] = 2 / (f.base + most + max(f.base+usual, f.floor, 0))
		}
	}
	gain := 0.0
	for k := len(levels) - 1; k >= 0; k-- {
		l := &levels[k]
		count := len(s.space[l.axis].values)
		numbers := make([]float64, count*(1+n))
		l.gains, l.parts = numbers[:count], numbers[count:]
		for _, v := range l.values {
			for j := range s.sums {
				l.parts[v*n+j] = s.sums[j].parts[l.axis][v]
				l.gains[v] += float64(s.sums[j].parts[l.axis][v] * s.scales[j]) // unfused, so that all processors round alike
			}
		}
		lot := func(v int) uint64 { return policy.Mix(s.seed + uint64(l.axis)<<32 + uint64(v)) }
		slices.SortFunc(l.values, func(a, b int) int { return cmp.Or(cmp.Compare(l.gains[b], l.gains[a]), cmp.Compare(lot(a), lot(b))) })
		l.gain, gain = gain, gain+l.gains[l.values[0]]
	}
	return true
}

// apply counts the bans that match the deal so far (by is 1), or takes that back (by is -1). It
// reports whether the deal is still possible.
func (s *search) apply(bans []*ban, by int) bool {
	possible, news := true, false
next:
	for _, b := range bans {
		for _, m := range b.on {
			if !m.values[s.deal[m.axis]] {
				continue next
			}
		}
		if b.by == always {
			possible = false
			continue
		}
		s.refuses[b.by] += by
		news = news || by == 1 && s.refuses[b.by] == 1
	}
	if !possible || !news {
		return possible
	}
	s.votes += len(s.refuses)
	return s.passes(s.refuses)
}

// better is the factor by which a product must beat the best one, so that rounding breaks no ties.
const better = 1 + 1e-9

// visit tries the values at one level. gained is the total of the scaled sums so far.
func (s *search) visit(k int, gained float64) {
	l, n := &s.levels[k], len(s.floors)
	floors, scales, before, after, rest := s.floors, s.scales[:n], l.totals[:n], s.levels[k+1].totals[:n], l.rest[:n]
values:
	for _, v := range l.values {
		// A product of n numbers is at most the n-th power of their mean. The values that follow add
		// less to the mean than this one.
		if s.visits++; s.isTired() || gained+l.gains[v]+l.gain < s.mean {
			return
		}
		bound := 1.0
		for j, part := range l.parts[v*n:][:n] {
			total := before[j] + part
			most := total + rest[j]
			if most < floors[j] {
				continue values
			}
			after[j], bound = total, bound*(most*scales[j])
		}
		if bound <= s.product*better {
			continue
		}
		s.deal[l.axis] = v
		switch {
		case l.bans != nil && !s.apply(l.bans, 1):
		case k+1 < len(s.space):
			s.visit(k+1, gained+l.gains[v])
		default:
			s.consider(bound)
		}
		if l.bans != nil {
			s.apply(l.bans, -1)
		}
	}
}

// consider keeps the whole deal if it is the best so far.
func (s *search) consider(product float64) {
	factor := 1.0
	if s.weigh != nil {
		factor = s.weigh(s.deal)
	}
	if product *= factor; factor > 0 && product > s.product*better {
		s.best, s.product = slices.Clone(s.deal), product
		if n := float64(len(s.sums)); n > 0 {
			s.mean = n * math.Pow(product, 1/n) / better
		}
	}
}
