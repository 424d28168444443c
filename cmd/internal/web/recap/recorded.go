package recap

import (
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
	clause := c.faultClause(p)
	isPolitical := clause == ""
	if isPolitical {
		clause = c.answersClause(p)
	}
	m.Opening, m.Why = outcomeClause(p, result), text.OneLine(clause)
	if isRejectedByVeto(p) {
		vetoed := "vetoed by " + c.Wording.Amid(p.VetoedBy)
		result += ": " + vetoed
		m.Why = text.OneLine(text.UpperFirst(vetoed) + "; the voting rule was not met. " + clause)
	} else if v.Outcome == terms.Vetoed && isPolitical {
		m.Why += " The voting rule was otherwise met."
	}
	m.Headline = text.OneLine(outcomeClause(p, result) + " " + clause)
	if v.Version > 0 && v.Outcome == terms.Open && p.Stalled && !p.Overdue { // the badge says only "open"
		m.Opening, m.Why = "", m.Headline
	}
	m.Harmless = text.OneLine(c.harmless(p))
	var reason []string
	for _, l := range append(c.lead(p), c.faultLead(p)...) {
		if rest := strings.TrimPrefix(l.Text, clause); rest != "" { // the headline has the clause
			reason = append(reason, rest)
		}
		if l.Kind != 0 {
			m.Tells = append(m.Tells, l.Kind)
		}
	}
	m.Reason = text.OneLine(strings.Join(append(reason, m.Harmless), " "))
	return m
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
		return c.who([]string{v.Proposer}, "withdrew the plan", "withdrew the plan")
	case isRejectedByVeto(p): // the outcome has named the vetoes
		if objectors := account.Who(p.Present().Answers, kind(account.Objected)); objectors != nil {
			return c.who(objectors, "objected", "objected") + c.otherSide(p)
		}
		return c.otherSide(p)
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
		return c.who(yes, "consented", "consented")
	}
	return text.UpperFirst(standing.AllOf(len(yes))) + " consented."
}

// otherSide names who consents to a failed text after refusing an earlier one.
func (c *Conference) otherSide(p *account.Plan) string {
	ids := p.OtherSide(c.Record)
	if ids == nil {
		return ""
	}
	const did = "had refused an earlier version"
	return " " + c.who(ids, did, did)
}

// refusal is one way to stand in the way of a plan, with its verb: said of one party and of several
// while the vote is open, and afterwards.
type refusal struct {
	is              func(account.Answer) bool
	one, many, past string
}

func kind(k account.Kind) func(account.Answer) bool {
	return func(a account.Answer) bool { return a.Is == k }
}

// refusals has groups of refusals. A headline tells the first group that has some.
var refusals = [][]refusal{{
	{kind(account.Vetoed), "vetoes", "veto", "vetoed"},
	{kind(account.Objected), "objects", "object", "objected"},
}, {
	{func(a account.Answer) bool { return a.Is == account.None && a.HeldBack != nil },
		"holds back its consent", "hold back their consent", "held back consent"},
	{func(a account.Answer) bool { return a.Is == account.None && a.Away == account.Left }, "has left the talks", "have left the talks", "left the talks"},
	{func(a account.Answer) bool { return a.Is == account.None && a.Away == account.Expelled }, "is expelled", "are expelled", "had been expelled"},
	{kind(account.Abstained), "", "", "abstained"},
	{kind(account.OnCondition), "", "", "consented on conditions that were not met"},
	{func(a account.Answer) bool {
		return !a.IsMove() && (a.Is != account.None || a.HeldBack == nil && a.Away == "")
	}, "", "", ""},
}}

