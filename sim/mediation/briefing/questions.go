package briefing

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
)

// questions returns what to ask next: the open values of the articles that are in no clash, where
// none is known to suit all. It reports whether a cell has a star, which then needs a legend.
func (t *Talks) questions(f *family) (table *doc.Table, hasStar bool) {
	m := t.matrixOf(f)
	table = &doc.Table{Head: []string{"Term", "Value", "Known to suit", "Ask"}, Widths: []int{26, 28, 23, 23}}
	columns := len(m.Parties) <= mostColumns
	if n := len(m.Parties); columns {
		table = &doc.Table{Head: append(table.Head[:2], terse.Each(m.Parties, t.w.Name)...), Widths: append([]int{36 - 2*n, 64 - 11*n}, slices.Repeat([]int{13}, n)...), Names: n}
	}
	isAssumed := slices.ContainsFunc(t.s.Parties, func(p model.Party) bool { return p.Policy != nil || p.Scores != nil })
	if !isAssumed || t.inWords(f) || t.onlyDiffer(f) {
		return table, false
	}
	clashing := t.clashing(f)
	for _, a := range m.Articles {
		if clashing[a.ID] {
			continue
		}
		g, settled := doc.Group{Number: a.Number, Title: doc.In(doc.Plain, a.Heading)}, false
		starred := false
		for _, c := range t.worthAsking(f, a) {
			v, in := c.Low, draftsWith(f, a, c)
			row := []doc.Text{doc.Wording(doc.Plain, a.Describe(t.w, c)).And(doc.Muted, terse.Only(f.hasDraft() && len(in) == 0 && !t.wasInDraft(t.papers, a, c), " (in no draft)"))}
			var suits, ask []string
			for _, id := range m.Parties {
				why, whole := t.whySuits(id, a, c)
				cell, star := doc.In(doc.Yes, why), terse.Only(t.known.SaysOtherwise(id, a.ID, c), " *")
				if x := m.Position(id, a, &v); x.OnlyWith != nil {
					cell, ask = doc.In(doc.Plain, x.Condition(t.w)), append(ask, t.amid(id)+" ("+x.Condition(t.w)+")")
				} else if !whole && c.Low.Equal(c.High) && t.hasConsentedIf(id, a.ID, v) {
					cell, suits = doc.In(doc.Plain, "consented with a condition"), append(suits, t.w.Name(id)+" (with a condition)")
				} else if !whole {
					starred = starred || star != ""
					cell, ask = doc.In(doc.Ask, "ask"+star).And(doc.Below, why), append(ask, t.amid(id)+star)
				} else {
					suits = append(suits, t.w.Name(id))
				}
				row = append(row, cell)
			}
			if !columns {
				row = []doc.Text{row[0], doc.In(doc.Plain, few(suits)), doc.In(doc.Ask, few(ask))}
			}
			g.Rows, settled = append(g.Rows, row), settled || ask == nil
		}
		if !settled && g.Rows != nil {
			table.Groups, hasStar = append(table.Groups, g), hasStar || starred
		}
	}
	return table, hasStar
}

// few lists names, or counts them if they are many.
func few(names []string) string {
	if len(names) > 2*mostColumns {
		return standing.Number(len(names)) + " parties"
	}
	return text.UpperFirst(strings.Join(names, ", "))
}

// hasConsentedIf reports whether a party has consented with a condition to a version with a value.
func (t *Talks) hasConsentedIf(party, term string, v terms.Value) bool {
	return slices.ContainsFunc(t.said.Versions, func(x *feasible.Version) bool {
		return slices.Contains(x.IfOnly, party) && feasible.SameValue(feasible.ValueIn(x.Text, term), &v)
	})
}

// clashing returns the articles on which somebody must give way.
func (t *Talks) clashing(f *family) map[string]bool {
	all := map[string]bool{}
	if !t.isOpen(f) || t.reader != "" {
		return all
	}
	for _, c := range t.outlook(f).Clashes {
		for _, id := range c.Terms {
			all[id] = true
		}
	}
	if t.inWords(f) { // red lines collide also where the rule could outvote a party
		for _, a := range terse.Filter(t.matrixOf(f).Articles, func(a *matrix.Article) bool { return a.ListsAll() && a.Free(nil) == nil }) {
			all[a.ID] = true
		}
	}
	return all
}

