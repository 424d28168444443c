package briefing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/text"
)

// texts returns the text of a family: with brackets unless it is adopted. The texts that nobody has
// tabled follow, each beside the paper that it comes from.
func (t *Talks) texts(f *family) (all []doc.Block) {
	if len(t.matrixOf(f).Articles) == 0 {
		return nil
	}
	for _, p := range t.settled(f) {
		if table := t.whole(f, p); len(table.Groups) > 0 {
			headline := "The text" + terse.Only(!t.isSigned(p), " that could be adopted")
			all = append(all, t.headlineOn(p.title, headline)...)
			all = append(all, table)
		}
	}
	if t.settled(f) == nil && f.hasDraft() && !t.inWords(f) { // positions in words are no text, and stand side by side
		all = t.brackets(f)
	}
	for _, p := range f.written() {
		if !slices.Contains(f.drafts(), p) {
			all = append(all, t.beside(f, p)...)
		}
	}
	return all
}

// beside returns a working or simulated text: how it differs from its paper or, among several, all of it.
func (t *Talks) beside(f *family, p *paper) []doc.Block {
	from, kind, note := p.from, "Simulated", "not a forecast, and no party has offered it"
	if from == nil {
		from, kind, note = f.drafts()[0], "Private draft", "a private draft, which nobody has proposed"
	}
	if from.unwritten || p.from == nil && len(f.drafts()) > 1 {
		return []doc.Block{heading(p.title, note), t.whole(f, p)}
	}
	table := &doc.Table{Head: []string{"Term", "In " + t.named(from), kind}, Widths: []int{30, 35, 35}}
	for _, id := range t.differences(from.text, p.text) {
		a := t.matrixOf(f).Article(id)
		row := []doc.Text{doc.In(doc.Plain, a.Label(t.w, feasible.ValueIn(from.text, id))), doc.In(doc.Plain, a.Label(t.w, feasible.ValueIn(p.text, id)))}
		table.Groups = append(table.Groups, doc.Group{Number: a.Number, Title: doc.In(doc.Plain, a.Heading), Rows: [][]doc.Text{row}})
	}
	if table.Groups == nil {
		return []doc.Block{heading(p.title, note), doc.Say(doc.Prose, "It is the same as "+t.named(from)+".")}
	}
	return []doc.Block{heading(p.title, note), table}
}

// whole returns all articles of a paper.
func (t *Talks) whole(f *family, p *paper) *doc.Table {
	table := &doc.Table{Head: []string{"Term", "Text"}, Widths: []int{35, 65}}
	for _, id := range t.differences(nil, p.text) {
		table.Groups = append(table.Groups, t.plain(t.matrixOf(f).Article(id), feasible.ValueIn(p.text, id), 1))
	}
	return table
}

// differences returns the terms on which two texts differ, in the order of the file.
func (t *Talks) differences(a, b []terms.Setting) (ids []string) {
	for i := range t.s.Charter.Terms {
		if id := t.s.Charter.Terms[i].ID; !feasible.SameValue(feasible.ValueIn(a, id), feasible.ValueIn(b, id)) {
			ids = append(ids, id)
		}
	}
	return ids
}

// wording returns the language of an article with a value, if the file has it.
func (t *Talks) wording(a *matrix.Article, v *terms.Value) string {
	if v == nil {
		return ""
	}
	return text.OneLine(t.s.WordingOf(terms.Setting{Term: a.ID, Value: *v}, a.Label(t.w, v)))
}

// plain returns an article that is not in brackets, for a row of some cells.
func (t *Talks) plain(a *matrix.Article, v *terms.Value, cells int) doc.Group {
	row := make([]doc.Text, cells)
	row[0] = doc.Wording(doc.Plain, cmp.Or(t.wording(a, v), a.Label(t.w, v)))
	return doc.Group{Number: a.Number, Title: doc.Wording(doc.Plain, a.Heading), Rows: [][]doc.Text{row}}
}

