package scenarios

import (
	"fmt"
	"slices"
	"strings"
)

// listedPlans returns the first key under which a condition has a list of plans, or "".
func listedPlans(v value) string {
	for _, e := range v.entries {
		if e.value.kind == list && slices.Contains([]string{"plan", "to", "in", "violated"}, e.key) {
			return e.key
		}
	}
	return ""
}

// perPlan returns a copy of a condition for each plan that it lists. All of them must hold.
func (p *parser) perPlan(v value) []value {
	key := listedPlans(v)
	copies := p.perItem(v.lacking("not"), key)
	if len(copies) == 0 {
		p.reject(v.at(key), "expected at least one plan")
	} else if len(copies) > 1 && readKey(v, "not", p.bool) {
		parts := strings.Join(namesOf(copies, func(x *value) string { return x.yaml() }), ", ")
		hint := fmt.Sprintf(`for "neither", use {any: [%s], not: true}; for "not both", use {all: [%[1]s], not: true}`, parts)
		p.problem(v.at(key).pos, v.path, hint, `a list of plans with "not" is ambiguous: it could mean "neither" or "not both"`)
		return nil
	}
	return copies
}

// perItem returns a copy of a mapping for each item of the list under a key, with that item in place of the list.
func (p *parser) perItem(v value, key string) (copies []value) {
	for _, item := range v.at(key).asList() {
		p.addWork(item.pos, 10*nodeWork*len(v.entries)) // several lists multiply
		copies = append(copies, v.withValue(key, item))
	}
	return copies
}

// withValue returns a copy of a mapping in which one of its keys has another value.
func (v value) withValue(key string, to value) value {
	entries := slices.Clone(v.entries)
	entries[v.index(key)].value = to.node
	return v.withEntries(entries)
}

// checkOnePlan refuses a list of plans after the verb of a move.
func (p *parser) checkOnePlan(verb string, what value) {
	plans := what.asList()
	isPlan := func(x value) bool { return p.scenario.Plan(p.withPlanID(x).text) != nil }
	if len(plans) > 1 && every(plans, isPlan) {
		moves := namesOf(plans, func(x *value) string { return verb + ": " + x.yaml() })
		p.reject(what, "a move applies to a single plan; use separate steps with %s", joinWords(moves, "and"))
	}
}
