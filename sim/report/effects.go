package report

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/account"
)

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
