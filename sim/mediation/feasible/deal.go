package feasible

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Deal is a text, and the changes that lead to it from a draft.
type Deal struct {
	Plan     string
	Text     []terms.Setting
	Changes  []Change // in the order of the file
	Fewest   bool     // else a text with fewer changes can exist
	Refusing []string // the parties with a vote whose limits it breaks, and who are outvoted
	Tied     []Change // if it is the nearest to one draft, and other texts are as near: the changes of them all

	space   *space
	ballots []ballot
	answers []terms.Position
}

// Change gives an article another value.
type Change struct {
	Term     string
	From, To *terms.Value // nil: the text does not set the term
	Either   []Choice     // all values that serve, To among them, with any of those of the other changes
	Edge     bool         // a party gives way on this number, and To is the nearest to its limit that serves

	MayStay bool // only in Deal.Tied: one of the texts does not make this change

	// Untried says that no paper has had a value of Either, none is known to suit all, and no concession
	// opens it: it passes only because nothing is recorded.
	Untried bool

	// Evades has the parties whose objection to a number it only steps around. That tells nothing of
	// other numbers, so To and Either must not be shown.
	Evades []string
}

// AllChanges returns the changes of the deal, with those of the texts that are as near.
func (d *Deal) AllChanges() []Change {
	if d.Tied != nil {
		return d.Tied
	}
	return d.Changes
}

// asked returns the parties that vote on the text.
func (f *found) asked() (parties []int) {
	for _, b := range f.ballotsOf(f.node, true) {
		parties = append(parties, b.parties...)
	}
	slices.Sort(parties)
	return slices.Compact(parties)
}

// suitsAll reports whether all who are asked consent to the text.
func (f *found) suitsAll() bool {
	answers := f.answers(f.node)
	return !slices.ContainsFunc(f.asked(), func(party int) bool { return answers[party] != terms.Consent })
}

// passesWith reports whether the text still passes if one variable has another option.
func (f *found) passesWith(v, option int) bool {
	n := &node{text: slices.Clone(f.text), roles: make([]role, len(f.clauses)), may: f.may}
	n.text[v] = option
	return !slices.ContainsFunc(f.vars[v].clauses, func(k int) bool { return f.clauses[k].party == nobody && f.breaks(n.text, k) }) &&
		f.vote.wins(f.ballotsOf(n, true), f.answers(n))
}

// widen returns for each variable the options that can stand in the text, in any combination. It
// looks for alternatives only for some variables.
func (f *found) widen(vars []int) [][]int {
	options, kept, spare := make([][]int, len(f.vars)), make([]bool, len(f.clauses)), make([]terms.Number, len(f.clauses))
	for v := range options {
		options[v] = f.text[v : v+1 : v+1]
	}
	for k := range f.clauses {
		kept[k] = f.clauses[k].party == nobody
	}
	for _, party := range f.asked() {
		stance := f.stance(f.node, party)
		for _, k := range f.of[party] {
			c := &f.clauses[k]
			if kept[k] = f.price[k] > 0 && !f.vote.scripted[party] && (stance == accepts || stance == holdsBack && c.Kind == RedLine); c.Kind == WalkAway {
				spare[k] = c.score(f.text) - f.least[k]
			}
		}
	}
	loss := func(c *clause, v int) (most terms.Number) {
		points := c.points[slices.Index(c.vars, v)]
		for _, o := range options[v] {
			most = max(most, points[f.text[v]]-points[o])
		}
		return most
	}
	for _, v := range vars {
		x := &f.vars[v]
		for o := 0; o < x.absent() && f.text[v] != x.absent(); o++ {
			if before := options[v]; o != f.text[v] {
				options[v] = append(slices.Clip(before), o)
				if slices.ContainsFunc(x.clauses, func(k int) bool {
					c := &f.clauses[k]
					return kept[k] && (c.Kind == WalkAway && loss(c, v) > spare[k] || c.Kind != WalkAway && c.canBreak(options))
				}) || !f.passesWith(v, o) {
					options[v] = before
				}
			}
		}
		for _, k := range x.clauses {
			if c := &f.clauses[k]; c.Kind == WalkAway {
				spare[k] -= loss(c, v)
			}
		}
	}
	return options
}

// deal describes a text that was found, or returns nil. The limits are those that gave way for it.
func (sp *space) deal(f *found, limits []Limit) *Deal {
	if f == nil {
		return nil
	}
	d := &Deal{Plan: f.draft.Plan, Fewest: f.fewest, space: sp, ballots: f.ballotsOf(f.node, true), answers: f.answers(f.node)}
	var vars []int
	for v := range f.text {
		if f.text[v] != f.start[v] || len(f.bounds(v, limits)) > 0 {
			vars = append(vars, v)
		}
	}
	d.Changes = slices.DeleteFunc(sp.changes(f, vars, f.widen(vars), limits), func(c Change) bool { return SameValue(c.From, c.To) })
	d.Text = slices.DeleteFunc(slices.Clone(f.draft.Text), func(x terms.Setting) bool {
		return slices.ContainsFunc(d.Changes, func(c Change) bool { return c.Term == x.Term })
	})
	for _, c := range d.Changes {
		if c.To != nil {
			d.Text = append(d.Text, terms.Setting{Term: c.Term, Value: *c.To})
		}
	}
	slices.SortStableFunc(d.Text, func(a, b terms.Setting) int { return cmp.Compare(a.Term, b.Term) })
	for _, party := range f.asked() {
		// A party that the script plays has a policy here if it has objected.
		if (!f.vote.scripted[party] || sp.s.Parties[party].Policy != nil) && f.stance(f.node, party) != accepts {
			d.Refusing = append(d.Refusing, sp.s.Parties[party].Capital)
		}
	}
	return d
}

