package why

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
	"github.com/parley-sim/parley/sim/explain/replay"
)

func (f *changeFinder) makersOf(step int) []string {
	if makers := faultfile.MakersOf(&f.scenario.Script[step], f.base); len(makers) > 0 {
		return makers
	}
	return f.scenario.Script[step].By // the step was not played
}

// makersIn is like makersOf, for the run with the changes of a trial.
func (f *changeFinder) makersIn(t *trial, step int) []string {
	if makers, isKnown := t.makers[step]; isKnown {
		return makers
	}
	return f.makersOf(step)
}

// findMakers prepares a trial that takes a capital out of a group such as "everyone", whose other members the file
// must then list. The trial's other changes can make them different ones, so it plays the changes with the group left in.
func (x *changeSearch) findMakers(t *trial, play func(context.Context, *model.Scenario) (*sim.Report, error)) {
	if t.makers != nil || len(t.changes) < 2 || !x.scenario.ChangesMembers() {
		return
	}
	edits := shareEdits(t.changes)
	var steps []int
	for _, e := range edits {
		if step, isStep := e.step(); isStep && e.capital != "" && e.added == nil && len(x.scenario.Script[step].IfMember) > 0 {
			steps = append(steps, step)
		}
	}
	if steps == nil {
		return
	}
	v := newVariant(x.scenario)
	v.apply(slices.DeleteFunc(edits, changesCharter))
	v.Seed, v.Expect = x.options.Seed, nil
	r, err := play(x.ctx, replay.Lasting(&v.Scenario, x.base))
	if err != nil {
		return
	}
	t.makers = map[int][]string{}
	for _, step := range steps {
		t.makers[step] = faultfile.MakersOf(&x.scenario.Script[step], r)
	}
}

// changesCharter reports whether an edit is about the rules or the texts. Only the parser can make such an edit
// in a file whose members change.
func changesCharter(e sharedEdit) bool { return e.Path[0] != "script" }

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
