package briefing

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/internal/document"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/internal/standing"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/text"
)

// duty is a row of the calendar. A joint duty is one, unless its parts differ.
type duty struct {
	terms.Step // with the lengths that the text gives it
	by         []string
	state      *terms.StepView // nil in a draft
	due        terms.Instant   // to sort by: its deadline if all before it keep theirs; undated if it has none
}

const undated = terms.Instant(math.MaxInt64)

// hasDate reports whether the step can ever be late.
func (d *duty) hasDate() bool {
	return d.Within != (terms.Moment{}) || d.Every != 0 || d.state != nil && d.state.Due != 0
}

// duties returns the steps of a plan by their due dates, undated ones last.
func (t *Talks) duties(p *paper) []*duty {
	a := p.agreement()
	var all []*duty
	start := t.s.Start
	if a != nil && a.Since != 0 {
		start = a.Since
	}
	for i, step := range p.plan.Draft.Steps {
		d := &duty{Step: step, by: []string{step.By}}
		if v := matrix.ValueIn(p.text, step.WithinTerm); v != nil {
			d.Within.After = v.Duration
		}
		if v := matrix.ValueIn(p.text, step.AfterTerm); v != nil {
			d.After.After = v.Duration
		}
		if a != nil {
			d.state = &a.Steps[i]
		}
		if last := len(all) - 1; last >= 0 && all[last].ID == d.ID && (a == nil || t.areAlike(a, all[last].state, d.state)) {
			all[last].by = append(all[last].by, d.By)
		} else {
			all = append(all, d)
		}
	}
	var dueOf func(d *duty) terms.Instant
	dueOf = func(d *duty) terms.Instant {
		if d.due != 0 {
			return d.due
		}
		d.due = undated // also ends a circle of steps that wait for each other
		from := max(start, d.After.At)
		for _, before := range waitsFor(d, all) {
			from = max(from, dueOf(before))
		}
		switch {
		case d.state != nil && d.state.Due != 0:
			d.due = d.state.Due
		case d.Within.At != 0:
			d.due = d.Within.At
		case d.hasDate() && from != undated:
			d.due = from.Add(d.After.After.Nominal() + d.Within.After.Nominal() + d.Every.Nominal())
		}
		return d.due
	}
	for _, d := range all {
		dueOf(d)
	}
	return slices.SortedStableFunc(slices.Values(all), func(x, y *duty) int {
		return cmp.Or(cmp.Compare(x.due, y.due), cmp.Compare(slices.IndexFunc(all, sameID(x)), slices.IndexFunc(all, sameID(y))), cmp.Compare(t.w.Name(x.By), t.w.Name(y.By)))
	})
}

func (t *Talks) areAlike(a *terms.Agreement, x, y *terms.StepView) bool {
	return x.Due == y.Due && t.w.StepState(x, a) == t.w.StepState(y, a)
}

func sameID(d *duty) func(*duty) bool { return func(other *duty) bool { return other.ID == d.ID } }

// needsStep reports whether a condition is only that a step is done.
func needsStep(c terms.Condition) bool {
	return c.Step != "" && c.Is == string(terms.StepDone) && !c.Not
}

// waitsFor returns the steps that must be done before one.
func waitsFor(d *duty, all []*duty) []*duty {
	return slices.DeleteFunc(slices.Clone(all), func(other *duty) bool {
		return !slices.ContainsFunc(d.Requires, func(c terms.Condition) bool { return needsStep(c) && c.Step == other.ID })
	})
}

// numbersOf writes the places of some steps in the calendar: "6 and 8".
func numbersOf(some, all []*duty) string {
	var numbers []string
	for _, d := range some {
		numbers = append(numbers, strconv.Itoa(slices.Index(all, d)+1))
	}
	return text.Join(numbers, "and")
}

