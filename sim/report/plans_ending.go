package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/explain/account"
	"github.com/parley-sim/parley/sim/report/text"
)

// PlanEnding is the state of a plan in words, at the end of a run or in a running conference.
type PlanEnding struct {
	ID    string
	Title string     // the title of the plan, or its id: see [Words.Title]
	Look  text.Look  // the style of Text
	State string     // "IN FORCE until 7 April 2025, 21:05"
	Text  string     // "The truce: IN FORCE until 7 April 2025, 21:05."
	Lines []Line     // since when and why it has this state, who is bound, and who has which position
	Steps [][]string // the steps of its agreement as a table, whose first row is the head; empty if there are none

	// DecidedBy says whether the plan ends otherwise without the faults of its run.
	DecidedBy Decider

	told *account.Plan
}

// Decider says what has decided how a plan ends. The values are those of the JSON key "decided_by".
type Decider string

// The deciders.
const (
	DecidedByParties    = Decider(account.Parties)    // no fault decided
	DecidedByFault      = Decider(account.Fault)      // without its faults, the same run ends otherwise
	DecidedMaybeByFault = Decider(account.MaybeFault) // a fault hindered a party, and no run can show its answer
	DecidedByUnknown    = Decider(account.Unknown)    // nothing shows how the plan ends without faults
)

// Plans describes the plans of a run at its end.
func Plans(run *Run) []PlanEnding {
	run = run.complete()
	return run.shown(endings(run, run.known()))
}

// shown returns copies of endings, with the marks and notes that the reader of the run gets.
func (run *Run) shown(endings []PlanEnding) []PlanEnding {
	all, w := slices.Clone(endings), run.words()
	for i := range all {
		all[i].Lines = slices.Clone(all[i].Lines)
		for _, note := range w.constraintNotes(run, all[i].told.View) {
			all[i].Lines = append(all[i].Lines, Line{Text: note})
		}
	}
	for _, p := range all {
		for i := range p.Lines {
			p.Lines[i].Machine = p.Lines[i].Machine && !run.NoMachines
			if p.Lines[i].Kind == aboutProgram {
				p.Lines[i].Kind = 0
			}
		}
	}
	return all
}

// aboutProgram marks the line of an ending about a program that failed, which a cause says better.
const aboutProgram LineKind = 255

// endings is like [Plans], but always marks the technical lines.
func endings(run *Run, known *account.Run) []PlanEnding {
	all, w := []PlanEnding{}, run.words().atEnd(run.Report, known)
	for i, v := range run.Report.Plans {
		shown := run.Report.Plans[:i]
		if run.Verbose {
			shown = nil
		}
		failed := run.failedPrograms(&v)
		p := w.ending(w.book.Plan(&v), failed, shown)
		if len(failed) > 0 {
			line := "The run ended early because the program playing " + w.Amid(failed) +
				" failed. This is a technical failure, not a political decision."
			p.Lines = slices.Insert(p.Lines, 0, Line{Text: line, Machine: true, Kind: aboutProgram})
		}
		all = append(all, p)
	}
	return all
}

// failedPrograms returns the capitals whose programs ended the run while a plan was open.
func (run *Run) failedPrograms(v *terms.PlanView) (ids []string) {
	for _, x := range run.Report.Programs {
		if x.Fault != "" && v.Outcome == terms.Open {
			ids = append(ids, x.Capital)
		}
	}
	return ids
}

