package briefing

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/internal/document"
	"github.com/parley-sim/parley/sim/internal/feasible"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report/text"
)

// outlook returns what the limits allow, as if nobody's answer were fixed by the script.
func (t *Talks) outlook(f *family) *feasible.Prospect {
	p := t.prospectOf(f)
	if p.Unblocked != nil {
		return p.Unblocked
	}
	return p
}

// mustChange returns, by article, the changes that the nearest deal makes or, if there is no deal,
// those that concessions open.
func (t *Talks) mustChange(f *family) map[string][]feasible.Change {
	if f.changes != nil {
		return f.changes
	}
	if f.changes = map[string][]feasible.Change{}; t.reader != "" || len(f.adopted()) > 0 || !t.matrixOf(f).HasLimits() {
		return f.changes
	}
	var all []feasible.Change
	p := t.outlook(f)
	if p.Nearest != nil {
		all = p.Nearest.Changes
	} else if len(p.Ways) > 0 {
		all = slices.Clone(p.Ways[0].Changes)
	}
	for i, way := range p.Ways { // a walk-away is about no article, so its clash does not show what would change
		if i > 0 && slices.ContainsFunc(way.Limits, func(l feasible.Limit) bool { return l.Kind == feasible.WalkAway }) {
			all = append(all, way.Changes...)
		}
	}
	for _, c := range p.Clashes {
		for _, o := range c.Either {
			all = append(all, o.Opens...)
		}
	}
	for _, c := range all {
		f.changes[c.Term] = append(f.changes[c.Term], c)
	}
	return f.changes
}

// isDisputed reports whether somebody refuses a value of an article, or a deal must change it.
func (t *Talks) isDisputed(f *family, a *matrix.Article) bool {
	refuseAbsence, _ := a.Judge(nil, nil)
	return t.mustChange(f)[a.ID] != nil || len(refuseAbsence) > 0 || a.IsLinked() || len(a.Free(nil)) < len(a.Choices)
}

// mayNeed reports whether all needs of a party that are about a term are unsure.
func (t *Talks) mayNeed(party, term string) (unsure bool) {
	p := matrix.PartyOf(t.s, party).Policy
	for i := 0; p != nil && i < len(p.Needs); i++ {
		if slices.ContainsFunc(p.Needs[i], func(x terms.Test) bool { return x.Term == term }) {
			if unsure = p.IsUnsure("needs", i); !unsure {
				return false
			}
		}
	}
	return unsure
}

// judge returns who refuses and who needs a value, by itself or in any of some papers.
func (t *Talks) judge(a *matrix.Article, v *terms.Value, in []*paper) (refuse, need []string) {
	refuse, need = a.Judge(nil, v)
	if a.IsLinked() {
		for _, p := range in {
			more, _ := a.Judge(p.text, v)
			refuse = append(refuse, more...)
		}
	}
	return t.alphabetical(refuse), need
}

// isUnsure reports whether only unsure limits of a party stand against a value.
func (t *Talks) isUnsure(party, term string, v *terms.Value) bool {
	p, alone, unsure := matrix.PartyOf(t.s, party).Policy, matrix.With(nil, term, v), false
	for i, line := range p.RedLines {
		if slices.ContainsFunc(line, func(x terms.Test) bool { return x.Term == term && x.Holds(alone) }) {
			if unsure = p.IsUnsure("red_lines", i); !unsure {
				return false
			}
		}
	}
	for i, need := range p.Needs {
		if slices.ContainsFunc(need, func(x terms.Test) bool { return x.Term == term && !x.Holds(alone) }) {
			if unsure = p.IsUnsure("needs", i); !unsure {
				return false
			}
		}
	}
	return unsure
}

// refusers names who is assumed to refuse a value, and marks who only perhaps does.
func (t *Talks) refusers(ids []string, term string, v *terms.Value) string {
	return text.UpperFirst(text.Join(each(ids, func(id string) string { return t.amid(id) + only(t.isUnsure(id, term, v), " (unsure)") }), "and"))
}

// letters names papers in a narrow column.
func letters(papers []*paper) string {
	if len(papers) > 2*mostColumns {
		return text.Count(len(papers), "paper")
	}
	return strings.Join(each(papers, func(p *paper) string { return p.letter }), ", ")
}

