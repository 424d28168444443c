package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/report/text"
)

// event writes what happened to a plan, a pledge or a capital.
func (t *Timeline) event(e *terms.Event) (text.Look, string) {
	look, line := t.planEvent(e)
	if line == "" {
		look, line = t.capitalEvent(e)
		t.topic = ""
	}
	return look, sentence(line)
}

// factsOf returns the facts of an event. They are empty if it comes from an older version of Parley.
func factsOf(e *terms.Event) terms.EventFacts { return *cmp.Or(e.Facts, &terms.EventFacts{}) }

// planEvent writes an event whose subject is its plan. It returns "" for other events.
func (t *Timeline) planEvent(e *terms.Event) (text.Look, string) {
	look, rest := text.Plain, ""
	switch e.Kind {
	case terms.EventStageOpened:
		rest = t.stageOpened(e)
	case terms.EventStagePassed:
		look, rest = text.Good, "passes "+passedStage(e)+closings[terms.Closing(e.Detail)]+t.bySilence(e)
	case terms.EventVersion:
		rest = fmt.Sprintf("is now at version %d", e.Version)
	case terms.EventDecided:
		t.adopted[e.Plan] = e.Detail == string(terms.Adopted)
		outcome := terms.Outcome(e.Detail)
		look, rest = outcomeLooks[outcome], outcomeIs(outcome)+t.vetoedAt(e)+t.bySilence(e)
	case terms.EventInForce:
		look, rest = text.Good, t.entersIntoForce(e)
	case terms.EventExtended:
		look, rest = text.Good, "is extended until "+t.until(e.Until)
	case terms.EventExpired:
		rest = "expires. " + t.endedOr(factsOf(e).Ending, e.Detail, t.extended[e.Plan])
	case terms.EventCollapsed:
		look, rest = text.Bad, "collapses. "+t.endedOr(factsOf(e).Ending, e.Detail, t.extended[e.Plan])
	default:
		return look, ""
	}
	return look, t.planAsSubject(e.Plan) + " " + rest
}

// passedStage names the stage that a plan passes.
func passedStage(e *terms.Event) string {
	if isUnnamed(e.Stage) {
		return "stage " + e.Stage
	}
	return "stage " + text.Quoted(e.Stage)
}

var closings = map[terms.Closing]string{terms.ClosedAllSpoken: ": all members have voted",
	terms.ClosedByCall:   ": a capital closed the vote",
	terms.ClosedByWindow: ": the deadline has passed"}

// capitalEvent writes an event that is about a capital, its moves or its steps.
func (t *Timeline) capitalEvent(e *terms.Event) (text.Look, string) {
	who, are := t.ListAll(e.Capitals), t.do(e.Capitals, "is", "are")
	switch e.Kind {
	case terms.EventVetoKept:
		return text.Plain, t.vetoOf(e) + " still applies"
	case terms.EventVetoCleared:
		return text.Plain, t.vetoOf(e) + " no longer applies"
	case terms.EventConditionMet:
		return text.Good, "The condition set by " + t.Amid(e.Capitals) + " is met: " + t.conditionalMove(e) + " counts"
	case terms.EventConditionLost:
		return text.Unsure, "The condition set by " + t.Amid(e.Capitals) +
			" is no longer met: " + t.conditionalMove(e) + " does not count"
	case terms.EventJoined:
		return text.Good, are + " bound by " + t.Plan(e.Plan) + " from now on"
	case terms.EventNotice:
		return text.Bad, are + " still bound by " + t.Plan(e.Plan) + " until " + t.until(e.Until)
	case terms.EventOut:
		return text.Bad, are + " no longer bound by " + t.Plan(e.Plan) + ": " + exits[t.are(e.Capitals)][e.Detail]
	case terms.EventAdmitted:
		return text.Good, are + " admitted to the talks"
	case terms.EventExpelled:
		return text.Bad, are + " expelled from the talks"
	case terms.EventRekeyed:
		return text.Plain, are + " now using a new signing key"
	case terms.EventStep:
		return text.Plain, t.stepEvent(e) + " (" + who + ")"
	case terms.EventDeadlineMoved:
		return text.Good, "The deadline for " + t.Step(e.Detail) + " (" + who +
			") is moved to " + t.until(e.Until) + " " + t.byConsent(t.delays[e.Detail].Consent)
	case terms.EventViolation:
		return text.Bad, t.violation(e)
	}
	return text.Plain, ""
}