func (w Words) cannotBegin(x *account.Obstacle) string {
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

// State describes the present state of a plan in one line. It returns the state in capital letters,
// the rest of the line, and the line's style.
func (w Words) State(v *terms.PlanView) (state, rest string, look text.Look) {
	a := v.Agreement
	switch {
	case v.Version == 0:
		return "NEVER PROPOSED", "", text.Plain
	case v.Outcome == terms.Open:
		if rest = w.stage(v.Procedure, v.Stage); v.Closes != 0 {
			rest += " until " + w.Closing(v.Closes)
		}
		return "OPEN", rest, text.Bold
	case a == nil:
		return strings.ToUpper(string(v.Outcome)), " on " + w.since(v.DecidedAt), outcomeLooks[v.Outcome]
	}
	switch a.Status {
	case terms.Awaiting:
		var until []string
		if a.Starts != 0 {
			until = append(until, "until "+w.since(a.Starts))
		}
		if len(a.WaitsFor) > 0 {
			until = append(until, "until "+w.Condition(terms.Condition{All: a.WaitsFor}))
		}
		return "WAITS", " " + strings.Join(until, " and "), text.Unsure
	case terms.InForce:
		return "IN FORCE", w.inForceWords(a.Until, a.While), text.Good
	case terms.Collapsed:
		return "COLLAPSED", " on " + w.since(a.Until), text.Bad
	}
	if by := account.Successor(a); by != "" {
		return "REPLACED", " by " + w.Plan(by) + " on " + w.since(a.Until), text.Plain
	}
	return strings.ToUpper(string(a.Status)), " on " + w.since(a.Until), text.Unsure
}

// OwnState is like [Words.State], for a plan of the record that the Words have taken. It does not say that an
// agreement waits for what cannot come. Like [Words.Book], it is for Parley's own packages.
func (w Words) OwnState(v *terms.PlanView) (state, rest string, look text.Look) {
	return w.stateOf(&account.Plan{View: v, Obstacle: w.book.Obstacle(v), Absence: w.book.Absence(v)})
}

// stateOf is like recordedState, but does not say that an agreement waits for what cannot come.
func (w Words) stateOf(p *account.Plan) (state, rest string, look text.Look) {
	if p.Obstacle == nil {
		return w.recordedState(p)
	}
	return "CANNOT START", " unless " + w.Condition(terms.Condition{All: p.View.Agreement.WaitsFor}), text.Bad
}

// recordedState is like [Words.State], but does not call a vote open after its deadline. Scripts read its words.
func (w Words) recordedState(p *account.Plan) (state, rest string, look text.Look) {
	v := p.View
	if v.Version == 0 {
		return strings.ToUpper(p.Absence.String()), "", text.Plain
	}
	if !p.Overdue {
		return w.State(v)
	}
	rest = w.stage(v.Procedure, v.Stage) + ": the deadline (" + w.Closing(v.Closes) +
		") passed, but the nodes could not close the vote"
	return "UNDECIDED", rest, text.Unsure
}

// inForceWords writes how long an agreement is in force: until an instant (0 if there is none), and
// after that as long as one of the given conditions holds.
func (w Words) inForceWords(until terms.Instant, while []terms.Condition) string {
	var parts []string
	if until != 0 {
		parts = append(parts, "until "+w.until(until))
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

// stage writes the name of a stage for a sentence: " in the stage “drafting”". A stage without a
// name has only a number: " in stage 2", or "" if the procedure has no other stage.
func (w Words) stage(procedure, stage string) string {
	if isUnnamed(stage) {
		if p := w.charter.Procedure(procedure); p == nil || len(p.Stages) < 2 {
			return ""
		}
		return " in stage " + stage
	}
	return " in stage " + text.Quoted(stage)
}

// Stage names a stage at the beginning of a heading: "Stage “Council”". A stage without a name has
// its number, unless it is the only one.
func (w Words) Stage(procedure, stage string) string {
	switch {
	case !isUnnamed(stage):
		return "Stage " + text.Quoted(stage)
	case w.stage(procedure, stage) == "":
		return "The vote"
	}
	return "Stage " + stage
}

// Ending describes the present state of a plan, and the reasons for it.
func (w Words) Ending(v *terms.PlanView) PlanEnding { return w.ending(w.book.Plan(v), nil, nil) }

// ending words the account of a plan. It does not blame the capitals whose programs have failed. The
// reader has seen the texts of the plans in shown.
func (w Words) ending(told *account.Plan, failed []string, shown []terms.PlanView) PlanEnding {
	v := told.View
	state, rest, look := w.stateOf(told)
	p := PlanEnding{ID: v.ID, Title: w.Title(v.ID), Look: look, State: state + rest, Lines: []Line{}, Steps: [][]string{}, told: told}
	p.DecidedBy = Decider(told.Cause)
	p.Text = p.Title + ": " + only(isOver(v.Agreement), "ADOPTED, then ") + p.State + w.VetoedBy(told) + "."
	switch {
	case v.Version == 0:
	case v.Agreement != nil:
		p.Lines, p.Steps = slices.Concat(w.aboutAgreement(told), w.textLines(v, shown)), w.stepTable(v.Agreement)
	default:
		counted := slices.DeleteFunc(slices.Clone(told.Present().Answers), func(a account.Answer) bool { return !a.IsMove() && slices.Contains(failed, a.Capital) })
		p.Lines = slices.Concat(p.Lines, w.whyNotAdopted(told, failed), w.silenceLines(told), w.waitLines(told, failed),
			details(AboutTally, w.Tally(counted)), w.textLines(v, shown))
	}
	switch fault := (Line{Text: w.technical(told), Machine: true, Kind: AboutFault}); {
	case fault.Text == "":
	case told.Cause == account.Fault:
		p.Lines = slices.Insert(p.Lines, 0, fault)
	default:
		p.Lines = append(p.Lines, fault)
	}
	return p
}

// isOver reports whether there is an agreement, and it has expired or collapsed.
func isOver(a *terms.Agreement) bool {
	return a != nil && (a.Status == terms.Expired || a.Status == terms.Collapsed)
}

// whyNotAdopted names every capital that stands in the way of a plan, with all its reasons. Then it
// says what the rule is, and how the vote closed.
func (w Words) whyNotAdopted(p *account.Plan, failed []string) []Line {
	v, prevented := p.View, slices.Concat(failed, each(p.Hindrances, func(h account.Hindrance) string { return h.Move.Capital }))
	answers, named := w.answersAgainst(p)
	named = append(named, w.book.Awaited(p)...) // their consent is not missing: see silenceLines
	// A list of missing consents is whole, or it would blame only those that it names.
	listsOthers := len(answers) > 0 || len(without(v.Tally.Absent, slices.Concat(named, p.With(account.KeptOut)))) > 0
	if !w.inRows || p.Cause != account.Parties && !listsOthers {
		named = append(named, p.With(account.KeptOut)...) // the sentence about the fault has them
	}
	conditional := v.Conditional
	for _, r := range v.Because {
		if r.Facts != nil && v.Outcome != terms.Open {
			conditional = slices.Concat(conditional, r.Facts.Conditional)
		}
	}
	for _, c := range conditional {
		answers = append(answers, w.do([]string{c.Capital}, "consents", "consent")+" only if "+w.Conditional(c)+".")
		named = append(named, c.Capital)
	}
	if v.Outcome != terms.Withdrawn && w.omitted == nil {
		answers = append(answers, w.departures(p)...)
		isExplained := func(a account.Answer) bool {
			return isEndedBy(a, terms.VerbLeave) && a.Attempt() == account.NoAttempt && a.Fault == nil
		}
		named = append(named, account.Who(p.Answers, isExplained)...)
	}
	var refusals, missing []string
	var rule, closed []Line
	for _, r := range v.Because {
		f := cmp.Or(r.Facts, &terms.ReasonFacts{})
		if f.Rule != nil {
			rule = []Line{{Text: "The plan passes if " + w.Rule(remainingRule(p, f.Rule)) + ".", Kind: AboutRule}}
		}
		switch {
		case r.Kind == terms.ReasonNoQuorum:
			if len(without(r.Capitals, prevented)) > 0 { // else another line names the moves
				closed = append(closed, Line{Text: w.Reason(v.ID, &r), Machine: true})
			}
		case r.Kind == terms.ReasonWindow:
			if !w.inRows { // a row says how the vote closed
				closed = append(closed, Line{Text: w.Reason(v.ID, &r), Kind: AboutRefusal})
			}
			missing = append(missing, w.missing(p, without(f.Absent, named), failed, ", either.")...)
		case r.Facts != nil && r.Kind == terms.ReasonMissing && !f.Abstained:
			missing = append(missing, w.missing(p, without(r.Capitals, named), failed, ".")...)
		case r.Facts != nil && r.Kind == terms.ReasonObjection:
			if r.Capitals = without(r.Capitals, named); len(r.Capitals) > 0 {
				refusals = append(refusals, w.Reason(v.ID, &r))
			}
		default:
			refusals = append(refusals, w.Reason(v.ID, &r))
		}
	}
	var lines []Line
	for _, s := range slices.Concat(refusals, answers, missing) {
		lines = append(lines, Line{Text: s, Kind: AboutRefusal})
	}
	return slices.Concat(lines, rule, closed)
}

// Refusals returns the sentences that say why a plan has not passed or, if these are many, its rule.
// Like [Words.Book], it is for Parley's own packages.
func (w Words) Refusals(p *account.Plan) []Line {
	const most = 3
	byKind := map[LineKind][]Line{}
	for _, l := range w.whyNotAdopted(p, nil) {
		byKind[l.Kind] = append(byKind[l.Kind], l)
	}
	if len(byKind[AboutRefusal]) > most {
		return byKind[AboutRule]
	}
	return byKind[AboutRefusal]
}

// without returns the ids that are not among the others.
func without(ids, others []string) []string {
	return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return slices.Contains(others, id) })
}

// Pledges returns one sentence for each pledge.
func (w Words) Pledges(all []terms.PledgeView) []string {
	lines := []string{}
	for _, v := range all {
		line := "Pledged by " + w.nameAmid(v.Capital) + ": " + w.Terms([]string{v.Term})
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
