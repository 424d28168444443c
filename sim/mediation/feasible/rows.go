package feasible

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Row is a text that settles a clash, and who must give way for it.
type Row struct {
	Opens  []Change // each term of the clash, also if its value stays, and those that must change with them
	Limits []Limit  // of one set of parties that is enough
	Way    *Way     // a whole package with this row

	Must  []string // these parties must give way,
	Any   int      // and so many, or 0 if that depends on who they are,
	Among []string // of these

	rank []int64 // of its settlement
}

// settlement is an opening of a clash, with the number of a way of its part that has it.
type settlement struct {
	drop   []int
	limits []Limit
	way    int
	rank   []int64 // the order of rows; it knows no names
}

// settlements returns, of the openings that lead to the same text, the first.
func (r *wayBuilder) settlements(p *part, openings [][]int, vars []int) (all []settlement) {
	among, seen := slices.Concat(openings...), map[string]bool{}
	for _, drop := range openings {
		way := slices.IndexFunc(p.ways, func(e *escape) bool {
			return within(drop, e.drop) && !slices.ContainsFunc(e.drop, func(k int) bool { return slices.Contains(among, k) && !slices.Contains(drop, k) })
		})
		text := p.ways[way].text
		if w := r.buildWith(p, way); w != nil { // a row shows the nearest text, and not the first that was met
			text = w.found.text
		}
		var values []int
		for _, v := range vars {
			values = append(values, text[v])
		}
		key := fmt.Append(nil, values)
		for _, k := range drop {
			if r.clauses[k].Kind == WalkAway { // each walk-away that falls has a text of its own
				key = fmt.Append(key, "walk ", k)
			}
		}
		if !seen[string(key)] {
			seen[string(key)], all = true, append(all, settlement{drop: drop, limits: r.limits(drop), way: way})
		}
	}
	return all
}

// buildWith builds one way of a part, with the first of each other part.
func (r *wayBuilder) buildWith(p *part, way int) *builtWay {
	picks := make([]int, len(r.parts))
	picks[slices.Index(r.parts, p)] = way
	return r.build(picks)
}

// inOrderOfRows ranks settlements, which begin with the best. So that a few rows show each side, the
// smallest come next, then those in which one party alone gives way, then those that spare a party
// which gives way in all of the best.
func inOrderOfRows(all []settlement) []settlement {
	best, fewest := costOf(all[0].limits), Concessions(all[0].limits)
	always := Yielding(all[0].limits)
	for _, x := range all {
		fewest = min(fewest, Concessions(x.limits))
		if slices.Equal(costOf(x.limits), best) {
			always = slices.DeleteFunc(always, func(id string) bool { return !slices.Contains(Yielding(x.limits), id) })
		}
	}
	for i, x := range all {
		who, cost := Yielding(x.limits), costOf(x.limits)
		isSmallest := Concessions(x.limits) == fewest && fewest < Concessions(all[0].limits)
		spares := slices.ContainsFunc(always, func(id string) bool { return !slices.Contains(who, id) })
		group := slices.Index([]bool{slices.Equal(cost, best), isSmallest, spares && len(who) == 1, spares, true}, true)
		all[i].rank = append([]int64{int64(group)}, cost...)
	}
	slices.SortStableFunc(all, func(a, b settlement) int { return slices.Compare(a.rank, b.rank) })
	return all
}

// Yielding returns the parties of some limits that are in the order of a [Way].
func Yielding(limits []Limit) (ids []string) {
	for _, l := range limits {
		ids = append(ids, l.Capital)
	}
	return slices.Compact(ids)
}

// row describes a settlement, or returns nil if a run does not adopt its text. vars and among are
// the variables and the clauses of its clash.
func (r *wayBuilder) row(p *part, x settlement, vars, among []int) *Row {
	w := r.buildWith(p, x.way)
	if w == nil {
		return nil
	}
	row := &Row{Way: &w.Way, Opens: r.opens(p, w, vars), rank: x.rank}
	row.Limits = slices.DeleteFunc(slices.Clone(w.Limits), func(l Limit) bool {
		return !slices.ContainsFunc(x.drop, func(k int) bool { return r.clauses[k].is(l) })
	})
	if len(row.Limits) == 0 {
		return nil
	}
	row.Must = Yielding(row.Limits)
	if p.voted && !slices.ContainsFunc(row.Limits, func(l Limit) bool { return l.Kind == WalkAway }) {
		r.findStandIns(row, w.found, among)
	}
	return row
}

// opens returns the values of the variables of a clash, and of those that must change with them, in
// the texts of a way that are the nearest to a draft. Only its own part counts, so that it does not
// depend on who gives way elsewhere.
func (r *wayBuilder) opens(p *part, w *builtWay, vars []int) []Change {
	if len(p.vars) == 1 && !p.voted {
		return r.changes(w.found, vars, w.found.widen(vars), w.Limits)
	}
	var nearest []*found
	e := &effort{}
	for i := range r.drafts {
		e.left = max(e.left, searchSteps/200)
		change := int64(1)
		if r.drafts[i].Unwritten {
			change = 0
		}
		s := r.newSearch(r.vote, r.starts[i], change, false, e)
		s.price, s.least = w.found.price, w.found.least
		for v, o := range w.found.text {
			if !slices.Contains(p.vars, v) {
				s.costs[v][o] = 0
			}
		}
		s.improve(w.found.text)
		f := &found{search: s, node: s.best, draft: &r.drafts[i]}
		switch {
		case s.best == nil: // the text leaves out what this draft has
		case nearest == nil || f.cost < nearest[0].cost:
			nearest = []*found{f}
		case f.cost == nearest[0].cost:
			nearest = append(nearest, f)
		}
	}
	options, shown := make([][]int, len(r.vars)), slices.Clone(vars)
	e.left = tieSteps
	for _, f := range nearest {
		for _, g := range f.alike(r.vote, p.vars, options, e) {
			tied := r.withTied(p, g, vars)
			for v, serving := range g.widen(tied) {
				options[v] = append(options[v], serving...)
			}
			shown = append(shown, tied...)
		}
	}
	for v := range options {
		options[v] = slices.Compact(slices.Sorted(slices.Values(options[v])))
	}
	return r.changes(w.found, slices.Compact(slices.Sorted(slices.Values(shown))), options, w.Limits)
}

