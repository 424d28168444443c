package keep

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// shelf collects the plans that a script needs: those that were proposed, and those that it names otherwise.
type shelf struct {
	model.Scenario                 // with the charter, and the plans so far
	written        *model.Scenario // with the plans of the conference's file
}

func plansOf(acts []act, charter *terms.Charter, written []model.Plan) *model.Scenario {
	s := &shelf{model.Scenario{Charter: *charter}, &model.Scenario{Plans: written}}
	for _, counted := range []bool{true, false} { // the text that was voted on comes first
		for _, a := range acts {
			if a.move != nil && a.move.Draft != nil && a.counted() == counted && !a.isLeftOut {
				s.add(a.move.Plan, *a.move.Draft)
			}
		}
	}
	for _, a := range acts {
		if a.move != nil && s.written.Plan(a.move.Plan) != nil {
			s.need(a.move.Plan)
		}
		if a.move != nil && a.move.If != nil {
			s.need(terms.PlansIn(s.written.PlanOfStep, *a.move.If)...)
		}
	}
	s.complete()
	return &s.Scenario
}

// complete adds the plans that others name.
func (s *shelf) complete() {
	for i := 0; i < len(s.Plans); i++ { // the list can grow
		s.need(s.Plans[i].Draft.Plans(s.written.PlanOfStep)...)
	}
}

func (s *shelf) add(id string, d terms.Draft) {
	if id != "" && s.Plan(id) == nil {
		s.Plans = append(s.Plans, model.Plan{ID: id, Draft: d})
	}
}

// need adds plans that may not have been proposed. If the text of one is not known, it has none.
func (s *shelf) need(ids ...string) {
	for _, id := range ids {
		if p := s.written.Plan(id); p != nil {
			s.add(id, p.Draft)
		} else if len(s.Charter.Procedures) > 0 {
			s.add(id, terms.Draft{Procedure: s.Charter.Procedures[0].Name})
		}
	}
}

// leaveOutBadReplacements leaves out the proposals whose "replaces" could make the file invalid, as a cycle would:
// those that the rules refused, and unrecorded ones that name a plan which nobody had proposed.
func leaveOutBadReplacements(acts []act) {
	isProposed := map[string]bool{}
	isUnknown := func(id string) bool { return !isProposed[id] }
	for i, a := range acts {
		if a.move == nil || a.move.Draft == nil || a.isLeftOut {
			continue
		}
		if old := a.move.Draft.Replaces; len(old) > 0 && !a.counted() {
			acts[i].isLeftOut = a.entry != nil || slices.ContainsFunc(old, isUnknown)
		}
		if !acts[i].isLeftOut {
			isProposed[a.move.Plan] = true
		}
	}
}
