package feasible

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// tieSteps is the work for choosing among equally near texts.
const tieSteps = searchSteps / 10

// asNear returns a search from a draft for a text that is no further away than one that was found.
func (sp *space) asNear(f *found, vote *Vote, draft int, e *effort) *search {
	s := sp.newSearch(vote, sp.starts[draft], 1, false, e)
	s.bound = f.cost + 1
	return s
}

// leastRefused returns, of the texts that are as near as one that was found, one that the fewest
// refuse. f can be nil.
func (sp *space) leastRefused(f *found) *found {
	e := &effort{left: tieSteps}
	for i := 0; f != nil && i < len(sp.drafts) && e.left > 0; {
		stricter := *sp.vote
		stricter.fewerThan = sp.vote.dissent(f.ballotsOf(f.node, true), f.answers(f.node))
		if stricter.fewerThan == 0 {
			break
		}
		s := sp.asNear(f, &stricter, i, e)
		if s.run(s.root()) == nil {
			i++
			continue
		}
		s.vote = sp.vote
		f = &found{search: s, node: s.best, draft: &sp.drafts[i], fewest: f.fewest}
	}
	return f
}

// alike returns f and other texts that win a vote and are as near, so that each of some variables has
// among them each option that it has in any such text. It adds these options to a list.
func (f *found) alike(vote *Vote, vars []int, options [][]int, e *effort) []*found {
	var all []*found
	take := func(g *found) {
		all = append(all, g)
		for v, serving := range g.widen(g.changed()) {
			options[v] = slices.Compact(slices.Sorted(slices.Values(slices.Concat(options[v], serving))))
		}
	}
	take(f)
	for _, v := range vars {
		for len(options[v]) < len(f.vars[v].options) && e.spend(len(f.vars)) {
			s := *f.search
			s.vote, s.effort, s.best, s.bound = vote, e, nil, f.cost+1
			s.group, s.costs = group{}, slices.Clone(s.costs)
			s.costs[v] = slices.Clone(s.costs[v])
			for _, o := range options[v] {
				s.costs[v][o] = never
			}
			if slices.Min(s.costs[v]) == never {
				break
			}
			if root := s.root(); root != nil {
				s.try(root) // not worth a walk through every text
			}
			if s.best == nil {
				break
			}
			g := &found{search: f.search, node: s.best, draft: f.draft}
			take(g)
		}
	}
	return all
}

// changed returns the variables in which a text differs from its draft.
func (f *found) changed() (vars []int) {
	for v := range f.text {
		if f.text[v] != f.start[v] {
			vars = append(vars, v)
		}
	}
	return vars
}

// tied returns the changes of all texts that are as near as f, and that as few refuse. It is nil if
// these are just f with other values that serve. f can be nil.
func (sp *space) tied(f *found) []Change {
	if f == nil || len(sp.drafts) > 1 {
		return nil
	}
	vote, e := *f.vote, &effort{left: tieSteps}
	if sp.quick {
		e.left /= 5
	}
	vote.fewerThan = vote.dissent(f.ballotsOf(f.node, true), f.answers(f.node)) + 1
	options := make([][]int, len(f.vars))
	if len(f.alike(&vote, f.changed(), options, e)) == 1 { // another text would differ in one of these
		return nil
	}
	every := make([]int, len(f.vars))
	for v := range every {
		every[v] = v
	}
	f.alike(&vote, every, options, e)
	var vars []int
	stays := map[string]bool{}
	for v := range options {
		stays[f.vars[v].ID] = slices.Contains(options[v], f.start[v])
		if options[v] = slices.DeleteFunc(options[v], func(o int) bool { return o == f.start[v] }); len(options[v]) > 0 {
			vars = append(vars, v)
		}
	}
	all := sp.changes(f, vars, options, nil)
	for i := range all {
		all[i].MayStay = stays[all[i].Term]
	}
	return all
}

// nearer returns the deal with fewer changes, or else the one that fewer refuse. Either can be nil.
func nearer(a, b *Deal) *Deal {
	if a == nil || b == nil {
		return cmp.Or(a, b)
	}
	best, order := *a, len(b.Changes)-len(a.Changes)
	if cmp.Or(order, len(b.Refusing)-len(a.Refusing)) < 0 {
		best = *b
	}
	best.Fewest = a.Fewest && b.Fewest || len(best.Changes) == 0
	return &best
}

// asTheyAre returns the drafts that pass without a change, or that a run has adopted.
func (sp *space) asTheyAre() (all []*Deal) {
	for i := range sp.drafts {
		d := &sp.drafts[i]
		if !d.Adopted && (sp.passing == nil || sp.passing.cost > 0) || BrokenLinks(sp.s, d.Text) != nil {
			continue
		}
		s := sp.newSearch(sp.vote, sp.starts[i], 1, false, &effort{})
		f := &found{search: s, node: &node{text: sp.starts[i], roles: make([]role, len(sp.clauses)), may: make([]stances, len(sp.of))}, draft: d, fewest: true}
		deal := sp.deal(f, nil)
		if d.Adopted { // a party can consent against its own limits
			for party, p := range sp.s.Parties {
				if sp.said.Accepts(p.Capital, d.Text) {
					deal.answers[party] = terms.Consent
				}
			}
		}
		if d.Adopted || sp.vote.wins(deal.ballots, deal.answers) {
			all = append(all, deal)
		}
	}
	return all
}
