package positions

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// A party's copy shows each number as a range without ends or a step. This file puts such a range back on the
// scale of its scenario.

// isOfOneParty reports whether the sheet can be a party's copy.
func (b *binder) isOfOneParty() bool {
	return len(b.Parties) <= 1 && len(b.old.Parties) > 1 && !b.inWords
}

// restoreScale gives a range of a party's copy the step or the short list of the scenario. It reports whether the
// article needs no further binding. A sheet that has a step of its own, or a draft between two steps, changes the scale.
func (b *binder) restoreScale(a, old *Article) bool {
	if b.isOfOneParty() && a.Kind == terms.KindChoice && old.isRange() {
		b.restoreNumbers(a, old)
		return false
	}
	if !b.isOfOneParty() || !a.isRange() || old.Kind != terms.KindQuantity {
		return false
	}
	hasNoStep := a.Step == grainOf([]terms.Value{terms.Quantity(a.Step)}) && terms.One%a.Step == 0
	isOffScale := func(d *Draft) bool {
		choice, isSet := d.Choices[a]
		return isSet && ((choice.Number-old.Min)%old.Step != 0 || !old.isRange() && !old.has(choice.Number))
	}
	if old.stepless || !hasNoStep || slices.ContainsFunc(b.Drafts, isOffScale) {
		return false
	}
	if a.Step > old.Step {
		b.refine(a, old)
	}
	if !old.isRange() {
		b.restoreList(a, old)
		return true
	}
	below := func(n terms.Number) terms.Number { return n - distanceAbove(n, old.Min, old.Step) }
	var rows []Row
	var from []int
	for i, row := range a.Rows {
		if row.From, row.To = below(row.From+old.Step-1), below(row.To); row.From <= row.To {
			rows, from = append(rows, row), append(from, i)
		}
	}
	if rows != nil {
		b.rearrange(a, rows, from)
		a.Min, a.Max, a.Step = rows[0].From, rows[len(rows)-1].To, old.Step
	}
	return false
}

// restoreNumbers makes stretches of some single numbers that were read as words, if the range has them all.
func (b *binder) restoreNumbers(a, old *Article) {
	rows := slices.Clone(a.Rows)
	for i, row := range rows {
		digits := strings.TrimFunc(strings.TrimSuffix(row.Label, old.Unit), func(r rune) bool { return !unicode.IsDigit(r) && r != '-' })
		n, err := scenarios.ReadNumber(strings.ReplaceAll(digits, ",", ""))
		if err != nil || !old.has(n) || i > 0 && n <= rows[i-1].From {
			return
		}
		rows[i].From, rows[i].To, rows[i].Value = n, n, ""
	}
	for _, d := range b.Drafts {
		if choice, isSet := d.Choices[a]; isSet {
			d.Choices[a] = Choice{choice.Row, rows[choice.Row].From}
		}
	}
	a.Kind, a.Rows, a.Step, a.Unit = old.Kind, rows, old.Step, old.Unit
	a.Min, a.Max = rows[0].From, rows[len(rows)-1].To
}

// restoreList gives each number of a short scale the cells of the stretch in which it lies.
func (b *binder) restoreList(a, old *Article) {
	from := make([]int, len(old.Rows))
	for j, row := range old.Rows {
		n := row.low.Quantity
		from[j] = slices.IndexFunc(a.Rows, func(stretch Row) bool { return stretch.From <= n && n < stretch.To+a.Step })
		if from[j] < 0 {
			b.kept[a] = append(b.kept[a], row)
		}
	}
	a.Rows = slices.Clone(old.Rows) // so that they count as a list while the cells move
	b.rearrange(a, a.Rows, from)
	for _, d := range b.Drafts {
		if choice, isSet := d.Choices[a]; isSet {
			choice.Row = slices.IndexFunc(a.Rows, func(row Row) bool { return row.low.Quantity == choice.Number })
			d.Choices[a] = choice
		}
	}
	a.Min, a.Max, a.Step, a.Unit = old.Min, old.Max, old.Step, old.Unit
}
