package bargain

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// axis is a term with the values that a draft can give it.
type axis struct {
	term    *terms.Term
	values  []terms.Value // a value without a kind leaves the term out; numbers and durations ascend
	sampled bool          // the term allows more values than these
}

// deal has one value for each axis of a space, as its index.
type deal []int

// space is the set of texts that a capital considers.
type space []axis

// The limits up to which a term's values are all listed. Beyond them, they are sampled.
const (
	maxSteps   = 256 // of a quantity
	maxMembers = 8   // of a set
	maxSeen    = 24  // a sample gets no finer once the record has this many values of the term
)

// newAxis lists the values of a term. seen has those of the record, and named those that the
// capital's own limits, its sheet and the links mention. If the record has no value, the term can
// also stay out.
func newAxis(charter *terms.Charter, t *terms.Term, seen, named []terms.Value) axis {
	a := axis{term: t}
	if slices.ContainsFunc(seen, func(v terms.Value) bool { return v.Kind == "" }) {
		a.values = []terms.Value{{}}
		seen = slices.DeleteFunc(slices.Clone(seen), func(v terms.Value) bool { return v.Kind == "" })
	}
	switch t.Kind {
	case terms.KindFlag:
		a.values = append(a.values, terms.Flag(false), terms.Flag(true))
	case terms.KindChoice:
		for _, o := range t.Options {
			a.values = append(a.values, terms.Choice(o))
		}
	case terms.KindQuantity:
		a.addQuantities(amounts(seen), amounts(named))
	case terms.KindDuration:
		a.addDurations(slices.Clip(seen), named)
	case terms.KindSet:
		a.addSets(charter, seen, named)
	}
	return a
}

// amount returns a quantity or a duration as a number.
func amount(v terms.Value) int64 { return int64(v.Quantity) + int64(v.Duration.Nominal()) }

func amounts(values []terms.Value) []int64 {
	all := make([]int64, len(values))
	for i, v := range values {
		all[i] = amount(v)
	}
	return ascending(all)
}

func ascending(all []int64) []int64 {
	slices.Sort(all)
	return slices.Compact(all)
}

// addQuantities lists each step of a quantity, or a sample of them.
func (a *axis) addQuantities(seen, named []int64) {
	low, high, step := int64(a.term.Min), int64(a.term.Max), int64(a.term.Step)
	var all []int64
	if a.sampled = step == 0 || (high-low)/step >= maxSteps; !a.sampled {
		for n := low; n <= high; n += step {
			all = append(all, n)
		}
	} else {
		unit := step
		if step == 0 { // whole numbers, unless the range is too narrow for them
			for unit = int64(terms.One); unit > 1 && (high-low)/unit < 10; {
				unit /= 10
			}
		} else {
			high -= (high - low) % step
		}
		all = sample(low, high, unit, seen, named)
	}
	for _, n := range all {
		if v := terms.Quantity(terms.Number(n)); a.term.Fault(v) == "" {
			a.values = append(a.values, v)
		}
	}
}

// addDurations lists the durations that the term allows or, if it allows any, a sample up to twice
// the longest that was seen or is named.
func (a *axis) addDurations(seen, named []terms.Value) {
	for _, d := range a.term.Durations {
		seen = append(seen, terms.Span(d))
	}
	all := slices.Clone(seen) // as they are written, since a month is not the same value as 30 days
	if a.sampled = len(a.term.Durations) == 0; a.sampled {
		all = append(all, named...)
		longest, unit := slices.Max(append(amounts(all), int64(terms.Hour))), int64(terms.Day)
		if longest < 4*unit {
			unit = int64(terms.Hour)
		}
		for _, n := range sample(unit, 2*longest, unit, amounts(seen), amounts(named)) {
			if !slices.ContainsFunc(all, func(v terms.Value) bool { return amount(v) == n }) {
				all = append(all, terms.Span(terms.Duration(n)))
			}
		}
	}
	slices.SortFunc(all, func(v, w terms.Value) int {
		return cmp.Or(cmp.Compare(amount(v), amount(w)), cmp.Compare(v.Duration, w.Duration))
	})
	a.values = append(a.values, slices.DeleteFunc(slices.CompactFunc(all, terms.Value.Equal), func(v terms.Value) bool { return a.term.Fault(v) != "" })...)
}

// sample returns some numbers from low to high, in ascending order: the tenths of the range, the
// numbers seen and the middles between them, and the named ones with their neighbours. The middles
// let a drafter close in on a narrow range that all accept.
func sample(low, high, unit int64, seen, named []int64) []int64 {
	round := func(n int64) int64 { return low + (n-low)/unit*unit }
	all := append([]int64{low, high}, seen...)
	for i := int64(1); i < 10; i++ {
		all = append(all, round(low+(high-low)/10*i))
	}
	for i := 1; i < len(seen) && len(seen) < maxSeen; i++ {
		all = append(all, round(seen[i-1]+(seen[i]-seen[i-1])/2))
	}
	for _, n := range named {
		all = append(all, n, round(n)-unit, round(n), round(n)+unit)
	}
	return ascending(slices.DeleteFunc(all, func(n int64) bool { return (n < low || n > high) && !slices.Contains(seen, n) }))
}

