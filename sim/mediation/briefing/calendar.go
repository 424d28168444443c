package briefing

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	doc "github.com/parley-sim/parley/sim/mediation/document"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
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

// duties returns the steps of a paper by their due dates, undated ones last. The agreement can be
// nil; w has taken the record of its run.
func (t *Talks) duties(p *paper, a *terms.Agreement, w wording.Words) []*duty {
	var all []*duty
	start := t.s.Start
	if a != nil && a.Since != 0 {
		start = a.Since
	}
	for i, step := range p.plan.Draft.Steps {
		d := &duty{Step: step, by: []string{step.By}}
		if v := feasible.ValueIn(p.text, step.WithinTerm); v != nil {
			d.Within.After = v.Duration
		}
		if v := feasible.ValueIn(p.text, step.AfterTerm); v != nil {
			d.After.After = v.Duration
		}
		if a != nil {
			d.state = &a.Steps[i]
		}
		alike := func(other *duty) bool {
			return other.ID == d.ID && (a == nil || other.state.Due == d.state.Due && t.stepState(w, other.state, a) == t.stepState(w, d.state, a))
		}
		if same := slices.IndexFunc(all, alike); same >= 0 {
			all[same].by = t.alphabetical(append(all[same].by, d.By))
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
		return cmp.Or(cmp.Compare(x.due, y.due), cmp.Compare(slices.IndexFunc(all, sameID(x)), slices.IndexFunc(all, sameID(y))), cmp.Compare(t.names(x.by...), t.names(y.by...)))
	})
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

// calendar returns who would do what, by when, under a draft.
func (t *Talks) calendar(p *paper) []doc.Block {
	all := t.duties(p, nil, t.w)
	table := Table{Head: []string{"What", "Who", "By when", "Waits for", "Verifies"}, widths: []int{32, 16, 22, 16, 14}}
	for i, d := range all {
		before := numbersOf(waitsFor(d, all), all)
		others := terse.Filter(d.Requires, func(c terms.Condition) bool { return !needsStep(c) || t.s.PlanOfStep(c.Step) != p.plan.ID })
		waits := append([]string{before}, terse.Each(others, t.w.Condition)...)
		cells := []Cell{t.cellOf(d.by), t.byWhen(d, before), {Text: strings.Join(filled(waits...), "; ")}, t.cellOf(verifiers(p, d))}
		table.Rows = append(table.Rows, Row{Number: strconv.Itoa(i + 1), Title: d.title(), Cells: cells, style: doc.Bold})
	}
	table.tidy(map[int]string{0: "All obligations fall on ", 3: "All obligations are verified by "})
	blocks := t.headlineOn(p.title, "Who would do what, by when")
	return append(append(blocks, table.blocks(doc.Subheading)...), leftOpen(all))
}

func (d *duty) title() string { return text.OneLine(cmp.Or(d.Title, d.ID)) }

func verifiers(p *paper, d *duty) []string {
	return cmp.Or(d.VerifiedBy, p.plan.Draft.VerifiedBy, &terms.Body{}).Members
}

// byWhen writes the deadline of a step. One that waits keeps its date. before names the steps that
// it waits for.
func (t *Talks) byWhen(d *duty, before string) Cell {
	cell, from := Cell{Text: "no date"}, cmp.Or(before, "entry into force")
	waitsForMore := slices.ContainsFunc(d.Requires, func(c terms.Condition) bool { return !needsStep(c) })
	if len(d.Requires) > 0 && before == "" || waitsForMore || d.After != (terms.Moment{}) {
		from = "it is due"
	}
	switch {
	case d.Every != 0:
		cell.Text = t.w.StepDue(&terms.StepView{Every: d.Every})
	case d.state != nil && d.state.Due != 0:
		cell.Text = t.w.StepDue(d.state)
	case d.Within.At != 0:
		cell.Text = t.w.StepDue(&terms.StepView{Due: d.Within.At})
	case d.Within.After != 0:
		cell.Text = wording.Span(d.Within.After) + " after " + from
	}
	cell.Text = text.OneLine(cell.Text)
	if d.After.At != 0 {
		cell.Note = "Not before " + t.w.Date(d.After.At) + "."
	} else if d.After.After != 0 {
		cell.Note = "Due after " + wording.Span(d.After.After) + "."
	}
	return cell
}

// leftOpen says which steps can never be late, so that nobody takes the late ones for the guilty.
func leftOpen(all []*duty) (notes doc.List) {
	open := slices.DeleteFunc(slices.Clone(all), (*duty).hasDate)
	switch len(open) {
	case 0:
		return nil
	case 1:
		notes = append(notes, "Obligation "+numbersOf(open, all)+" has no date, so it can never be late.")
	default:
		notes = append(notes, "Obligations "+numbersOf(open, all)+" have no date, so they can never be late.")
	}
	for i, d := range all {
		if before := slices.DeleteFunc(waitsFor(d, all), func(x *duty) bool { return !slices.Contains(open, x) }); len(before) > 0 && d.hasDate() {
			notes = append(notes, fmt.Sprintf("Obligation %d waits for %s, with no date. "+
				"It is not counted as late while it is waiting.", i+1, numbersOf(before, all)))
		}
	}
	return notes
}
