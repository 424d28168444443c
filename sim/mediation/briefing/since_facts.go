package briefing

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// fact is something that a file says, apart from limits, texts and the script.
type fact struct {
	key     string // the same in both files
	about   Change
	subject string // "“Truce”: its length"
	value   any    // two facts differ if their values and their words do, so a new name changes none
	words   string // "" if the file says nothing
}

// facts lists the facts that differ between the files.
func (c *comparison) facts() {
	before, after := c.old.facts(c.now), c.now.facts(c.old)
	key := func(x fact) string { return x.key }
	was, is := byKey(before, key), byKey(after, key)
	for _, x := range after {
		if old := was[x.key]; old.words != x.words && !reflect.DeepEqual(old.value, x.value) {
			c.add(x.about, x.subject+": "+cmp.Or(x.words, "none")+" (was "+cmp.Or(old.words, "none")+").")
		}
	}
	for _, x := range before {
		if _, kept := is[x.key]; !kept && x.words != "" {
			c.add(x.about, x.subject+": none (was "+x.words+").")
		}
	}
}

// factList collects the facts of one party, plan, term or procedure after the other.
type factList struct {
	all          []fact
	about        Change
	key, subject string
}

func (l *factList) of(about Change, key, subject string) {
	l.about, l.key, l.subject = about, key, subject
}

func (l *factList) add(what string, value any, words string) { l.addAs(what, what, value, words) }

func (l *factList) addAs(key, what string, value any, words string) {
	l.all = append(l.all, fact{l.key + "\x00" + key, l.about, l.subject + ", " + what, value, words})
}

// facts returns the facts of the talks. Parties, plans and terms that the other file lacks have none.
func (t *Talks) facts(other *Talks) []fact {
	l, s := &factList{}, t.book.File
	for _, p := range t.papers {
		if p.from == nil && other.s.Plan(p.plan.ID) != nil {
			l.of(Change{Kind: OfPapers, Plan: p.plan.ID}, "plan "+p.plan.ID, t.named(p))
			t.planFacts(l, &p.plan.Draft)
		}
	}
	charter := feasible.CharterByName(&s.Charter)
	for i := range charter.Procedures {
		p := &charter.Procedures[i]
		l.of(Change{Kind: OfRules}, "procedure "+p.Name, "The procedure "+text.Quoted(p.Name))
		t.procedureFacts(l, p)
	}
	for _, c := range charter.Capitals {
		if other.book.File.Charter.Capital(c.ID) != nil {
			l.of(Change{Kind: OfPositions, Party: c.ID}, "party "+c.ID, t.names(c.ID))
			t.partyFacts(l, feasible.PartyOf(s, c.ID))
			l.about.Kind = OfTable
			l.add("role", c.Role, string(c.Role))
			l.add("weights", c.Weights, strings.Join(terse.Each(c.Weights, func(w terms.Weight) string { return w.Name + " " + w.Value.String() }), ", "))
		}
	}
	for _, x := range charter.Terms {
		if other.s.Charter.Term(x.ID) != nil {
			l.of(Change{Kind: OfTable, Term: x.ID}, "term "+x.ID, text.UpperFirst(t.article(x.ID)))
			l.add("reserved to", byID(x.ReservedTo), t.amid(x.ReservedTo...))
		}
	}
	t.unreadFacts(l, other)
	l.of(Change{Kind: OfTable}, "", "The talks")
	l.add("title", s.Title, terse.Only(s.Title != "", text.Quoted(s.Title)))
	l.add("date", s.AsOf, s.AsOf)
	l.add("start", s.Start, t.w.When(s.Start))
	l.add("last day", s.End(), t.w.Date(s.End()-1))
	l.add("basis", s.Basis, terse.Only(s.Basis != "", text.Quoted(s.Basis)))
	l.add("sources", s.Sources, strings.Join(s.Sources, "; "))
	return l.all
}

func byID(ids []string) []string { return slices.Sorted(slices.Values(ids)) }

