package wording

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/text"
)

// AboutProgram marks the line of an ending about a program that failed, which a cause says better.
const AboutProgram LineKind = 255

func (w Words) CannotBegin(x *account.Obstacle) string {
	return "This plan cannot enter into force because " + w.Plan(x.Plan) + " " + endIs(x.Is) + "."
}

// FailedRequirement returns a failed plan that must be adopted before the adopted plan v can enter
// into force. It returns nil if there is none.
func FailedRequirement(v *terms.PlanView, all []terms.PlanView) *terms.PlanView {
	if v.Agreement == nil {
		return nil
	}
	for _, c := range v.Agreement.WaitsFor {
		needs := !c.Not && (c.Is == string(terms.Adopted) || c.Is == string(terms.InForce))
		i := slices.IndexFunc(all, func(x terms.PlanView) bool { return x.ID == c.Plan })
		if needs && i >= 0 && all[i].Outcome != terms.Open && all[i].Outcome != terms.Adopted {
			return &all[i]
		}
	}
	return nil
}

// state describes the present state of a plan in one line. It returns the state in capital letters,
// the rest of the line, and the line's style.
func (w Words) state(v *terms.PlanView) (state, rest string, look text.Look) {
	a := v.Agreement
	switch {
	case v.Version == 0:
		return "NEVER PROPOSED", "", text.Plain
	case v.Outcome == terms.Open:
		if rest = w.InStage(v.Procedure, v.Stage); v.Closes != 0 {
			rest += " until " + w.Closing(v.Closes)
		}
		return "OPEN", rest, text.Bold
	case a == nil:
		return strings.ToUpper(string(v.Outcome)), " on " + w.Since(v.DecidedAt), OutcomeLooks[v.Outcome]
	}
	switch a.Status {
	case terms.Awaiting:
		var until []string
		if a.Starts != 0 {
			until = append(until, "until "+w.Since(a.Starts))
		}
		if len(a.WaitsFor) > 0 {
			until = append(until, "until "+w.Condition(terms.Condition{All: a.WaitsFor}))
		}
		return "WAITS", " " + strings.Join(until, " and "), text.Unsure
	case terms.InForce:
		return "IN FORCE", w.InForceWords(a.Until, a.While), text.Good
	case terms.Collapsed:
		return "COLLAPSED", " on " + w.Since(a.Until), text.Bad
	}
	if by := account.Successor(a); by != "" {
		return "REPLACED", " by " + w.Plan(by) + " on " + w.Since(a.Until), text.Plain
	}
	return strings.ToUpper(string(a.Status)), " on " + w.Since(a.Until), text.Unsure
}

// OwnState is like [Words.state], for a plan of the record that the Words have taken. It does not say that an
// agreement waits for what cannot come. Like [Words.Book], it is for Parley's own packages.
func (w Words) OwnState(v *terms.PlanView) (state, rest string, look text.Look) {
	return w.StateOf(&account.Plan{View: v, Obstacle: w.Book.Obstacle(v), Absence: w.Book.Absence(v)})
}

// StateOf is like recordedState, but does not say that an agreement waits for what cannot come.
func (w Words) StateOf(p *account.Plan) (state, rest string, look text.Look) {
	if p.Obstacle == nil {
		return w.RecordedState(p)
	}
	return "CANNOT START", " unless " + w.Condition(terms.Condition{All: p.View.Agreement.WaitsFor}), text.Bad
}

// RecordedState is like [Words.state], but does not call a vote open after its deadline. Scripts read its words.
func (w Words) RecordedState(p *account.Plan) (state, rest string, look text.Look) {
	v := p.View
	if v.Version == 0 {
		return strings.ToUpper(p.Absence.String()), "", text.Plain
	}
	if !p.Overdue {
		return w.state(v)
	}
	rest = w.InStage(v.Procedure, v.Stage) + ": the deadline (" + w.Closing(v.Closes) +
		") passed, but the nodes could not close the vote"
	return "UNDECIDED", rest, text.Unsure
}

// InForceWords writes how long an agreement is in force: until an instant (0 if there is none), and
// after that as long as one of the given conditions holds.
func (w Words) InForceWords(until terms.Instant, while []terms.Condition) string {
	var parts []string
	if until != 0 {
		parts = append(parts, "until "+w.Until(until))
	}
	if len(while) > 0 {
		parts = append(parts, "as long as "+w.Condition(terms.Condition{Any: while}))
	}
	if len(parts) == 0 {
		return ", with no end date"
	}
	return " " + strings.Join(parts, ", and after that ")
}

// isUnnamed reports whether a stage has only its number.
func isUnnamed(stage string) bool { return strings.Trim(stage, "0123456789") == "" }

// InStage writes the name of a stage for a sentence: " in the stage “drafting”". A stage without a
// name has only a number: " in stage 2", or "" if the procedure has no other stage.
func (w Words) InStage(procedure, stage string) string {
	if isUnnamed(stage) {
		if p := w.Charter.Procedure(procedure); p == nil || len(p.Stages) < 2 {
			return ""
		}
		return " in stage " + stage
	}
	return " in stage " + text.Quoted(stage)
}

// PassedStage names a stage after "passes".
func (w Words) PassedStage(stage string) string {
	if isUnnamed(stage) {
		return "stage " + stage
	}
	return "stage " + text.Quoted(stage)
}

