package briefing

import (
	"context"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	doc "github.com/parley-sim/parley/sim/internal/document"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/internal/standing"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// writeVersion writes a party's version. All that it reads is free of the others' secrets: see playFor.
func writeVersion(ctx context.Context, s *scenarios.Scenario, o Options) (*Briefing, error) {
	t, err := playFor(ctx, s, o.Reader, o.Simulated)
	if err != nil {
		return nil, err
	}
	title, notice := "Briefing for all parties", "Holds nobody’s limits"
	if o.Reader != scenarios.Everyone {
		title, notice = "Briefing for "+t.amid(o.Reader), "Confidential: holds "+Whose(s, o.Reader)+" limits"
	}
	b, roleRule := &Briefing{Notes: t.answersThatGoOut()}, ""
	if isForClass(s) {
		roleRule = Rule(t.w, &s.Charter, s.Plans[0].Draft.Procedure, s.Plans[0].Draft.Terms) + "."
		b.Notes = []string{"This is a scenario for a class, so this is a role sheet: it shows nothing of the script."}
	}
	b.Document = t.document(title, notice, [][]doc.Block{t.forParty(roleRule)})
	return b, ctx.Err()
}

// forParty returns the first part of a party's version. With the rule of a class, it is a role sheet.
func (t *Talks) forParty(roleRule string) []doc.Block {
	own, answer := matrix.PartyOf(t.s, t.reader), t.passed()
	if roleRule != "" {
		answer.Headline = "Role sheet"
	}
	if own.WalkAway != nil {
		answer.say(t.w.Do([]string{t.reader}, "walks", "walk") + " away below " + text.Points(*own.WalkAway) + ".")
	}
	page := append([]doc.Block{t.above(t.title())}, answer.blocks()...)
	section := func(title string, table *doc.Table) {
		if len(table.Groups) > 0 {
			page = append(page, heading(title, ""), table)
		}
	}
	for i, brief := range []string{t.s.Brief, own.Brief} {
		if paragraphs := each(report.Paragraphs(brief), func(p string) doc.Block { return doc.Say(doc.Prose, p) }); paragraphs != nil {
			page = append(append(page, heading([]string{"What all know", t.w.Whose(t.reader) + " brief"}[i], "")), paragraphs...)
		}
	}
	if done := t.doneTable(t.conduct()); len(done.Rows) > 0 {
		page = append(page, done.blocks()...)
	}
	section("What was said at the table"+only(!t.saidOnly, ", and what would be"), t.papersTable())
	section(t.w.Whose(t.reader)+" own limits", t.ownLimits(own, roleRule != ""))
	if len(own.Scores) > 0 || roleRule != "" {
		section("The articles and their values", t.scoreSheet(own, roleRule != ""))
	}
	holds := "Of the others, this briefing holds only what they said. A party need not cite every article that it objects to."
	if roleRule != "" {
		holds = "This briefing holds no limits, points or brief of the others."
	} else if !t.saidOnly {
		holds += " An answer with “would” is simulated: nobody has said it."
	}
	notes := filled(only(t.s.Basis != "", t.s.Basis+"."), holds, roleRule, strings.Join(t.rules(), " "), strings.Join(t.links(), " "))
	return append(page, heading("What this rests on", ""), doc.List(notes))
}

// passed is the answer in a party's version: what the table has seen, and the reader's own limits.
func (t *Talks) passed() Answer {
	a := &asking{Talks: t}
	if adopted := filter(t.papers, func(p *paper) bool { return p.agreement() != nil }); len(adopted) > 0 {
		a.adopted(t.foremost(adopted))
		return a.Answer
	}
	a.Headline = [...]string{"No draft is tabled yet.", "The draft has not passed.", "Neither draft has passed.", "No draft has passed."}[min(len(t.papers), 3)]
	own, whose := matrix.PartyOf(t.s, t.reader), Whose(t.s, t.reader)
	if len(t.papers) > mostColumns || own.WalkAway == nil && (own.Policy == nil || len(own.Policy.RedLines)+len(own.Policy.Needs) == 0) {
		return a.Answer
	}
	for _, p := range t.papers {
		title, x := text.UpperFirst(t.named(p)), policy.Assess(t.s, t.reader, p.text)
		switch n := len(x.Terms(p.text)); {
		case n > 0:
			a.say(title + " is outside " + whose + " limits on " + counted(n, "article") + ".")
		case x.TooFewPoints():
			a.say(title + " is worth " + text.Points(x.Points) + ", below " + whose + " walk-away.")
		default:
			a.say(title + " is within " + whose + " limits.")
		}
	}
	return a.Answer
}

// ownLimits returns each limit of the reader, and whether each paper is within it.
func (t *Talks) ownLimits(own *scenarios.Party, allValues bool) *doc.Table {
	table, columns := &doc.Table{Head: []string{"Article and limit"}, Widths: []int{100}, Roomy: true}, len(t.papers) <= mostColumns
	if n := len(t.papers); n > 0 && columns {
		table.Head, table.Widths = append(table.Head, each(t.papers, func(p *paper) string { return p.title })...), widths(40, n)
	} else if n > 0 {
		table.Head, table.Widths = append(table.Head, "Papers within it", "Papers outside it"), widths(50, 2)
	}
	if own.Policy == nil {
		return table
	}
	tabled := tabledValues(t.record)
	for i := range t.s.Charter.Terms {
		term := &t.s.Charter.Terms[i]
		for k, limit := range slices.Concat(own.Policy.RedLines, own.Policy.Needs) {
			if limit[0].Term != term.ID {
				continue
			}
			a, needs := matrix.Alone(term, limit), k >= len(own.Policy.RedLines)
			g := doc.Group{Number: a.Number, Title: doc.In(doc.Bold, a.Heading).And(doc.Below, t.ownLimit(a, limit, needs, tabled, allValues)), Rows: [][]doc.Text{nil}}
			within := filter(t.papers, func(p *paper) bool { return policy.AllHold(limit, p.text) == needs })
			for _, p := range t.papers {
				verdict := doc.In(doc.No, "outside")
				if slices.Contains(within, p) {
					verdict = doc.In(doc.Yes, "within")
				}
				g.Rows[0] = append(g.Rows[0], verdict.And(doc.Plain, ": "+a.Label(t.w, matrix.ValueIn(p.text, a.ID))))
			}
			if !columns {
				g.Rows[0] = []doc.Text{doc.In(doc.Yes, letters(within)), doc.In(doc.No, letters(filter(t.papers, func(p *paper) bool { return !slices.Contains(within, p) })))}
			}
			table.Groups = append(table.Groups, g)
		}
	}
	return table
}

// ownLimit writes a limit of the reader. It names no option that is in no paper.
func (t *Talks) ownLimit(a *matrix.Article, limit []terms.Test, needs bool, tabled values, allValues bool) string {
	verb := map[bool]string{true: "Needs ", false: "Refuses "}[needs]
	allValues = allValues || matrix.IsRange(a.Term) // its stretches come from the reader's own numbers
	meeting := filter(shown(a, tabled, allValues), func(c matrix.Choice) bool { return policy.AllHold(limit, matrix.With(nil, a.ID, &c.Low)) })
	switch {
	case !matrix.SpansArticles(limit) && len(meeting) > 0 && a.ListsAll() && (a.Kind != terms.KindQuantity || allValues):
		return verb + text.Quoted(a.Either(t.w, meeting))
	case !slices.ContainsFunc(limit, isEmpty):
		return verb + t.w.Limit(limit)
	}
	return verb + "something that is in no paper"
}

// shown returns the values of an article that a party's version may name.
func shown(a *matrix.Article, tabled values, allValues bool) []matrix.Choice {
	if allValues {
		return a.Choices
	}
	return each(tabled[a.ID], func(v terms.Value) matrix.Choice { return matrix.Choice{Low: v, High: v} })
}

// scoreSheet returns the values of each article, with the reader's points if it has any.
func (t *Talks) scoreSheet(own *scenarios.Party, allValues bool) *doc.Table {
	table, tabled, tests := &doc.Table{Head: []string{"Article", "Value"}, Widths: []int{40, 45}}, tabledValues(t.record), matrix.TestsByTerm(t.s)
	if len(own.Scores) > 0 {
		table.Head, table.Widths = append(table.Head, "Own points"), append(table.Widths, 15)
	}
	for i := range t.s.Charter.Terms {
		a := matrix.Alone(&t.s.Charter.Terms[i], tests[t.s.Charter.Terms[i].ID])
		rows := each(shown(a, tabled, allValues), func(c matrix.Choice) []doc.Text {
			points := policy.ScoreOf(scoresOf(t.s, t.reader, a.ID), matrix.With(nil, a.ID, &c.Low))
			return []doc.Text{doc.In(doc.Plain, a.Describe(t.w, c)), doc.In(doc.Plain, points.String())}[:len(table.Head)-1]
		})
		if rows != nil {
			table.Groups = append(table.Groups, doc.Group{Number: a.Number, Title: doc.In(doc.Plain, a.Heading), Rows: rows})
		}
	}
	return table
}

// answersThatGoOut lists the simulated answers of the others in a party's version, since each is a
// clue to a party's limits.
func (t *Talks) answersThatGoOut() (all []string) {
	for _, p := range t.papers {
		answers := each(filter(t.standings(p), func(x standing.Standing) bool { return x.Computed && x.Party != t.reader }), func(x standing.Standing) string {
			_, word, detail := t.words(p, x)
			return strings.Join(filled(t.amid(x.Party)+":", word, detail), " ")
		})
		if answers != nil {
			all = append(all, "It tells these simulated answers to "+t.named(p)+". "+text.UpperFirst(strings.Join(answers, "; "))+".")
		}
	}
	return all
}
