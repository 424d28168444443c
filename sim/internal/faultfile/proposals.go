package faultfile

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/analyst/tabled"
)

// The terms of a proposal are those of its plan. So each proposal needs its own plan, which can change alone.

// PlanToPropose returns a plan that no other step proposes: the gesture's if possible, or "" if a new one is needed.
// It returns a private draft only if the gesture or its step names it.
func (s Steps) PlanToPropose(g Gesture) string {
	isProposed, own := map[string]bool{}, ""
	for i, step := range s.Scenario.Script {
		switch {
		case step.Move == nil || step.Move.Verb != terms.VerbPropose:
		case g.Do == Turn && i == g.Step:
			own = step.Move.Plan
		default:
			isProposed[step.Move.Plan] = true
		}
	}
	if !isProposed[g.Plan] {
		return g.Plan
	}
	for _, p := range s.Scenario.Plans {
		if !isProposed[p.ID] && !p.Working {
			return cmp.Or(own, p.ID)
		}
	}
	return own
}

// CopyOf writes a plan with the procedure of another and, unless that is private, with its terms and duration.
func (s Steps) CopyOf(plan *scenarios.Plan, title string) string {
	keys, draft := []string{"title: " + scenarios.WriteText(title)}, plan.Draft
	if len(s.Scenario.Charter.Procedures) > 1 {
		keys = append(keys, "procedure: "+scenarios.WriteText(draft.Procedure))
	}
	if plan.Working || tabled.PrivateHeading(s.Scenario, plan) != "" {
		return braced(keys)
	}
	var values []string
	for _, x := range draft.Terms {
		values = append(values, s.termList([]string{x.Term})+": "+s.valueIn(plan.ID, x))
	}
	if values != nil {
		keys = append(keys, "terms: "+braced(values))
	}
	if lasts := s.inherited(plan.ID, "lasts"); lasts.Word != "" {
		keys = append(keys, "lasts: "+lasts.YAML)
	}
	return braced(keys)
}

func braced(keys []string) string { return "{" + strings.Join(keys, ", ") + "}" }

// baseOf returns the plan that a plan is based on, or nil.
func (s Steps) baseOf(plan string) *scenarios.Plan {
	basedOn, _ := s.Places.Written("plans", plan, "based_on")
	return s.Scenario.Plan(basedOn.Word)
}

// inherited returns a value as a plan writes it, or else as the plans do that it is based on.
func (s Steps) inherited(plan string, path ...string) scenarios.Written {
	written, found := s.Places.Written(append([]string{"plans", plan}, path...)...)
	if base := s.baseOf(plan); !found && base != nil {
		return s.inherited(base.ID, path...)
	}
	return written
}

// valueIn spells a term's value as a plan does.
func (s Steps) valueIn(plan string, x terms.Setting) string {
	if x.Value.Kind == terms.KindFlag { // it can be a sentence in a list
		return scenarios.WriteValue(x.Value)
	}
	return cmp.Or(s.inherited(plan, "terms", x.Term).YAML, scenarios.WriteValue(x.Value))
}

// keepHeirs returns the edits with which the plans that are based on a plan keep their terms, when a gesture changes its terms.
func (s Steps) keepHeirs(g Gesture, plan string) (edits []scenarios.Edit) {
	for _, heir := range s.Scenario.Plans {
		base, path := s.baseOf(heir.ID), []string{"plans", heir.ID, "terms", s.keyOf(g)}
		if base == nil || base.ID != plan || s.has(path...) {
			continue
		}
		if i := slices.IndexFunc(heir.Draft.Terms, func(x terms.Setting) bool { return x.Term == g.Term }); i >= 0 {
			edits = append(edits, Set(s.valueIn(plan, heir.Draft.Terms[i]), path...))
		} else if hasTerm(base.Draft.Terms, g.Term) != (g.Value != "") {
			edits = append(edits, s.toggleWithout(base, &heir, g.Term))
		}
	}
	return edits
}
