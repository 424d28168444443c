package sweep

import (
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
)

// Random draws alone can miss a case, or the end of a range, and an outcome can hold only there.

// cover makes the sweep play every case if they fit into its runs, and otherwise both ends of each range.
func (w *Sweep) cover() {
	switch all := w.conditions(); {
	case all.cases() > float64(w.Runs):
		w.coverEnds(all)
	case all.cases() == 1:
	case w.Base.Origin >= model.StoredBy22:
		w.coverCases(all)
		w.hasOldDraws = true
	default:
		w.balance(all)
	}
}

// balance divides the runs into whole rounds. A round plays each case once, with one seed and one list of
// random faults, so that luck cannot favour a case.
func (w *Sweep) balance(all conditions) {
	cases := 1
	for _, in := range slices.Backward(all) {
		in.stride = cases
		cases *= int(in.count)
	}
	for _, in := range w.inputs {
		if in.isChance() {
			in.stride = cases
		}
	}
	w.rounds = w.Runs / cases
	w.Runs = w.rounds * cases
}

// coverCases is for the results of formats 3 and 4. It gives each case that no run has drawn to a run that repeats another case.
func (w *Sweep) coverCases(all conditions) {
	draws := make([]int32, int(all.cases())) // by case
	missing := len(draws)
	for run := 1; run <= w.Runs && missing > 0; run++ {
		number := all.caseOf(run)
		if draws[number]++; draws[number] == 1 {
			missing--
		}
	}
	run := w.Runs
	for number := range draws {
		if draws[number] > 0 {
			continue
		}
		for draws[all.caseOf(run)] == 1 {
			run--
		}
		draws[all.caseOf(run)]--
		all.assign(run, number)
		run--
	}
}

// coverEnds gives one run the first value of each range, and another the last. If a table has rows for
// each listed case, each of those gets such a pair.
func (w *Sweep) coverEnds(all conditions) {
	lists := w.layout().lists
	if 2*lists.cases() > float64(w.Runs) {
		lists = nil
	}
	for listed := range int(lists.cases()) {
		low, high := w.Runs-2*listed-1, w.Runs-2*listed
		lists.assign(low, listed)
		lists.assign(high, listed)
		for _, in := range all {
			if in.isRange() && !slices.Contains(lists, in) {
				in.assigned[low], in.assigned[high] = 0, in.count-1
			}
		}
	}
}

// assign gives a run the values of a case.
func (c conditions) assign(run, number int) {
	for _, in := range slices.Backward(c) {
		in.assigned[run] = uint64(number) % in.count
		number /= int(in.count)
	}
}
