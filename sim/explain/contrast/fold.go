package contrast

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// This file shortens the rows, and adds the deadline.

// foldInto adds the row of one move to an earlier row that says the same of another capital, or else appends it.
func foldInto(rows []Row, r Row) []Row {
	m := r.Moves[0]
	for i := range rows {
		old := &rows[i]
		like := old.Moves[0]
		isSameMove := isAlike(like, m) && old.Stage == r.Stage
		hasCapital := slices.ContainsFunc(old.Moves, func(x *terms.Move) bool { return x.Capital == m.Capital })
		hasSameNotes := old.Due == r.Due && reflect.DeepEqual(old.Trigger, r.Trigger) && slices.Equal(old.Shared, r.Shared)
		if isSameMove && !hasCapital && hasSameNotes && old.IsEdited == r.IsEdited && reflect.DeepEqual(old.Cells, r.Cells) {
			old.Delay = commonDelay(old.Delay, r.Delay)
			old.Moves, old.IsDirect = append(old.Moves, m), old.IsDirect || r.IsDirect
			return rows
		}
	}
	return append(rows, r)
}

func commonDelay(a, b *Delay) *Delay {
	if a == nil || b == nil || a.From != b.From {
		return nil
	}
	return &Delay{From: a.From, Fraction: a.Fraction, By: slices.Concat(a.By, b.By)}
}

// foldUnmade folds the rows that count in one run, and were never made or waited in vain in the other.
// It keeps the first, which the others may have waited for.
func foldUnmade(rows []Row) []Row {
	for side := range 2 {
		var unmade []int
		for i, r := range rows {
			c := &r.Cells[side]
			isUnmade := c.Remark == Needed || c.State == NotMade && c.Remark == NoRemark
			if r.Kind == Moves && !r.IsDirect && isUnmade && r.Cells[1-side].State == Counted {
				unmade = append(unmade, i)
			}
		}
		if len(unmade) < 3 {
			continue
		}
		into := &rows[unmade[1]]
		first := into.Cells[1-side].At
		later := Row{Kind: Later}
		later.Cells[side], later.Cells[1-side] = Cell{State: NotMade}, Cell{At: first, Until: first}
		for _, i := range unmade[1:] {
			later.Moves = append(later.Moves, rows[i].Moves...)
			counted, at := &later.Cells[1-side], rows[i].Cells[1-side].At
			counted.At, counted.Until = min(counted.At, at), max(counted.Until, at)
			if rows[i].Cells[side].State != NotMade {
				later.Cells[side].State = Refused
			}
		}
		*into = later
		for _, i := range slices.Backward(unmade[2:]) {
			rows = slices.Delete(rows, i, i+1)
		}
	}
	return rows
}

// abridge keeps the first row and the votes that count for another version, and counts the other moves.
// To cut the rows off instead would hide that the runs go on differing.
func (x *comparison) abridge(rows []Row, first *pair) []Row {
	kept := []Row{rows[0]}
	for _, r := range rows[1:] {
		if r.Cells[Base].Remark == ForVersion {
			kept = append(kept, r)
		}
	}
	count := Row{Kind: Count}
	for _, p := range x.pairs[slices.Index(x.pairs, first):] {
		isShown := slices.ContainsFunc(kept, func(r Row) bool { return slices.Contains(r.Moves, &p.either().Move) })
		for side, m := range p.moves {
			if !isShown && m != nil && m.Plan == x.plan && (m.state() == Counted || m.state() == AfterVote) {
				count.Cells[side].Count++
			}
		}
	}
	return append(kept, count)
}

// withDeadline adds the deadline of the vote, if both runs reach it, and at different times.
func (x *comparison) withDeadline(rows []Row) []Row {
	a, b := x.runs[Base].lastDeadline(x.plan), x.runs[Changed].lastDeadline(x.plan)
	if a == nil || b == nil || a.Time == b.Time || a.Stage != b.Stage {
		return rows
	}
	i := slices.IndexFunc(rows, func(r Row) bool { return r.Cells[Base].At > a.Time })
	if i < 0 {
		i = len(rows)
	}
	return slices.Insert(rows, i, Row{Kind: Deadline, Cells: [2]Cell{{At: a.Time}, {At: b.Time}}})
}
