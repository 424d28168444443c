package feasible

import (
	"fmt"
	"slices"
)

// wayBuilder turns a way of each part into a text.
type wayBuilder struct {
	*space
	parts []*part // those that have a clash
	base  []int   // a text with the first way of each part
	done  map[string]*builtWay
}

type builtWay struct {
	Way
	found *found
}

// packages returns the best combinations of one way of each part, and whether there are others.
func (r *wayBuilder) packages() (all [][]int, more bool) {
	type pack struct {
		picks  []int
		limits []Limit
	}
	beam := []pack{{}}
	for _, p := range r.parts {
		var next []pack
		for i, e := range p.ways {
			own := r.limits(e.drop)
			for _, x := range beam {
				limits := slices.Concat(x.limits, own)
				slices.SortStableFunc(limits, r.compareLimit)
				next = append(next, pack{append(slices.Clip(x.picks), i), limits})
			}
		}
		slices.SortStableFunc(next, func(a, b pack) int { return r.compareLimits(a.limits, b.limits) })
		beam, more = next[:min(len(next), maxWays)], more || len(next) > maxWays
	}
	for _, x := range beam {
		all = append(all, x.picks)
	}
	return all, more
}

// count finds the smallest way, which need not be among the best, and lists it too.
func (r *wayBuilder) count(o *Outlook) {
	o.Count = Concessions(o.Ways[0].Limits)
	for _, w := range o.Ways {
		o.Count = min(o.Count, Concessions(w.Limits))
	}
	picks := make([]int, len(r.parts))
	for i, p := range r.parts {
		picks[i] = r.smallest(p)
	}
	if w := r.build(picks); w != nil && Concessions(w.Limits) < o.Count {
		o.Count = Concessions(w.Limits)
		o.Ways = append(o.Ways[:min(len(o.Ways), maxWays-1)], w.Way)
	}
}

// build returns the way that has some way of each part, or nil if a run does not adopt its text.
func (r *wayBuilder) build(picks []int) *builtWay {
	key := fmt.Sprint(picks)
	if w, known := r.done[key]; known {
		return w
	}
	text, drop := slices.Clone(r.base), []int(nil)
	for i, p := range r.parts {
		drop = append(drop, p.ways[picks[i]].drop...)
		for _, v := range p.vars {
			text[v] = p.ways[picks[i]].text[v]
		}
	}
	e := &effort{left: searchSteps / 40}
	without := func(draft int, change int64) *search {
		s := r.newSearch(r.vote, r.starts[draft], change, false, e)
		for _, k := range drop {
			s.price[k] = 0
		}
		return s
	}
	walks := slices.DeleteFunc(slices.Clone(drop), func(k int) bool { return r.clauses[k].Kind != WalkAway })
	if len(walks) > 0 {
		e.left = searchSteps / 5
		text = without(0, 0).mostPoints(walks, text)
		e.left = searchSteps / 10
	}
	var f *found
	for i := range r.drafts {
		s := without(i, 1)
		for _, k := range walks {
			s.price[k], s.least[k] = never, min(s.least[k], r.clauses[k].score(text))
		}
		if f != nil {
			s.bound = f.cost
		}
		e.left = max(e.left, searchSteps/200)
		if s.improve(text) != nil {
			f = &found{search: s, node: s.best, draft: &r.drafts[i]}
		}
	}
	w := &builtWay{found: f}
	for _, k := range drop {
		l := r.clauses[k].Limit
		if l.Kind == WalkAway {
			l.To = f.least[k]
		}
		if l.Kind != WalkAway || l.To < l.From {
			w.Limits = append(w.Limits, l)
		}
	}
	slices.SortStableFunc(w.Limits, r.compareLimit)
	f.fewest = !e.cut || f.cost == 0
	w.Deal = *r.deal(f, w.Limits)
	if len(w.Limits) == 0 || !r.plays(&w.Way) {
		w = nil
	}
	r.done[key] = w
	return w
}
