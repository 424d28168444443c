package faultfile

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/tabled"
)

// The terms of a proposal are those of its plan. So each proposal needs its own plan, which can change alone.

// PlanToPropose returns the gesture's plan if no other step proposes it, or else that of its step, or "" if a new one
// is needed. It takes no other plan: that can be left from a removed proposal, with its terms and votes.
func (s Steps) PlanToPropose(g Gesture) string {
	isTaken, own := g.NewPlan, ""
	for i, step := range s.Scenario.Script {
		switch {
		case !isProposal(step):
		case g.Do == Turn && i == g.Step:
			own = step.Move.Plan
		case step.Move.Plan == g.Plan:
			isTaken = true
		}
	}
	if isTaken {
		return own
	}
	return g.Plan
}

func isProposal(step model.Step) bool {
	return step.Move != nil && step.Move.Verb == terms.VerbPropose
}

// LendsTerms reports whether a copy of a plan gets its terms: some step proposes it, and it is not private.
func (s Steps) LendsTerms(plan *model.Plan) bool {
	proposesIt := func(step model.Step) bool { return isProposal(step) && step.Move.Plan == plan.ID }
	isPrivate := plan.Working || tabled.PrivateHeading(s.Scenario, plan) != ""
	return !isPrivate && slices.ContainsFunc(s.Scenario.Script, proposesIt)
}

// namePlan gives the plan of a proposal the title of a gesture.
func (s Steps) namePlan(g Gesture) (*Changed, error) {
	step := s.Scenario.Script[g.Step]
	if !isProposal(step) {
		return nil, errors.New("only a proposal can name its plan")
	}
	for _, other := range s.Scenario.Plans {
		if other.ID != step.Move.Plan && strings.EqualFold(cmp.Or(other.Draft.Title, other.ID), g.Title) {
			return nil, fmt.Errorf("another plan is already called “%s”; choose a different name", g.Title)
		}
	}
	return s.changed(g.Step, Set(scenarios.WriteText(g.Title), "plans", step.Move.Plan, "title"))
}

// CopyOf writes a plan with the procedure of another and, if that lends them, with its duration and the terms of
// one of its versions.
func (s Steps) CopyOf(plan *model.Plan, version []terms.Setting, title string) string {
	keys, draft := []string{"title: " + scenarios.WriteText(title)}, plan.Draft
	if len(s.Scenario.Charter.Procedures) > 1 {
		keys = append(keys, "procedure: "+scenarios.WriteText(draft.Procedure))
	}
	if !s.LendsTerms(plan) {
		return braced(keys)
	}
	var values []string
	for _, x := range version {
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
func (s Steps) baseOf(plan string) *model.Plan {
	basedOn, _ := s.Places.Written("plans", plan, "based_on")
	return s.Scenario.Plan(basedOn.Word)
}

// inherited returns a value as a plan writes it, or else as the plans do that it is based on.
func (s Steps) inherited(plan string, path ...string) edit.Written {
	written, found := s.Places.Written(append([]string{"plans", plan}, path...)...)
	if base := s.baseOf(plan); !found && base != nil {
		return s.inherited(base.ID, path...)
	}
	return written
}

// valueIn spells a term's value as a plan does, or an amendment of it.
func (s Steps) valueIn(plan string, x terms.Setting) string {
	if x.Value.Kind == terms.KindFlag { // it can be a sentence in a list
		return scenarios.WriteValue(x.Value)
	}
	isIt := func(y terms.Setting) bool { return y.Term == x.Term && y.Value.Equal(x.Value) }
	for i, step := range s.Scenario.Script {
		if m := step.Move; m != nil && m.Plan == plan && slices.ContainsFunc(m.Set, isIt) {
			written, _ := s.Places.Written(pathOf(i, "set", x.Term)...)
			return cmp.Or(written.YAML, scenarios.WriteValue(x.Value))
		}
	}
	if !slices.ContainsFunc(s.Scenario.Plan(plan).Draft.Terms, isIt) { // a policy has amended it
		return scenarios.WriteValue(x.Value)
	}
	return cmp.Or(s.inherited(plan, "terms", x.Term).YAML, scenarios.WriteValue(x.Value))
}

// keepHeirs returns the edits with which the plans that are based on a plan keep their terms, when a gesture changes its terms.
func (s Steps) keepHeirs(g Gesture, plan string) (edits []edit.Edit) {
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
