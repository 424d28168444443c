package sweep

import (
	"slices"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report/wording"
)

// addDoubts makes the outcome of a plan unknown if a fault may have decided it.
func (r *Result) addDoubts(played *sim.Report) {
	for _, told := range account.WithoutReplays(played) {
		p := r.Plans[told.View.ID]
		if told.Cause == account.MaybeFault && p.Outcome != Unknown {
			p.Outcome, p.MaybeFault, p.Unscripted = Unknown, true, told.Unscripted(played.Scenario)
			p.After, p.NotInForce, p.ChangedTerms, p.WithoutFaults, p.Change = nil, false, nil, "", ""
		}
	}
}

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
