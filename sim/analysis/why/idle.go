package why

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// idleParts are the parts of a scenario that cannot matter for the outcome of a plan.
type idleParts struct {
	terms map[string]bool // the terms that only the texts of plans name: no value of them changes what anybody does
	plans map[string]bool // the other plans that nothing names, and that name no plan
}

// names collects all strings in a part of a scenario. It looks at every field, so a new way to refer
// to a term or a plan needs no change here. A string that only looks like an id does no harm: it
// makes the search try more.
type names struct {
	all map[string]bool
	// A condition asks about the text of any adopted plan, or is negated. Steps with negated
	// conditions can take turns, once after each move, whichever plan that move is about.
	anyPlan bool
}

func (n *names) add(v reflect.Value) {
	switch v.Kind() {
	case reflect.String:
		n.all[v.String()] = true
	case reflect.Pointer, reflect.Interface:
		n.add(v.Elem())
	case reflect.Slice, reflect.Array:
		for i := range v.Len() {
			n.add(v.Index(i))
		}
	case reflect.Map:
		for key, value := range v.Seq2() {
			n.add(key)
			n.add(value)
		}
	case reflect.Struct:
		if v.Type() == reflect.TypeFor[terms.Condition]() && v.CanInterface() {
			c := v.Interface().(terms.Condition)
			n.anyPlan = n.anyPlan || c.Not || c.Test != nil && c.To == ""
		}
		for i := range v.NumField() {
			n.add(v.Field(i))
		}
	}
}

// namesIn returns the names in some parts of a scenario.
func namesIn(parts ...any) *names {
	n := &names{all: map[string]bool{}}
	n.add(reflect.ValueOf(parts))
	return n
}

// findIdle returns what cannot matter for the outcome of a plan.
func findIdle(s *model.Scenario, plan string) idleParts {
	idle := idleParts{map[string]bool{}, map[string]bool{}}
	if len(sim.Programs(s)) > 0 || s.Bargains() { // a program can look at anything, and a draft can change any term
		return idle
	}
	used, linked, alone := namesIn(s.Parties, s.Charter.Procedures, s.Requirements), map[string]bool{}, true
	for _, step := range s.Script {
		if step.Move != nil { // that a move is about a plan does not link this plan to another
			step.Move = new(*step.Move)
			step.Move.Plan, step.Move.Step = "", ""
		}
		used.add(reflect.ValueOf(step))
		// With faults, the moves of a capital wait for each other.
		alone = alone && !step.IsFault() && !step.NoSettle
	}
	for _, p := range s.Plans {
		d := p.Draft
		d.Terms, d.Title = nil, ""
		used.add(reflect.ValueOf(d))
		own := namesIn(d).all
		linked[p.ID] = len(d.Steps) > 0 || slices.ContainsFunc(s.Plans, func(other model.Plan) bool { return own[other.ID] })
	}
	for _, t := range s.Charter.Terms {
		idle.terms[t.ID] = !used.all[t.ID] && len(t.ReservedTo) == 0
	}
	for _, p := range s.Plans {
		if alone && !used.anyPlan && p.ID != plan && !used.all[p.ID] && !linked[p.ID] {
			idle.plans[p.ID] = true
		}
	}
	return idle
}

// dropPlans removes some plans from a variant, with the moves on them.
func (v *variant) dropPlans(ids map[string]bool) {
	var plans []model.Plan
	for i := range v.Plans {
		if !ids[v.Plans[i].ID] {
			plans = append(plans, v.Plans[i])
		}
	}
	v.Plans, v.Script = plans, slices.DeleteFunc(v.Script, func(s model.Step) bool { return s.Move != nil && ids[s.Move.Plan] })
}
