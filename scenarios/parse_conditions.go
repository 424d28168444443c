package scenarios

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// planContext says which plan a condition is about if the condition names none.
type planContext uint8

const (
	// The condition belongs to a plan, or to a move that names a plan, and is about this plan. In
	// {consent: truce, if: ...}, this is the plan truce.
	ownPlan planContext = iota

	// The condition belongs to no plan. If it has the key "consented" or "bound", it is about the
	// only plan of the file. If the file has several plans, such a condition must name one.
	noPlan
)

// maxNesting limits how deep conditions can be nested in a file. One level in the file can become
// two levels in the record, so the capitals' machines accept more levels.
const maxNesting = 12

// condition reads a condition, such as {plan: truce, is: adopted}. The name of a plan alone means
// that the plan is adopted. The name of a step alone means that the step is done.
func (p *parser) condition(v value, about planContext) terms.Condition {
	p.nesting++
	defer func() { p.nesting-- }()
	switch {
	case p.nesting > maxNesting:
		p.stop(v.pos, "", "conditions must not be nested more than %d levels deep", maxNesting)
	case v.kind == list:
		c := allOf(p.conditions(v, about))
		p.noteVetoTests(v, c)
		return c
	case v.kind == mapping:
		c := allOf(p.conditionsIn(v, about))
		if not, ok := v.get("not"); ok {
			c.Not = p.bool(not)
		}
		p.noteVetoTests(v, c)
		return c
	case p.steps[p.word(v)] != "":
		return terms.Condition{Step: v.text, Is: string(terms.StepDone)}
	case p.scenario.Plan(v.text) == nil:
		p.rejectCondition(v)
	}
	return terms.Condition{Plan: v.text, Is: string(terms.Adopted)}
}

// requirements reads a condition or a list of conditions. The list can be empty.
func (p *parser) requirements(v value, about planContext) (all []terms.Condition) {
	for _, x := range v.asList() {
		all = append(all, p.condition(x, about))
	}
	return all
}

// conditions reads a condition or a list of conditions. It reports an empty list as a problem.
func (p *parser) conditions(v value, about planContext) []terms.Condition {
	all := p.requirements(v, about)
	if len(all) == 0 {
		p.reject(v, "expected at least one condition")
	}
	return all
}

// allOf returns one condition that holds if all the given conditions hold.
func allOf(all []terms.Condition) terms.Condition {
	if len(all) == 1 {
		return all[0]
	}
	return terms.Condition{All: all}
}

// conditionDetails has the keys that cannot stand alone in a condition, except for "in" and "not".
// Each detail needs a key from its list: "times" needs "violated".
var conditionDetails = map[string][]string{
	"to":             {"consented", "bound"},
	"is":             {"plan", "step"},
	"by":             {"pledged", "violated"},
	"by_at_least":    {"pledged"},
	"total_at_least": {"pledged"},
	"times":          {"violated"},
}

