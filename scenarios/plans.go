package scenarios

import (
	"cmp"
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// plans reads the plans that the capitals can propose, as in plans: {truce: {terms: {...}}}.
func (p *parser) plans(v value) {
	entries := p.named(v, "{truce: {terms: {...}}}", keysOf["plan"])
	for _, e := range entries {
		p.checkPlanKeys(v, v.valueOf(e))
		of := p.withBase(v, e.key)
		p.wholePlans = append(p.wholePlans, of)
		p.scenario.Plans = append(p.scenario.Plans, Plan{ID: e.key, Pos: e.pos, Working: readKey(of, "working", p.bool), Draft: terms.Draft{
			Title:     cmp.Or(readKey(of, "title", p.text), e.name),
			Procedure: p.procedureOf(of), Terms: readKey(of, "terms", p.termValues)}})
		if hasSign(e.name) {
			p.scenario.Plans[len(p.scenario.Plans)-1].name = e.name
		}
	}
	for _, e := range entries { // first the steps of all plans, because the conditions of a plan can name any step
		p.nameSteps(e.key, v.valueOf(e))
	}
	for i, e := range entries {
		draft := &p.scenario.Plans[i].Draft
		p.agreement(draft, p.wholePlans[i])
		proposal := terms.Move{Verb: terms.VerbPropose, Plan: e.key, Draft: draft}
		if why := proposal.Malformed(); why != nil && len(p.problems) == 0 { // after a problem, the draft can be incomplete
			p.reject(v.keyOf(e), "this plan cannot be proposed: %s", why.Reason)
		}
	}
}

// procedureOf returns the name of a plan's procedure. If the file has only one procedure, the plan
// need not name it.
func (p *parser) procedureOf(plan value) string {
	names := namesOf(p.scenario.Charter.Procedures, func(x *terms.Procedure) string { return x.Name })
	v, given := plan.get("procedure")
	name := v.text
	switch {
	case v.kind == mapping:
		hint := p.hintAtProcedures()
		p.problem(v.pos, v.path, hint, "expected a procedure name, got a mapping")
	case given:
		if name = p.word(v); !slices.Contains(names, name) {
			p.rejectUnknown(v, "procedure", names)
		}
	case len(names) == 1:
		name = names[0]
	case len(names) == 0:
		keys := value{node: filledFrom(plan.node, p.whole.node)}.only([]string{"members", "rule", "window", "silence", "veto"})
		hint := "add one at the top level: procedure: " + p.suggestProcedure(keys)
		p.problem(v.pos, v.path, hint, "the plan needs a procedure, but none is defined")
	default:
		p.reject(v, "missing procedure for this plan; choose %s", joinWords(names, "or"))
	}
	p.used[child("procedures", name)] = true
	return name
}

// findPlan reads the id of a plan, and returns the plan. It returns nil if the file has no such
// plan.
func (p *parser) findPlan(v value) *Plan {
	plan := p.scenario.Plan(p.word(v))
	if plan == nil {
		p.rejectUnknown(v, "plan", p.planWords())
	}
	return plan
}

// planID reads the id of a plan. If the file has no plan with this id, planID reports a problem.
func (p *parser) planID(v value) string {
	p.findPlan(v)
	return v.text
}

// planWords lists the ids of all plans.
func (p *parser) planWords() []string {
	return namesOf(p.scenario.Plans, func(x *Plan) string { return x.ID })
}

// nameSteps stores the names of a plan's steps. If a name is in use already, nameSteps reports a
// problem.
func (p *parser) nameSteps(plan string, v value) {
	steps := v.at("steps")
	for _, e := range steps.entries {
		if p.steps[e.key] != "" || p.scenario.Plan(e.key) != nil || p.scenario.Charter.Term(e.key) != nil {
			p.reject(steps.keyOf(e), "the name %q is already used by a plan, a term or another obligation; rename this obligation",
				e.key)
		} else {
			p.steps[e.key] = plan
		}
	}
}

// stepWords lists the names of the steps of all plans. The steps of the script have no names.
func (p *parser) stepWords() []string { return slices.Sorted(maps.Keys(p.steps)) }