func (t *Talks) planFacts(l *factList, d *terms.Draft) {
	l.add("procedure", d.Procedure, text.Quoted(d.Procedure))
	l.add("start", d.Starts, moment(d.Starts, t.w.When))
	l.add("length", d.Lifetimes(), strings.Join(terse.Each(d.Lifetimes(), t.lifetime), ", or "))
	l.add("what it requires", d.Requires, t.conditions(d.Requires))
	l.add("what it replaces", byID(d.Replaces), t.w.Replaced(d))
	l.add("its rivals", byID(d.RivalOf), text.Join(terse.Each(d.RivalOf, t.w.Plan), "and"))
	l.add("notice", d.Notice, span(d.Notice))
	l.add("who extends it", d.ExtendedBy, t.body(d.ExtendedBy))
	l.add("who verifies", d.VerifiedBy, t.body(d.VerifiedBy))
	violations := func(n int, within terms.Duration) string {
		return terse.Only(n > 0, counted(n, "violation")+terse.Only(within > 0, " within "+span(within)))
	}
	l.add("a party is excluded after", [2]any{d.ExcludesAfter, d.ExcludesWithin}, violations(d.ExcludesAfter, d.ExcludesWithin))
	l.add("it collapses after", [2]any{d.CollapsesAfter, d.CollapsesWithin}, violations(d.CollapsesAfter, d.CollapsesWithin))
	for i, step := range d.Steps {
		same := func(x terms.Step) bool { return x.ID == step.ID }
		if slices.IndexFunc(d.Steps, same) < i {
			continue // a further part of a joint duty
		}
		by := terse.Each(terse.Filter(d.Steps, same), func(x terms.Step) string { return x.By })
		length := func(m terms.Moment, term string, date func(terms.Instant) string) string {
			return cmp.Or(moment(m, date), terse.Only(term != "", "the length in "+t.w.Terms(filled(term))))
		}
		within, after := length(step.Within, step.WithinTerm, t.w.Until), length(step.After, step.AfterTerm, t.w.When)
		words := filled(terse.Only(step.Title != "", text.Quoted(step.Title)), "by "+t.amid(by...), terse.Only(within != "", "deadline "+within), terse.Only(after != "", "not before "+after),
			terse.Only(step.Every != 0, "every "+span(step.Every)), terse.Only(step.Requires != nil, "once "+t.conditions(step.Requires)), terse.Only(step.VerifiedBy != nil, "verified by "+t.body(step.VerifiedBy)))
		step.By = ""
		l.addAs("step "+step.ID, "the obligation "+terse.Only(step.Title == "", text.Quoted(step.ID))+terse.Only(step.Title != "",
			step.ID), [2]any{step, byID(by)}, strings.Join(words, ", "))
	}
}

func (t *Talks) procedureFacts(l *factList, p *terms.Procedure) {
	for i, x := range p.Stages {
		add := func(what string, value any, words string) {
			l.addAs(fmt.Sprint(i, what), terse.Only(len(p.Stages) > 1, fmt.Sprintf("stage %d, ", i+1))+what, value, words)
		}
		add("voters", byID(x.Members), t.amid(x.Members...))
		add("rule", x.Rule, t.w.Rule(x.Rule))
		add("time to vote", [2]any{x.Window, x.Closes}, cmp.Or(span(x.Window), terse.Only(x.Closes != 0, "until "+t.w.Until(x.Closes))))
		add("silence", x.Silence, terse.Only(x.Silence == terms.SilenceConsent, "counts as consent"))
		add("wait for all votes", x.Decides.WaitsForAll(), terse.Only(x.Decides.WaitsForAll(), "yes"))
		staysOpen := x.Decides == terms.FailsAtDeadline
		add("a lost vote stays open", staysOpen, terse.Only(staysOpen, "yes"))
	}
	l.add("who may propose", byID(p.Proposers), t.amid(p.Proposers...))
	l.add("who may amend", byID(p.Amenders), t.amid(p.Amenders...))
	l.add("who may end a vote", byID(p.Callers), t.amid(p.Callers...))
	l.add("whom it binds", byID(p.Binds), t.amid(p.Binds...))
	l.add("after an amendment", p.OnAmendment, string(p.OnAmendment))
}

