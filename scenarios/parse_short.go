package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
)

// Each short form stands for a long one, and gives the same [Scenario]. This file has those of keys
// and ids. For the others, see parse_short_rules.go and infer.go.

// shortKeys has, for some keys, the other key that can stand for it.
var shortKeys = map[string]string{"title": "name", "about": "description", "saying": "reason", "set": "terms"}

// writtenKey returns the key under which a mapping has the value of one of the shortKeys.
func (v value) writtenKey(key string) string {
	if short, exists := shortKeys[key]; exists && !v.has(key) && v.has(short) {
		return short
	}
	return key
}

// oneKey is like writtenKey, and reports a mapping that has both keys.
func (p *parser) oneKey(v value, key string) string {
	if short := shortKeys[key]; v.has(key) && v.has(short) {
		p.reject(v.at(short).atKey(), "%q is an alias for %q, which is already set; remove one of them", short, key)
	}
	return v.writtenKey(key)
}

// Failed is no outcome of a plan. An [Expectation] has it for vetoed, rejected, lapsed or withdrawn.
const Failed terms.Outcome = "failed"

// failures has the outcomes for which Failed stands.
var failures = []terms.Outcome{terms.Vetoed, terms.Rejected, terms.Lapsed, terms.Withdrawn}

// Allows reports whether the plan of the expectation may have this outcome.
func (e *Expectation) Allows(outcome terms.Outcome) bool {
	if e.Outcome == Failed {
		return slices.Contains(failures, outcome)
	}
	return e.Outcome == "" || e.Outcome == outcome
}

// onlyProcedure is the name of the procedure under the key "procedure".
const onlyProcedure = "talks"

// procedureIn returns a procedure as a file writes it.
func procedureIn(f value, name string) value {
	if f.has("procedure") {
		return f.at("procedure")
	}
	return f.at("procedures", name)
}

// stagesIn returns the stages of a procedure as a file writes them.
func stagesIn(procedure value) []value {
	if procedure.has("stages") {
		return procedure.at("stages").asList()
	}
	return []value{procedure.only(keysOf["stage"])}
}

// only returns a mapping without all keys but some.
func (v value) only(keys []string) value {
	isOther := func(e entry) bool { return !slices.Contains(keys, e.key) }
	return v.withEntries(slices.DeleteFunc(slices.Clone(v.entries), isOther))
}

// lacking returns a mapping without some keys.
func (v value) lacking(keys ...string) value {
	isListed := func(e entry) bool { return slices.Contains(keys, e.key) }
	return v.withEntries(slices.DeleteFunc(slices.Clone(v.entries), isListed))
}

// withEntries returns a mapping at the place of v. The tree does not change, since it can be read again.
func (v value) withEntries(entries []entry) value {
	v.node = &node{kind: mapping, pos: v.pos, flow: v.flow, entries: entries}
	return v
}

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