// blockers names the parties that the rule needs, and that have not consented.
func (c *Conference) blockers(p *account.Plan) string {
	isNamed := func(a account.Answer) bool { // of an excused party, the sentence names the fault
		hasCause := a.Is == account.KeptOut || a.Attempt() != account.NoAttempt
		return p.IsBlockedBy(a.Capital) || hasCause && slices.Contains(p.Excused, a.Capital)
	}
	isOpen := p.View.Outcome == terms.Open
	for _, group := range refusals {
		var clauses []string
		for _, r := range group {
			ids := account.Who(p.Answers, func(a account.Answer) bool { return r.is(a) && (isNamed(a) || isOpen && a.Is == account.Vetoed) })
			switch {
			case ids == nil:
			case !isOpen && len(ids) <= mostInHeadline && p.Answer(ids[0]).Is == account.OnCondition:
				clauses = append(clauses, c.unmetConditions(p, ids)...)
			case !isOpen && r.past == "":
				clauses = append(clauses, c.unanswered(p, ids)...)
			case !isOpen:
				clauses = append(clauses, c.who(ids, r.past, r.past))
			case r.one != "":
				clauses = append(clauses, c.who(ids, r.one, r.many))
			}
		}
		if clauses != nil {
			return strings.Join(clauses, " ")
		}
	}
	asked := p.Present().Answers // earlier stages do not count towards this vote
	switch yes := len(account.Who(asked, kind(account.Consented))); {
	case !isOpen:
		return "The voting rule was not met."
	case !slices.ContainsFunc(p.Answers, func(a account.Answer) bool { return a.IsMove() || a.Fault != nil || a.Ended != nil }):
		return "No votes have been recorded yet."
	default:
		return fmt.Sprintf("%d of %d %s consented.", yes, len(asked), terse.Plural(yes, "has", "have"))
	}
}

// unmetConditions says on which condition each of some parties has consented.
func (c *Conference) unmetConditions(p *account.Plan, ids []string) (clauses []string) {
	for _, id := range ids {
		did := "consented on a condition that was not met"
		if e := p.Answer(id).Entry; e != nil && e.Move.If != nil {
			did = "consented only if " + c.Wording.Condition(*e.Move.If)
		}
		clauses = append(clauses, c.who([]string{id}, did, did))
	}
	return clauses
}

// unanswered says of parties without an answer which fault hindered them, what they tried, or that they tried nothing.
func (c *Conference) unanswered(p *account.Plan, ids []string) (clauses []string) {
	var hindrances []account.Hindrance
	var idle, outdated, attempts []string
	tried := map[string][]string{}
	for _, id := range ids {
		switch a := p.Answer(id); {
		case a.Is == account.KeptOut || a.Attempt() == account.AttemptLost:
			hindrances = append(hindrances, *a.Fault)
		case a.Attempt() == account.NoAttempt:
			idle = append(idle, id)
		case a.Attempt() == account.AttemptOtherText && c.Wording.Book.KnowsOnlyRecord(): // a later vote may be lost
			outdated = append(outdated, id)
		default:
			did := c.Wording.Did(*a)
			if a.Attempt() == account.AttemptOtherText { // that answer has not decided
				did += fmt.Sprint(", but did not vote on version ", p.View.Version)
			}
			if tried[did] = append(tried[did], id); len(tried[did]) == 1 {
				attempts = append(attempts, did)
			}
		}
	}
	if idle != nil && c.Wording.Book.KnowsOnlyRecord() {
		clauses = append(clauses, "No vote from "+c.few(idle)+" has been recorded.")
	} else if idle != nil && !p.NeededNoMoreAnswers() {
		clauses = append(clauses, c.who(idle, "did not vote", "did not vote"))
	}
	if outdated != nil {
		clauses = append(clauses, fmt.Sprintf("No vote from %s has been recorded for version %d.", c.few(outdated), p.View.Version))
	}
	for _, did := range attempts {
		clauses = append(clauses, c.who(tried[did], did, did))
	}
	if hindrances != nil {
		clauses = append(clauses, text.UpperFirst(c.Wording.Hindered(hindrances))+".")
	}
	if hindrances != nil && p.FailsEitherWay() {
		clauses = append(clauses, "The plan fails either way.")
	}
	return clauses
}

// mostInHeadline is how many parties a headline names. The rows below it name all.
const mostInHeadline = 3

// who writes "South objects." or "Four object."
func (c *Conference) who(ids []string, one, many string) string {
	if len(ids) > mostInHeadline {
		return text.UpperFirst(Number(len(ids))) + " " + many + "."
	}
	return c.Wording.Do(ids, one, many) + "."
}

// few names some parties inside a headline, or counts them.
func (c *Conference) few(ids []string) string {
	if len(ids) > mostInHeadline {
		return Number(len(ids)) + " parties"
	}
	return c.Wording.Amid(ids)
}

