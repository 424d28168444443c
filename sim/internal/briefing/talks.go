package briefing

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/feasible"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/internal/standing"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// Talks is a conference at its end, as papers.
type Talks struct {
	book   *standing.Book
	s      *scenarios.Scenario
	w      report.Words
	record []terms.Entry
	papers []*paper // in the order of their proposals, then those that nobody has proposed

	reader   string // see Options
	saidOnly bool   // no policy was played, so a missing answer says nothing

	grouped []*family
}

// paper is one text. A plan that policies have amended is two: as it was tabled, and the simulated text.
type paper struct {
	plan   *scenarios.Plan
	title  string
	letter string // names it in narrow columns
	text   []terms.Setting
	view   *terms.PlanView // nil if nobody has proposed it, or if it is superseded
	by     string          // who has tabled it by a said move

	superseded bool   // policies have amended it
	from       *paper // it is the simulated text that they made of this paper

	standings []standing.Standing // see Talks.standings
}

// Of returns the talks of a book that has taken this record.
func Of(book *standing.Book, record []terms.Entry) *Talks {
	t := &Talks{book: book, s: book.Scenario, w: book.Words, record: record}
	by := map[string]string{}
	for i := range record {
		if m := &record[i].Move; m.Verb == terms.VerbPropose && !record[i].Result.Refused && !book.IsComputed(m) {
			by[m.Plan] = m.Capital
		}
	}
	for _, v := range book.State.Plans() {
		p := &paper{plan: t.s.Plan(v.ID), title: book.Title(v.ID), text: v.Terms, view: &v, by: by[v.ID]}
		if tabled := book.Paper(v.ID); tabled != nil {
			p.from = &paper{plan: p.plan, title: t.w.Title(v.ID), text: tabled.Text, by: p.by, superseded: true, standings: book.Alphabetical(tabled.Standings)}
			p.by, t.papers = "", append(t.papers, p.from)
		}
		t.papers = append(t.papers, p)
	}
	for i := range t.s.Plans {
		if plan := &t.s.Plans[i]; book.State.Version(plan.ID) == 0 {
			t.papers = append(t.papers, &paper{plan: plan, title: t.w.Title(plan.ID), text: plan.Draft.Terms})
		}
	}
	for i, p := range t.papers {
		for n := i + 1; n > 0; n = (n - 1) / 26 {
			p.letter = string(rune('A'+(n-1)%26)) + p.letter
		}
	}
	return t
}

// standings returns where the parties stand on a paper, in alphabetical order.
func (t *Talks) standings(p *paper) []standing.Standing {
	if p.standings == nil && p.view != nil {
		p.standings = t.book.Alphabetical(t.book.All(p.view, true))
	} else if p.standings == nil {
		for _, id := range t.alphabetical(t.book.Parties(p.plan.Draft.Procedure, p.text)) {
			p.standings = append(p.standings, t.book.Expected(id, p.text))
		}
	}
	return p.standings
}

// isTried reports whether a text is a working text or a simulated one: nobody has tabled it.
func (p *paper) isTried() bool { return p.plan.Working || p.from != nil }

// agreement returns the agreement that a paper has become in the run, or nil.
func (p *paper) agreement() *terms.Agreement {
	if p.view == nil {
		return nil
	}
	return p.view.Agreement
}

// isSigned reports whether said moves alone have adopted a paper.
func (t *Talks) isSigned(p *paper) bool { return p.agreement() != nil && !t.book.IsSimulated(p.view) }

// named names a paper in a sentence.
func (t *Talks) named(p *paper) string {
	if p.from != nil {
		return "the simulated text from " + t.w.Plan(p.plan.ID)
	}
	return text.Quoted(p.title)
}

// family is the rival drafts of one round.
type family struct {
	papers []*paper
	tabled []*paper // see drafts
	round  int      // how many rivals were adopted before its papers were proposed

	table    *matrix.Table
	prospect *feasible.Prospect
	changes  map[string][]feasible.Change
}

// families sorts the papers into families. What is signed is not open, so a plan that was proposed
// after a rival's adoption begins a new one.
func (t *Talks) families() []*family {
	if t.grouped != nil {
		return t.grouped
	}
	var adopted []*paper
	round := map[string]int{}
	roundOf := func(p *paper) int {
		return count(adopted, func(x *paper) bool { return x != p && matrix.AreRivals(x.text, p.text) })
	}
	for i := range t.record {
		e := &t.record[i]
		if _, known := round[e.Move.Plan]; e.Move.Verb == terms.VerbPropose && !known && !e.Result.Refused {
			round[e.Move.Plan] = roundOf(t.current(e.Move.Plan))
		}
		for _, x := range e.Result.Events {
			if x.Kind == terms.EventDecided && x.Detail == string(terms.Adopted) && !t.current(x.Plan).isTried() {
				adopted = append(adopted, t.current(x.Plan))
			}
		}
	}
	for _, p := range t.papers {
		n, proposed := round[p.plan.ID]
		if !proposed {
			n = roundOf(p)
		}
		i := slices.IndexFunc(t.grouped, func(f *family) bool {
			return slices.Contains(f.papers, p.from) || p.from == nil && f.round == n && matrix.AreRivals(f.papers[0].text, p.text)
		})
		if i < 0 {
			i, t.grouped = len(t.grouped), append(t.grouped, &family{round: n})
		}
		t.grouped[i].papers = append(t.grouped[i].papers, p)
	}
	return t.grouped
}

