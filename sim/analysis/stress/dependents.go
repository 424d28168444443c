package stress

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file finds the plans that a fault stops because they depend on a plan of its finding.
// Finding.Changes lacks such a plan if a shorter fault of the same target stops it, too.

// stoppedBy returns the plans that the run of a finding loses or delays, and that depend on one of its changes.
func (r *Result) stoppedBy(f *Finding) (stopped []Change) {
	rest := slices.DeleteFunc(changesBetween(f.run.Report, r.base), func(c Change) bool {
		return c.effect() != Loses && c.effect() != Delays
	})
	isDependent := func(c Change) bool {
		needed := neededBy(r.scenario, c.ID)
		isNeeded := func(other Change) bool { return other.ID != c.ID && slices.Contains(needed, other.ID) }
		return slices.ContainsFunc(f.Changes, isNeeded) || slices.ContainsFunc(stopped, isNeeded)
	}
	for i := slices.IndexFunc(rest, isDependent); i >= 0; i = slices.IndexFunc(rest, isDependent) {
		stopped = append(stopped, rest[i])
		rest = slices.Delete(rest, i, i+1)
	}
	return stopped
}

// namedChanges returns the changes of a finding, and then the other plans that it stops.
func (f *Finding) namedChanges() []Change {
	all := slices.Clone(f.Changes)
	for _, c := range f.stopped {
		if !slices.ContainsFunc(f.Changes, func(own Change) bool { return own.ID == c.ID }) {
			all = append(all, c)
		}
	}
	return all
}

// neededBy returns the plans that a plan replaces, or that its conditions and those of its moves name.
func neededBy(s *model.Scenario, plan string) []string {
	draft := &s.Plan(plan).Draft
	ids := slices.Clone(draft.Replaces)
	var add func(c *terms.Condition)
	add = func(c *terms.Condition) {
		if c == nil {
			return
		}
		ids = append(ids, c.Plan, c.To, c.Violated, s.PlanOfStep(c.Step))
		for _, part := range slices.Concat(c.All, c.Any) {
			add(&part)
		}
	}
	add(&terms.Condition{All: draft.Requires})
	for _, l := range draft.Lifetimes() {
		add(l.While)
	}
	for i := range s.Script {
		if step := &s.Script[i]; step.Move != nil && step.Move.Plan == plan {
			add(step.When)
			add(step.Move.If)
		}
	}
	return ids
}
