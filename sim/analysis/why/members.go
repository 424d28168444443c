package why

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
)

func (f *changeFinder) makersOf(step int) []string {
	if makers := faultfile.MakersOf(&f.scenario.Script[step], f.base); len(makers) > 0 {
		return makers
	}
	return f.scenario.Script[step].By // the step was not played
}

// votingOf returns the procedure of a plan, with the voters that it had in the run.
func (f *changeFinder) votingOf(plan string) *terms.Procedure {
	if v := planOf(f.base, plan); v != nil && v.Version > 0 {
		return votingIn(f.base, v)
	}
	return f.procedureOf(plan)
}

// votingIn returns the procedure of a proposed plan. The file's own procedures also list the capitals that join later.
func votingIn(r *sim.Report, v *terms.PlanView) *terms.Procedure {
	return r.Scenario.Founding().ProcedureOf(v)
}

// members returns the capitals that the rule of a round counts.
func (r *round) members() (ids []string) {
	for _, voter := range r.ballot.Voters() {
		if voter.Member {
			ids = append(ids, voter.ID)
		}
	}
	return ids
}