func (t *Timeline) vetoOf(e *terms.Event) string {
	return text.Join(each(e.Capitals, t.Whose), "and") + " veto" + only(len(e.Terms) > 0, t.citing(e.Terms)+",")
}

// conditionalMove names the consent or the pledge whose condition is met, or no longer holds.
func (t *Timeline) conditionalMove(e *terms.Event) string {
	switch its := t.its(e.Capitals); {
	case len(e.Terms) > 0:
		return its + " pledge of " + t.Terms(e.Terms)
	default:
		return its + " consent to " + t.Plan(e.Plan)
	}
}

func (t *Timeline) entersIntoForce(e *terms.Event) string {
	var while []terms.Condition
	if d := t.plans[e.Plan]; d != nil {
		for _, l := range d.Lifetimes() {
			if l.While != nil {
				while = append(while, *l.While)
			}
		}
	}
	return "enters into force" + t.inForceWords(e.Until, while)
}

// violation writes that a violation counts, and how many the agreement bears.
func (w Words) violation(e *terms.Event) string {
	line, accused := "A violation of "+w.Plan(e.Plan), strings.Join(e.Capitals, "") // one or, in edition 1, none
	if f := factsOf(e); f.Every != 0 {
		line = w.do(e.Capitals, "misses", "miss") + " a recurring deadline for " + w.Step(f.Step) +
			". Each missed deadline counts as a violation"
	} else if accuser := f.Accuser; accuser != "" {
		line = w.accuses(accuser, accused) + ". The plan has no verifiers, so the violation counts without confirmation"
	} else if accused != "" {
		line += " by " + w.nameAmid(accused) + " is on record"
	} else {
		line += " is on record"
	}
	if d := w.plans[e.Plan]; d != nil && d.CollapsesAfter > 0 {
		limit := text.Count(d.CollapsesAfter, "violation")
		if d.CollapsesWithin > 0 {
			limit += " within " + d.CollapsesWithin.Words()
		}
		line += " (the agreement collapses after " + limit + ")"
	} else if d != nil && d.ExcludesAfter > 0 {
		within := only(d.ExcludesWithin > 0, " within "+d.ExcludesWithin.Words())
		line += fmt.Sprintf(" (a capital is excluded after %s%s)", text.Count(d.ExcludesAfter, "violation"), within)
	}
	return line
}

// stageOpened writes who is asked in a stage, until when, and by which rule. It writes the rule
// only the first time.
func (t *Timeline) stageOpened(e *terms.Event) string {
	procedure, until := "", ""
	if d := t.plans[e.Plan]; d != nil {
		procedure = d.Procedure
	}
	switch {
	case e.Until == 0:
	case e.Until == e.Time: // the rules close it at once
		until = ", with no time left to vote"
	default:
		until = ", until " + t.Closing(e.Until)
	}
	stage, ballot := t.stage(procedure, e.Stage), t.ballot(t.charter.Procedure(procedure), e.Stage, t.textOf(e.Plan))
	line := "is put to " + t.listAmid(e.Capitals) + stage + until
	silence := t.silenceWillCount(procedure, e)
	if ballot == nil {
		return line + silence
	}
	r := ballot.Rule()
	key := strings.Join(append([]string{e.Plan, e.Stage, t.Rule(r)}, e.Capitals...), "\x00")
	needsAll := r.Kind == terms.RuleUnanimous || r.Kind == terms.RuleConsentOf && len(without(e.Capitals, r.Capitals)) == 0
	switch known := t.explained[key]; {
	case known:
	case needsAll && silence == "":
		line += ". " + [...]string{"Nobody", "This capital", "Both", "All"}[min(len(e.Capitals), 3)] + " must consent"
	default:
		line += ". It passes if " + t.Rule(r)
	}
	t.explained[key] = true
	return line + silence
}

// StageRule writes the rule by which a stage decides on a text. If a term of the text is reserved
// to a capital, this capital must consent in one of the stages, and the rule of that stage also
// names this capital. StageRule returns "" if the procedure has no stage with this name.
func (w Words) StageRule(p *terms.Procedure, stage string, settings []terms.Setting) string {
	if ballot := w.ballot(p, stage, settings); ballot != nil {
		return w.Rule(ballot.Rule())
	}
	return ""
}