// addSets lists all sets of the term's members. If there are too many, it lists those seen and
// named, and all that differ from one seen by one capital or by a named set.
func (a *axis) addSets(charter *terms.Charter, seen, named []terms.Value) {
	members := a.term.Members
	if len(members) == 0 {
		for _, c := range charter.Capitals {
			members = append(members, c.ID)
		}
	}
	all := []terms.Value{terms.Set()}
	if a.sampled = len(members) > maxMembers; !a.sampled {
		for _, id := range members {
			for _, v := range all {
				all = append(all, terms.Set(append(slices.Clone(v.Set), id)...))
			}
		}
		a.values = append(a.values, all...)
		return
	}
	all = slices.Concat(all, seen, named, []terms.Value{terms.Set(members...)})
	for _, v := range seen[max(0, len(seen)-4):] {
		for _, id := range members {
			all = append(all, terms.Set(append(slices.Clone(v.Set), id)...),
				terms.Set(slices.DeleteFunc(slices.Clone(v.Set), func(x string) bool { return x == id })...))
		}
		for _, w := range named {
			all = append(all, terms.Set(slices.Concat(v.Set, w.Set)...))
		}
	}
	listed := map[string]bool{}
	for _, v := range all {
		if key := v.String(); !listed[key] && a.term.Fault(v) == "" {
			listed[key] = true
			a.values = append(a.values, v)
		}
	}
}

// isOrdered reports whether neighbouring values of the axis are alike.
func (a *axis) isOrdered() bool {
	return a.term.Kind == terms.KindQuantity || a.term.Kind == terms.KindDuration
}

// holds reports whether a test of the axis's term holds for the i-th value.
func (a *axis) holds(t *terms.Test, i int) bool {
	if a.values[i].Kind == "" {
		return t.Holds(nil)
	}
	return t.Holds([]terms.Setting{{Term: a.term.ID, Value: a.values[i]}})
}

// find returns the index of a term's axis, or -1 if it has none.
func (s space) find(term string) int {
	for i := range s {
		if s[i].term.ID == term {
			return i
		}
	}
	return -1
}

// locate returns the deal of a text. A value that the space does not have gets the index -1.
func (s space) locate(text []terms.Setting) deal {
	d := make(deal, len(s))
	for i := range s {
		d[i] = slices.IndexFunc(s[i].values, ValueIn(text, s[i].term.ID).Equal)
	}
	return d
}

// text returns the text of a deal.
func (s space) text(d deal) []terms.Setting {
	var set []terms.Setting
	for i := range s {
		if v := s[i].values[d[i]]; v.Kind != "" {
			set = append(set, terms.Setting{Term: s[i].term.ID, Value: v})
		}
	}
	return terms.Amended(nil, set, nil)
}

// points returns a score sheet as a sum over the axes.
func (s space) points(scores []model.Score) sum {
	f := s.newSum()
	for k := range scores {
		line := &scores[k]
		i := s.find(line.Term)
		if i < 0 {
			if line.Test.Holds(nil) {
				f.base += float64(line.Points)
			}
			continue
		}
		for v := range s[i].values {
			if s[i].holds(&line.Test, v) {
				f.parts[i][v] += float64(line.Points)
			}
		}
	}
	return f
}

// banOf returns the ban on all deals for which the tests in "all" hold and those in "none" do not.
// Terms without an axis are left out of every text. The result is empty if no deal is banned.
func (s space) banOf(by int, all, none []terms.Test) []ban {
	b := ban{by: by}
	for k, t := range slices.Concat(all, none) {
		want, i := k < len(all), s.find(t.Term)
		if i < 0 {
			if t.Holds(nil) != want {
				return nil
			}
			continue
		}
		at := slices.IndexFunc(b.on, func(x match) bool { return x.axis == i })
		if at < 0 {
			at, b.on = len(b.on), append(b.on, match{i, slices.Repeat([]bool{true}, len(s[i].values))})
		}
		for v := range s[i].values {
			b.on[at].values[v] = b.on[at].values[v] && s[i].holds(&t, v) == want
		}
	}
	return []ban{b}
}

// limits returns the red lines and needs of a policy as bans.
func (s space) limits(by int, p *model.Policy) (all []ban) {
	for _, line := range p.RedLines {
		all = append(all, s.banOf(by, line, nil)...)
	}
	for _, need := range p.Needs {
		for i := range need {
			all = append(all, s.banOf(by, nil, need[i:i+1])...)
		}
	}
	return all
}

// illegal returns the bans on the deals that break a link between terms.
func (s space) illegal(links []model.Requirement) (all []ban) {
	for _, l := range links {
		for i := range l.Then {
			all = append(all, s.banOf(always, l.If, l.Then[i:i+1])...)
		}
	}
	return all
}
