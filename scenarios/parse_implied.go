package scenarios

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// A file can leave out what is obvious. This file adds the plans, the procedure and the format that it implies to a
// copy of its tree, so that the parser reads the long form. New nodes have the position of what implies them.
// Times need the start, and expectations need the terms, so they follow in parse_untimed.go and parse_short_expect.go.

// The vote of "parley up".
const (
	defaultRule   = "unanimous"
	defaultWindow = 5 * terms.Day
)

// proposalKeys are the keys with which a proposal defines its plan.
var proposalKeys = []string{"terms", "set", "lasts", "title", "replaces", "procedure"}

// longForm is a file with what it implies.
type longForm struct {
	root *node // shares all unchanged nodes with the written tree; that tree itself if nothing is implied

	definedAt      map[string]int // by planKey: the step that defines a plan
	hasDefaultVote bool
}

func longFormOf(written *node) *longForm {
	f := &longForm{root: written}
	if written.kind != mapping {
		return f
	}
	f.addPlans()
	f.addRules()
	f.addProcedure()
	if written.field("format") == nil && f.isNew(written) {
		f.root = f.root.with("format", wordAt("2", written.pos))
	}
	return f
}

// planKey is the same for all spellings of a plan's name and id.
func planKey(name string) string { return spelling.Key(cmp.Or(derivedID(name), name)) }

// definingSteps returns the proposals that define a plan, by planKey.
func definingSteps(root *node) map[string]int {
	steps, found := root.steps(), map[string]int{}
	hasTerms := func(i int) bool { return steps[i].value.hasField("terms", "set") }
	nameIsEnough := !root.hasField("plans", "terms") // otherwise it is more likely a misspelling
	for i, e := range steps {
		name := e.value.field("propose")
		if name == nil || name.kind != scalar || !nameIsEnough && !hasTerms(i) {
			continue
		}
		key := planKey(name.text)
		if first, seen := found[key]; !seen || hasTerms(i) && !hasTerms(first) {
			found[key] = i
		}
	}
	if len(found) > 0 {
		for _, e := range root.field("plans").pairs() {
			delete(found, planKey(e.key))
		}
	}
	return found
}

// addPlans moves the plans that proposals define to the end of "plans".
func (f *longForm) addPlans() {
	written := cmp.Or(f.root.field("plans"), &node{pos: f.root.pos})
	if written.kind != mapping && written.kind != null {
		return
	}
	if f.definedAt = definingSteps(f.root); len(f.definedAt) == 0 {
		return
	}
	plans, script := written.copied(), f.root.field("script").copied()
	plans.kind = mapping
	for _, i := range slices.Sorted(maps.Values(f.definedAt)) {
		step, plan := splitProposal(script.entries[i].value)
		name := step.field("propose")
		if id := derivedID(name.text); id != "" { // a respelling would take the name from the next pass
			step = step.with("propose", wordAt(id, name.pos))
		}
		script.entries[i].value = step
		plans.entries = append(plans.entries, entry{key: name.text, pos: name.pos, value: plan})
	}
	f.root = f.root.with("script", script).with("plans", plans)
}

// splitProposal separates a proposal from the plan that it defines.
func splitProposal(written *node) (step, plan *node) {
	step, plan = written.copied(), &node{kind: mapping, pos: written.field("propose").pos, flow: written.flow}
	step.entries = nil
	isOfPlan := false
	for _, e := range written.entries {
		key := keyInPlan(spelling.Key(e.key))
		isOfPlan = slices.Contains(proposalKeys, key) || isOfPlan && e.bare // the rest of a title with a comma
		if !isOfPlan || plan.hasField(key) {
			step.entries = append(step.entries, e)
			continue
		}
		if !e.bare {
			e.key = key
		}
		plan.entries = append(plan.entries, e)
	}
	return step, plan
}

// keyInPlan returns the key under which a plan has one of the proposalKeys.
func keyInPlan(key string) string {
	if key == "set" {
		return "terms"
	}
	return key
}

