package briefing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/standing"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// stepState is how far a step has come. The table of steps is in this order.
type stepState int

const (
	late stepState = iota
	missed
	notDone
	notDoneUndated
	saidDone
	recurring
	done
)

// stepCells has the words for each state.
var stepCells = [...]Cell{
	late:           {Text: "Late", style: doc.No},
	missed:         {Text: "Missed in some periods", style: doc.No},
	notDone:        {Text: "Not done", style: doc.Bold},
	notDoneUndated: {Text: "Not done, no date", style: doc.Bold},
	saidDone:       {Text: "Said to be done, not confirmed", style: doc.Ask},
	recurring:      {Text: "Recurring", style: doc.Bold},
	done:           {Text: "Done", style: doc.Yes},
}

func (d *duty) is() stepState {
	switch x := d.state; {
	case x.Every != 0 && (x.Missed > 0 || x.Facts.Uncounted):
		return missed
	case x.Every != 0:
		return recurring
	case x.Is == terms.StepDone:
		return done
	case x.Facts.Said != 0 || x.Claimed != 0:
		return saidDone
	case x.Is == terms.StepLate || x.Facts.Uncounted:
		return late
	case !d.hasDate():
		return notDoneUndated
	}
	return notDone
}

// duties returns the steps of the agreement, by state and then by date. It is nil without one.
func (a *account) duties() []*duty {
	if a.view.Agreement == nil {
		return nil
	}
	adopted := &paper{plan: a.paper.plan, text: a.view.Terms}
	all := a.Talks.duties(adopted, a.view.Agreement, a.book.Words)
	slices.SortStableFunc(all, func(x, y *duty) int {
		if x.is() == done && y.is() == done {
			return cmp.Compare(x.state.Since, y.state.Since)
		}
		return int(x.is() - y.is())
	})
	return all
}

// steps returns all steps of the agreement, each once. A joint duty is one row unless its parts differ.
func (a *account) steps() Table {
	table := Table{Title: a.is("", "The obligations, as they would stand"),
		Head: []string{"Obligation", "Who", "By when", "Verifies", "State"}, widths: []int{21, 20, 15, 12, 32}}
	all, w := a.duties(), a.book.Words
	for _, d := range all {
		before := terse.Each(waitsFor(d, all), func(x *duty) string { return text.Quoted(x.title()) })
		slices.Sort(before)
		before = slices.Compact(before)
		due, state := a.byWhen(d, text.Join(before, "and")), stepCells[d.is()]
		if first, by := w.Moved(d.state); first != 0 {
			due.Note = text.OneLine("first " + w.Until(first) + "; moved by consent of " + a.amid(by...))
		}
		if words := a.stepState(w, d.state, a.view.Agreement); d.is() == done {
			state.Text = text.UpperFirst(words)
		} else {
			state.Note = words
		}
		if days := a.countedLate(d); len(days) > 0 && d.state.Every == 0 && (d.state.Moved != 0 || len(days) > 1 || d.state.Is == terms.StepDue || d.state.Is == terms.StepWaiting) {
			state.Note = strings.Join(filled(state.Note, "counted as late on "+text.Join(days, "and")), "; ")
		}
		if d.state.Is == terms.StepWaiting && d.Requires != nil && standing.IsOver(a.view.Agreement) { // why it is not late after its date
			state.Note += text.OneLine("; only if " + a.w.Condition(terms.Condition{All: d.Requires}))
		}
		table.Rows = append(table.Rows, Row{Title: d.title(), Cells: []Cell{a.cellOf(d.by), due, a.cellOf(verifiers(a.paper, d)), state}})
	}
	if table.Rows != nil {
		table.tidy(map[int]string{0: "All obligations fall on ", 2: "All obligations are verified by "})
	}
	return table
}

// countedLate returns the days on which a step was counted as late.
func (a *account) countedLate(d *duty) []string {
	violations := terse.Filter(a.view.Agreement.Violations, func(v terms.Violation) bool { return v.Step == d.ID && v.By == d.By })
	return terse.Each(violations, func(v terms.Violation) string { return text.OneLine(a.w.Date(v.At)) })
}

// stepState writes the state of a step as a run does, but with names in alphabetical order and
// without its moved deadline.
func (t *Talks) stepState(w wording.Words, step *terms.StepView, a *terms.Agreement) string {
	x := *step
	x.Moved, x.Confirmed, x.Objected, x.Facts.Verifiers = 0, t.alphabetical(x.Confirmed), t.alphabetical(x.Objected), t.alphabetical(x.Facts.Verifiers)
	return text.OneLine(w.StepState(&x, a))
}

// countOfSteps counts every step of the agreement once. A joint duty is as far as its last part.
func (a *account) countOfSteps() string {
	states := map[string]stepState{}
	for _, d := range slices.Backward(a.duties()) {
		states[d.ID] = d.is()
	}
	var n [done + 1]int
	for _, state := range states {
		n[state]++
	}
	var parts []string
	add := func(n int, words string) {
		if n > 0 {
			parts = append(parts, standing.Number(n)+terse.Plural(n, " is ", " are ")+words)
		}
	}
	add(n[done], "done")
	add(n[saidDone], "said to be done but not confirmed")
	add(n[late]+n[notDone]+n[notDoneUndated], "not done")
	add(n[recurring]+n[missed], "recurring")
	if len(states) > 1 && n[done] == len(states) && a.book == a.alone {
		return text.UpperFirst(standing.AllOf(n[done])) + " obligations are done."
	}
	return terse.Only(len(states) > 1 && a.book == a.alone, "Of its "+counted(len(states), "obligation")+", "+strings.Join(parts, "; ")+".")
}