// isLike reports whether two rows have the same text, and the same walk-aways fall.
func (r *Row) isLike(other Row) bool {
	walks := func(limits []Limit) []string {
		return Yielding(slices.DeleteFunc(slices.Clone(limits), func(l Limit) bool { return l.Kind != WalkAway }))
	}
	return slices.Equal(walks(r.Limits), walks(other.Limits)) && slices.Equal(r.Must, other.Must) &&
		slices.EqualFunc(r.Opens, other.Opens, func(a, b Change) bool { return a.Term == b.Term && SameValue(a.To, b.To) })
}

// withTied adds to the variables of a clash those that must change with them: through a link, a red
// line on several articles, or because the vote needs other parties now.
func (r *wayBuilder) withTied(p *part, f *found, vars []int) []int {
	var drops [][]int
	for _, e := range p.ways {
		drops = append(drops, e.drop)
	}
	all, inClashes := slices.Clone(vars), r.varsOf(drops)
	isNew := func(v int) bool { return !slices.Contains(all, v) && !slices.Contains(inClashes, v) } // another clash has its own rows
	for i := 0; i < len(all); i++ {
		for _, k := range r.vars[all[i]].clauses {
			for _, v := range r.clauses[k].vars {
				if isNew(v) && f.ties(k, v) {
					all = append(all, v)
				}
			}
		}
	}
	if !p.voted {
		return all
	}
	for _, v := range p.vars {
		// Points come from the whole text, and among several papers none is the base of a row.
		hasPoints := slices.ContainsFunc(r.vars[v].clauses, func(k int) bool { return r.clauses[k].Kind == WalkAway })
		if isNew(v) && (f.text[v] != f.start[v] || f.draft.Unwritten || hasPoints && len(r.Knowledge.drafts) > 1) {
			all = append(all, v)
		}
	}
	return all
}

// ties reports whether another value of a variable would break a link or a red line that the text
// has to keep.
func (f *found) ties(k, v int) bool {
	c, text := &f.clauses[k], slices.Clone(f.text)
	if c.Kind != Link && (c.Kind != RedLine || f.price[k] == 0) || c.broken(text) {
		return false
	}
	for text[v] = range f.vars[v].options {
		if f.costs[v][text[v]] < never && c.broken(text) && !f.passesWith(v, text[v]) {
			return true
		}
	}
	return false
}

// maxSetsTried bounds the sets of parties that are tried to prove "any five of these twelve".
const maxSetsTried = 5000

// findStandIns looks whether other parties could give way for the text of a row.
func (r *wayBuilder) findStandIns(row *Row, f *found, among []int) {
	held, yielded := *f.search, *f.search // with all limits of the clash, and with none
	held.price, yielded.price = slices.Clone(f.price), slices.Clone(f.price)
	for _, k := range among {
		held.price[k], yielded.price[k] = never, 0
	}
	n := &node{text: f.text, roles: make([]role, len(f.clauses)), may: f.may}
	ballots, before, after := f.ballotsOf(n, true), held.answers(n), yielded.answers(n)
	wins := func(parties ...[]int) bool {
		answers := slices.Clone(before)
		for _, party := range slices.Concat(parties...) {
			answers[party] = after[party]
		}
		return f.vote.wins(ballots, answers)
	}
	var could, must, others []int
	for party := range before {
		if before[party] != after[party] && after[party] == terms.Consent {
			could = append(could, party)
		}
	}
	for i, party := range could {
		if wins(could[:i], could[i+1:]) {
			others = append(others, party)
		} else {
			must = append(must, party)
		}
	}
	size, tried := len(row.Must)-len(must), 0
	if size <= 0 || size >= len(others) {
		return
	}
	isEnough := func(set []int) bool {
		tried++
		return tried <= maxSetsTried && wins(must, set)
	}
	row.Must, row.Among = r.capitals(must), r.capitals(others)
	if forAllSets(others, nil, size, isEnough) {
		row.Any = size
	}
}

// forAllSets reports whether something holds for each set of some size that adds to the chosen.
func forAllSets(from, chosen []int, size int, holds func([]int) bool) bool {
	if len(chosen) == size {
		return holds(chosen)
	}
	for i := 0; len(from)-i >= size-len(chosen); i++ {
		if !forAllSets(from[i+1:], append(chosen, from[i]), size, holds) {
			return false
		}
	}
	return true
}

func (r *wayBuilder) capitals(parties []int) (ids []string) {
	for _, party := range parties {
		ids = append(ids, r.s.Parties[party].Capital)
	}
	return ids
}