// worthAsking returns the open values of an article. Where nobody refuses anything, or a draft would
// be adopted, only the values on the table are a question.
func (t *Talks) worthAsking(f *family, a *matrix.Article) (all []feasible.Choice) {
	papers := t.settled(f)
	if len(papers) == 0 {
		if !f.hasDraft() || t.mustChange(f)[a.ID] != nil || t.matrixOf(f).PartiesDiffer(a) {
			return t.outlook(f).Open(a.ID)
		}
		papers = f.drafts()
	}
	for _, p := range papers {
		if v := feasible.ValueIn(p.text, a.ID); v != nil && !slices.ContainsFunc(all, func(c feasible.Choice) bool { return c.Has(*v) }) {
			if refuse, _ := a.Judge(p.text, v); len(refuse) == 0 {
				all = append(all, feasible.Choice{Low: *v, High: *v})
			}
		}
	}
	return all
}

// draftsWith returns the drafts that have a value of a choice.
func draftsWith(f *family, a *matrix.Article, c feasible.Choice) []*paper {
	return terse.Filter(f.drafts(), func(p *paper) bool {
		v := feasible.ValueIn(p.text, a.ID)
		return v != nil && c.Has(*v) && !p.unwritten
	})
}

// wasInDraft reports whether some version of one of some papers has had a value of a choice.
func (t *Talks) wasInDraft(papers []*paper, a *matrix.Article, c feasible.Choice) bool {
	return slices.ContainsFunc(t.said.Versions, func(v *feasible.Version) bool {
		value := feasible.ValueIn(v.Text, a.ID)
		return value != nil && c.Has(*value) && slices.ContainsFunc(papers, func(p *paper) bool { return p.plan.ID == v.Plan })
	})
}

// reasons words why a value is known to suit a party.
var reasons = map[feasible.Reason]string{
	feasible.Needed:        "suits",
	feasible.InItsPaper:    "it proposed this",
	feasible.Consented:     "consented",
	feasible.InItsPosition: "assumed position",
	feasible.Listed:        "suits",
	feasible.HasPoints:     "has points",
}

// whySuits writes why a choice is known to suit a party, or "", and reports whether all of it does. If
// only some numbers of a stretch do, it gives these.
func (t *Talks) whySuits(party string, a *matrix.Article, c feasible.Choice) (why string, whole bool) {
	all, whole := t.known.SuitsWithin(party, a.ID, c)
	switch {
	case whole && len(all) == 1:
		return reasons[all[0].Reason], true
	case whole:
		return reasons[feasible.Listed], true
	}
	return strings.Join(terse.Each(all, func(x feasible.Suited) string { return reasons[x.Reason] + ": " + a.Bare().Either(t.w, x.Values) }), "; "), false
}

// decides reports whether a limit is one of some unsure ones without which a clash would take fewer
// concessions, or none. To be part of a way is not enough: firm limits can stand beside it.
func decides(l feasible.Limit, clashes []feasible.Clash) bool {
	isIt := func(x feasible.Limit) bool { return x.Capital == l.Capital && x.Kind == l.Kind && x.Index == l.Index }
	for _, c := range clashes {
		sizes := terse.Each(c.Openings, feasible.Concessions)
		for _, opening := range c.Openings {
			firm := terse.Filter(opening, func(x feasible.Limit) bool { return !x.Unsure })
			if slices.ContainsFunc(opening, isIt) && feasible.Concessions(firm) < slices.Min(sizes) {
				return true
			}
		}
	}
	return false
}

// doubts lists the unsure limits that decide, by party.
func (t *Talks) doubts(f *family) (all doc.List) {
	o := t.outlook(f)
	unsure := terse.Filter(o.Decisive, func(l feasible.Limit) bool { return l.Unsure && decides(l, o.Clashes) })
	for _, id := range t.alphabetical(feasible.Yielding(unsure)) {
		var refuse, insist, questions []string
		for _, l := range terse.Filter(unsure, func(l feasible.Limit) bool { return l.Capital == id }) {
			switch l.Kind {
			case feasible.WalkAway:
				questions = append(questions, "Would "+t.amid(id)+" walk away below "+text.Points(l.From)+"?")
			case feasible.Need:
				insist = append(insist, t.w.Limit(l.Tests))
			default:
				refuse = append(refuse, t.w.Limit(l.Tests))
			}
		}
		must := func(verb string, limits []string) string {
			return terse.Only(limits != nil, "Must "+t.amid(id)+verb+text.Join(limits, "and")+"?")
		}
		all = append(all, strings.Join(append(filled(must(" refuse ", refuse), must(" insist on ", insist)), questions...), " "))
	}
	return all
}