// conditionsIn returns the conditions in a mapping. Each key of the mapping is a condition, or says
// more about a condition. The key "not" is left to the caller.
func (p *parser) conditionsIn(v value, about planContext) (all []terms.Condition) {
	if listedPlans(v) != "" {
		for _, x := range p.perPlan(v) {
			all = append(all, p.condition(x, about))
		}
		return all
	}
	before, in := len(p.problems), readKey(v, "in", p.planID)
	test := func(tests ...terms.Test) {
		for i := range tests {
			all = append(all, terms.Condition{To: in, Test: &tests[i]})
		}
	}
	for i, e := range v.entries {
		x, c := v.valueOf(e), terms.Condition{}
		switch e.key {
		case "all":
			c.All = p.conditions(x, about)
		case "any":
			c.Any = p.conditions(x, about)
		case "consented":
			c.Consented, c.To = p.someCapitals(x), p.planOfCondition(v, x, about)
		case "bound":
			c.Bound, c.To = p.someCapitals(x), p.planOfCondition(v, x, about)
		case "violated":
			c = terms.Condition{Violated: p.planID(x), By: readKey(v, "by", p.someCapitals), Times: readKey(v, "times", p.positive)}
		case "plan":
			if planMeansTo(v) {
				continue
			}
			if plan := p.findPlan(x); plan != nil {
				c = p.planCondition(v, plan)
			}
		case "step":
			if c.Step = p.word(x); p.steps[c.Step] == "" {
				p.rejectUnknown(x, "obligation", p.stepWords())
			}
			c = p.stateCondition(v.at("is"), x, c, words(terms.StepStatuses()))
		case "pledged":
			all = append(all, p.pledgeConditions(v, x)...)
			continue
		case "term":
			test(p.tests(x)...)
			continue
		case "in", "not":
			continue
		default:
			if owners := conditionDetails[e.key]; owners != nil {
				p.checkDetail(v, e, owners)
			} else if t := p.scenario.Charter.Term(e.key); t != nil {
				test(p.test(t, x))
			} else if !p.isStateKey(v, e.key) && !p.endsAtComma(v, i) {
				p.rejectConditionKey(v, e)
			}
			continue
		}
		all = append(all, c)
	}
	if of, given := v.get("in"); given && !slices.ContainsFunc(all, func(c terms.Condition) bool { return c.Test != nil }) {
		p.reject(of.atKey(), `"in" can only be used in a condition that tests a term; add a term, or remove "in"`)
	}
	if len(all) == 0 && len(p.problems) == before {
		p.rejectEmpty(v)
	}
	return all
}

// checkDetail reports a problem if a condition has a detail, such as "times", without the key to
// which the detail belongs, such as "violated". The parameter "owners" has all keys to which the
// detail can belong. If the value of "pledged" is a mapping, the details of the pledges must be
// inside this mapping.
func (p *parser) checkDetail(v value, e entry, owners []string) {
	for _, key := range owners {
		if x, ok := v.get(key); ok && (key != "pledged" || x.kind != mapping) {
			return
		}
	}
	if v.has("pledged") && slices.Contains(owners, "pledged") {
		p.problem(e.pos, child(v.path, e.key), "", `%s belongs inside "pledged", under the term name: {pledged: {TERM: {%s: ...}}}`,
			quote(e.key), e.key)
		return
	}
	p.problem(e.pos, child(v.path, e.key), "", "%s requires %s in the same condition: {%s: ..., %s: ...}",
		quote(e.key), joinWords(owners, "or"), owners[0], e.key)
}

// planMeansTo reports whether "plan" only names the plan of "consented" or "bound", and claims nothing itself.
func planMeansTo(v value) bool {
	isOfCapitals := v.has("consented") || v.has("bound")
	return isOfCapitals && v.has("plan") && !slices.ContainsFunc(keysOfPlanClaim, v.has)
}

// planOfCondition returns the plan to which capitals must have consented, or by which they must be
// bound. It returns "" for the plan to which the condition itself belongs. The parameter x is the
// value of the key "consented" or "bound".
func (p *parser) planOfCondition(v, x value, about planContext) string {
	to, given := v.get("to")
	switch {
	case planMeansTo(v) && given:
		p.reject(v.at("plan").atKey(), `"plan" and "to" both specify the plan; remove one of them`)
	case planMeansTo(v):
		return p.planID(v.at("plan"))
	case given:
		return p.planID(to)
	case about == noPlan && len(p.scenario.Plans) == 1:
		return p.scenario.Plans[0].ID
	case about == noPlan && len(p.scenario.Plans) == 0:
		p.reject(x.atKey(), "this condition refers to a plan, but the scenario has no plans; add one, or remove the condition")
	case about == noPlan:
		p.reject(x.atKey(), `missing plan; set "to" to %s`, joinWords(p.planWords(), "or"))
	}
	return ""
}

// isStateKey reports whether a key of a condition gives the state of its plan. A term wins over a synonym of "is".
func (p *parser) isStateKey(v value, key string) bool {
	return v.has("plan") && slices.Contains(stateKeys, key) && (key == "is" || !p.namesTerm(key))
}

// planCondition reads the states that a condition asks of its plan.
func (p *parser) planCondition(v value, plan *Plan) terms.Condition {
	read := func(key string) terms.Condition {
		known := slices.Concat(planStates(), p.stageNames(plan))
		return p.stateCondition(v.at(key), v.at("plan"), terms.Condition{Plan: plan.ID}, known)
	}
	var all []terms.Condition
	for _, e := range v.entries {
		if p.isStateKey(v, e.key) {
			all = append(all, read(e.key))
		}
	}
	if all == nil {
		return read("is") // which reports that it is missing
	}
	return allOf(all)
}