// changes describes some variables of a text, with the options that serve, in the order of the file.
func (sp *space) changes(f *found, vars []int, options [][]int, limits []Limit) (all []Change) {
	for _, v := range vars {
		x := &sp.vars[v]
		c := Change{Term: x.ID, From: ValueIn(f.draft.Text, x.ID), Either: sp.choices(x, options[v])}
		near := x.options[f.text[v]]
		if !slices.Contains(options[v], f.text[v]) || near == nil {
			near = c.Either
		}
		switch bounds := f.bounds(v, limits); {
		case len(bounds) > 0: // a party gives way no further than it must
			c.To, c.Edge = sp.prefer(x, c.Either, bounds...), true
		case c.From == nil:
			c.To = sp.prefer(x, near)
		case f.text[v] == f.start[v] && slices.Contains(options[v], f.start[v]):
			c.To = c.From
		default:
			c.To = sp.prefer(x, near, *c.From)
		}
		if c.To != nil {
			c.Untried = sp.isUntried(f, c) && !slices.ContainsFunc(limits, func(l Limit) bool { return l.IsAbout(x.ID) })
			c.Evades = sp.evaded(c)
		}
		all = append(all, c)
	}
	slices.SortFunc(all, func(a, b Change) int { return sp.place[a.Term] - sp.place[b.Term] })
	return all
}

// isUntried reports whether no paper has had a value of a change, and none is known to suit all who are asked.
func (sp *space) isUntried(f *found, c Change) bool {
	if slices.ContainsFunc(sp.said.byTerm[c.Term], func(x held) bool { return c.has(*x.value) }) {
		return false
	}
	return !slices.ContainsFunc(c.Either, func(choice Choice) bool {
		return !slices.ContainsFunc(f.asked(), func(party int) bool {
			_, suits := sp.SuitsWithin(sp.s.Parties[party].Capital, c.Term, choice)
			return !suits
		})
	})
}

func (c Change) has(v terms.Value) bool {
	return slices.ContainsFunc(c.Either, func(x Choice) bool { return x.Has(v) })
}

// evaded returns the parties that have objected to a number which a change avoids.
func (sp *space) evaded(c Change) (capitals []string) {
	for _, o := range sp.ObjectionsToNumber(c.Term) {
		if !c.has(*ValueIn(o.To.Text, c.Term)) {
			capitals = append(capitals, o.Capital)
		}
	}
	return capitals
}

// bounds returns, if a variable is a number or a duration, the values at which some limits that
// give way on it end.
func (f *found) bounds(v int, limits []Limit) (all []terms.Value) {
	x := &f.vars[v]
	value := x.value(f.text[v])
	if value == nil || x.Kind != terms.KindQuantity && x.Kind != terms.KindDuration {
		return nil
	}
	for _, l := range limits {
		for _, t := range l.Tests {
			refusesOne := l.Kind == RedLine && t.Op == terms.OpIn // no bound: it would take values on both sides
			if t.Term == x.ID && holds(t, value) == (l.Kind == RedLine) && !refusesOne {
				all = append(all, t.Values...)
			}
		}
	}
	return all
}

// IsAbout reports whether a red line, a need or a link tests a term.
func (l *Limit) IsAbout(term string) bool {
	about := func(t terms.Test) bool { return t.Term == term }
	return slices.ContainsFunc(l.Tests, about) || slices.ContainsFunc(l.Then, about)
}

// choices returns the choices of some options, in the order of the term's values.
func (k *Knowledge) choices(v *variable, options []int) (all []Choice) {
	order := k.file.Charter.Terms[k.place[v.ID]].Options
	for _, o := range options {
		all = append(all, v.options[o]...)
	}
	slices.SortStableFunc(all, func(a, b Choice) int {
		return cmp.Or(cmp.Compare(magnitude(&a.Low), magnitude(&b.Low)), slices.Index(order, a.Low.Choice)-slices.Index(order, b.Low.Choice))
	})
	return all
}

// magnitude returns the size of a number or a duration, and 0 for other values.
func magnitude(v *terms.Value) int64 { return int64(v.Quantity) + int64(v.Duration.Nominal()) }

// prefer returns one value of some choices: the nearest to one of some values, then one that a draft has.
func (sp *space) prefer(x *variable, choices []Choice, near ...terms.Value) (best *terms.Value) {
	var least int64
	try := func(v terms.Value, distance int64) {
		if best == nil || distance < least || distance == least && sp.InDraft(x.ID, v) && !sp.InDraft(x.ID, *best) {
			best, least = &v, distance
		}
	}
	for _, c := range choices {
		if len(near) == 0 {
			try(c.Nearest(nil), 0)
		}
		for i := range near {
			v := c.Nearest(&near[i])
			distance := magnitude(&v) - magnitude(&near[i])
			if x.Fault(v) != "" { // a bound can lie between two steps
				v = c.Low
			}
			try(v, max(distance, -distance))
		}
	}
	return best
}
