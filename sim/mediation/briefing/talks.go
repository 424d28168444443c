package briefing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/mediation/positions"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Talks is a conference at its end, as papers.
type Talks struct {
	book  *standing.Book // of the run with the policies
	alone *standing.Book // of the said moves alone; it can be the same

	s      *model.Scenario
	w      wording.Words
	papers []*paper // by the time of their proposals and by title, then those that nobody has proposed

	reader   string // see Options
	saidOnly bool   // no policy was played, so a missing answer says nothing

	ownColumn []terms.Setting // the position that is assumed of the reader
	ownNeeds  map[string]bool // the titles of the articles on which it has a red line that was not read

	said    *feasible.Said
	stale   feasible.Contradictions
	assumed *model.Scenario // s without the stale limits; all that could pass follows from it
	known   *feasible.Knowledge
	finder  *feasible.Finder // see search
	grouped []*family
}

// paper is one text. A plan that policies have amended is two: as it was tabled, and the simulated text.
type paper struct {
	plan   *model.Plan
	title  string
	letter string          // names it in narrow columns
	text   []terms.Setting // its last version
	view   *terms.PlanView // in the run with the policies; nil if nobody has proposed it, or if it is superseded
	by     string          // who has tabled it by a said move
	holder string          // see standing.Book.Holder
	at     terms.Instant   // when it was first proposed
	byAt   terms.Instant   // when it was proposed by the party of by

	superseded   bool   // policies have amended it
	from         *paper // it is the simulated text that they made of this paper
	amendedLater bool   // a said move amended it after policies had ended the vote
	unwritten    bool   // an import made it for a sheet without a draft; nothing is judged or counted from it

	standings []standing.Standing // see Talks.standings
	prospect  *feasible.Prospect  // see Talks.prospectFrom
}

// newTalks returns the talks of a run, given the book of the same scenario without policies.
func newTalks(book, alone *standing.Book) *Talks {
	t := &Talks{book: book, alone: alone, s: book.Scenario, w: book.Words, said: &alone.Said}
	if len(book.Moves) > len(alone.Moves) { // steps of the script have waited for what policies did
		t.said = &book.Said
	}
	t.markUnsaid()
	t.stale = t.said.Contradictions(t.s)
	t.assumed = t.stale.Without(t.s)
	for i := range t.s.Plans {
		t.papers = append(t.papers, t.papersOf(&t.s.Plans[i])...)
	}
	first := func(p *paper) *paper { return cmp.Or(p.from, p) }
	slices.SortStableFunc(t.papers, func(p, q *paper) int {
		p, q = first(p), first(q)
		return cmp.Or(cmp.Compare(p.at, q.at), cmp.Compare(strings.ToLower(p.title), strings.ToLower(q.title)), cmp.Compare(p.plan.ID, q.plan.ID))
	})
	for i, p := range t.papers {
		for n := i + 1; n > 0; n = (n - 1) / 26 {
			p.letter = string(rune('A'+(n-1)%26)) + p.letter
		}
	}
	t.known = feasible.Know(t.assumed, t.said, terse.Each(t.papers, t.draft)...)
	return t
}

// markUnsaid tells the book which outcomes are no facts, since the said moves alone give others.
// Where nobody has answered anything, an outcome that a policy decided is none either.
func (t *Talks) markUnsaid() {
	unsaid := map[string]bool{}
	for _, v := range t.book.State.Plans() {
		alone := viewIn(t.alone, v.ID)
		unsaid[v.ID] = !sameEnding(&v, &alone) || IsTableOfPositions(t.s) && t.book.IsSimulated(&v)
	}
	t.book.Unsaid = unsaid
}

// viewIn returns the state of a plan in a book. Its version is 0 if nobody has proposed it.
func viewIn(book *standing.Book, plan string) terms.PlanView {
	if v, proposed := book.State.Plan(plan); proposed {
		return v
	}
	return terms.PlanView{ID: plan, Outcome: terms.Open}
}

func sameEnding(a, b *terms.PlanView) bool {
	if a.Outcome != b.Outcome || (a.Version == 0) != (b.Version == 0) {
		return false
	}
	return a.Agreement == nil || a.Agreement.Status == b.Agreement.Status && terms.SameSettings(a.Terms, b.Terms)
}

// IsTableOfPositions reports whether nothing happens in a scenario but that papers are proposed.
// Its days and its machines then mean nothing.
func IsTableOfPositions(s *model.Scenario) bool {
	return !slices.ContainsFunc(s.Script, func(x model.Step) bool { return x.Move == nil || x.Move.Verb != terms.VerbPropose })
}