// brackets returns the text in order. An article is plain if all drafts agree, nobody refuses it,
// and a deal need not change it.
func (t *Talks) brackets(f *family) []doc.Block {
	table := &doc.Table{Head: []string{"Term", "Alternatives", "In plan", "Against it"}, Widths: []int{27, 39, 13, 21}}
	clashing, hasBrackets := t.clashing(f), false
	for _, a := range t.matrixOf(f).Articles {
		all := t.alternatives(f, a)
		if len(all) == 1 && all[0].value == nil && (len(all[0].refuse) == 0 || t.reader != "") {
			continue // no paper has it
		} else if len(all) == 1 && len(all[0].refuse) == 0 && t.mustChange(f)[a.ID] == nil {
			table.Groups = append(table.Groups, t.plain(a, all[0].value, 3))
			continue
		}
		g := doc.Group{Number: a.Number, Title: doc.In(doc.Plain, a.Heading)}
		hasBrackets = true
		if clashing[a.ID] {
			g.Title = doc.In(doc.Bold, a.Heading).And(doc.Below, "Somebody must concede")
		}
		for _, x := range all {
			in := cmp.Or(letters(x.in), terse.Only(x.earlier, "an earlier version"), terse.Only(x.elsewhere, "another plan"), "in no draft")
			g.Rows = append(g.Rows, []doc.Text{doc.Wording(doc.Plain, "["+x.label+"]"), doc.In(doc.Muted, in), t.against(f, a, x.value)})
		}
		table.Groups = append(table.Groups, g)
	}
	drafts := f.drafts()
	headline := "The terms, with brackets"
	switch {
	case len(table.Groups) == 0:
		return nil
	case !hasBrackets:
		headline, table.Head[1] = "The terms, not agreed", "Text"
	}
	for _, column := range []int{3, 2} {
		if table.IsEmpty(column) {
			table = table.Without(column)
		}
	}
	above := titles(drafts)
	if len(drafts) <= 2*mostColumns {
		above = strings.Join(terse.Each(drafts, func(p *paper) string { return p.letter + ": " + p.title }), " · ")
	}
	return append(t.headlineOn(above, headline), table)
}

// headlineOn returns the headline of a part about some plans. If other plans can have a part with
// the same headline, the names are in the headline, and otherwise above it.
func (t *Talks) headlineOn(plans, headline string) []doc.Block {
	if families := t.families(); len(families) > 1 || len(families) == 1 && len(t.settled(families[0])) > 1 {
		return []doc.Block{titled(doc.Headline, headline, plans)}
	}
	return []doc.Block{doc.Say(doc.Above, plans), doc.Say(doc.Headline, headline)}
}

// alternative is a value of an article in the bracketed text.
type alternative struct {
	value  *terms.Value // nil leaves the article out
	label  string
	in     []*paper
	refuse []string // who refuses it in one of these papers

	earlier   bool // no draft has it, but an earlier version had
	elsewhere bool // or a plan that is no rival
}

// alternatives returns the values that the drafts have. For the mediator it adds those that a deal
// needs and, if all of the drafts' are refused, the open ones.
func (t *Talks) alternatives(f *family, a *matrix.Article) (all []alternative) {
	for _, p := range f.drafts() {
		v := feasible.ValueIn(p.text, a.ID)
		if i := slices.IndexFunc(all, func(x alternative) bool { return feasible.SameValue(x.value, v) }); i >= 0 {
			all[i].in = append(all[i].in, p)
		} else {
			all = append(all, alternative{value: v, label: cmp.Or(t.wording(a, v), a.Label(t.w, v)), in: []*paper{p}})
		}
	}
	for i := range all {
		for _, p := range all[i].in {
			refuse, _ := a.Judge(p.text, all[i].value)
			all[i].refuse = append(all[i].refuse, refuse...)
		}
	}
	var more []feasible.Choice
	if t.reader == "" && t.isOpen(f) && !t.inWords(f) && !slices.ContainsFunc(all, func(x alternative) bool { return len(x.refuse) == 0 }) {
		more = slices.Clone(t.outlook(f).Open(a.ID))
	}
	for _, c := range t.mustChange(f)[a.ID] {
		if c.Edge {
			more = append(more, feasible.Choice{Low: *c.To, High: *c.To})
		} else {
			more = append(more, c.Either...)
		}
	}
	for _, c := range more {
		x := alternative{value: &c.Low, label: a.Describe(t.w, c), earlier: t.wasInDraft(f.papers, a, c), elsewhere: t.wasInDraft(t.papers, a, c)}
		if c.Low.Equal(c.High) {
			x.label = cmp.Or(t.wording(a, x.value), x.label)
		}
		if !slices.ContainsFunc(all, func(old alternative) bool { return old.value != nil && c.Has(*old.value) }) {
			x.refuse, _ = a.Judge(nil, x.value)
			all = append(all, x)
		}
	}
	return all
}