// lead returns the sentences below the headline: what became of the agreement, or why the plan has not passed.
func (c *Conference) lead(p *account.Plan) (all []wording.Line) {
	v, w := p.View, c.Wording
	if a := v.Agreement; a != nil {
		adopted := wording.Line{Text: "Adopted on " + w.When(v.DecidedAt) + "."}
		if c.faultClause(p) != "" && slices.ContainsFunc(p.Present().Answers, account.Answer.BySilence) { // else the headline says so
			adopted = wording.Line{Text: "Silence counted as consent on " + w.When(v.DecidedAt) + ".", Kind: wording.AboutSilence}
		}
		all = append(all, adopted, wording.Line{Text: w.Agreement(v)})
		for _, note := range w.ReplacementNotes(p.Replacements) {
			all = append(all, wording.Line{Text: note})
		}
		if a.Facts.Ending != nil && account.Successor(a) == "" {
			all = append(all, wording.Line{Text: w.EndedAfter(a), Kind: wording.AboutEnd})
		}
		return all
	}
	isRefused := func(a account.Answer) bool { return a.SaysNo() || a.HeldBack != nil || a.Is == account.OnCondition }
	silenceMatters := v.Outcome != terms.Open && !p.NeededNoMoreAnswers()
	if silenceMatters || slices.ContainsFunc(p.Answers, isRefused) {
		all = w.Refusals(p)
	}
	wait := w.WaitDespiteConsents(p)
	if v.Closes == 0 || p.Stalled || p.Overdue {
		return append(all, wait...)
	}
	if len(all) == 0 || w.Book.Awaited(p) != nil {
		all = append(all, wording.Line{Text: "The vote is open until " + w.Closing(v.Closes) + "."})
	}
	if w.Book.Awaited(p) != nil {
		all = append(all, wording.Line{Text: "Silence will then count as consent."})
	}
	return append(all, wait...)
}

// faultClause says in a headline what a fault did, if it has decided the outcome or may have.
func (c *Conference) faultClause(p *account.Plan) string {
	if p.Stalled && p.View.Outcome == terms.Open {
		failures := account.FailuresOf(p.Hindrances)
		if p.Cause == account.Fault {
			failures = p.Culprits
		}
		return text.UpperFirst(c.Wording.Failures(c.Wording.Book.Lasting(failures))) + " left the nodes unable to commit."
	}
	isSure := func(h account.Hindrance) bool { return h.Is != account.HeardLate }
	switch {
	case p.Cause == account.Fault:
	case !slices.ContainsFunc(p.Deciding, isSure):
		return ""
	case p.Faultless != nil, slices.ContainsFunc(p.Deciding, func(h account.Hindrance) bool { return !p.IsShown(&h) }):
		return "Perhaps " + c.Wording.Cause(p) + "."
	}
	return text.UpperFirst(c.Wording.Cause(p)) + "."
}

// faultLead returns the sentences on what faults did to a plan. They leave out what the
// headline says.
func (c *Conference) faultLead(p *account.Plan) (all []wording.Line) {
	w := c.Wording
	if p.Stalled {
		all = append(all, wording.Line{Text: "When the run ended, no more moves could be committed."})
	}
	for _, shift := range w.Shifts(p) {
		all = append(all, wording.Line{Text: shift})
	}
	switch {
	case p.FailsOtherwise():
		return append(all, wording.Line{Text: w.WithoutFaults(p)})
	case p.Cause == account.Fault || p.Cause == account.MaybeFault:
		var sentences []string
		if isInHeadline := len(p.Deciding) == 1 && !p.Stalled && c.faultClause(p) != ""; !isInHeadline {
			sentences = w.Hindrances(p)
		}
		without := w.WithoutFaults(p)
		if sentences == nil && p.Cause == account.MaybeFault && !w.Book.IsForParty() { // other sentences stand between the headline and this one
			without = "It is not known whether the fault changed the outcome."
		}
		return append(all, wording.Line{Text: strings.Join(append(sentences, without), " "), Kind: wording.AboutFault})
	}
	return all
}

// harmless says that the faults did not change the outcome, if a replay has shown that. Otherwise it returns "".
func (c *Conference) harmless(p *account.Plan) string {
	mayMatter := p.FailsOtherwise() || p.Cause == account.Fault || p.Cause == account.MaybeFault || account.HarmIsUnknown(p)
	switch struck := c.Wording.Book.Struck(); {
	case mayMatter || p.Faultless == nil:
	case c.Wording.Jointly(struck) != "": // they can cancel out, so nothing is known of each
		return "Together, the faults did not change the outcome."
	case p.Hindrances != nil || len(struck) > 0:
		return text.UpperFirst(c.Wording.Failures(struck)) + " did not change the outcome."
	}
	return ""
}
