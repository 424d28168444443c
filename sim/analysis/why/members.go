package why

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// makersOf returns the capitals of a step, without those that its group has left out because they were no members.
func (f *changeFinder) makersOf(step int) []string {
	s := &f.scenario.Script[step]
	return slices.DeleteFunc(slices.Clone(s.By), func(id string) bool {
		isOwn := func(it sim.Item) bool { return it.Move != nil && it.Move.Pos == s.Pos && it.Move.Capital == id }
		return slices.Contains(s.IfMember, id) && !slices.ContainsFunc(f.base.Timeline, isOwn)
	})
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