// positions returns the matrix: what is assumed of each party on the disputed articles.
func (t *Talks) positions(f *family) []doc.Block {
	m := t.matrixOf(f)
	if !m.HasLimits() || slices.ContainsFunc(f.adopted(), t.isSigned) {
		return nil
	}
	clashing, groups := t.clashing(f), [2][]*matrix.Article{}
	for _, a := range m.Articles {
		if clashing[a.ID] {
			groups[0] = append(groups[0], a)
		} else if t.isDisputed(f, a) {
			groups[1] = append(groups[1], a)
		}
	}
	n := len(groups[0]) + len(groups[1])
	if n == 0 {
		return nil
	}
	table := &doc.Table{Head: []string{"Article", "Value", "Paper", "Refused by", "Needed by"}, Widths: []int{21, 29, 10, 24, 16}}
	if k := len(m.Parties); k <= mostColumns {
		table = &doc.Table{Head: append(table.Head[:3], each(m.Parties, t.w.Name)...), Widths: append([]int{24 - k, 68 - 12*k, 8}, slices.Repeat([]int{13}, k)...), Names: k}
	}
	for i, band := range []doc.Text{doc.In(doc.Bold, "Somebody must give way"), doc.In(doc.Bold, "Disputed").And(doc.Plain, " · open values are in bold")} {
		if len(groups[i]) > 0 {
			table.Groups = append(table.Groups, doc.Group{Band: band, Alarm: i == 0})
		}
		for _, a := range groups[i] {
			var open []matrix.Choice
			if i > 0 {
				open = t.outlook(f).Open(a.ID)
			}
			rows := each(a.Choices, func(c matrix.Choice) []doc.Text { return t.position(f, a, c, open) })
			table.Groups = append(table.Groups, doc.Group{Number: a.Number, Title: doc.In(doc.Plain, a.Heading), Rows: rows})
		}
	}
	for _, id := range m.Parties {
		if p := matrix.PartyOf(t.s, id).Policy; p != nil {
			for i, line := range p.RedLines {
				if matrix.SpansArticles(line) {
					table.Groups = append(table.Groups, doc.Group{Title: doc.In(doc.Plain, t.trade(id, line)+only(p.IsUnsure("red_lines", i), " That is unsure."))})
				}
			}
		}
	}
	note := share(n, len(m.Articles)) + " disputed" + only(len(m.Parties) <= mostColumns, " · an empty cell is unknown")
	return []doc.Block{heading(only(len(t.families()) > 1, titles(f.drafts())+": ")+"The assumed positions", note), table}
}

// position returns the row of a value in the matrix.
func (t *Talks) position(f *family, a *matrix.Article, c matrix.Choice, open []matrix.Choice) []doc.Text {
	v, in := t.sample(f, a, c)
	refuse, need := t.judge(a, &v, in)
	value := doc.In(doc.Plain, a.Describe(t.w, c))
	if len(refuse) == 0 && slices.ContainsFunc(open, func(o matrix.Choice) bool { return o.Has(v) || c.Has(o.Low) }) {
		value[0].Style = doc.Bold
	}
	if len(in) > 0 && len(in) <= mostColumns && !c.Low.Equal(c.High) {
		numbers := each(in, func(p *paper) string { return p.letter + ": " + a.Bare().Label(t.w, matrix.ValueIn(p.text, a.ID)) })
		value = value.And(doc.Muted, " ("+strings.Join(numbers, "; ")+")")
	}
	row, parties := []doc.Text{value, doc.In(doc.Muted, letters(in))}, t.matrixOf(f).Parties
	if len(parties) > mostColumns {
		var points []string
		for _, id := range parties {
			if scores := scoresOf(t.s, id, a.ID); scores != nil && len(parties) <= 2*mostColumns {
				points = append(points, t.w.Name(id)+" "+policy.ScoreOf(scores, matrix.With(nil, a.ID, &v)).String())
			}
		}
		row[0] = row[0].And(doc.Below, only(points != nil, "Points: "+strings.Join(points, ", ")))
		return append(row, doc.In(doc.No, t.refusers(refuse, a.ID, &v)), doc.In(doc.Plain, text.UpperFirst(text.Join(each(need, func(id string) string {
			return t.amid(id) + only(t.mayNeed(id, a.ID), " (unsure)")
		}), "and"))))
	}
	for _, id := range parties {
		x := terms.Setting{Term: a.ID, Value: v}
		cell, scores := doc.In(doc.Plain, t.known(f, id, x)), scoresOf(t.s, id, a.ID)
		switch refuses := slices.Contains(refuse, id); {
		case refuses && t.isUnsure(id, a.ID, &v):
			cell = doc.In(doc.Ask, "may refuse")
		case refuses:
			cell = doc.In(doc.No, "refuses")
		case scores != nil && !slices.Contains(need, id):
			cell = doc.In(doc.Plain, text.Points(policy.ScoreOf(scores, []terms.Setting{x})))
		}
		row = append(row, cell)
	}
	return row
}
