package positions

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// A party's copy does not disclose the ends of a range. Its outer rows are open: "any number up to 40 km" and
// "any number from 41 km", or "any number in km" if there is only one. This file writes and reads such rows.

// farEnd stands for an open end. It is the largest number that a scenario can hold.
const farEnd = 1_000_000_000_000 * terms.One

var openRow = grid.Pattern(`(?i)^any number(?: (in|up to|from) (.+))?$`)

// HideEnds opens the outer rows of each range.
func (s *Sheet) HideEnds() {
	for _, a := range s.Articles {
		if !a.isRange() {
			continue
		}
		write := func(n terms.Number) string { return text.OneLine(scenarios.WriteNumber(n) + " " + a.Unit) }
		lowest, highest := &a.Rows[0], &a.Rows[len(a.Rows)-1]
		// The rows begin at 0, so they don't show what a limit at 0 makes of the numbers below it.
		hasLimitAtStart := slices.ContainsFunc(a.edges, func(e edge) bool { return e.n == a.Min })
		highest.Label = "any number from " + write(highest.From)
		switch {
		case hasLimitAtStart:
		case lowest != highest:
			lowest.Label = "any number up to " + write(lowest.To)
		case a.Unit != "":
			lowest.Label = "any number in " + text.OneLine(a.Unit)
		default:
			lowest.Label = "any number"
		}
	}
}

// rowStretch is [habit.stretch] for the label of a row, which can have open ends.
func (h habit) rowStretch(label string) (*Stretch, error) {
	m := openRow().FindStringSubmatch(label)
	if m == nil {
		return h.stretch(label)
	}
	side, end := strings.ToLower(m[1]), m[2]
	if side == "" || side == "in" {
		return &Stretch{From: -farEnd, To: farEnd, Unit: end}, nil
	}
	number, _ := cutUnit(end)
	x, err := h.stretch(number + " to " + end)
	switch {
	case x == nil:
	case side == "from":
		x.To = farEnd
	default:
		x.From = -farEnd
	}
	return x, err
}

// stretchOn is [habit.rowStretch] for a row of a scenario's term, which can be nil. The digits of its unit,
// as in "155-mm guns", are no part of a number.
func (h habit) stretchOn(old *Article, label string) (*Stretch, error) {
	if old == nil || !hasDigit(old.Unit) || !strings.Contains(label, " "+old.Unit) {
		return h.rowStretch(label)
	}
	x, err := h.rowStretch(strings.Replace(label, " "+old.Unit, " units", 1))
	if x != nil {
		x.Unit = old.Unit
	}
	return x, err
}

func (row Row) isOpen() bool { return row.From == -farEnd || row.To == farEnd }

// namedIn returns the numbers that the drafts have in a row, and those of the parties' bounds.
func (r *reader) namedIn(a *Article, row Row) (inDrafts, inBounds []terms.Value) {
	for _, c := range r.open() {
		if r.word(row.at, c.at) == "" {
			continue
		}
		read := func(written string) (terms.Number, error) {
			n, _, err := r.numberIn(a, row.at, c.at, written)
			return n, err
		}
		if c.Role == RoleDraft {
			if n, err := read(r.cell(row.at, c.at)); err == nil {
				inDrafts = append(inDrafts, terms.Quantity(n))
			}
			continue
		}
		bounds, _ := boundsIn(stanceOf(r.word(row.at, c.at)), read) // the party's reader reports mistakes
		for _, b := range bounds {
			inBounds = append(inBounds, terms.Quantity(b.n))
		}
	}
	return inDrafts, inBounds
}

// closeEnds gives a range with open rows its step and its ends. They are those of the scenario, as far as the
// drafts allow, or else round numbers.
func (r *reader) closeEnds(a, old *Article) {
	isOfScenario := old != nil && old.Kind == terms.KindQuantity
	written := a.Step
	step := stepOfOpenRows(written, a.Rows, nil)
	a.Min, a.Max, a.Step = -farEnd, farEnd, terms.One // for reading the cells
	var ends, drafted, bounded []terms.Value
	var rows []Row
	for _, row := range a.Rows {
		inDrafts, inBounds := r.namedIn(a, row)
		hasNeed := slices.ContainsFunc(r.words[row.at], func(word string) bool { return stanceOf(word).needs })
		isBeyond := isOfScenario && (row.To+step <= old.Min || row.From-step >= old.Max)
		if row.isOpen() && isBeyond && inDrafts == nil && !hasNeed && len(a.Rows) > 1 {
			continue // such as the numbers above a red line of "more than 100 %"
		}
		rows, drafted, bounded = append(rows, row), append(drafted, inDrafts...), append(bounded, inBounds...)
		for _, n := range []terms.Number{row.From, row.To} {
			if n != farEnd && n != -farEnd {
				ends = append(ends, terms.Quantity(n))
			}
		}
	}
	a.Step = stepOfOpenRows(written, a.Rows, drafted)
	low, high := roundEnds(slices.Concat(ends, drafted, bounded), a.Unit)
	if isOfScenario {
		named := slices.Concat(ends, drafted)
		if !slices.ContainsFunc(named, func(v terms.Value) bool { return v.Quantity < old.Min }) {
			low = old.Min
		}
		if !slices.ContainsFunc(named, func(v terms.Value) bool { return v.Quantity > old.Max }) {
			high = old.Max
		}
	}
	anchor := terms.Number(0)
	if ends != nil {
		anchor = ends[0].Quantity
	}
	for i, row := range rows {
		if row.From == -farEnd {
			rows[i].From = low - distanceAbove(low, anchor, a.Step)
		}
		if row.To == farEnd {
			rows[i].To = high + distanceAbove(anchor, high, a.Step)
		}
	}
	a.Rows, a.hadOpenEnds = rows, true
}

// stepOfOpenRows returns the step that is written, or else the largest that the numbers of the rows need.
func stepOfOpenRows(written terms.Number, rows []Row, drafted []terms.Value) terms.Number {
	if written != 0 {
		return written
	}
	var numbers []terms.Value
	if len(rows) == 1 { // with more rows, the gaps between them show the step
		numbers = slices.Clip(drafted)
	}
	for _, row := range rows {
		numbers = append(numbers, terms.Quantity(row.From), terms.Quantity(row.To))
	}
	return grainOf(numbers)
}

// distanceAbove returns how far n lies above the nearest number below it that whole steps lead to from start.
func distanceAbove(n, start, step terms.Number) terms.Number { return ((n-start)%step + step) % step }