// Stage names a stage at the beginning of a heading: "Stage “Council”". A stage without a name has
// its number, unless it is the only one.
func (w Words) Stage(procedure, stage string) string {
	switch {
	case !isUnnamed(stage):
		return "Stage " + text.Quoted(stage)
	case w.InStage(procedure, stage) == "":
		return "The vote"
	}
	return "Stage " + stage
}

// IsOver reports whether there is an agreement, and it has expired or collapsed.
func IsOver(a *terms.Agreement) bool {
	return a != nil && (a.Status == terms.Expired || a.Status == terms.Collapsed)
}

// whyNotAdopted names every capital that stands in the way of a plan, with all its reasons. It also
// says what the rule is, and that a deadline closed the vote. These two sentences can be "".
func (w Words) whyNotAdopted(p *account.Plan, failed []string) (why []Line, rule, deadline string) {
	v, prevented := p.View, slices.Concat(failed, terse.Each(p.Hindrances, func(h account.Hindrance) string { return h.Move.Capital }))
	answers, named := w.answersAgainst(p)
	named = append(named, w.Book.Awaited(p)...) // their consent is not missing: see silenceLines
	// A list of missing consents is whole, or it would blame only those that it names.
	listsOthers := len(answers) > 0 || len(Without(v.Tally.Absent, slices.Concat(named, p.With(account.KeptOut)))) > 0
	if p.Cause != account.Parties && !listsOthers {
		named = append(named, p.With(account.KeptOut)...) // the sentence about the fault has them
	}
	conditional := v.Conditional
	for _, r := range v.Because {
		if r.Facts != nil && v.Outcome != terms.Open {
			conditional = slices.Concat(conditional, r.Facts.Conditional)
		}
	}
	for _, c := range conditional {
		answers = append(answers, w.Do([]string{c.Capital}, "consents", "consent")+" only if "+w.Conditional(c)+".")
		named = append(named, c.Capital)
	}
	if v.Outcome != terms.Withdrawn && w.Omitted == nil {
		answers = append(answers, w.departures(p)...)
		isExplained := func(a account.Answer) bool {
			return isEndedByDeparture(a) && a.Attempt() == account.NoAttempt && a.Fault == nil
		}
		named = append(named, account.Who(p.Answers, isExplained)...)
	}
	blameless := slices.Concat(failed, p.Excused)
	var refusals, missing []string
	var closed []Line
	for _, r := range v.Because {
		f := cmp.Or(r.Facts, &terms.ReasonFacts{})
		if f.Rule != nil {
			rule = "The plan passes if " + w.Rule(RemainingRule(p, f.Rule)) + "."
		}
		switch {
		case r.Kind == terms.ReasonNoQuorum:
			if len(Without(r.Capitals, prevented)) > 0 { // else another line names the moves
				closed = append(closed, Line{Text: w.Reason(v.ID, &r), Machine: true, Kind: AboutWhy})
			}
		case r.Kind == terms.ReasonWindow:
			if f.Closed == terms.ClosedByCall { // a caller has a part in the outcome
				closed = append(closed, Line{Text: w.Reason(v.ID, &r), Kind: AboutWhy})
			} else {
				deadline = w.Reason(v.ID, &r)
			}
			missing = append(missing, w.missing(p, Without(f.Absent, named), blameless, ", either.")...)
		case r.Facts != nil && r.Kind == terms.ReasonMissing && !f.Abstained:
			missing = append(missing, w.missing(p, Without(r.Capitals, named), blameless, ".")...)
		case r.Facts != nil && r.Kind == terms.ReasonObjection:
			if r.Capitals = Without(r.Capitals, named); len(r.Capitals) > 0 {
				refusals = append(refusals, w.Reason(v.ID, &r))
			}
		default:
			refusals = append(refusals, w.Reason(v.ID, &r))
		}
	}
	return append(linesOf(AboutWhy, slices.Concat(refusals, answers, missing)...), closed...), rule, deadline
}

// Without returns the ids that are not among the others.
func Without(ids, others []string) []string {
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return slices.Contains(others, id) })
}

// Pledges returns one sentence for each pledge.
func (w Words) Pledges(all []terms.PledgeView) []string {
	lines := []string{}
	for _, v := range all {
		line := "Pledged by " + w.NameAmid(v.Capital) + ": " + w.Terms([]string{v.Term})
		if v.Value != nil && v.Value.Kind != terms.KindFlag {
			line += ", " + w.Value(v.Term, *v.Value)
		}
		if !v.Counts {
			line += " (does not currently count; condition: " + w.conditionOr(v.Condition, v.If) + ")"
		}
		lines = append(lines, line+".")
	}
	return lines
}

func OutcomeIs(o terms.Outcome) string {
	if o == terms.Lapsed {
		return "has LAPSED"
	}
	return "is " + strings.ToUpper(string(o))
}

// Wins reports whether a vote would pass if it closed with a tally. The ballot can be nil.
func Wins(ballot *terms.Ballot, t *terms.Tally) bool {
	return ballot != nil && ballot.Wins(positionsIn(ballot, t))
}

// positionsIn returns the position that a tally gives each voter.
func positionsIn(ballot *terms.Ballot, t *terms.Tally) []terms.Position {
	of := map[string]terms.Position{}
	for position, ids := range [...][]string{terms.Consent: t.Consent, terms.Object: t.Object, terms.Abstain: t.Abstain} {
		for _, id := range ids {
			of[id] = terms.Position(position)
		}
	}
	var all []terms.Position
	for _, voter := range ballot.Voters() {
		all = append(all, cmp.Or(of[voter.ID], terms.Absent))
	}
	return all
}
