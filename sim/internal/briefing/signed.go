package briefing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/internal/document"
	"github.com/parley-sim/parley/sim/internal/standing"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// foremost returns the adopted paper that an answer begins with: a signed one before a simulated
// one, and the latest in force before others.
func (t *Talks) foremost(adopted []*paper) *paper {
	rank := func(p *paper) int {
		n := map[terms.Status]int{terms.InForce: 2, terms.Awaiting: 1}[p.agreement().Status]
		if t.isSigned(p) {
			n += 3
		}
		return n
	}
	return slices.MaxFunc(adopted, func(p, q *paper) int {
		return cmp.Or(cmp.Compare(rank(p), rank(q)), cmp.Compare(p.view.DecidedAt, q.view.DecidedAt))
	})
}

// adopted answers for a paper that the run adopts, and tells how all agreements were kept.
func (a *asking) adopted(p *paper) {
	x, signed, kept := p.agreement(), a.isSigned(p), a.conduct()
	views := each(filter(a.papers, func(p *paper) bool { return p.view != nil }), func(p *paper) terms.PlanView { return *p.view })
	failed, troubles, subject := report.FailedRequirement(p.view, views), kept.troubles(), "This draft"
	if p.from != nil {
		subject = "This simulated text"
	} else if !a.tab && len(a.papers) > 1 {
		subject = text.UpperFirst(a.named(p))
	}
	switch {
	case !signed && failed != nil:
		a.Headline = subject + " would be adopted, but could not enter into force."
	case !signed && x.Status == terms.Collapsed:
		a.Headline = subject + " would be adopted, and later collapse."
	case !signed:
		a.Headline = subject + " would be adopted."
	case failed != nil:
		a.Headline = "Adopted, but it cannot enter into force."
	case standing.IsOver(x):
		a.Headline = "Their deal has " + string(x.Status) + "."
	case len(x.WaitsFor) > 0 || x.Status == terms.Awaiting && troubles != "":
		a.Headline = "Adopted, but not yet in force."
	case a.saidOnly && slices.ContainsFunc(a.standings(p), func(x standing.Standing) bool { return x.Is == standing.SilentConsent }):
		a.Headline = "No objection is recorded, and silence counts as consent."
	case troubles != "":
		a.Headline = "In force."
	default:
		a.Headline = "They have a deal."
	}
	a.Headline = strings.Join(filled(a.Headline, troubles), " ")
	if signed {
		a.signature(p)
	} else {
		a.simulation(p)
	}
	if failed != nil {
		a.say("It requires " + a.w.Plan(failed.ID) + ", which " + a.fate(a.current(failed.ID)) + ".")
	} else {
		a.say(a.duration(p))
	}
	a.say(only(signed, a.book.Refusers(a.standings(p))))
	a.say(a.exits()...)
	if n := count(kept.steps, func(x step) bool { return x.is == doneLate }); n > 0 {
		a.say(text.UpperFirst(standing.Number(n)) + only(kept.has(late), " more") + standing.Plural(n, " step was", " steps were") + " done late.")
	}
	a.Tables = a.conductTables(kept)
}

// signature says who adopted a paper.
func (a *asking) signature(p *paper) {
	var yes []string
	for id, position := range a.book.Positions(p.view) {
		if position == terms.Consent {
			yes = append(yes, id)
		}
	}
	on := only(a.hasDates(), " on "+a.w.Date(p.view.DecidedAt)) + ". "
	silent := filter(a.standings(p), func(x standing.Standing) bool { return x.Is == standing.SilentConsent })
	if len(yes) == 0 || len(yes) > mostColumns || len(silent) > 0 {
		a.Lead = append(a.Lead, Phrase{Text: p.title, bold: true}, Phrase{Text: " was adopted" + only(len(silent) > 0, " by silence") + on})
	} else {
		a.Lead = append(a.Lead, Phrase{Text: a.names(yes...) + " adopted "}, Phrase{Text: p.title, bold: true}, Phrase{Text: on})
	}
}

