package briefing

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/matrix"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/text"
)

// inWords reports whether a family has positions in words: what the analyst assumes that each party
// wants, without points. Their values are no menu from which a text could be made, so no deal is computed.
func (t *Talks) inWords(f *family) bool {
	return slices.ContainsFunc(f.papers, func(p *paper) bool { return p.holder != "" }) && !slices.ContainsFunc(f.papers, t.isSigned) &&
		!slices.ContainsFunc(t.s.Parties, func(p model.Party) bool { return p.Scores != nil })
}

// compareWords answers for positions in words: on how many issues they differ, and where red lines collide.
func (q *question) compareWords() {
	m, colliding := q.matrixOf(q.family), q.clashing(q.family)
	collisions := terse.Filter(m.Articles, func(a *matrix.Article) bool { return colliding[a.ID] })
	n := count(m.Articles, func(a *matrix.Article) bool { return colliding[a.ID] || q.partiesDiffer(a) })
	if !q.hasLimits(q.family) {
		q.differ(n)
		return
	}
	look, words := text.Unsure, fmt.Sprintf("The parties differ on %d of %s.", n, text.Count(len(m.Articles), "issue"))
	if collisions == nil {
		words += terse.Only(!q.hasUnread(), " No two red lines collide.")
	} else {
		look, words = text.Bad, words+" Red lines collide on "+standing.Number(len(collisions))+"."
		q.Tables = append(q.Tables, q.collisions(collisions))
	}
	q.headline(inWords, look, words, n, len(m.Articles), len(collisions))
	for _, p := range q.drafts { // a mediator's draft is judged as it is, and nothing is made of it
		isFree := !slices.ContainsFunc(m.Parties, func(id string) bool { return q.expected(id, p.text).Refuses() })
		q.say(terse.Only(isFree && !q.isPosition(p), "No known limit rules out "+q.named(p)+"."))
	}
}

// partiesDiffer reports whether the papers of two parties have different values for an article, or a
// party refuses the value of one. An empty cell differs from nothing.
func (q *question) partiesDiffer(a *matrix.Article) bool {
	var seen *terms.Value
	for _, p := range terse.Filter(q.family.drafts(), q.isPosition) {
		v := feasible.ValueIn(p.text, a.ID)
		if v == nil {
			continue
		}
		if refuse, _ := a.Judge(nil, v); refuse != nil || seen != nil && !seen.Equal(*v) {
			return true
		}
		seen = v
	}
	return false
}

// collisions returns the limits of each party on the articles on which they collide.
func (q *question) collisions(articles []*matrix.Article) Table {
	table := Table{Title: "Where red lines collide", Alarm: true, Head: []string{"Issue", "Party", "Red line"}, widths: []int{28, 24, 48}}
	limits, clashes := q.known.WithCited(), q.outlook(q.family).Clashes
	for _, a := range articles {
		row := Row{Term: a.ID, Number: a.Number, Title: a.Heading}
		if i := slices.IndexFunc(clashes, func(c feasible.Clash) bool { return slices.Equal(c.Terms, []string{a.ID}) }); i >= 0 {
			row.Note = q.gap(clashes[i])
		}
		row.intro = strings.TrimSpace("On " + text.Quoted(q.titled(a.ID)) + ", red lines collide. " + row.Note)
		for _, id := range q.matrixOf(q.family).Parties {
			own := terse.Filter(feasible.LimitsOf(limits, func(x string) bool { return x == id }), func(l feasible.Limit) bool { return l.Capital == id && l.IsAbout(a.ID) })
			if own == nil {
				continue
			}
			who := q.w.Name(id) + terse.Only(count(own, func(l feasible.Limit) bool { return l.Unsure }) == len(own), " (unsure)")
			what := strings.Join(q.limitsOn(feasible.PartyOf(limits, id).Policy, a), ". ")
			row.Cells, row.line = []Cell{{Text: who}, {Text: what}}, Line{Text: who + ": " + what, Capitals: []string{id}, Terms: []string{a.ID}}
			table.Rows, row = append(table.Rows, row), Row{continues: true}
		}
	}
	return table
}
