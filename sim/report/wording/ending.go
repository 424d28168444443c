package wording

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

// This file has the one account of how a plan has ended. The terminal, the pages and why all print it.

// PlanEnding is the state of a plan in words, at the end of a run or in a running conference.
type PlanEnding struct {
	ID    string
	Title string     // the title of the plan, or its id: see [Words.Title]
	Look  text.Look  // the style of Text
	State string     // "IN FORCE until 7 April 2025, 21:05"
	Text  string     // "The truce: IN FORCE until 7 April 2025, 21:05."
	Lines []Line     // the parts below and the terms, in one list, for a reader who gets no labels
	Steps [][]string // the steps of its agreement as a table, whose first row is the head; empty if there are none

	// DecidedBy says whether the plan ends otherwise without the faults of its run.
	DecidedBy Decider

	// These parts are for Parley's own packages. Most are the lines of a report that have the same label.
	Result     string
	Why        []string
	ShortWhy   []string // Why or, if that is long, who is in the way and the rule
	Veto       []string
	Open       []string
	Unmet      []string // the requests whose vote or agreement ended first
	Binds      string
	Adoption   string   // when it was adopted, and with whose consent
	Votes      []string // the other answers to an adopted plan; all answers to another
	Violations []string
	Faults     Faults

	Told *account.Plan `json:"-"`
}

// Decider says what has decided how a plan ends. The values are those of the JSON key "decided_by".
type Decider string

// Circumstances are what an ending needs to know beyond the account of its plan. All can be nil.
type Circumstances struct {
	Failed []string         // the capitals whose programs have failed, which get no blame
	Shown  []terms.PlanView // the plans whose texts the reader has seen
	Record []terms.Entry    // if the reader may know who had opposed an earlier version
}

// Ending describes the present state of a plan, and the reasons for it.
func (w Words) Ending(v *terms.PlanView) PlanEnding {
	return w.EndingOf(w.Book.Plan(v), Circumstances{})
}

// EndingOf words the account of a plan.
func (w Words) EndingOf(p *account.Plan, c Circumstances) PlanEnding {
	v := p.View
	state, rest, look := w.StateOf(p)
	e := PlanEnding{ID: v.ID, Title: w.Title(v.ID), Look: look, State: state + rest, Lines: []Line{}, Steps: [][]string{}, Told: p}
	e.DecidedBy, e.Faults = Decider(p.Cause), w.faultsOf(p)
	e.Text = e.Title + ": " + terse.Only(IsOver(v.Agreement), "ADOPTED, then ") + e.State + w.VetoedBy(p) + "."
	name := w.Plan(v.ID) + terse.Only(v.Version > 0, fmt.Sprint(" v", v.Version))
	name += terse.Only(w.UsesIDs() && v.Title != "" && !IsNameOf(v.ID, v.Title), " "+text.Quoted(v.Title))
	verb, _ := VerbBefore(p)
	e.Result = name + verb + e.State + w.VetoedBy(p)
	e.Open, e.Unmet = w.PlanRequests(p)
	switch {
	case v.Version == 0:
	case v.Agreement != nil:
		w.addAgreement(&e)
		e.Lines = append(e.Lines, w.textLines(v, c.Shown)...)
	default:
		w.addVote(&e, c)
		e.Lines = append(e.Lines, w.textLines(v, c.Shown)...)
	}
	switch fault := (Line{Text: e.Faults.paragraph(p), Machine: true, Kind: AboutFault}); {
	case fault.Text == "":
	case p.Cause == account.Fault:
		e.Lines = slices.Insert(e.Lines, 0, fault)
	default:
		e.Lines = append(e.Lines, fault)
	}
	return e
}

// VerbBefore returns what stands between a plan and its state, and the same for several plans.
func VerbBefore(p *account.Plan) (one, several string) {
	switch v := p.View; {
	case p.Obstacle != nil:
		return " is ADOPTED, but ", " are ADOPTED, but "
	case p.Absence == account.ProposalRefused:
		return ": ", ": "
	case v.Version == 0:
		return " was ", " were "
	case IsOver(v.Agreement):
		return " was ADOPTED, and ", " were ADOPTED, and "
	case v.Agreement != nil && v.Agreement.Status == terms.Awaiting:
		return " is ADOPTED, and ", " are ADOPTED, and each "
	case v.Outcome == terms.Lapsed:
		return " ", " "
	case account.IsFailure(v.Outcome):
		return " was ", " were "
	}
	return " is ", " are "
}

// mostReasons is how many sentences of Why a short answer gives.
const mostReasons = 4

