package sweep

import (
	"slices"

	"github.com/parley-sim/parley/sim/report/wording"
)

// addDoubt counts a run with [PlanResult.MaybeFault].
func (p *planCounts) addDoubt(r *PlanResult) {
	p.doubtful++
	p.unscripted = slices.Concat(p.unscripted, r.Unscripted)
	slices.Sort(p.unscripted)
	p.unscripted = slices.Compact(p.unscripted)
}

// voteAdvice continues a sentence about the runs that a fault may have decided.
func (w *Sweep) voteAdvice(p *PlanSummary) string {
	if len(p.Unscripted) == 0 {
		return ""
	}
	return " " + wording.AskForVotes(&w.Base.Charter, p.Unscripted)
}