// ballot returns how a stage decides on a text, or nil if the procedure has no such stage.
func (w Words) ballot(p *terms.Procedure, stage string, settings []terms.Setting) *terms.Ballot {
	if p == nil {
		return nil
	}
	i := slices.IndexFunc(p.Stages, func(s terms.Stage) bool { return s.Name == stage })
	if i < 0 {
		return nil
	}
	ballot, _ := w.charter.StageBallot(p, i, settings) // no error: the conference has used this rule
	return ballot
}

// outcomeLooks has the style in which each outcome of a plan is written.
var outcomeLooks = map[terms.Outcome]text.Look{terms.Adopted: text.Good, terms.Vetoed: text.Bad, terms.Rejected: text.Bad,
	terms.Lapsed: text.Unsure, terms.Withdrawn: text.Unsure}

// faultWords has the words for each kind of fault. Some kinds, such as FaultHeal, end other faults.
var faultWords = map[scenarios.FaultKind]string{
	scenarios.FaultCut:       "Links cut",
	scenarios.FaultIsolate:   "Nodes isolated",
	scenarios.FaultPartition: "Network partition",
	scenarios.FaultSlow:      "Links slowed",
	scenarios.FaultDrop:      "Links dropping messages",
	scenarios.FaultHold:      "Links stalled",
	scenarios.FaultRelease:   "Stalled links released",
	scenarios.FaultHeal:      "Links healed",
	scenarios.FaultCrash:     "Nodes crashed",
	scenarios.FaultRestart:   "Nodes restarted",
	scenarios.FaultWipe:      "Disks lost",
	scenarios.FaultChair:     "New Raft leader",
	scenarios.FaultTimeout:   "Election timeout",
}

// fault writes a fault of machines or lines: "Lines cut: Kyiv - Moscow". If only the messages from
// Kyiv to Moscow are concerned, it writes "from Kyiv to Moscow".
func (w Words) fault(f *scenarios.Fault) string {
	return faultWords[f.Kind] + ": " + w.targets(f) + only(f.Leader != "", ". "+w.Name(f.Leader)+" was the leader") + "."
}

// targets writes what a fault strikes, and how hard.
func (w Words) targets(f *scenarios.Fault) string {
	var what, senders []string
	receivers := map[string][]string{}
	for i, l := range f.Links {
		switch back := slices.Index(f.Links, scenarios.Link{From: l.To, To: l.From}); {
		case back > i:
			what = append(what, w.Name(l.From)+" - "+w.Name(l.To))
		case back < 0:
			if receivers[l.From] == nil {
				senders = append(senders, l.From)
			}
			receivers[l.From] = append(receivers[l.From], l.To)
		}
	}
	for _, from := range senders {
		what = append(what, "from "+w.Name(from)+" to "+w.ListAll(receivers[from]))
	}
	for _, side := range f.Sides {
		if len(side) > maxNames {
			what = append(what, w.List(side))
		} else {
			what = append(what, strings.Join(w.names(side), ", "))
		}
	}
	if len(f.Capitals) > 0 {
		what = append(what, w.List(f.Capitals))
	}
	s := cmp.Or(strings.Join(what, " | "), "everything")
	switch {
	case f.LosesEntries:
		s += ", only for log entries"
	case f.By != 0:
		s += " by " + f.By.String()
	case f.Rate != 0:
		s += fmt.Sprintf(" (%.3g%%)", f.Rate*100)
	}
	return s
}

// follows reports whether an event of the same instant belongs below the one before it. If two
// capitals miss the same deadline, neither is a detail of the other.
func follows(e, before *terms.Event) bool {
	switch e.Kind {
	case terms.EventStep:
		return factsOf(e).Is != terms.StepLate && (before.Plan == e.Plan || before.Plan == "")
	case terms.EventViolation, terms.EventOut:
		return before.Kind != e.Kind
	case terms.EventStagePassed, terms.EventDecided, terms.EventExpired:
		return before.Plan == e.Plan
	}
	return true
}

// deadlines returns a step for each deadline that caused events. A reader who follows the nodes gets it
// at the time at which they recorded it, so that time runs forward.
func (t *Timeline) deadlines(events []terms.Event, recorded terms.Instant) []Step {
	var steps []Step
	for len(events) > 0 {
		due, at := events[0].Time, events[0].Time
		if due < t.reached && !t.noMachines {
			at = recorded
		}
		t.topic = ""
		n := 1
		for n < len(events) && events[n].Time == events[0].Time && follows(&events[n], &events[n-1]) {
			n++
		}
		if lines := t.events(events[:n]); len(lines) > 0 {
			if due < at {
				late := "This event is backdated to " + t.When(due) +
					", when it was due. The nodes could not commit it until now."
				lines = append(lines, Line{Text: late, Machine: true})
			}
			steps = append(steps, Step{At: at, Due: due, Look: lines[0].Look, Text: lines[0].Text, Lines: lines[1:]})
		}
		events = events[n:]
	}
	return steps
}