// simulation says on what a simulated adoption rests.
func (a *asking) simulation(p *paper) {
	all := each(a.standings(p), func(x standing.Standing) standing.Standing {
		if x.Is == standing.NotAsked { // the vote was won without it, but its limits are known
			return a.book.Expected(x.Party, p.text)
		}
		return x
	})
	against := filled(a.book.Refusers(all))
	for _, x := range all { // its author, or the script, consents whatever is assumed
		if limits := a.w.Limits([]string{x.Party}, x.Limits); (x.Is == standing.Own || x.Is == standing.Accepts) && !x.Computed && limits != "" {
			against = append(against, a.w.Do([]string{x.Party}, "has consented", "have consented")+", although "+limits+".")
		}
	}
	for _, link := range a.s.Requirements {
		if policy.AllHold(link.If, p.text) && !policy.AllHold(link.Then, p.text) {
			against = append(against, "It breaks a link: "+a.w.Limit(link.If)+" needs "+a.w.Limit(link.Then)+".")
		}
	}
	a.say(only(p.from != nil, "It is no forecast."), only(against == nil, "No known limit stands in the way."))
	a.say(append(against, a.unknown(p))...)
}

// duration says when an agreement begins or ends, or why it has ended. It can be "".
func (t *Talks) duration(p *paper) string {
	x, signed := p.agreement(), t.isSigned(p)
	switch {
	case !signed && x.Status == terms.Collapsed && x.Facts.Ending != nil:
		return "In the simulation: " + t.w.Ended(x.Facts.Ending)
	case !signed && len(x.WaitsFor) > 0:
		return "It would not be in force until " + t.w.Condition(terms.Condition{All: x.WaitsFor}) + "."
	case !signed:
		return ""
	case standing.IsOver(x) && x.Facts.Ending != nil:
		return t.w.Agreement(p.view) + " " + t.w.Ended(x.Facts.Ending)
	case x.Status == terms.InForce && x.Until == 0 && len(x.While) == 0:
		return "It has no last day."
	}
	return t.w.Agreement(p.view)
}

// exits says who has left an agreement that goes on, or has given notice.
func (t *Talks) exits() (all []string) {
	several := count(t.papers, func(p *paper) bool { return p.agreement() != nil }) > 1
	for _, p := range t.papers {
		if p.agreement() == nil || standing.IsOver(p.agreement()) {
			continue
		}
		of := only(several, " ("+t.named(p)+")")
		for _, x := range p.agreement().Leaving {
			all = append(all, t.names(x.Capital)+" gave notice, bound until "+t.w.Until(x.At)+of+".")
		}
		for _, x := range p.agreement().Out {
			if who := []string{x.Capital}; x.Reason == terms.ExitExcluded {
				all = append(all, t.w.Do(who, "was", "were")+" excluded"+of+".")
			} else {
				all = append(all, t.names(who...)+" quit"+of+".")
			}
		}
	}
	return all
}

// troubles counts what is wrong, for a headline: "Two steps are late, and one accusation is open."
func (c *conduct) troubles() string {
	var parts []string
	add := func(n int, noun, one, many string) {
		if n > 0 {
			parts = append(parts, counted(n, noun)+" "+standing.Plural(n, one, many))
		}
	}
	steps := func(is stepKind, keep func(step) bool) int {
		return count(c.steps, func(x step) bool { return x.is == is && keep(x) })
	}
	add(steps(late, func(x step) bool { return x.signed && !standing.IsOver(x.agreement()) }), "step", "is late", "are late")
	add(steps(late, func(x step) bool { return x.signed && standing.IsOver(x.agreement()) }), "step", "was left undone", "were left undone")
	add(steps(late, func(x step) bool { return !x.signed }), "step", "would be late", "would be late")
	add(steps(missed, func(x step) bool { return x.signed }), "recurring step", "was missed", "were missed")
	add(steps(missed, func(x step) bool { return !x.signed }), "recurring step", "would be missed", "would be missed")
	add(count(c.incidents, func(x incident) bool { return x.is == terms.ReportFound }), "violation", "is confirmed", "are confirmed")
	add(count(c.incidents, func(x incident) bool { return x.is == terms.ReportOpen }), "accusation", "is open", "are open")
	if last := len(parts) - 1; last > 0 {
		parts[last] = "and " + parts[last]
	}
	return only(parts != nil, text.UpperFirst(strings.Join(parts, ", "))+".")
}

