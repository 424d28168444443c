package report

import (
	"iter"
	"slices"

	"github.com/parley-sim/parley/sim"
)

// StepsTogether is like [Steps], but if several capitals make the same move one after another on
// the same day, they share a step. Each step comes with the items of the timeline that it describes.
// Unless the run is verbose, one step stands for the bargaining before the last version of a plan.
func StepsTogether(run *Run) iter.Seq2[[]sim.Item, Step] {
	return func(yield func([]sim.Item, Step) bool) {
		t, all := timelineOf(run), run.Report.Timeline
		folding := newFolding(run)
		for first, end := 0, 1; first < len(all); first, end = end, end+1 {
			joins := func(next *sim.Item) bool {
				return len(all[end-1].Events) == 0 && t.Day(next.At) == t.Day(all[first].At) && sameAtAnyTime(&all[first], *next) &&
					!slices.ContainsFunc(all[first:end], func(it sim.Item) bool { return it.Move.Capital == next.Move.Capital })
			}
			for end < len(all) && joins(&all[end]) {
				end++
			}
			for _, s := range folding.fold(t, all[first:end], t.Together(all[first:end])) {
				if s.Item = end - 1; (!s.Machine || !run.NoMachines) && !yield(all[first:end], s) {
					return
				}
			}
		}
	}
}

// sameAtAnyTime is like sameMove, but the second move can be later, unless a deadline has passed
// between them.
func sameAtAnyTime(a *sim.Item, b sim.Item) bool {
	if a.Move == nil || b.Move == nil || len(b.Events) > 0 && b.Events[0].Time < b.At {
		return false
	}
	b.Move = new(*b.Move)
	b.Move.Time, b.Move.First = a.Move.Time, a.Move.First
	return sameMove(a, &b)
}
