package briefing

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	doc "github.com/parley-sim/parley/sim/internal/document"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/internal/standing"
	"github.com/parley-sim/parley/sim/report/text"
)

// questions returns what to ask next: the open values of the articles that are in no clash, where
// none is known to suit all.
func (t *Talks) questions(f *family) *doc.Table {
	m := t.matrixOf(f)
	table := &doc.Table{Head: []string{"Article", "Value", "Known to suit", "Ask"}, Widths: []int{26, 28, 23, 23}}
	columns := len(m.Parties) <= mostColumns
	if n := len(m.Parties); columns {
		table = &doc.Table{Head: append(table.Head[:2], each(m.Parties, t.w.Name)...), Widths: append([]int{36 - 2*n, 64 - 11*n}, slices.Repeat([]int{13}, n)...), Names: n}
	}
	adopted := f.adopted()
	if slices.ContainsFunc(adopted, t.isSigned) || !slices.ContainsFunc(t.s.Parties, func(p scenarios.Party) bool { return p.Policy != nil || p.Scores != nil }) {
		return table
	}
	clashing, articles := t.clashing(f), m.Articles
	if len(articles) > 20 { // page 1 has no room for all, so the disputed ones come first
		disputed := func(a *matrix.Article) bool { return t.isDisputed(f, a) }
		articles = append(filter(articles, disputed), slices.DeleteFunc(slices.Clone(articles), disputed)...)
	}
	for _, a := range articles {
		if clashing[a.ID] {
			continue
		}
		g, settled := doc.Group{Number: a.Number, Title: doc.In(doc.Plain, a.Heading)}, false
		for _, c := range t.worthAsking(f, a) {
			v, in := t.sample(f, a, c)
			row := []doc.Text{doc.In(doc.Plain, a.Describe(t.w, c)).And(doc.Muted, only(len(in) == 0, " (in no draft)"))}
			var suits, ask []string
			for _, id := range m.Parties {
				cell, star := doc.In(doc.Yes, t.known(f, id, terms.Setting{Term: a.ID, Value: v})), only(t.saysOtherwise(f, id, a.ID, c), " *")
				if cell != nil && t.mayNeed(id, a.ID) { // the value suits it, but the analyst doubts that it insists
					cell[0].Style = doc.Ask
				}
				if cell == nil {
					cell, ask = doc.In(doc.Ask, "ask"+star), append(ask, t.amid(id)+star)
				} else {
					suits = append(suits, id)
				}
				row = append(row, cell)
			}
			if !columns {
				row = []doc.Text{row[0], doc.In(doc.Plain, few(each(suits, t.w.Name))), doc.In(doc.Ask, few(ask))}
			}
			if g.Rows, settled = append(g.Rows, row), ask == nil; settled {
				break
			}
		}
		if !settled && g.Rows != nil {
			table.Groups = append(table.Groups, g)
		}
	}
	return table
}

// few lists names, or counts them if they are many.
func few(names []string) string {
	if len(names) > 2*mostColumns {
		return standing.Number(len(names)) + " parties"
	}
	return text.UpperFirst(strings.Join(names, ", "))
}

func (t *Talks) questionsNote(f *family) string {
	own := slices.ContainsFunc(f.papers, func(p *paper) bool { return slices.Contains(t.matrixOf(f).Parties, t.author(p)) })
	return "values that nobody is known to refuse" + only(own, " · * its own paper says otherwise")
}

// clashing returns the articles on which somebody must give way.
func (t *Talks) clashing(f *family) map[string]bool {
	all := map[string]bool{}
	if len(f.adopted()) == 0 && t.reader == "" {
		for _, c := range t.outlook(f).Clashes {
			for _, id := range c.Terms {
				all[id] = true
			}
		}
	}
	return all
}

// worthAsking returns the open values of an article. Where nobody refuses anything, or a draft would
// be adopted, only the values on the table are a question.
func (t *Talks) worthAsking(f *family, a *matrix.Article) (all []matrix.Choice) {
	papers := f.adopted()
	if len(papers) == 0 {
		if t.isDisputed(f, a) {
			return t.outlook(f).Open(a.ID)
		}
		papers = f.drafts()
	}
	for _, p := range papers {
		if v := matrix.ValueIn(p.text, a.ID); v != nil && !slices.ContainsFunc(all, func(c matrix.Choice) bool { return c.Has(*v) }) {
			if refuse, _ := a.Judge(p.text, v); len(refuse) == 0 {
				all = append(all, matrix.Choice{Low: *v, High: *v})
			}
		}
	}
	return all
}

// sample returns a value of a choice, if possible one of a draft, and the drafts that have the choice.
func (t *Talks) sample(f *family, a *matrix.Article, c matrix.Choice) (terms.Value, []*paper) {
	in := filter(f.drafts(), func(p *paper) bool {
		v := matrix.ValueIn(p.text, a.ID)
		return v != nil && c.Has(*v)
	})
	if len(in) == 0 {
		return c.Low, nil
	}
	return *matrix.ValueIn(in[0].text, a.ID), in
}

// known writes why a value is known to suit a party, or "".
func (t *Talks) known(f *family, party string, x terms.Setting) string {
	switch t.book.Suits(party, x) {
	case standing.InItsPaper:
		return "in its paper"
	case standing.HasPoints:
		return "has points"
	case standing.Listed:
		return "accepts"
	case standing.Needed:
		if slices.ContainsFunc(slices.Concat(matrix.PartyOf(t.s, party).Policy.Needs...), func(test terms.Test) bool {
			return test.Term == x.Term && test.Op == terms.OpIn && len(test.Values) == 1
		}) {
			if t.mayNeed(party, x.Term) {
				return "may need this"
			}
			return "needs this"
		}
		return "accepts"
	}
	for _, p := range f.papers {
		consented := func(s standing.Standing) bool { return s.Party == party && s.Is == standing.Accepts && !s.Computed }
		if slices.ContainsFunc(t.standings(p), consented) && matrix.SameValue(matrix.ValueIn(p.text, x.Term), &x.Value) {
			return "consented"
		}
	}
	return ""
}

// saysOtherwise reports whether a party's own paper has another value of an article.
func (t *Talks) saysOtherwise(f *family, party, term string, c matrix.Choice) bool {
	return slices.ContainsFunc(f.papers, func(p *paper) bool {
		if t.author(p) != party {
			return false
		}
		v := matrix.ValueIn(p.text, term)
		return v != nil && !c.Has(*v)
	})
}
