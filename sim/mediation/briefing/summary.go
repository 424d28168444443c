package briefing

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Summary is the answer of a briefing for a terminal. The commands analyze and why begin with it.
type Summary struct {
	About    string // the drafts, by their titles
	Lines    []Line
	Limits   int  // how many limits the parties with a vote have, with their said objections
	GivesWay bool // the lines say what must give way
}

// Line is a paragraph of a summary.
type Line struct {
	Text            string
	Item            bool // it is an item of a list
	Look            text.Look
	Capitals, Terms []string // that it is about
}

// Summaries returns the answer for each family of rival drafts that a procedure decides, or any
// procedure for "".
func (t *Talks) Summaries(ctx context.Context, procedure string) (all []Summary, err error) {
	for _, f := range t.families() {
		if ctx.Err() != nil {
			return nil, ctx.Err()
		}
		q := &question{Talks: t, family: f}
		q.drafts = terse.Filter(f.drafts(), func(p *paper) bool { return procedure == "" || p.plan.Draft.Procedure == procedure })
		switch {
		case q.drafts == nil || !t.isOpen(f) && !t.matrixOf(f).HasLimits():
		case !t.isOpen(f) && slices.ContainsFunc(q.drafts, t.isSigned):
			q.drafts = terse.Filter(q.drafts, t.isSigned)
			q.Headline, q.look = t.adopted(q.drafts), text.Good
			all = append(all, q.summary(t.search().Find(terse.Each(q.drafts, t.draft)...)))
		case len(q.drafts) == len(f.drafts()):
			q.Answer = t.couldPass(f)
			all = append(all, q.summary(t.prospectOf(f)))
		default:
			found := t.search().Find(terse.Each(q.drafts, t.draft)...)
			q.answer(found)
			all = append(all, q.summary(found))
		}
	}
	return all, nil
}

// Summary returns the answer for one plan and its rivals. If one of these is in force, that comes first.
func (t *Talks) Summary(plan string) Summary { return t.SummaryBeside(plan, nil) }

// SummaryBeside is like [Talks.Summary], but asks nobody about some other plans, which a run has adopted.
func (t *Talks) SummaryBeside(plan string, adopted []string) Summary {
	p := t.tabled(plan)
	q, found := t.about(p)
	if slices.ContainsFunc(q.drafts, func(x *paper) bool { return x != p && slices.Contains(adopted, x.plan.ID) }) {
		q.drafts, found = []*paper{p}, t.prospectFrom(p)
	}
	if t.isSigned(p) {
		q.Headline, q.look = t.accountOf(p).headline(), text.Good
		return q.summary(found)
	}
	q.answer(found)
	q.say(terse.Only(p.unwritten, t.named(p)+" is only a starting point, so a vote on it does not show whether a deal exists."))
	signed := terse.Filter(q.family.papers, t.isSignedAndNotOver)
	if signed == nil {
		return q.summary(found)
	}
	q.Headline = text.UpperFirst(t.named(p)) + ": " + q.Headline
	s := q.summary(found)
	s.Lines = slices.Insert(s.Lines, 0, Line{Text: wording.Clean(t.adopted(signed)), Look: text.Good})
	return s
}

// Prospect returns what the search finds from the last version of a plan, or from another text of it.
func (t *Talks) Prospect(plan string, other []terms.Setting) *feasible.Prospect {
	p := t.tabled(plan)
	d := t.draft(p)
	if other != nil && !terms.SameSettings(other, p.text) {
		d.Text, d.Adopted = other, false
		return feasible.NewFinder(t.assumed, t.said, append(terse.Each(t.papers, t.draft), d)...).Find(d)
	}
	return t.prospectFrom(p)
}

// MayShow reports whether a deal that can be nil may be shown. None is that comes from positions in
// words or from a text that nobody wrote, or that only steps around an objection to a number.
func (t *Talks) MayShow(d *feasible.Deal) bool {
	return d != nil && !evades(d.AllChanges()) && !t.tabled(d.Plan).unwritten && !t.inWords(t.familyOf(t.tabled(d.Plan)))
}

// IndexInFile returns the place of a limit of a prospect in its party's list.
func (t *Talks) IndexInFile(l feasible.Limit) int { return t.stale.IndexInFile(l) }