// lasting leaves out that a veto still applies, if the same move goes on to end it.
func lasting(events []terms.Event) []terms.Event {
	for i, kept := range events {
		ends := func(e terms.Event) bool {
			return e.Kind == terms.EventVetoCleared && e.Plan == kept.Plan && slices.Equal(e.Capitals, kept.Capitals)
		}
		if kept.Kind == terms.EventVetoKept && slices.ContainsFunc(events[i:], ends) {
			return slices.Concat(events[:i], lasting(events[i+1:]))
		}
	}
	return events
}

// events describes events, with their tallies and reasons. It leaves out what another line says.
func (t *Timeline) events(events []terms.Event) []Line {
	var lines []Line
	events = t.foldSteps(lasting(events))
	for i := range events {
		e := &events[i]
		isDecidedNext := i+1 < len(events) && events[i+1].Kind == terms.EventDecided && events[i+1].Plan == e.Plan
		if e.Kind == terms.EventStagePassed && isDecidedNext {
			continue // the next line says that the plan is adopted, and has the same tally
		}
		var line Line
		line.Look, line.Text = t.event(e)
		if lines = append(lines, line); e.Tally != nil {
			lines = append(lines, details(AboutTally, t.Tally(t.book.Closed(e).Answers))...)
		}
		for _, reason := range e.Reasons {
			if reason.Kind != terms.ReasonWon && !t.explainedAtEnd(e) { // the tally shows that the rule is met
				lines = append(lines, Line{Text: t.Reason(e.Plan, &reason), Detail: true})
			}
		}
		t.takeEvent(e)
	}
	return lines
}

// closesByLastNo reports whether a vote passes on the last answer, which is a no. That no would read as the cause.
func (t *Timeline) closesByLastNo(m *terms.Move, events []terms.Event) bool {
	isNo := m.Verb == terms.VerbObject || m.Verb == terms.VerbVeto
	if !isNo || len(events) == 0 {
		return false
	}
	e := &events[0]
	if e.Kind != terms.EventStagePassed || e.Plan != m.Plan || e.Tally == nil {
		return false
	}
	answers := t.book.Closed(e).Answers
	return len(account.Who(answers, account.Answer.IsMove)) == len(answers)
}

// explainedAtEnd reports whether the end of the report says who took which position in a vote.
func (t *Timeline) explainedAtEnd(e *terms.Event) bool {
	return e.Kind == terms.EventDecided && slices.ContainsFunc(t.ending, func(p terms.PlanView) bool { return p.ID == e.Plan && p.DecidedAt == e.Time && p.Version == e.Version })
}

// The sentences about duties of several, periods, and requests for more time.

// duty is one capital's part of a step.
type duty struct{ step, capital string }

// streak says how the last periods of a duty went.
type streak struct {
	missed int  // how many were missed in a row, up to now
	ended  int  // how many had been missed in a row when the step last changed
	done   bool // the present period is done
}

// foldSteps shortens the events of one instant. What happens to several parts of a duty becomes one
// event. Of periods that are missed in a row, only the first is left, since the end of the report
// counts them. Only a verbose timeline says that a period begins after one that was done.
func (t *Timeline) foldSteps(events []terms.Event) []terms.Event {
	var kept []terms.Event
	for i, e := range events {
		f := factsOf(&e)
		if f.Step == "" {
			kept = append(kept, e)
			continue
		}
		skip := i > 0 && events[i-1].Kind == terms.EventDeadlineMoved && f.Is == terms.StepDue && events[i-1].Detail == f.Step
		if key := (duty{f.Step, e.Capitals[0]}); f.Every != 0 {
			was := t.streaks[key]
			if e.Kind == terms.EventViolation {
				t.streaks[key], skip = streak{missed: was.missed + 1}, was.missed > 0
			} else {
				t.streaks[key], skip = streak{ended: was.missed, done: f.Is == terms.StepDone}, !t.verbose && was.done && f.Is == terms.StepDue
			}
		}
		last := len(kept) - 1
		switch {
		case skip:
		case last >= 0 && kept[last].Kind == e.Kind && kept[last].Until == e.Until && factsOf(&kept[last]) == f && (e.Kind != terms.EventViolation || f.Every != 0):
			kept[last].Capitals = slices.Concat(kept[last].Capitals, e.Capitals)
		default:
			kept = append(kept, e)
		}
	}
	return kept
}

