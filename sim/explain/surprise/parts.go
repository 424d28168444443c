package surprise

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// Part is a simple part of an expectation, as [model.Expectation.Leaves] gives it, with what it has found.
type Part struct {
	*model.Expectation
	Facts *sim.FindingFacts // can be nil
}

// PlanID returns the plan that the part is about, or "".
func (p Part) PlanID() string {
	if p.Facts != nil && p.Facts.Plan != nil {
		return p.Facts.Plan.ID
	}
	return p.Plan
}

// ReadsOldCopy reports whether the part is about a node whose plan differs from that at the end of the run.
func (p Part) ReadsOldCopy(r *sim.Report) bool {
	if len(p.Nodes) == 0 || p.Facts == nil || p.Facts.Plan == nil {
		return false
	}
	return !slices.ContainsFunc(r.Plans, func(v terms.PlanView) bool {
		return v.ID == p.Facts.Plan.ID && reflect.DeepEqual(v, *p.Facts.Plan)
	})
}

// Deciding returns the parts that have decided an expectation, or else the whole. Each has held if the whole has.
func Deciding(e *model.Expectation, facts *sim.FindingFacts) (all []Part) {
	if facts == nil || len(facts.Parts) == 0 {
		return []Part{{e, facts}}
	}
	for i, found := range facts.Parts {
		part := e.Parts()[found.Index]
		part.Pos, part.At, part.Not = e.Pos, e.At, part.Not != e.Not
		if len(e.Nodes) > 0 {
			part.Nodes = e.Nodes
		}
		all = append(all, Deciding(&part, &facts.Parts[i].FindingFacts)...)
	}
	return all
}