// current returns the present text of a plan.
func (t *Talks) current(plan string) *paper {
	return t.papers[slices.IndexFunc(t.papers, func(p *paper) bool { return p.plan.ID == plan && !p.superseded })]
}

// drafts returns the papers that the answer is about: the tabled ones or, without any, the working texts.
func (f *family) drafts() []*paper {
	if f.tabled == nil {
		f.tabled = filter(f.papers, func(p *paper) bool { return !p.isTried() })
	}
	if f.tabled == nil {
		f.tabled = filter(f.papers, func(p *paper) bool { return p.from == nil })
	}
	return f.tabled
}

// adopted returns the drafts of a family that the run adopts.
func (f *family) adopted() []*paper {
	return filter(f.drafts(), func(p *paper) bool { return p.agreement() != nil })
}

// matrixOf returns the articles and the parties of a family.
func (t *Talks) matrixOf(f *family) *matrix.Table {
	if f.table == nil {
		texts := each(filter(f.papers, func(p *paper) bool { return p.from == nil }), func(p *paper) []terms.Setting { return p.text })
		f.table = matrix.New(t.s, f.papers[0].plan.Draft.Procedure, texts...)
	}
	return f.table
}

// prospectOf returns whether the parties can agree on one of a family's drafts, with changes.
func (t *Talks) prospectOf(f *family) *feasible.Prospect {
	if f.prospect == nil {
		f.prospect = feasible.Find(t.s, each(f.drafts(), t.draft)...)
	}
	return f.prospect
}

// draft returns a paper for the search.
func (t *Talks) draft(p *paper) feasible.Draft {
	return feasible.Draft{Plan: p.plan.ID, Procedure: p.plan.Draft.Procedure, Text: p.text, By: t.author(p), Working: p.isTried(), Adopted: p.agreement() != nil}
}

// author returns the party whose own paper this is, or "".
func (t *Talks) author(p *paper) string {
	if p.superseded {
		return p.by
	} else if p.view != nil {
		return t.book.Author(p.plan.ID)
	}
	return ""
}

// Rule says who must accept a text, without a full stop.
func Rule(w report.Words, c *terms.Charter, procedure string, settings []terms.Setting) string {
	p := c.Procedure(procedure)
	stage := &p.Stages[0]
	onlyMembers := !slices.ContainsFunc(c.Reserved(settings), func(id string) bool { return !slices.Contains(stage.Members, id) })
	switch n := len(stage.Members); {
	case len(p.Stages) > 1:
		return "It must pass " + standing.Number(len(p.Stages)) + " stages"
	case n > 1 && onlyMembers && stage.Silence != terms.SilenceConsent && (stage.Rule.Kind == terms.RuleUnanimous || stage.Rule.Kind == terms.RuleConsentOf && len(stage.Rule.Capitals) == n):
		return text.UpperFirst(standing.AllOf(n)) + " must accept"
	case stage.Silence == terms.SilenceConsent:
		return "It passes if " + w.StageRule(p, stage.Name, settings) + ". Silence counts as consent"
	}
	return "It passes if " + w.StageRule(p, stage.Name, settings)
}

func (t *Talks) rule(p *paper) string {
	return Rule(t.w, &t.s.Charter, p.plan.Draft.Procedure, p.text) + "."
}

func (t *Talks) title() string { return cmp.Or(text.OneLine(t.s.Title), t.s.ID) }

// hasDates reports whether the scenario has a start. Without one, its days mean nothing to a reader.
func (t *Talks) hasDates() bool { return t.s.Dating != scenarios.DayNumbers }

func (t *Talks) alphabetical(ids []string) []string {
	return slices.Compact(matrix.Alphabetical(&t.s.Charter, ids))
}

// names writes parties at the beginning of a sentence or a cell, and amid writes them inside one.
func (t *Talks) names(ids ...string) string { return t.w.ListAll(t.alphabetical(ids)) }
func (t *Talks) amid(ids ...string) string  { return t.w.Amid(t.alphabetical(ids)) }

// articles names terms: "articles 1, 3 to 7 and 9".
func (t *Talks) articles(ids ...string) string { return standing.Articles(&t.s.Charter, ids) }

// scoresOf returns the lines of a party's score sheet that are about a term.
func scoresOf(s *scenarios.Scenario, party, term string) []scenarios.Score {
	return filter(matrix.PartyOf(s, party).Scores, func(x scenarios.Score) bool { return x.Term == term })
}

func filter[T any](all []T, keep func(T) bool) (kept []T) {
	for _, x := range all {
		if keep(x) {
			kept = append(kept, x)
		}
	}
	return kept
}

func count[T any](all []T, is func(T) bool) int { return len(filter(all, is)) }

func each[T, U any](all []T, make func(T) U) (made []U) {
	for _, x := range all {
		made = append(made, make(x))
	}
	return made
}

// only returns some words if a condition holds, and else "".
func only(holds bool, words string) string {
	if holds {
		return words
	}
	return ""
}

// counted writes "one change" or "two changes".
func counted(n int, one string) string {
	return standing.Number(n) + " " + standing.Plural(n, one, one+"s")
}

// filled returns the texts that are not empty.
func filled(all ...string) []string { return filter(all, func(s string) bool { return s != "" }) }
