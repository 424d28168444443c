package wording

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// The sentences about duties of several, periods, and requests for more time.

// Duty is one capital's part of a step.
type Duty struct{ step, capital string }

// Streak says how the last periods of a duty went.
type Streak struct {
	missed int  // how many were missed in a row, up to now
	ended  int  // how many had been missed in a row when the step last changed
	done   bool // the present period is done
}

// FoldSteps shortens the events of one instant. What happens to several parts of a duty becomes one
// event. Of periods that are missed in a row, only the first is left, since the end of the report
// counts them. Only a verbose timeline says that a period begins after one that was done.
func (t *Timeline) FoldSteps(events []terms.Event) []terms.Event {
	var kept []terms.Event
	for i, e := range events {
		f := FactsOf(&e)
		if f.Step == "" {
			kept = append(kept, e)
			continue
		}
		skip := i > 0 && events[i-1].Kind == terms.EventDeadlineMoved && f.Is == terms.StepDue && events[i-1].Detail == f.Step
		if key := (Duty{f.Step, e.Capitals[0]}); f.Every != 0 {
			was := t.Streaks[key]
			if e.Kind == terms.EventViolation {
				t.Streaks[key], skip = Streak{missed: was.missed + 1}, was.missed > 0
			} else {
				t.Streaks[key], skip = Streak{ended: was.missed, done: f.Is == terms.StepDone}, !t.Verbose && was.done && f.Is == terms.StepDue
			}
		}
		last := len(kept) - 1
		switch {
		case skip:
		case last >= 0 && kept[last].Kind == e.Kind && kept[last].Until == e.Until && FactsOf(&kept[last]) == f && (e.Kind != terms.EventViolation || f.Every != 0):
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
		return e.Detail + terse.Only(e.Until != 0, " by "+t.Until(e.Until))
	}
	line := t.Step(f.Step) + " is " + string(f.Is)
	switch missed := t.Streaks[Duty{f.Step, e.Capitals[0]}].ended; {
	case missed > 1 && len(e.Capitals) == 1:
		return line + fmt.Sprintf(", after %d missed deadlines in a row", missed)
	case f.Every != 0 && e.Until != 0:
		return line + " " + every(f.Every) + ", next by " + t.Until(e.Until)
	case f.Every != 0 && f.Is == terms.StepDone:
		return line + " for this period"
	case e.Until != 0:
		return line + " by " + t.Until(e.Until)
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
		parts = append(parts, "done in "+text.Count(x.Kept, "period")+terse.Only(x.Missed > 0, fmt.Sprintf(", missed in %d", x.Missed))+
			terse.Only(x.Unanswered > 0, fmt.Sprintf(", reported as done but not confirmed in %d", x.Unanswered)))
	}
	switch over := a.Status == terms.Expired || a.Status == terms.Collapsed; {
	case over && len(parts) > 0:
	case x.Is == terms.StepWaiting || over:
		parts = append(parts, w.onceState(x, a))
	default:
		parts = append(parts, "in the period ending "+w.Until(x.Due)+": "+w.onceState(x, a))
	}
	return strings.Join(parts, "; ")
}

// missedPeriods returns when the missed periods of each duty ended.
func missedPeriods(a *terms.Agreement) map[Duty][]terms.Instant {
	missed := map[Duty][]terms.Instant{}
	for _, x := range a.Violations {
		if key := (Duty{x.Step, x.By}); x.Facts.Every != 0 {
			missed[key] = append(missed[key], x.At)
		}
	}
	return missed
}

func isRequested(x *terms.Extension) bool { return len(x.Tally.Consent) > 0 }

// AgainstExtension names those who have said no after the adoption, while nobody asks for an extension.
func (w Words) AgainstExtension(a *terms.Agreement) []string {
	x := a.Extension
	if x == nil || isRequested(x) || len(x.Tally.Object) == 0 {
		return nil
	}
	return []string{w.Do(x.Tally.Object, "is", "are") + " against an extension."}
}
