package recap

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Words returns the Words of the conference, which have taken its moves so far.
func (c *Conference) Words() wording.Words { return c.Wording }

// Recorded words the account of a plan, as the page of a run shows it: the outcome first, then a
// fault that decided it. Unlike [Conference.Moment], it tells only the record, and supposes nothing.
func (c *Conference) Recorded(v *terms.PlanView) Moment {
	ending := c.Wording.EndingOf(c.Wording.Book.Plan(v), wording.Circumstances{})
	return c.RecordedAs(v, &ending)
}

// RecordedAs is [Conference.Recorded] for a caller that has the ending of the plan.
func (c *Conference) RecordedAs(v *terms.PlanView, e *wording.PlanEnding) Moment {
	p := c.Wording.Book.Plan(v)
	m := Moment{Time: c.Date(c.Time), At: int64(c.Time.Sub(c.Scenario.Start)), Plan: v.ID, Title: c.Wording.NamingRounds().Title(v.ID), Parties: []Party{}, Text: []Row{}}
	if v.Version > 0 {
		m.Text = c.rows(v)
	}
	for _, a := range p.Answers {
		m.Parties = append(m.Parties, c.card(p, a))
	}
	result := c.Wording.ShortResult(p)
	m.Badge, m.BadgeSymbol = strings.ToUpper(result), signOf(v)
	clause := cmp.Or(e.Faults.Short, c.answersClause(p))
	m.Opening, m.Why = outcomeClause(p, result), text.OneLine(clause)
	if isRejectedByVeto(p) {
		vetoed := "vetoed by " + c.Wording.Amid(p.VetoedBy)
		result += ": " + vetoed
		m.Why = text.OneLine(text.UpperFirst(vetoed) + "; the voting rule was not met. " + clause)
	} else if v.Outcome == terms.Vetoed && e.Faults.Short == "" {
		m.Why += " The voting rule was otherwise met."
	}
	m.Headline = text.OneLine(outcomeClause(p, result) + " " + clause)
	if v.Version > 0 && v.Outcome == terms.Open && p.Stalled && !p.Overdue { // the badge says only "open"
		m.Opening, m.Why = "", m.Headline
	}
	m.Harmless = text.OneLine(e.Faults.Harmless)
	faults := e.Faults.Sentences()
	if e.Faults.Changed != "" { // the headline has the cause in short, so the long form goes to the details
		long := 1 + len(e.Faults.Lines)
		m.Rest = terse.Each(faults[:long], func(s string) wording.Line { return wording.Line{Text: s, Machine: true} })
		faults = faults[long:]
	}
	lead := slices.Concat(c.lead(e), faults)
	untold := terse.Each(lead, func(s string) string { return terse.Only(!strings.Contains(clause, s), strings.TrimPrefix(s, clause)) })
	m.Reason = text.OneLine(strings.Join(untold, " "))
	isUntold := func(l wording.Line) bool { return l.Kind != wording.AboutFault && !slices.Contains(lead, l.Text) }
	m.Rest = append(m.Rest, terse.Filter(e.Lines, isUntold)...)
	return m
}

// lead returns the sentences below the headline: what became of the agreement, or why the plan has not passed.
func (c *Conference) lead(e *wording.PlanEnding) (all []string) {
	p, v, w := e.Told, e.Told.View, c.Wording
	if v.Agreement != nil {
		return slices.Concat([]string{"Adopted on " + w.When(v.DecidedAt) + ".", w.Agreement(v)}, e.Why, w.ReplacementNotes(p.Replacements))
	}
	isRefused := func(a account.Answer) bool { return a.SaysNo() || a.HeldBack != nil || a.Is == account.OnCondition }
	if v.Outcome != terms.Open || slices.ContainsFunc(p.Answers, isRefused) {
		all = slices.Clone(e.ShortWhy)
	}
	hasDeadline := v.Outcome == terms.Open && v.Closes != 0 && !p.Stalled && !p.Overdue
	if hasDeadline && (len(all) == 0 || w.Book.Awaited(p) != nil) {
		all = append(all, "The vote is open until "+w.Closing(v.Closes)+".")
	}
	if hasDeadline && w.Book.Awaited(p) != nil {
		all = append(all, "Silence will then count as consent.")
	}
	if p.Stalled {
		all = append(all, "When the run ended, no more moves could be committed.")
	}
	return append(all, wording.TextsOf(w.WaitDespiteConsents(p))...)
}

