package briefing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/text"
)

// ownLimits returns a row for each article on which the reader has a position or limits, and whether
// each paper is within all of these limits.
func (t *Talks) ownLimits(own *model.Party) *doc.Table {
	table, columns := &doc.Table{Head: []string{"Term", "Your position"}, Widths: []int{35, 65}, Roomy: true},
		len(t.papers) <= mostColumns
	if n := len(t.papers); n > 0 && columns {
		table.Head, table.Widths = append(table.Head, terse.Each(t.papers, func(p *paper) string { return p.title })...), append([]int{20}, widths(26, n)...)
		for i := 2; i < len(table.Widths); i++ {
			table.Widths[i] = 54 / n
		}
	} else if n > 0 {
		table.Head, table.Widths = append(table.Head, "Plans within it", "Plans outside it"), []int{25, 35, 20, 20}
	}
	limits := cmp.Or(own.Policy, &model.Policy{})
	for i := range t.book.File.Charter.Terms {
		term := &t.book.File.Charter.Terms[i]
		tests := testsOf(term.ID, limits.RedLines, limits.Needs)
		a := matrix.Alone(term, tests)
		words := t.ownWords(limits, a)
		if words == nil {
			continue
		}
		row := []doc.Text{doc.Wording(doc.Plain, strings.Join(words, ". "))}
		var within, outside []*paper
		for _, p := range t.papers {
			switch value := a.Label(t.w, feasible.ValueIn(p.text, a.ID)); {
			case tests == nil: // a position is no limit
				row = append(row, doc.Wording(doc.Plain, value))
			case slices.Contains(policy.Assess(t.assumed, t.reader, p.text).Terms(p.text), a.ID):
				row, outside = append(row, doc.In(doc.No, "outside").And(doc.Plain, ": "+value)), append(outside, p)
			default:
				row, within = append(row, doc.In(doc.Yes, "within").And(doc.Plain, ": "+value)), append(within, p)
			}
		}
		if !columns {
			row = []doc.Text{row[0], doc.In(doc.Yes, letters(within)), doc.In(doc.No, letters(outside))}
		}
		table.Groups = append(table.Groups, doc.Group{Number: a.Number, Title: doc.In(doc.Bold, a.Heading), Rows: [][]doc.Text{row}})
	}
	return table
}

// testsOf returns the tests of one term in some lists of limits.
func testsOf(term string, lists ...[][]terms.Test) []terms.Test {
	return terse.Filter(slices.Concat(slices.Concat(lists...)...), func(x terms.Test) bool { return x.Term == term })
}

// ownWords writes the reader's position on an article, what else it accepts, and its limits.
func (t *Talks) ownWords(p *model.Policy, a *matrix.Article) (all []string) {
	needs := testsOf(a.ID, p.Needs)
	for _, x := range terse.Filter(t.ownColumn, func(x terms.Setting) bool { return x.Term == a.ID }) {
		isNeeded := slices.ContainsFunc(needs, func(n terms.Test) bool { return n.Op == terms.OpIn && len(n.Values) == 1 && n.Values[0].Equal(x.Value) })
		written, isBound := positions.WordsFor(feasible.PartyOf(t.book.File, t.reader).Written[a.ID], &x.Value)
		words := cmp.Or(written, a.Label(t.w, &x.Value))
		beyond := slices.IndexFunc(p.RedLines, func(line []terms.Test) bool { return isBound && beginsAt(line, x) })
		switch {
		case isNeeded: // the need says it
		case beyond >= 0:
			all, p = append(all, "Needs "+text.Quoted(words)), new(*p)
			p.RedLines = slices.Delete(slices.Clone(p.RedLines), beyond, beyond+1)
		case t.ownNeeds[a.Name()]:
			all = append(all, "Needs "+text.Quoted(words))
		default:
			all = append(all, words)
		}
	}
	if accepts := testsOf(a.ID, p.Accepts); t.ownColumn != nil && accepts != nil {
		cut := matrix.Alone(a.Term, accepts)
		listed := terse.Filter(cut.Choices, func(c feasible.Choice) bool {
			return slices.ContainsFunc(accepts, func(x terms.Test) bool { return x.Holds(feasible.With(nil, a.ID, &c.Low)) })
		})
		all = append(all, "Accepts "+text.Quoted(cut.Either(t.w, listed)))
	}
	return append(all, t.limitsOn(p, a)...)
}

// beginsAt reports whether a red line is on all numbers beyond that of a position.
func beginsAt(line []terms.Test, x terms.Setting) bool {
	isBeyond := line[0].Op == terms.OpMore || line[0].Op == terms.OpLess
	return len(line) == 1 && line[0].Term == x.Term && isBeyond && line[0].Values[0].Equal(x.Value)
}

// limitsOn writes the limits of a party on an article.
func (t *Talks) limitsOn(p *model.Policy, a *matrix.Article) (all []string) {
	needs := testsOf(a.ID, p.Needs)
	lines := terse.Filter(p.RedLines, func(line []terms.Test) bool { return testsOf(a.ID, [][]terms.Test{line}) != nil })
	var taken, refused []feasible.Choice
	for _, c := range a.Choices {
		alone := feasible.With(nil, a.ID, &c.Low)
		crosses := slices.ContainsFunc(lines, func(line []terms.Test) bool { return !matrix.SpansArticles(line) && policy.AllHold(line, alone) })
		if crosses || !policy.AllHold(needs, alone) {
			refused = append(refused, c)
		} else {
			taken = append(taken, c)
		}
	}
	switch {
	case a.ListsAll() && needs != nil && taken != nil:
		all, lines = append(all, "Needs "+text.Quoted(a.Either(t.w, taken))), terse.Filter(lines, matrix.SpansArticles)
	case needs != nil:
		all = append(all, "Needs "+t.w.Limit(needs))
	case a.ListsAll() && refused != nil:
		all, lines = append(all, "Refuses "+text.Quoted(a.Either(t.w, refused))), terse.Filter(lines, matrix.SpansArticles)
	}
	for _, line := range lines {
		all = append(all, "Refuses "+t.w.Limit(line))
	}
	return all
}

// scoreSheet returns the values of each article, with the reader's points if it has any.
func (t *Talks) scoreSheet(own *model.Party) *doc.Table {
	table, tests := &doc.Table{Head: []string{"Term", "Value"}, Widths: []int{40, 45}}, feasible.TestsByTerm(t.s)
	if len(own.Scores) > 0 {
		table.Head, table.Widths = append(table.Head, "Own points"), append(table.Widths, 15)
	}
	for _, term := range t.book.File.Charter.Terms {
		a := matrix.Alone(&term, tests[term.ID])
		if feasible.OnlyListed(&term, tests[term.ID]) {
			named := feasible.Named(tests[term.ID])
			a.Choices = terse.Filter(a.Choices, func(c feasible.Choice) bool { return slices.ContainsFunc(named, c.Has) })
		}
		rows := terse.Each(a.Choices, func(c feasible.Choice) []doc.Text {
			points := policy.ScoreOf(scoresOf(t.s, t.reader, a.ID), feasible.With(nil, a.ID, &c.Low))
			return []doc.Text{doc.In(doc.Plain, a.Describe(t.w, c)), doc.In(doc.Plain, points.String())}[:len(table.Head)-1]
		})
		if len(rows) > 0 {
			table.Groups = append(table.Groups, doc.Group{Number: a.Number, Title: doc.In(doc.Plain, a.Heading), Rows: rows})
		}
	}
	return table
}