// addRules makes the written procedures without a rule unanimous.
func (f *longForm) addRules() {
	if one := f.root.field("procedure"); takesDefaultRule(one) {
		f.root = f.root.with("procedure", one.with("rule", wordAt(defaultRule, one.pos)))
	}
	named := f.root.field("procedures")
	if !slices.ContainsFunc(named.pairs(), func(e entry) bool { return takesDefaultRule(e.value) }) {
		return
	}
	named = named.copied()
	for i, e := range named.entries {
		if takesDefaultRule(e.value) {
			named.entries[i].value = e.value.with("rule", wordAt(defaultRule, e.value.pos))
		}
	}
	f.root = f.root.with("procedures", named)
}

// takesDefaultRule reports whether nothing in a procedure, not even an unknown key, can be meant as its rule.
func takesDefaultRule(procedure *node) bool {
	if procedure == nil || procedure.kind != mapping || procedure.hasField("rule", "stages", "veto") {
		return false
	}
	return every(procedure.entries, func(e entry) bool { return isAmong(e.key, keysOf["procedure"]) })
}

// addProcedure gives the default vote to a file that has plans, and says nothing on how they are decided.
func (f *longForm) addProcedure() {
	describesVote := func(n *node) bool { return n.hasField("members", "rule", "window", "silence", "veto") }
	hasOwnVote := func(plan entry) bool {
		named := plan.value.field("procedure")
		return describesVote(plan.value) || named != nil && named.text != onlyProcedure
	}
	plans := f.root.field("plans")
	if plans == nil || len(plans.entries) == 0 || f.root.hasField("procedure", "procedures") {
		return
	}
	if describesVote(f.root) || slices.ContainsFunc(plans.entries, hasOwnVote) {
		return
	}
	at := plans.entries[0].pos
	vote := &node{kind: mapping, pos: at}
	vote = vote.with("rule", wordAt(defaultRule, at)).with("window", wordAt(defaultWindow.String(), at))
	f.root, f.hasDefaultVote = f.root.with("procedure", vote), true
}

// isNew reports whether a file cannot be an older negotiation that has only gained some short steps.
func (f *longForm) isNew(written *node) bool {
	if f.hasDefaultVote {
		return true
	}
	proposes := false
	for _, e := range written.steps() {
		if !e.value.hasField("propose") {
			continue
		}
		if proposes = true; !isUntimed(e.value) {
			return len(f.definedAt) > 0 && !written.hasField("plans")
		}
	}
	return proposes
}

// repeatsDefinition reports whether a key of a proposal has the value that its plan has already.
func (p *parser) repeatsDefinition(plan *Plan, e entry) bool {
	for _, written := range p.whole.field("plans").pairs() {
		if defined := written.value.field(keyInPlan(e.key)); defined != nil && planKey(written.key) == planKey(plan.ID) {
			return defined.saysSame(e.value)
		}
	}
	return false
}

// checkRedefinition refuses the keys of a plan that are left in a proposal, because the plan is defined elsewhere.
func (p *parser) checkRedefinition(step value) {
	plan := p.scenario.Plan(step.at("propose").text)
	for _, e := range step.entries {
		if plan == nil || !slices.Contains(proposalKeys, e.key) {
			continue
		}
		hint := "move it into that definition: " + e.pair()
		if p.repeatsDefinition(plan, e) {
			hint = fmt.Sprintf("remove %q from this step, since that definition says the same", e.key)
		} else if e.key == "set" || e.key == "terms" {
			hint = fmt.Sprintf("move the terms into that definition, or change them in a later step: {amend: %s, set: %s, by: %s}",
				WriteText(plan.ID), e.value.asTyped(), step.at("by").asTyped())
		}
		p.problem(e.pos, child(step.path, e.key), hint, "plan %q is already defined on line %d, so its proposal cannot have %q",
			plan.ID, plan.Pos.Line, e.key)
	}
}
