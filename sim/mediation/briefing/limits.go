package briefing

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
)

// otherLimits returns the limits that no matrix shows, since the mediator's briefing says that it
// holds all. They are on an article that no open paper has, or of a party without a vote on it.
func (t *Talks) otherLimits(besideMatrix bool) []doc.Block {
	table := &doc.Table{Head: []string{"Party", "Limit"}, Widths: []int{25, 75}}
	for _, id := range t.alphabetical(terse.Each(t.assumed.Parties, func(p model.Party) string { return p.Capital })) {
		rows := terse.Each(t.limitsOutsideMatrix(id), func(limit string) []doc.Text { return []doc.Text{doc.Wording(doc.Plain, limit)} })
		if len(rows) > 0 {
			table.Groups = append(table.Groups, doc.Group{Title: doc.In(doc.Plain, t.names(id)), Rows: rows})
		}
	}
	switch {
	case table.Groups == nil:
		return nil
	case besideMatrix:
		return []doc.Block{heading("Other assumed limits", ""), table}
	}
	return []doc.Block{heading("The assumed limits", ""), table}
}

// limitsOutsideMatrix words the limits of a party that no matrix shows.
func (t *Talks) limitsOutsideMatrix(party string) (all []string) {
	p := feasible.PartyOf(t.assumed, party).Policy
	if p == nil {
		return nil
	}
	add := func(key, verb string, limits [][]terms.Test) {
		for i, limit := range limits {
			if !t.isInMatrix(party, limit) {
				all = append(all, verb+" "+t.w.Limit(limit)+terse.Only(p.IsUnsure(key, i), " (unsure)"))
			}
		}
	}
	add("red_lines", "refuses", p.RedLines)
	add("needs", "needs", p.Needs)
	return slices.Compact(slices.Sorted(slices.Values(all)))
}

// isInMatrix reports whether the matrix of an open family has a party, and all articles of its limit.
func (t *Talks) isInMatrix(party string, limit []terms.Test) bool {
	return slices.ContainsFunc(terse.Filter(t.families(), t.isOpen), func(f *family) bool {
		m := t.matrixOf(f)
		isMissing := func(x terms.Test) bool {
			return !slices.ContainsFunc(m.Articles, func(a *matrix.Article) bool { return a.ID == x.Term })
		}
		return slices.Contains(m.Parties, party) && !slices.ContainsFunc(limit, isMissing)
	})
}