// calendar returns who does what, by when. A draft counts in days, and has no state.
func (t *Talks) calendar(p *paper) []doc.Block {
	all := t.duties(p)
	table := &doc.Table{Head: []string{"What", "Who", "By when", "Waits for", "Verifies", "State"}, Widths: []int{24, 17, 17, 9, 9, 24}, Roomy: true}
	if p.agreement() == nil {
		table.Head, table.Widths = table.Head[:5], []int{32, 16, 22, 16, 14}
	}
	for i, d := range all {
		waits := []string{numbersOf(waitsFor(d, all), all)}
		for _, c := range d.Requires {
			if !needsStep(c) || t.s.PlanOfStep(c.Step) != p.plan.ID {
				waits = append(waits, t.w.Condition(c))
			}
		}
		row := []doc.Text{doc.In(doc.Plain, t.names(d.by...)), t.byWhen(d, all), doc.In(doc.Plain, strings.Join(filled(waits...), "; ")), doc.In(doc.Plain, t.verifiers(p, d.ID))}
		if x := d.state; x != nil {
			state := t.stepState(step{paper: p, StepView: x})
			if style, signed := map[terms.StepStatus]doc.Style{terms.StepDone: doc.Yes, terms.StepLate: doc.No}[statusOf(x)]; signed {
				row = append(row, doc.In(style, string(statusOf(x))).And(doc.Below, text.UpperFirst(state)))
			} else {
				row = append(row, doc.In(doc.Plain, state))
			}
			row[1] = row[1].And(doc.Below, t.moved(x))
		}
		table.Groups = append(table.Groups, doc.Group{Number: strconv.Itoa(i + 1), Title: doc.In(doc.Bold, text.OneLine(cmp.Or(d.Title, d.ID))), Rows: [][]doc.Text{row}})
	}
	blocks := []doc.Block{t.above(p.title), doc.Say(doc.Headline, "Who does what, by when"), doc.Say(doc.Lead, t.progress(p, all)), table}
	if notes := leftOpen(all); len(notes) > 0 {
		blocks = append(blocks, doc.Say(doc.Heading, "What the calendar leaves open"), notes)
	}
	return blocks
}

// byWhen writes the deadline of a step. One that waits keeps its date.
func (t *Talks) byWhen(d *duty, all []*duty) doc.Text {
	words, from := "no date", "entry into force"
	switch before := waitsFor(d, all); {
	case len(d.Requires) > 0 && len(before) == 0, slices.ContainsFunc(d.Requires, func(c terms.Condition) bool { return !needsStep(c) }), d.After != (terms.Moment{}):
		from = "it is due"
	case len(before) > 0:
		from = numbersOf(before, all)
	}
	switch {
	case d.Every != 0:
		words = t.w.StepDue(&terms.StepView{Every: d.Every})
	case d.state != nil && d.state.Due != 0:
		words = t.w.StepDue(d.state)
	case d.Within.At != 0:
		words = t.w.StepDue(&terms.StepView{Due: d.Within.At})
	case d.Within.After != 0:
		words = report.Span(d.Within.After) + " after " + from
	}
	switch words = text.OneLine(words); {
	case d.After.At != 0:
		return doc.In(doc.Plain, words).And(doc.Below, "Not before "+t.w.Date(d.After.At)+".")
	case d.After.After != 0:
		return doc.In(doc.Plain, words).And(doc.Below, "Due after "+report.Span(d.After.After)+".")
	}
	return doc.In(doc.Plain, words)
}

// statusOf returns the status of a step for a reader, to whom it is late also if that was not counted.
func statusOf(x *terms.StepView) terms.StepStatus {
	if x.Facts.Uncounted && x.Every == 0 {
		return terms.StepLate
	}
	return x.Is
}

// progress says how the agreement stands, and counts its steps.
func (t *Talks) progress(p *paper, all []*duty) string {
	v := p.view
	if p.agreement() == nil {
		return "This draft is not adopted, so none of its steps is due."
	}
	var counts []string
	for _, is := range []terms.StepStatus{terms.StepDone, terms.StepLate, terms.StepDue, terms.StepWaiting} {
		if n := len(slices.DeleteFunc(slices.Clone(all), func(d *duty) bool { return statusOf(d.state) != is })); n > 0 {
			counts = append(counts, fmt.Sprintf("%s %s", standing.Number(n), is))
		}
	}
	since := ""
	if !t.isSigned(p) {
		since = "The adoption is simulated, and so are the dates that follow from it. "
	} else if v.Agreement.Since != 0 && t.hasDates() {
		since = "Since " + t.w.Date(v.Agreement.Since) + ". "
	}
	steps := " Its steps: "
	if status := v.Agreement.Status; status == terms.Expired || status == terms.Collapsed {
		steps = " Its steps when it ended: "
	}
	return since + t.w.Agreement(v) + steps + text.Join(counts, "and") + "."
}

// leftOpen says which steps can never be late, so that nobody takes the late ones for the guilty.
func leftOpen(all []*duty) (notes doc.List) {
	open := slices.DeleteFunc(slices.Clone(all), func(d *duty) bool { return d.hasDate() || d.state != nil && d.state.Is == terms.StepDone })
	switch len(open) {
	case 0:
		return nil
	case 1:
		notes = append(notes, "Step "+numbersOf(open, all)+" has no date, so it can never be late.")
	default:
		notes = append(notes, "Steps "+numbersOf(open, all)+" have no date, so they can never be late.")
	}
	for i, d := range all {
		if before := slices.DeleteFunc(waitsFor(d, all), func(x *duty) bool { return !slices.Contains(open, x) }); len(before) > 0 && d.hasDate() {
			notes = append(notes, fmt.Sprintf("Step %d waits for %s, without a date. A step that waits is not counted as late.", i+1, numbersOf(before, all)))
		}
	}
	return append(notes, "So the number of late steps does not show who kept the agreement.")
}
