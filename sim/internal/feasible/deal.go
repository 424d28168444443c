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
}

// Change gives an article another value.
type Change struct {
	Term     string
	From, To *terms.Value // nil: the text does not set the term
	Either   []Choice     // all values that serve, To among them, with any of those of the other changes

	InNoDraft bool     // no tabled paper has the value To
	Unknown   []string // the parties with a vote, and not outvoted, of which it is not known that To suits them
	Untried   bool     // both, and no concession opens it: it passes only because nothing is recorded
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
	d := &Deal{Plan: f.draft.Plan, Text: f.draft.Text, Fewest: f.fewest}
	var changed []int
	for v := range f.text {
		if f.text[v] != f.start[v] {
			changed = append(changed, v)
		}
	}
	d.Changes = sp.changes(f, changed, limits)
	d.Text = slices.DeleteFunc(slices.Clone(d.Text), func(x terms.Setting) bool {
		v, matters := sp.index[x.Term]
		return matters && f.text[v] != f.start[v]
	})
	for _, c := range d.Changes {
		if c.To != nil {
			d.Text = append(d.Text, terms.Setting{Term: c.Term, Value: *c.To})
		}
	}
	slices.SortStableFunc(d.Text, func(a, b terms.Setting) int { return cmp.Compare(a.Term, b.Term) })
	for _, party := range f.asked() {
		if !f.vote.scripted[party] && f.stance(f.node, party) != accepts {
			d.Refusing = append(d.Refusing, sp.s.Parties[party].Capital)
		}
	}
	d.Refusing = Alphabetical(&sp.s.Charter, d.Refusing)
	return d
}

// changes describes the values of some variables in a text.
func (sp *space) changes(f *found, vars []int, limits []Limit) (all []Change) {
	var asked []string
	for _, party := range f.asked() {
		if f.vote.scripted[party] || f.stance(f.node, party) == accepts { // the text passes without the others
			asked = append(asked, sp.s.Parties[party].Capital)
		}
	}
	asked = Alphabetical(&sp.s.Charter, asked)
	options := f.widen(vars)
	for _, v := range vars {
		x := &sp.vars[v]
		c := Change{Term: x.ID, From: ValueIn(f.draft.Text, x.ID), Either: x.choices(options[v])}
		if c.To = c.From; f.text[v] != f.start[v] {
			c.To = sp.prefer(x, x.options[f.text[v]], c.From)
		}
		if c.To != nil {
			c.InNoDraft = !sp.InDraft(x.ID, *c.To)
			c.Unknown = slices.DeleteFunc(slices.Clone(asked), func(id string) bool { return sp.Suits(id, x.ID, *c.To) })
			c.Untried = c.InNoDraft && len(c.Unknown) > 0 && !slices.ContainsFunc(limits, func(l Limit) bool { return l.IsAbout(x.ID) })
		}
		all = append(all, c)
	}
	return all
}

// IsAbout reports whether a red line, a need or a link tests a term.
func (l *Limit) IsAbout(term string) bool {
	about := func(t terms.Test) bool { return t.Term == term }
	return slices.ContainsFunc(l.Tests, about) || slices.ContainsFunc(l.Then, about)
}

// choices returns the choices of some options, in the order of the term's values.
func (v *variable) choices(options []int) (all []Choice) {
	for _, o := range options {
		all = append(all, v.options[o]...)
	}
	slices.SortStableFunc(all, func(a, b Choice) int {
		return cmp.Or(cmp.Compare(magnitude(&a.Low), magnitude(&b.Low)), slices.Index(v.Options, a.Low.Choice)-slices.Index(v.Options, b.Low.Choice))
	})
	return all
}

// magnitude returns the size of a number or a duration, and 0 for other values.
func magnitude(v *terms.Value) int64 { return int64(v.Quantity) + int64(v.Duration.Nominal()) }

// prefer returns one value of some choices: the nearest to the old value, then one that a draft has.
func (sp *space) prefer(x *variable, choices []Choice, from *terms.Value) (best *terms.Value) {
	distance := func(v *terms.Value) int64 {
		if from == nil {
			return 0
		}
		return max(magnitude(v)-magnitude(from), magnitude(from)-magnitude(v))
	}
	for _, c := range choices {
		v := new(c.Nearest(from))
		if best == nil || distance(v) < distance(best) || distance(v) == distance(best) && sp.InDraft(x.ID, *v) && !sp.InDraft(x.ID, *best) {
			best = v
		}
	}
	return best
}