func isRejectedByVeto(p *account.Plan) bool {
	return p.View.Outcome == terms.Rejected && p.VetoedBy != nil
}

// signOf gives a tick only to a plan that has come into force.
func signOf(v *terms.PlanView) Symbol {
	switch a := v.Agreement; {
	case v.Version == 0, v.Outcome == terms.Open, a != nil && a.Status == terms.Awaiting:
		return Open
	case a == nil, a.Status == terms.Collapsed, a.Since == 0:
		return No
	}
	return Yes
}

// outcomeClause returns the beginning of a headline. It is "" while the vote goes on.
func outcomeClause(p *account.Plan, result string) string {
	switch v, a := p.View, p.View.Agreement; {
	case v.Version == 0:
	case v.Outcome == terms.Open && p.Stalled, p.Overdue:
		return "Undecided."
	case v.Outcome == terms.Open && p.Closed:
		return "Still open."
	case v.Outcome == terms.Open:
		return ""
	case a != nil && account.StatusOf(a) == string(terms.Expired) && !p.FaultCameLater(): // what follows explains the vote
		return "Adopted."
	}
	return text.UpperFirst(result) + "."
}

// answersClause says whose answers have made the outcome, or stand in its way.
func (c *Conference) answersClause(p *account.Plan) string {
	v, yes := p.View, p.With(account.Consented)
	switch {
	case v.Version == 0 || v.Agreement != nil && v.Agreement.Status == terms.Collapsed:
		return ""
	case v.LostTo() != "":
		return "Its rival " + c.Wording.Plan(v.LostTo()) + " was adopted."
	case v.Outcome == terms.Withdrawn:
		return c.who([]string{v.Proposer}, "withdrew the plan")
	case isRejectedByVeto(p): // the outcome has named the vetoes
		objectors := account.Who(p.Present().Answers, kind(account.Objected))
		return terse.Only(objectors != nil, c.who(objectors, "objected")) + c.otherSide(p)
	case v.Outcome != terms.Adopted:
		if count, needsAll := c.Wording.TooFew(p); count != "" && !needsAll { // no single party has stopped it
			return count + " " + c.blockers(p) + c.otherSide(p)
		}
		return c.blockers(p) + c.otherSide(p)
	case lateSteps(v.Agreement) != "" && !IsOver(v.Agreement):
		return lateSteps(v.Agreement)
	case slices.ContainsFunc(p.Answers, account.Answer.BySilence):
		return "Silence counted as consent."
	case len(yes) < len(p.Answers):
		return fmt.Sprintf("%d of %d consented.", len(yes), len(p.Answers))
	case len(yes) == 1:
		return c.who(yes, "consented")
	}
	return text.UpperFirst(standing.AllOf(len(yes))) + " consented."
}

func kind(k account.Kind) func(account.Answer) bool {
	return func(a account.Answer) bool { return a.Is == k }
}

// mostInHeadline is how many parties a headline names. The rows below it name all.
const mostInHeadline = 3

// otherSide names who consents to a failed text after refusing an earlier one, so that a headline is fair to both sides.
func (c *Conference) otherSide(p *account.Plan) string {
	ids := p.OtherSide(c.Record)
	return terse.Only(ids != nil, " "+c.who(ids, "had opposed an earlier version"))
}

// blockers names the parties that the rule needs, and that have not consented.
func (c *Conference) blockers(p *account.Plan) string {
	asked := p.Present().Answers // earlier stages do not count towards this vote
	clauses, yes := c.Wording.MainBlockers(p, c.who), len(account.Who(asked, kind(account.Consented)))
	switch {
	case len(clauses) > 0:
		return strings.Join(clauses, " ")
	case p.View.Outcome != terms.Open && p.FailsEitherWay(): // only the votes that a fault kept out are missing
		return "The plan fails with or without the faults."
	case p.View.Outcome != terms.Open:
		return "The voting rule was not met."
	case !slices.ContainsFunc(p.Answers, func(a account.Answer) bool { return a.IsMove() || a.Fault != nil || a.Ended != nil }):
		return "No votes have been recorded yet."
	}
	return fmt.Sprintf("%d of %d %s consented.", yes, len(asked), terse.Plural(yes, "has", "have"))
}

// who writes "South objected." or "Four objected."
func (c *Conference) who(ids []string, did string) string {
	if len(ids) > mostInHeadline {
		return text.UpperFirst(Number(len(ids))) + " " + did + "."
	}
	return c.Wording.Do(ids, did, did) + "."
}