// addVote completes the ending of a plan that is not adopted.
func (w Words) addVote(e *PlanEnding, c Circumstances) {
	p, v := e.Told, e.Told.View
	why, rule, deadline := w.whyNotAdopted(p, c.Failed)
	why = append(why, linesOf(AboutWhy, w.SilenceLines(p)...)...)
	if others := p.OtherSide(c.Record); others != nil {
		why = append(why, Line{Text: w.ListAll(others) + " had opposed an earlier version.", Kind: AboutWhy})
	}
	count, _ := w.TooFew(p)
	isOnlyCount := count != "" && len(why) == 0 && w.Shortfalls(v) == ""
	why = append(linesOf(AboutWhy, count), why...)
	e.Why, e.ShortWhy = TextsOf(why), TextsOf(why)
	if yes, needed := w.ConsentsLacking(v); isOnlyCount && needed > 0 {
		e.Result += fmt.Sprintf(", with %d of the %s needed", yes, text.Count(needed, "consent"))
		e.Why = nil
	}
	if len(why) > mostReasons {
		e.ShortWhy = Without(slices.Concat([]string{count}, w.Blockers(p), []string{rule}), []string{""})
	}
	hasFailed := func(a account.Answer) bool { return !a.IsMove() && slices.Contains(c.Failed, a.Capital) }
	e.Votes = w.tally(slices.DeleteFunc(slices.Clone(p.Present().Answers), hasFailed))
	e.Open = append(TextsOf(w.WaitLines(p, c.Failed)), e.Open...)
	e.Lines = slices.Concat(why, linesOf(AboutRule, rule), linesOf(0, deadline), linesOf(0, e.Unmet...), linesOf(AboutWait, e.Open...),
		Details(AboutTally, e.Votes))
}

// addAgreement completes the ending of an adopted plan.
func (w Words) addAgreement(e *PlanEnding) {
	p, v, a := e.Told, e.Told.View, e.Told.View.Agreement
	e.Why = slices.Concat(w.SilenceLines(p), w.whyAdopted(p), w.ExtensionLines(p))
	if p.Obstacle != nil {
		e.Why = append(e.Why, w.CannotBegin(p.Obstacle))
	}
	if IsOver(a) && (a.Facts.Ending == nil || a.Facts.Ending.Cause != terms.EndedAsAgreed || w.Verbose) {
		e.Why = append(e.Why, w.EndedOr(a.Facts.Ending, a.Because, a.Extensions > 0))
	}
	if a.Facts.FirstDay != 0 {
		e.Why = append(e.Why, w.FirstDay(v))
	}
	e.ShortWhy, e.Veto, e.Binds = e.Why, w.VetoLines(p), w.Binds(p)
	e.Adoption, e.Votes, e.Violations, e.Steps = w.adoption(p), w.otherVotes(p), w.violations(a), w.StepTable(a)
	binds := "It binds "
	if IsOver(a) {
		binds = "It bound "
	}
	rest := slices.Concat([]string{binds + e.Binds + "."}, w.ReplacementNotes(p.Replacements), e.Votes, e.Unmet)
	if a.Status == terms.InForce {
		rest = slices.Concat(rest, w.AgainstExtension(a), e.Open)
	}
	e.Lines = slices.Concat(linesOf(0, e.Adoption), linesOf(AboutWhy, e.Why...), linesOf(AboutVeto, e.Veto...),
		linesOf(0, append(rest, e.Violations...)...))
}

// linesOf returns a line for each sentence that is not empty.
func linesOf(kind LineKind, sentences ...string) []Line {
	return terse.Each(Without(sentences, []string{""}), func(s string) Line { return Line{Text: s, Kind: kind} })
}

// Binds names whom an agreement binds, who has left it, and who was asked and is not bound.
func (w Words) Binds(p *account.Plan) string {
	a := p.View.Agreement
	bound := w.FewNames(a.Bound)
	if !w.InRows {
		bound = w.Whoever(a.Bound)
	}
	parts := []string{cmp.Or(bound, terse.Only(len(a.Out) == 0, "nobody"))}
	others := Without(terse.Each(p.Answers, func(x account.Answer) string { return x.Capital }), a.Bound)
	for _, x := range a.Out {
		who := []string{x.Capital}
		parts = append(parts, w.Name(x.Capital)+" until "+w.Since(x.At)+": "+Exits[w.Are(who)][x.Reason])
		others = Without(others, who)
	}
	for _, x := range a.Leaving {
		parts = append(parts, terse.Only(!IsOver(a), w.Name(x.Capital)+" only until "+w.Until(x.At)))
	}
	if len(others) > 0 && !w.NamesOthers(a.Bound) && w.InRows { // elsewhere, the votes follow
		parts = append(parts, "not "+strings.Join(w.Names(others), ", "))
	}
	return strings.Join(Without(parts, []string{""}), "; ")
}
