package parser

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// oneKey is like writtenKey, and reports a mapping that has both keys.
func (p *Parser) oneKey(v syntax.Value, key string) string {
	if short := syntax.ShortKeys[key]; v.Has(key) && v.Has(short) {
		p.Reject(v.At(short).AtKey(), "%q is an alias for %q, which is already set; remove one of them", short, key)
	}
	return v.WrittenKey(key)
}

// OnlyProcedure is the name of the procedure under the key "procedure".
const OnlyProcedure = "talks"

// listedPlans returns the first key under which a condition has a list of plans, or "".
func listedPlans(v syntax.Value) string {
	for _, e := range v.Entries {
		if e.Value.Kind == syntax.List && slices.Contains([]string{"plan", "to", "in", "violated"}, e.Key) {
			return e.Key
		}
	}
	return ""
}

// perPlan returns a copy of a condition for each plan that it lists. All of them must hold.
func (p *Parser) perPlan(v syntax.Value) []syntax.Value {
	key := listedPlans(v)
	copies := p.perItem(v.Lacking("not"), key)
	if len(copies) == 0 {
		p.Reject(v.At(key), "expected at least one plan")
	} else if len(copies) > 1 && syntax.ReadKey(v, "not", p.Bool) {
		parts := strings.Join(syntax.NamesOf(copies, func(x *syntax.Value) string { return x.YAML() }), ", ")
		hint := fmt.Sprintf(`for "neither", use {any: [%s], not: true}; for "not both", use {all: [%[1]s], not: true}`, parts)
		p.Problem(v.At(key).Pos, v.Path, hint, `a list of plans with "not" is ambiguous: it could mean "neither" or "not both"`)
		return nil
	}
	return copies
}

// perItem returns a copy of a mapping for each item of the list under a key, with that item in place of the list.
func (p *Parser) perItem(v syntax.Value, key string) (copies []syntax.Value) {
	for _, item := range v.At(key).AsList() {
		p.AddWork(item.Pos, 10*syntax.NodeWork*len(v.Entries)) // several lists multiply
		copies = append(copies, v.WithValue(key, item))
	}
	return copies
}

// checkOnePlan refuses a list of plans after the verb of a move.
func (p *Parser) checkOnePlan(verb string, what syntax.Value) {
	plans := what.AsList()
	isPlan := func(x syntax.Value) bool { return p.Scenario.Plan(p.withPlanID(x).Text) != nil }
	if len(plans) > 1 && syntax.Every(plans, isPlan) {
		moves := syntax.NamesOf(plans, func(x *syntax.Value) string { return verb + ": " + x.YAML() })
		p.Reject(what, "a move applies to a single plan; use separate steps with %s", message.JoinWords(moves, "and"))
	}
}