func (t *Talks) partyFacts(l *factList, party *model.Party) {
	l.add("policy", party.Policy != nil, terse.Only(party.Policy != nil, "it votes according to its limits"))
	p := cmp.Or(party.Policy, &model.Policy{})
	l.add("vote when within its limits", p.Otherwise, terse.Only(p.Otherwise != model.AnswerConsent, string(p.Otherwise)))
	l.add("time to reply", p.RepliesIn, strings.Join(slices.Compact(filled(span(p.RepliesIn.Min), span(p.RepliesIn.Max))), " to "))
	l.add("bargaining", p.Bargains, terse.Only(p.Bargains, "it bargains"))
	l.add("program", p.Program, strings.Join(p.Program, " "))
	if c := p.Concession; c != nil {
		l.add("concessions", *c, fmt.Sprintf("exponent %g, %g initially", c.Exponent, c.Initial)+terse.Only(c.Over != 0,
			", over "+span(c.Over)))
	}
	l.add("pledges", p.Joins, strings.Join(terse.Each(p.Joins, func(j model.Join) string {
		return t.w.Terms([]string{j.Term}) + terse.Only(j.Value != nil, " "+t.value(j.Term, j.Value)) + " after " + counted(j.Others, "other") + terse.Only(j.Requires != nil, ", if "+t.conditions(j.Requires))
	}), "; "))
	unsure := filled(terse.Only(p.Unsure.WalkAway, "its walk-away"), terse.Only(len(p.Unsure.Scores) > 0, "its points for "+t.articles(p.Unsure.Scores...)))
	l.add("doubts", [2]any{p.Unsure.WalkAway, byID(p.Unsure.Scores)}, text.Join(unsure, "and"))
}

func span(d terms.Duration) string { return terse.Only(d != 0, wording.Span(d)) }

// moment writes a length or a date. A beginning and an end at one midnight are on different days.
func moment(m terms.Moment, date func(terms.Instant) string) string {
	if m.At != 0 {
		return date(m.At)
	}
	return span(m.After)
}

func (t *Talks) lifetime(l terms.Lifetime) string {
	switch {
	case l.While != nil:
		return "as long as " + t.w.Condition(*l.While)
	case l.Term != "":
		return "the length in " + t.w.Terms([]string{l.Term})
	}
	return terse.Only(l.For.At != 0, "until ") + moment(l.For, t.w.Until)
}

func (t *Talks) conditions(all []terms.Condition) string {
	return strings.Join(terse.Each(all, t.w.Condition), " and ")
}

func (t *Talks) body(b *terms.Body) string {
	if b == nil {
		return ""
	}
	return t.amid(b.Members...) + terse.Only(b.Rule.Kind != terms.RuleUnanimous, " (if "+t.w.Rule(b.Rule)+")") + terse.Only(b.Silence == terms.SilenceConsent, ", with silence as consent")
}

// links lists the links between articles that are new or gone.
func (c *comparison) links() {
	missingIn := func(t *Talks, link model.Requirement) bool {
		return !slices.ContainsFunc(t.s.Requirements, func(r model.Requirement) bool {
			return keyOfTests(r.If) == keyOfTests(link.If) && keyOfTests(r.Then) == keyOfTests(link.Then)
		})
	}
	for _, link := range c.now.s.Requirements {
		if missingIn(c.old, link) {
			c.add(Change{Kind: OfRules}, "A new constraint: "+c.now.link(link))
		}
	}
	for _, link := range c.old.s.Requirements {
		if missingIn(c.now, link) {
			c.add(Change{Kind: OfRules}, "This constraint was removed: "+c.old.link(link))
		}
	}
}