// conductTables lists the late steps, and the accusations and violations.
func (t *Talks) conductTables(c *conduct) (all []Table) {
	lateSteps := Table{Title: "Late", Head: []string{"Step", "Who", "Was due", "Verifies"}, widths: []int{32, 17, 34, 17}}
	for _, x := range filter(c.steps, func(x step) bool { return x.is == late || x.is == missed || x.is == wasLate }) {
		due := Cell{Text: text.OneLine(t.w.StepDue(x.StepView)), Note: t.moved(x.StepView)}
		if x.is != late || x.Facts.Said != 0 || x.Facts.Uncounted || x.Exempt {
			due.Note = strings.Join(filled(only(x.is == wasLate, "It was late once"), t.stepState(x), due.Note), "; ")
		}
		lateSteps.Rows = append(lateSteps.Rows, Row{Title: x.title(), Note: t.under(x.paper), style: doc.Bold, Cells: []Cell{{Text: t.names(x.by...)}, due, {Text: t.verifiers(x.paper, x.ID)}}})
	}
	incidents := Table{Title: "Accusations and violations", Head: []string{"What", "By", "Against", "State"}, widths: []int{30, 16, 16, 38}}
	for _, x := range c.incidents {
		incidents.Rows = append(incidents.Rows, Row{Title: cmp.Or(only(x.what != "", text.Quoted(x.what)), "A report without words"), style: doc.Bold,
			Note: strings.Join(filled(text.OneLine(t.w.Date(x.at)), t.under(x.paper)), " · "), Cells: []Cell{{Text: t.names(x.by...)}, {Text: t.names(filled(x.against)...)}, t.incidentState(x)}})
	}
	return filter([]Table{lateSteps, incidents}, func(x Table) bool { return len(x.Rows) > 0 })
}

// incidentState words an incident. An accusation is never a fact.
func (t *Talks) incidentState(x incident) Cell {
	does := func(who []string, one, many string) string {
		return only(len(who) > 0, t.w.Do(t.alphabetical(who), one, many)+" it.")
	}
	notes := filled(only(x.denied, does([]string{x.against}, "denies", "deny")), does(x.confirmed, "confirms", "confirm"), does(x.disputed, "disputes", "dispute"))
	switch {
	case x.is == terms.ReportFound:
		return Cell{Text: "A confirmed violation.", Note: strings.Join(notes, " "), style: doc.No}
	case x.is == terms.ReportNotConfirmed:
		return Cell{Text: "An accusation that was not confirmed.", Note: strings.Join(notes, " ")}
	case x.unverified:
		notes = append(notes, "Nobody verifies it.")
	default:
		notes = append(notes, "It is not confirmed.")
	}
	return Cell{Text: "An accusation.", Note: strings.Join(notes, " "), style: doc.Ask}
}

// doneTable lists the steps that are done.
func (t *Talks) doneTable(c *conduct) Table {
	table := Table{Title: "Done", Head: []string{"Step", "Who", "When"}, widths: []int{36, 24, 40}}
	for _, x := range filter(c.steps, func(x step) bool { return x.is == done || x.is == doneLate }) {
		table.Rows = append(table.Rows, Row{Title: x.title(), Note: t.under(x.paper), Cells: []Cell{{Text: t.names(x.by...)}, {Text: text.UpperFirst(t.stepState(x)), Note: t.moved(x.StepView)}}})
	}
	return table
}

// under names the agreement of a row if there are several, and says if its adoption is simulated.
func (t *Talks) under(p *paper) string {
	if !t.isSigned(p) {
		return "if " + t.named(p) + " were adopted"
	}
	return only(count(t.papers, func(p *paper) bool { return p.agreement() != nil }) > 1, p.title)
}

// stepState writes the state of a step, without its moved deadline.
func (t *Talks) stepState(x step) string {
	view := *x.StepView
	view.Moved = 0
	return text.OneLine(t.w.StepState(&view, x.agreement()))
}

// moved writes the first deadline of a step, and who consented to the present one. It can be "".
func (t *Talks) moved(x *terms.StepView) string {
	first, by := t.w.Moved(x)
	return only(first != 0, text.OneLine("first "+t.w.Until(first)+"; moved by consent of "+t.amid(by...)))
}

func (t *Talks) verifiers(p *paper, step string) string {
	d := &p.plan.Draft
	own := d.Steps[slices.IndexFunc(d.Steps, func(x terms.Step) bool { return x.ID == step })].VerifiedBy
	return t.names(cmp.Or(own, d.VerifiedBy, &terms.Body{}).Members...)
}
