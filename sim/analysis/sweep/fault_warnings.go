package sweep

import (
	"cmp"
	"maps"
	"slices"

	"github.com/parley-sim/parley/sim/report"
)

// FaultWarning is a warning of "parley run" about a fault of the script, in the words of the first run that has it.
type FaultWarning struct {
	report.Warning
	Runs int `json:"runs"` // that have a warning with this line and cure

	first int // the number of that run
}

// warningKey leaves out the text, which can name another node or time in each run.
type warningKey struct {
	line int
	cure string
}

func (m *Sum) addWarnings(r *Result) {
	isCounted := map[warningKey]bool{} // the rounds of a repeated step have one line
	for _, w := range r.FaultWarnings {
		key := warningKey{w.Line, w.Cure}
		if isCounted[key] {
			continue
		}
		sum := m.warnings[key]
		if sum.Runs == 0 || r.Run < sum.first {
			sum.Warning, sum.first = w, r.Run
		}
		sum.Runs++
		m.warnings[key], isCounted[key] = sum, true
	}
}

func (m *Sum) faultWarnings() []FaultWarning {
	return slices.SortedFunc(maps.Values(m.warnings), func(a, b FaultWarning) int {
		return cmp.Or(cmp.Compare(a.Line, b.Line), cmp.Compare(a.Cure, b.Cure))
	})
}
