package report

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// This file words the row that a series of rounds shares.

// share puts a row for each series in the place of its first proposal, and marks the other rows of its rounds.
// A deadline that also concerns another plan keeps its row.
func (f *roundFinder) share(all [][]*round) {
	shared, isShared := map[int]rows.Row{}, map[string]bool{}
	for _, series := range all {
		first, ofSeries := len(f.table), map[string]bool{}
		for _, r := range series {
			first = min(first, r.moves[0].row)
			ofSeries[r.plan], isShared[r.plan] = true, true
		}
		row := f.sharedRow(series)
		row.At = f.table[first].At
		row.First, row.Last = f.indexesOf(ofSeries, first)
		shared[first] = row
	}
	for i := range f.table {
		if row, has := shared[i]; has {
			f.table[i] = row
		} else if f.isOnlyAbout(i, isShared) {
			f.table[i] = rows.Row{Kind: rows.Shared}
		}
	}
}

func (f *roundFinder) isOnlyAbout(row int, plans map[string]bool) bool {
	isOther := func(plan string) bool { return !plans[plan] }
	return len(f.plans[row]) > 0 && !slices.ContainsFunc(f.plans[row], isOther)
}

// indexesOf returns the range of indexes of some plans, whose first row is given. It returns zeros if the
// range would include the entry of another row.
func (f *roundFinder) indexesOf(plans map[string]bool, firstRow int) (first, last uint64) {
	isInterrupted := false
	for i := firstRow; i < len(f.table); i++ {
		switch row := &f.table[i]; {
		case row.First == 0:
		case !f.isOnlyAbout(i, plans):
			isInterrupted = true
		case isInterrupted:
			return 0, 0
		default:
			last = row.Last
		}
	}
	return f.table[firstRow].First, last
}

// sharedRow words a series. It names the last times, since rounds can overlap with the rows below.
func (f *roundFinder) sharedRow(series []*round) rows.Row {
	first, last := series[0], series[len(series)-1]
	between := " to "
	if len(series) == 2 {
		between = " and "
	}
	row := rows.Row{Yes: first.yes, Look: text.Good}
	row.What = f.Plan(first.plan) + between + f.Plan(last.plan) + " are proposed and adopted"
	adoptedAt, expiredAt := first.adoptedAt, first.expiredAt
	for _, r := range series {
		adoptedAt, expiredAt = max(adoptedAt, r.adoptedAt), max(expiredAt, r.expiredAt)
	}
	ending := "the last is adopted on " + text.Unbroken(f.Since(adoptedAt))
	if first.hasExpired {
		row.What += ", and later expire"
		ending += ", and the last expires on " + text.Unbroken(f.Since(expiredAt))
	}
	for _, m := range first.moves {
		if wording.MakesText(&m.Move) {
			row.Details = append(row.Details, f.table[m.row].Details...)
		}
	}
	row.Details = append(row.Details, "in each: "+f.movesOf(first))
	if first.silent != nil {
		row.Effects = []rows.Effect{{Text: "silence counts as consent for " + f.ListAmid(first.silent)}}
	}
	row.Effects = append(row.Effects, rows.Effect{Text: ending})
	return row
}

// movesOf says who made which moves in a round: "proposal by A; consent by B and C".
func (f *roundFinder) movesOf(r *round) string {
	var verbs []terms.Verb
	capitals := map[terms.Verb][]string{}
	for _, m := range r.moves {
		if capitals[m.Verb] == nil {
			verbs = append(verbs, m.Verb)
		}
		if !slices.Contains(capitals[m.Verb], m.Capital) {
			capitals[m.Verb] = append(capitals[m.Verb], m.Capital)
		}
	}
	byWhom := func(v terms.Verb) string {
		return wording.MoveNoun(&terms.Move{Verb: v}) + " by " + f.ListAmid(capitals[v])
	}
	return strings.Join(terse.Each(verbs, byWhom), "; ")
}