func (q *question) summary(found *feasible.Prospect) Summary {
	p := found.Supposed()
	s := Summary{About: q.allNamed(q.drafts, "and"), Limits: p.Limits, GivesWay: p.Clashes != nil}
	add := func(l Line) {
		if l.Text != "" {
			l.Text = wording.Clean(l.Text)
			s.Lines = append(s.Lines, l)
		}
	}
	first := Line{Text: strings.TrimSpace(q.Headline + " " + q.lead()), Look: q.look, Capitals: p.Parties}
	for _, c := range p.Clashes {
		first.Terms = append(first.Terms, c.Terms...)
	}
	add(first)
	for _, x := range q.staleIn(q.family) {
		add(Line{Text: q.staleLine(x), Look: text.Unsure, Capitals: []string{x.Capital}})
	}
	for _, table := range q.Tables {
		for i, row := range table.Rows {
			if i >= maxRows && !row.continues && len(table.Rows) > maxRows+1 {
				rest := count(table.Rows[i:], func(r Row) bool { return !r.continues })
				add(Line{Text: fmt.Sprintf("And %d more; see the briefing for the full list.", rest)})
				break
			}
			add(Line{Text: row.intro, Capitals: row.line.Capitals, Terms: row.line.Terms})
			row.line.Item = true
			add(row.line)
		}
	}
	for _, o := range terse.Filter(q.Offers, func(o Offer) bool { return !o.inTable }) {
		add(Line{Text: o.Text, Capitals: feasible.Yielding(p.Package.Limits)})
	}
	if p.CanPass && p.Limits > 0 && q.gist.kind != inWords && q.gist.kind != notKnown {
		add(Line{Text: q.forAll(p)})
		add(q.margin(p))
	}
	if isInLead := !p.CanPass && q.isTooNarrow(); p.Limits > 0 && !isInLead {
		add(Line{Text: q.triedValues(), Look: text.Faint})
	}
	return s
}

// maxRows is after how many rows a terminal counts the other articles or clashes.
const maxRows = 16

// forAll says whether there is a text that nobody refuses, if some are outvoted in the nearest.
func (q *question) forAll(p *feasible.Prospect) string {
	switch {
	case p.Nearest.Refusing == nil:
		return ""
	case p.AllAccept && (len(q.drafts) > 1 || p.ForAll.Tied != nil || !q.MayShow(p.ForAll)):
		return "There is a deal that no voting party refuses."
	case p.AllAccept:
		changes := terse.Each(p.ForAll.Changes, func(c feasible.Change) string { return text.Quoted(q.article(c.Term).Name() + ": " + q.to(c)) })
		return "There is a deal that no voting party refuses: " + q.named(q.drafts[0]) + terse.Only(len(changes) > 0,
			" with "+some(changes, "and")) + "."
	case !p.Exact, q.isTooNarrow():
		return "Every deal tried is refused by some party."
	case p.AllAcceptLess():
		return "Every deal is refused by some party, unless it leaves out a term."
	}
	return "Every deal is refused by some party."
}

// margin names the walk-aways that have the least room to rise before no deal is left.
func (q *question) margin(p *feasible.Prospect) Line {
	margins := p.Margins()
	if len(margins) == 0 {
		return Line{}
	}
	m := margins[0]
	bound := terse.Only(!m.Exact, "at least ")
	who := terse.Each(terse.Filter(margins, func(o feasible.Margin) bool { return o.BreakEven-o.WalkAway == m.BreakEven-m.WalkAway }), func(o feasible.Margin) string { return o.Capital })
	if len(who) > 1 {
		return Line{Capitals: who, Text: fmt.Sprintf("The narrowest margins belong to %s: any one of them could raise its walk-away "+
			"by %s%s and still allow a deal.", q.amid(who...), bound, text.Points(m.BreakEven-m.WalkAway))}
	}
	return Line{Capitals: who, Text: fmt.Sprintf("The narrowest margin belongs to %s: it walks away below %s, "+
		"and a deal that passes can give it %s%s%s.", q.amid(who...),
		m.WalkAway, bound, text.Points(m.BreakEven), terse.Only(m.Exact, " at most"))}
}
