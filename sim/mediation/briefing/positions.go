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
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/text"
)

// outlook returns what the limits allow, as if nobody's answer were fixed by the script.
func (t *Talks) outlook(f *family) *feasible.Prospect {
	p := t.prospectOf(f).Supposed()
	if !p.CanPass && t.isTooNarrow() { // another value may settle a clash
		p = new(*p)
		p.Clashes = nil
	}
	return p
}

// mustChange returns, by article, the changes that would let a draft pass or, if there is no deal,
// those that concessions open.
func (t *Talks) mustChange(f *family) map[string][]feasible.Change {
	if f.changes != nil {
		return f.changes
	}
	f.changes = map[string][]feasible.Change{}
	if t.reader != "" || !t.isOpen(f) || t.inWords(f) || t.onlyDiffer(f) {
		return f.changes
	}
	var all []feasible.Change
	for _, c := range t.outlook(f).Clashes {
		for _, row := range c.Rows {
			all = append(all, row.Opens...)
		}
	}
	if t.outlook(f).CanPass {
		for _, p := range f.drafts() {
			if d := t.dealFrom(p); d != nil {
				all = append(all, d.AllChanges()...)
			}
		}
	}
	for _, c := range terse.Filter(all, func(c feasible.Change) bool { return c.Evades == nil }) {
		f.changes[c.Term] = append(f.changes[c.Term], c)
	}
	return f.changes
}

// against names who stands against a value: by a said objection, by assumed limits, or unless
// another article has some value.
func (t *Talks) against(f *family, a *matrix.Article, v *terms.Value) (cell doc.Text) {
	var objected, refuse, mayRefuse, trades []string
	alone, _ := a.Judge(nil, v)
	for _, id := range t.matrixOf(f).Parties {
		x := matrix.Position{Refuses: slices.Contains(alone, id)}
		if t.reader == "" { // a trade can name a value that nobody has tabled
			x = t.matrixOf(f).Position(id, a, v)
		}
		switch {
		case t.known.Objected(id, a.ID, v):
			objected = append(objected, id)
		case x.Refuses && x.Unsure:
			mayRefuse = append(mayRefuse, id)
		case x.Refuses:
			refuse = append(refuse, id)
		case x.OnlyWith != nil:
			trades = append(trades, t.names(id)+" "+x.Condition(t.w)+terse.Only(x.Unsure, " (?)"))
		}
	}
	does := func(ids []string, what string) string { return terse.Only(ids != nil, t.names(ids...)+" "+what) }
	cell = doc.In(doc.No, strings.Join(filled(does(objected, "objected"), does(refuse, "would refuse")), "; ")).And(doc.Ask, does(mayRefuse, "may refuse"))
	for _, trade := range trades {
		cell = cell.And(doc.Below, trade)
	}
	return cell
}

// positions returns the matrix: what is assumed of each party on each article that has a limit, points
// or differing papers.
func (t *Talks) positions(f *family) []doc.Block {
	m := t.matrixOf(f)
	isAssumed := func(a *matrix.Article) bool { return a.HasLimits() || m.HasPoints(a) }
	if !slices.ContainsFunc(m.Articles, isAssumed) {
		return nil
	}
	table := &doc.Table{Head: []string{"Term", "Value", "Plan", "Against it", "Meets a need of"}, Widths: []int{21, 29, 10, 24, 16}}
	if k := len(m.Parties); k <= mostColumns {
		table = &doc.Table{Head: append(table.Head[:3], terse.Each(m.Parties, t.w.Name)...), Widths: append([]int{24 - k, 68 - 12*k, 8}, slices.Repeat([]int{13}, k)...), Names: k}
	}
	for _, a := range m.Articles {
		if isAssumed(a) || m.Differs(a) {
			rows := terse.Each(a.Choices, func(c feasible.Choice) []doc.Text { return t.position(f, a, c) })
			table.Groups = append(table.Groups, doc.Group{Number: a.Number, Title: doc.In(doc.Plain, a.Heading), Rows: rows})
		}
	}
	if !f.hasDraft() {
		table = table.Without(2)
	}
	note := terse.Only(len(m.Parties) <= mostColumns, "an empty cell is unknown")
	return []doc.Block{heading(terse.Only(len(t.families()) > 1, titles(f.drafts())+": ")+"The assumed positions", note), table}
}

