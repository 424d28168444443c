package report

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/text"
)

// stepTable returns the steps of an agreement as a table. The first row has the titles of the
// columns. If there are no steps, the table is empty.
func (w Words) stepTable(a *terms.Agreement) [][]string {
	if len(a.Steps) == 0 {
		return [][]string{}
	}
	rows := [][]string{{"Obligation", "By", "Due", "State"}}
	for i := range a.Steps {
		x := &a.Steps[i]
		title := cmp.Or(text.OneLine(x.Title), x.ID)
		if w.usesIDs() && x.Title != "" {
			title = x.ID + ": " + title
		}
		rows = append(rows, []string{title, w.Name(x.By), w.StepDue(x), w.StepState(x, a)})
	}
	return rows
}

// StepDue writes the deadline of a step. A step that waits keeps the date or the length of its text.
func (w Words) StepDue(x *terms.StepView) string {
	switch within := x.Facts.Within; {
	case x.Every != 0:
		return every(x.Every)
	case x.Due != 0:
		return w.until(x.Due)
	case within.At != 0:
		return w.until(within.At)
	case within.After != 0 && x.Is == terms.StepWaiting:
		return "within " + Span(within.After)
	}
	return "–"
}

// StepState writes the state of a step of an agreement: "done 4 March 2025, 22 hours late", or "late
// since 16 January 2025; said done 20 January 2025, disputed by Monitor".
func (w Words) StepState(x *terms.StepView, a *terms.Agreement) string {
	var state string
	if x.Every != 0 {
		state = w.periodsState(x, a)
	} else {
		state = w.onceState(x, a)
	}
	if x.Moved != 0 {
		state += "; deadline moved to " + w.until(x.Moved) + " " + w.byConsent(w.deadlines[duty{x.ID, x.By}].movedBy)
	}
	if x.Facts.Uncounted {
		state += only(x.Every != 0, "; the last period was missed") + "; not counted, because the agreement ended at the same time"
	}
	if end := a.Facts.Ending; x.Exempt && x.Is != terms.StepDone && (end == nil || !slices.Contains(end.With, x.By)) {
		state += "; the obligation can be completed without this capital"
	}
	return state
}

// onceState writes the state of a step that is owed once, or of the present period.
func (w Words) onceState(x *terms.StepView, a *terms.Agreement) string {
	if x.Is == terms.StepDone {
		return w.doneState(x)
	}
	over := a.Status == terms.Expired || a.Status == terms.Collapsed
	state, said := w.undoneState(x, a, over), max(x.Facts.Said, x.Claimed)
	if said == 0 || x.Every != 0 && x.Claimed == 0 && len(x.Objected) == 0 { // the second: it was said in an earlier period
		return state
	}
	state += "; reported as done " + w.Date(said)
	if len(x.Objected) > 0 {
		state += ", disputed by " + w.Amid(x.Objected)
	}
	if agree := without(x.Confirmed, []string{x.By}); len(agree) > 0 {
		state += "; " + w.do(agree, "agrees", "agree")
	}
	if silent := without(x.Facts.Verifiers, slices.Concat(x.Confirmed, x.Objected)); x.Claimed != 0 && len(silent) > 0 {
		state += "; no response recorded from " + w.Amid(silent)
	}
	return state
}

// doneState dates a step by when its capital said that it is done, not by when others confirmed it.
func (w Words) doneState(x *terms.StepView) string {
	done, state := x.Facts.Said, "done"
	if len(x.Confirmed) == 0 {
		done = x.Since
	}
	switch {
	case done == 0: // an older version of Parley has sent no facts
	case x.Due != 0 && done > x.Due:
		state += " " + w.Date(done) + ", " + roughly(w.Lateness(x.Due, done)) + " late"
	case x.Due != 0 && x.Since > x.Due:
		state += " " + w.Date(done) + ", on time"
	default:
		state += " " + w.Date(done)
	}
	if len(x.Confirmed) > 0 {
		if state += "; confirmed by " + w.listAmid(x.Confirmed); w.Date(x.Since) != w.Date(done) {
			state += " on " + w.Date(x.Since)
		}
	}
	if len(x.Objected) > 0 {
		state += "; disputed by " + w.Amid(x.Objected)
	}
	return state
}

func (w Words) undoneState(x *terms.StepView, a *terms.Agreement, over bool) string {
	switch {
	case x.Is == terms.StepLate:
		return "late since " + w.since(x.Since)
	case x.Facts.Uncounted && x.Every == 0:
		return "late since " + w.since(x.Due)
	case x.Is == terms.StepDue && over:
		return "still due when the agreement ended"
	case x.Is == terms.StepDue:
		return "due"
	case over:
		return "not due when the agreement ended"
	case x.From != 0:
		return "not due before " + w.since(x.From)
	case a.Status == terms.Awaiting && asksFor(a.WaitsFor, x.ID):
		return "to be done first"
	case len(x.WaitsFor) > 0:
		return "not due until " + w.Condition(terms.Condition{All: x.WaitsFor})
	case a.Status == terms.Awaiting:
		return "not due until the agreement is in force"
	case !slices.Contains(a.Bound, x.By):
		return "not due until " + w.DoAmid([]string{x.By}, "is", "are") + " bound"
	}
	return "not due yet"
}

// asksFor reports whether one of the conditions, or a part of one, asks that the step is done.
func asksFor(all []terms.Condition, step string) bool {
	return slices.ContainsFunc(all, func(c terms.Condition) bool {
		return !c.Not && (c.Step == step && c.Is == string(terms.StepDone) || asksFor(c.All, step) || asksFor(c.Any, step))
	})
}
