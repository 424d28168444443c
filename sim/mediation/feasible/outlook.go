package feasible

import (
	"slices"
)

// Outlook says what must give way so that a text can pass. All its texts were played. The limits of
// one party on the same articles are one concession.
type Outlook struct {
	Count  int  // the concessions of the smallest way
	Proved bool // else a way with fewer concessions can exist

	Clashes  []Clash // one row of each is needed
	Ways     []Way   // the fewest firm concessions first, then the fewest, then the most evenly shared
	Package  *Way    // the first way, unless another is as good
	MoreWays bool    // there are others, or there can be
	Fewest   bool    // else there can be a way with fewer firm limits than any here or, without Ways, any way
	Decisive []Limit // the limits in the ways that were found

	WithoutUnsure bool // the first way drops only limits that are unsure
}

// Way is a set of limits, with none to spare, and the nearest text that passes without them. On a
// number, the text is as near to the limit that gives way as it can be.
type Way struct {
	Limits []Limit // those of one party are neighbours
	Deal
}

// Concessions counts the concessions of some limits that are in the order of a [Way].
func Concessions(limits []Limit) (n int) {
	for i := range limits {
		if i == 0 || !sameConcession(limits[i-1], limits[i]) {
			n++
		}
	}
	return n
}

func sameConcession(a, b Limit) bool { return a.Capital == b.Capital && compareArticles(a, b) == 0 }

// outlook finds the ways. It reports whether the first is proved the best or, without any, that
// there is none.
func (sp *space) outlook() (o Outlook, exact bool) {
	parts := sp.parts()
	if parts == nil {
		return o, true
	}
	d := &digger{search: sp.newSearch(nil, sp.starts[0], 0, false, &effort{}), vote: sp.vote}
	d.order = func(a, b *escape) int { return sp.compareLimits(sp.limits(a.drop), sp.limits(b.drop)) }
	base, complete := slices.Clone(sp.starts[0]), map[*part]bool{}
	o.Fewest, o.Proved = true, true
	for _, p := range parts {
		if !p.voted && !slices.ContainsFunc(p.clauses, func(k int) bool { return d.breaks(base, k) }) {
			continue
		}
		fewest, all := d.dig(p)
		if p.ways == nil {
			return Outlook{}, fewest
		}
		o.Fewest, o.MoreWays, complete[p] = o.Fewest && fewest, o.MoreWays || !all, all
		o.Proved = o.Proved && (all || fewest && (sp.countsAlike(p) || sp.concessions(p.ways[sp.smallest(p)]) <= 1))
		slices.SortStableFunc(p.ways, d.order)
		for _, v := range p.vars {
			base[v] = p.ways[0].text[v]
		}
	}
	r := &wayBuilder{space: sp, base: base, done: map[string]*builtWay{}}
	r.parts = slices.DeleteFunc(parts, func(p *part) bool { return p.ways == nil || len(p.ways[0].drop) == 0 })
	if len(r.parts) == 0 { // only if the search for a text was cut
		return Outlook{}, false
	}
	packages, more := r.packages()
	for _, picks := range packages {
		if w := r.build(picks); w != nil {
			o.Ways = append(o.Ways, w.Way)
		}
	}
	if o.Ways == nil {
		return Outlook{}, false
	}
	o.MoreWays = o.MoreWays || more
	slices.SortStableFunc(o.Ways, func(a, b Way) int { return sp.compare(&a, &b) })
	r.count(&o)
	if len(o.Ways) == 1 || slices.Compare(costOf(o.Ways[0].Limits), costOf(o.Ways[1].Limits)) < 0 {
		o.Package = &o.Ways[0]
	}
	o.WithoutUnsure = !slices.ContainsFunc(o.Ways[0].Limits, func(l Limit) bool { return !l.Unsure })
	o.Clashes, o.Decisive = r.clashes(complete)
	return o, o.Fewest
}

// limits returns the limits of some clauses, party by party.
func (sp *space) limits(clauses []int) (all []Limit) {
	for _, k := range clauses {
		all = append(all, sp.clauses[k].Limit)
	}
	slices.SortStableFunc(all, sp.compareLimit)
	return all
}

func (sp *space) concessions(e *escape) int { return Concessions(sp.limits(e.drop)) }

// smallest returns the first of a part's ways that have the fewest concessions.
func (sp *space) smallest(p *part) int {
	return slices.Index(p.ways, slices.MinFunc(p.ways, func(a, b *escape) int { return sp.concessions(a) - sp.concessions(b) }))
}

// countsAlike reports whether the cheapest way of a part is sure to have the fewest concessions: no
// limit is unsure, and no text breaks two limits of one concession.
func (sp *space) countsAlike(p *part) bool {
	for i, k := range p.clauses {
		c := &sp.clauses[k]
		if c.Unsure {
			return false
		}
		for _, other := range p.clauses[:i] {
			if d := &sp.clauses[other]; c.Kind != Link && sameConcession(c.Limit, d.Limit) && sp.canBreakBoth(c, d) {
				return false
			}
		}
	}
	return true
}

// canBreakBoth is for two clauses on the same variables. If these are several, it says yes.
func (sp *space) canBreakBoth(c, d *clause) bool {
	if len(c.vars) != 1 {
		return true
	}
	text, v := make([]int, len(sp.vars)), c.vars[0]
	for text[v] = range sp.vars[v].options {
		if c.broken(text) && d.broken(text) {
			return true
		}
	}
	return false
}

// costOf returns what orders ways: see Outlook.Ways.
func costOf(limits []Limit) []int64 {
	var firm, all, uneven, fall, ofParty int64
	isFirm := false // the present concession
	for i, l := range limits {
		if i == 0 || l.Capital != limits[i-1].Capital {
			ofParty = 0
		}
		if i == 0 || !sameConcession(limits[i-1], l) {
			all, ofParty, isFirm = all+1, ofParty+1, false
			uneven += ofParty
		}
		if !l.Unsure && !isFirm {
			firm, isFirm = firm+1, true
		}
		fall += int64(l.From - l.To)
	}
	return []int64{firm, all, uneven, fall}
}

// compareLimits orders ways by their cost, and then as a search meets them.
func (k *Knowledge) compareLimits(a, b []Limit) int {
	if c := slices.Compare(costOf(a), costOf(b)); c != 0 {
		return c
	}
	return slices.CompareFunc(a, b, k.compareLimit)
}

func (k *Knowledge) compare(a, b *Way) int { return k.compareLimits(a.Limits, b.Limits) }
