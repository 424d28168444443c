package sweep

import "slices"

// Random draws alone can miss a case, or the end of a range, and an outcome can hold only there.
// So the last runs of a sweep get the values that must not be missed.

// cover makes the sweep play every case if they fit into its runs, and otherwise both ends of each range.
func (w *Sweep) cover() {
	if all := w.conditions(); all.cases() <= float64(w.Runs) {
		w.coverCases(all)
	} else {
		w.coverEnds(all)
	}
}

// coverCases gives each case that no run has drawn to a run that repeats another case.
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