// stepEvent writes the new status of a step.
func (t *Timeline) stepEvent(e *terms.Event) string {
	f := e.Facts
	if f == nil {
		return e.Detail + only(e.Until != 0, " by "+t.until(e.Until))
	}
	line := t.Step(f.Step) + " is " + string(f.Is)
	switch missed := t.streaks[duty{f.Step, e.Capitals[0]}].ended; {
	case missed > 1 && len(e.Capitals) == 1:
		return line + fmt.Sprintf(", after %d missed deadlines in a row", missed)
	case f.Every != 0 && e.Until != 0:
		return line + " " + every(f.Every) + ", next by " + t.until(e.Until)
	case f.Every != 0 && f.Is == terms.StepDone:
		return line + " for this period"
	case e.Until != 0:
		return line + " by " + t.until(e.Until)
	}
	return line
}

// every writes how often a step is owed: "every week", "every 10 days".
func every(d terms.Duration) string {
	if unit := map[terms.Duration]string{terms.Day: "day", terms.Week: "week", terms.Months(1): "month", terms.Months(12): "year"}[d]; unit != "" {
		return "every " + unit
	}
	return "every " + Span(d)
}

// periodsState counts the periods of a step, and says how the present one stands.
func (w Words) periodsState(x *terms.StepView, a *terms.Agreement) string {
	var parts []string
	if x.Kept+x.Missed+x.Unanswered > 0 {
		parts = append(parts, "done in "+text.Count(x.Kept, "period")+only(x.Missed > 0, fmt.Sprintf(", missed in %d", x.Missed))+
			only(x.Unanswered > 0, fmt.Sprintf(", reported as done but not confirmed in %d", x.Unanswered)))
	}
	switch over := a.Status == terms.Expired || a.Status == terms.Collapsed; {
	case over && len(parts) > 0:
	case x.Is == terms.StepWaiting || over:
		parts = append(parts, w.onceState(x, a))
	default:
		parts = append(parts, "in the period ending "+w.until(x.Due)+": "+w.onceState(x, a))
	}
	return strings.Join(parts, "; ")
}

// missedPeriods returns when the missed periods of each duty ended.
func missedPeriods(a *terms.Agreement) map[duty][]terms.Instant {
	missed := map[duty][]terms.Instant{}
	for _, x := range a.Violations {
		if key := (duty{x.Step, x.By}); x.Facts.Every != 0 {
			missed[key] = append(missed[key], x.At)
		}
	}
	return missed
}

func isRequested(x *terms.Extension) bool { return len(x.Tally.Consent) > 0 }

// againstExtension names those who have said no after the adoption, while nobody asks for an extension.
func (w Words) againstExtension(a *terms.Agreement) []string {
	x := a.Extension
	if x == nil || isRequested(x) || len(x.Tally.Object) == 0 {
		return nil
	}
	return []string{w.do(x.Tally.Object, "is", "are") + " against an extension."}
}

// requests returns sentences about the open requests to extend an agreement, or to move a deadline.
func (w Words) requests(a *terms.Agreement) (lines []string) {
	longer := func(m terms.Moment, to string) string {
		if m.At != 0 {
			return " " + to + " " + w.until(m.At)
		}
		return only(m.After != 0, " by "+Span(m.After))
	}
	if x := a.Extension; x != nil && isRequested(x) {
		votes := strings.Join(w.Tally(w.book.Extension(&x.Tally)), "; ")
		if slices.ContainsFunc(x.Ends, func(e terms.NamedEnd) bool { return e.For != x.For }) {
			ends := each(x.Ends, func(e terms.NamedEnd) string { return w.Name(e.Capital) + longer(e.For, "until") })
			lines = append(lines, "Votes on an extension: "+votes+
				". Longest extension each capital accepts: "+strings.Join(ends, "; ")+".")
		} else {
			lines = append(lines, "Votes on an extension"+longer(x.For, "until")+": "+votes+".")
		}
	}
	for _, d := range a.Delays {
		if len(d.Consent) > 0 {
			lines = append(lines, w.do(d.Consent, "wants", "want")+
				" to move the deadline for "+w.Step(d.Step)+longer(d.For, "to")+". The request has not been approved.")
		}
	}
	return lines
}
