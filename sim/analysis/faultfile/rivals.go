package faultfile

import (
	"errors"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
)

// chooseRivals gives the plan of a proposal the rivals of a gesture.
func (s Steps) chooseRivals(g Gesture) (*Changed, error) {
	step := s.Scenario.Script[g.Step]
	if !isProposal(step) {
		return nil, errors.New("only a proposal can choose the rivals of its plan")
	}
	return s.changed(g.Step, s.SetRivals(step.Move.Plan, g.Rivals)...)
}

// SetRivals returns the edits that give a plan exactly some rivals, and change no other rivalry.
func (s Steps) SetRivals(plan string, rivals []string) (edits []edit.Edit) {
	old, changed := s.Scenario.Rivals(plan), map[string][]string{}
	ends := func(a, b string) bool { return a == plan && !slices.Contains(rivals, b) }
	for _, p := range s.Scenario.Plans {
		list := slices.DeleteFunc(slices.Clone(p.Draft.RivalOf), func(id string) bool { return ends(p.ID, id) || ends(id, p.ID) })
		if p.ID == plan {
			list = append(list, terse.Filter(rivals, func(id string) bool { return !slices.Contains(old, id) })...)
		}
		if !slices.Equal(list, p.Draft.RivalOf) {
			changed[p.ID] = list
		}
	}
	for _, p := range s.Scenario.Plans {
		list, isChanged := changed[p.ID]
		if !isChanged {
			list = p.Draft.RivalOf
		}
		if !isChanged && !s.inheritsFrom(p.ID, changed) {
			continue
		}
		written := "[" + strings.Join(terse.Each(list, scenarios.WriteText), ", ") + "]"
		if len(list) == 0 && s.baseOf(p.ID) == nil {
			written = ""
		}
		edits = append(edits, Set(written, "plans", p.ID, "rival_of"))
	}
	return edits
}

// inheritsFrom reports whether a plan is based on one of some plans, also through others.
func (s Steps) inheritsFrom(plan string, bases map[string][]string) bool {
	for base := s.baseOf(plan); base != nil; base = s.baseOf(base.ID) {
		if _, found := bases[base.ID]; found {
			return true
		}
	}
	return false
}