// position returns the row of a value in the matrix. Limits and points are the same for all of a stretch.
func (t *Talks) position(f *family, a *matrix.Article, c feasible.Choice) []doc.Text {
	m := t.matrixOf(f)
	v, in := c.Low, draftsWith(f, a, c)
	value := doc.Wording(doc.Plain, a.Describe(t.w, c))
	if len(in) > 0 && len(in) <= mostColumns && !c.Low.Equal(c.High) {
		numbers := terse.Each(in, func(p *paper) string { return p.letter + ": " + a.Bare().Label(t.w, feasible.ValueIn(p.text, a.ID)) })
		value = value.And(doc.Muted, " ("+strings.Join(numbers, "; ")+")")
	}
	row := []doc.Text{value, doc.In(doc.Muted, letters(in))}
	if len(m.Parties) <= mostColumns {
		return append(row, terse.Each(m.Parties, func(id string) doc.Text { return t.positionOf(m, id, a, c) })...)
	}
	var points, need []string
	for _, id := range m.Parties {
		if scores := scoresOf(t.s, id, a.ID); scores != nil && len(m.Parties) <= 2*mostColumns {
			points = append(points, t.w.Name(id)+" "+policy.ScoreOf(scores, feasible.With(nil, a.ID, &v)).String())
		}
		if x := m.Position(id, a, &v); x.Needs {
			need = append(need, t.amid(id)+terse.Only(x.Unsure, " (unsure)"))
		}
	}
	row[0] = row[0].And(doc.Below, terse.Only(points != nil, "Points: "+strings.Join(points, ", ")))
	return append(row, t.against(f, a, &v), doc.In(doc.Plain, text.UpperFirst(text.Join(need, "and"))))
}

// positionOf returns the cell of a party in the matrix.
func (t *Talks) positionOf(m *matrix.Table, party string, a *matrix.Article, c feasible.Choice) doc.Text {
	v := c.Low
	x, scores := m.Position(party, a, &v), scoresOf(t.s, party, a.ID)
	switch {
	case t.known.Objected(party, a.ID, &v):
		return doc.In(doc.No, "objected")
	case x.Refuses && x.Unsure:
		return doc.In(doc.Ask, "may refuse")
	case x.Refuses:
		return doc.In(doc.No, "refuses")
	case x.OnlyWith != nil:
		return doc.In(doc.Plain, x.Condition(t.w)+terse.Only(x.Unsure, " (?)"))
	case x.Sole && x.Unsure:
		return doc.In(doc.Ask, "may need this")
	case x.Sole:
		return doc.In(doc.Plain, "needs this")
	case scores != nil:
		return doc.In(doc.Plain, text.Points(policy.ScoreOf(scores, feasible.With(nil, a.ID, &v))))
	}
	why, _ := t.whySuits(party, a, c)
	return doc.In(doc.Plain, why)
}

// mostSideBySide is how many papers can each have a column on A4.
const mostSideBySide = 6

// sideBySide returns what each draft says on each article.
func (t *Talks) sideBySide(f *family) *doc.Table {
	drafts := f.drafts()
	heads := terse.Each(drafts, func(p *paper) string {
		if count(drafts, func(other *paper) bool { return t.author(other) == t.author(p) }) > 1 || !slices.Contains(t.matrixOf(f).Parties, t.author(p)) {
			return p.title
		}
		return t.w.Name(t.author(p))
	})
	table := &doc.Table{Head: []string{"Term", "Value", "Whose"}, Widths: []int{25, 40, 35}}
	if len(drafts) <= mostSideBySide {
		table = &doc.Table{Head: append([]string{"Term"}, heads...), Widths: widths(28-2*len(drafts), len(drafts)), Names: len(drafts)}
	}
	for _, a := range t.matrixOf(f).Articles {
		g := doc.Group{Number: a.Number, Title: doc.Wording(doc.Bold, a.Heading)}
		if len(drafts) <= mostSideBySide {
			g.Rows = [][]doc.Text{terse.Each(drafts, func(p *paper) doc.Text {
				v := feasible.ValueIn(p.text, a.ID)
				return doc.Wording(doc.Plain, cmp.Or(t.unreadIn(p, a.ID), t.asWritten(p, a.ID), terse.Only(v != nil, a.Label(t.w, v))))
			})}
		} else {
			for _, x := range terse.Filter(t.alternatives(f, a), func(x alternative) bool { return x.value != nil }) {
				whose := terse.Each(x.in, func(p *paper) string {
					words := cmp.Or(t.unreadIn(p, a.ID), t.asWritten(p, a.ID))
					return heads[slices.Index(drafts, p)] + terse.Only(words != "" && a.Kind == terms.KindQuantity, " ("+words+")")
				})
				g.Rows = append(g.Rows, []doc.Text{doc.Wording(doc.Plain, a.Label(t.w, x.value)), doc.In(doc.Plain, strings.Join(whose, ", "))})
			}
		}
		table.Groups = append(table.Groups, g)
	}
	return table
}