// papersOf returns the paper of a plan and, if policies have amended it, the simulated text.
func (t *Talks) papersOf(plan *model.Plan) []*paper {
	p := &paper{plan: plan, title: t.w.Title(plan.ID), text: plan.Draft.Terms, holder: t.book.Holder(plan.ID), at: undated}
	for i := range t.book.Record {
		if e := &t.book.Record[i]; e.Move.Verb == terms.VerbPropose && e.Move.Plan == plan.ID && !e.Result.Refused {
			p.at = min(p.at, e.Move.Time)
			if !t.book.IsComputed(&e.Move) {
				p.by, p.byAt = e.Move.Capital, e.Move.Time
			}
		}
	}
	last := t.said.Last(plan.ID)
	p.unwritten = positions.IsStartingText(t.book.File, plan) && (last == nil || terms.SameSettings(last.Text, p.text))
	v, proposed := t.book.State.Plan(plan.ID)
	if tabled := t.book.Paper(plan.ID); tabled != nil {
		p.text, p.superseded, p.standings = tabled.Text, true, t.book.Alphabetical(tabled.Standings)
		return []*paper{p, {plan: plan, title: t.book.Title(plan.ID), text: v.Terms, view: &v, from: p}}
	}
	if proposed {
		p.text, p.view = v.Terms, &v
	}
	if last != nil && last.Number > v.Version && v.Agreement == nil {
		p.text, p.amendedLater = last.Text, true
	}
	return []*paper{p}
}

// isTried reports whether a text is a working text or a simulated one: it is nobody's paper.
func (p *paper) isTried() bool { return p.plan.Working && p.holder == "" || p.from != nil }

// agreement returns the agreement that a paper has become in the run with the policies, or nil.
func (p *paper) agreement() *terms.Agreement {
	if p.view == nil {
		return nil
	}
	return p.view.Agreement
}

// isSigned reports whether a paper is adopted, with the policies and without them.
func (t *Talks) isSigned(p *paper) bool {
	if p.agreement() == nil || p.plan.Working || p.from != nil {
		return false
	}
	alone := viewIn(t.alone, p.plan.ID)
	return !t.book.IsSimulated(p.view) || !IsTableOfPositions(t.s) && alone.Agreement != nil && terms.SameSettings(alone.Terms, p.text)
}

// named names a paper in a sentence.
func (t *Talks) named(p *paper) string {
	if p.from != nil {
		return "the simulated version of " + t.w.Plan(p.plan.ID)
	}
	return text.Quoted(p.title)
}

func (t *Talks) allNamed(papers []*paper, conjunction string) string {
	return some(terse.Each(papers, t.named), conjunction)
}

// current returns the present text of a plan.
func (t *Talks) current(plan string) *paper {
	return t.papers[slices.IndexFunc(t.papers, func(p *paper) bool { return p.plan.ID == plan && !p.superseded })]
}

// tabled returns the paper of a plan, without what policies have made of it.
func (t *Talks) tabled(plan string) *paper {
	p := t.current(plan)
	return cmp.Or(p.from, p)
}

// draft returns a paper for the search. That policies have adopted it counts only if no party has
// said anything against it.
func (t *Talks) draft(p *paper) feasible.Draft {
	objected := slices.ContainsFunc(t.s.Parties, func(x model.Party) bool { return t.said.Against(x.Capital, p.text) != nil })
	return feasible.Draft{Plan: p.plan.ID, Procedure: p.plan.Draft.Procedure, Text: p.text, Working: p.isTried(), Signed: t.isSigned(p),
		Calls: t.Calls(p.plan.ID), Unwritten: p.unwritten, Adopted: p.agreement() != nil && (!objected || t.isSigned(p))}
}

// Calls returns when the vote on a plan was called in the run.
func (t *Talks) Calls(plan string) []feasible.Call { return t.book.Calls[plan] }

// search returns the finder for all papers.
func (t *Talks) search() *feasible.Finder {
	if t.finder == nil {
		t.finder = feasible.NewFinder(t.assumed, t.said, terse.Each(t.papers, t.draft)...)
	}
	return t.finder
}

// author returns the party whose own paper this is, or "".
func (t *Talks) author(p *paper) string {
	switch {
	case p.superseded:
		return cmp.Or(p.holder, p.by)
	case p.view != nil && p.from == nil && !p.amendedLater:
		return cmp.Or(p.holder, t.book.Author(p.plan.ID))
	}
	return ""
}