// stateCondition reads the state that a plan or a step must have: {plan: truce, is: adopted}. If
// the file lists several states, one of them is enough. The parameter x has the name of the plan or
// step, c has the condition without the state, and the list "known" has all possible states.
func (p *parser) stateCondition(is, x value, c terms.Condition, known []string) terms.Condition {
	var any []terms.Condition
	for _, state := range is.asList() {
		states := []string{p.word(state)}
		if !slices.Contains(known, state.text) {
			choices := joinWords(known, "or")
			if plan := p.scenario.Plan(c.Plan); plan != nil {
				choices = stateChoices(known, p.stageNames(plan))
			}
			p.problem(state.pos, state.path, p.suggestState(state, known), "%s cannot be %s; expected %s",
				x.text, quote(state.text), choices)
		} else if state.text == string(Failed) && !slices.Contains(p.stageNames(p.scenario.Plan(c.Plan)), state.text) {
			states = words(failures)
		}
		for _, c.Is = range states {
			any = append(any, c)
		}
	}
	switch len(any) {
	case 0:
		p.reject(x.atKey(), `missing state for %q; set "is" to %s`, x.text, joinWords(known, "or"))
		return c
	case 1:
		return any[0]
	}
	return terms.Condition{Any: any}
}

// pledgeConditions reads a condition on pledges. The file can write it in two ways:
//
//	{pledged: force, by_at_least: 5} or {pledged: {force: {by_at_least: 5}}}
//
// The parameter v is the whole condition, and x is the value of its key "pledged".
func (p *parser) pledgeConditions(v, x value) (all []terms.Condition) {
	if x.kind != mapping {
		return p.pledgeDetails(x, v)
	}
	for _, e := range x.entries {
		details := x.valueOf(e)
		if details.kind != scalar {
			p.checkMapping(details, "a pledge condition", keysOf["pledged"])
		}
		all = append(all, p.pledgeDetails(x.keyOf(e), details)...)
	}
	if len(x.entries) == 0 {
		p.reject(x, "missing term, as in {pledged: {force: {by_at_least: 5}}}")
	}
	return all
}

// pledgeDetails reads the details of a condition on pledges to a term: how many capitals must
// pledge, which ones, or which total they must reach. A number alone, as in {pledged: {force: 5}},
// is a number of capitals. Without details, one pledge is enough.
func (p *parser) pledgeDetails(term, details value) (all []terms.Condition) {
	t := p.useTerm(term)
	if t == nil {
		return nil
	}
	if details.kind == scalar {
		return []terms.Condition{{Pledged: t.ID, ByAtLeast: p.capitalCount(details)}}
	}
	if v, ok := details.get("by_at_least"); ok {
		all = append(all, terms.Condition{Pledged: t.ID, ByAtLeast: p.capitalCount(v)})
	}
	if v, ok := details.get("by"); ok {
		all = append(all, terms.Condition{Pledged: t.ID, By: p.someCapitals(v)})
	}
	if v, ok := details.get("total_at_least"); ok {
		total := p.number(v)
		t = p.usedAs(t, asNumber)
		if t.Kind != terms.KindQuantity && t.Kind != "" {
			p.reject(v, `term %q is a %s, and only quantities have a total; use "by_at_least" or "by"`, t.ID, t.Kind)
		} else if total <= 0 {
			p.reject(v, "the total must be greater than 0")
		}
		all = append(all, terms.Condition{Pledged: t.ID, TotalAtLeast: total})
	}
	if len(all) == 0 {
		all = []terms.Condition{{Pledged: t.ID, ByAtLeast: 1}}
	}
	return all
}

// capitalCount reads a number of capitals.
func (p *parser) capitalCount(v value) int {
	n := p.positive(v)
	if all := len(p.scenario.Charter.Capitals); n > all {
		p.reject(v, "the count cannot exceed the number of capitals (%d)", all)
	}
	return n
}
