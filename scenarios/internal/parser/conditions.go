package parser

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/lint"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// noteVetoTests keeps the tests of a whole condition, such as an "if", until all procedures are known.
func (p *Parser) noteVetoTests(v syntax.Value, c terms.Condition) {
	if p.nesting > 1 || p.inWhen {
		return
	}
	for _, plan := range lint.TestedOnlyForVetoed(c) {
		isNoted := func(x lint.VetoTest) bool { return x.Plan == plan && x.At.Pos == v.Pos }
		if !slices.ContainsFunc(p.vetoTests, isNoted) {
			p.vetoTests = append(p.vetoTests, lint.VetoTest{Plan: plan, At: v})
		}
	}
}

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
func (p *Parser) condition(v syntax.Value, about planContext) terms.Condition {
	p.nesting++
	defer func() { p.nesting-- }()
	switch {
	case p.nesting > maxNesting:
		p.Stop(v.Pos, "", "conditions must not be nested more than %d levels deep", maxNesting)
	case v.Kind == syntax.List:
		c := allOf(p.conditions(v, about))
		p.noteVetoTests(v, c)
		return c
	case v.Kind == syntax.Mapping && p.rejectsGuessedConsent(v):
	case v.Kind == syntax.Mapping:
		c := allOf(p.conditionsIn(v, about))
		if not, ok := v.Get("not"); ok {
			c.Not = p.Bool(not)
		}
		p.noteVetoTests(v, c)
		return c
	case p.steps[p.Word(v)] != "":
		return terms.Condition{Step: v.Text, Is: string(terms.StepDone)}
	case p.Scenario.Plan(v.Text) == nil:
		p.rejectCondition(v)
	}
	return terms.Condition{Plan: v.Text, Is: string(terms.Adopted)}
}

// requirements reads a condition or a list of conditions. The list can be empty.
func (p *Parser) requirements(v syntax.Value, about planContext) (all []terms.Condition) {
	for _, x := range v.AsList() {
		all = append(all, p.condition(x, about))
	}
	return all
}

// conditions reads a condition or a list of conditions. It reports an empty list as a problem.
func (p *Parser) conditions(v syntax.Value, about planContext) []terms.Condition {
	all := p.requirements(v, about)
	if len(all) == 0 {
		p.Reject(v, "expected at least one condition")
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
func (p *Parser) conditionsIn(v syntax.Value, about planContext) (all []terms.Condition) {
	if listedPlans(v) != "" {
		for _, x := range p.perPlan(v) {
			all = append(all, p.condition(x, about))
		}
		return all
	}
	before, in := len(p.Problems), syntax.ReadKey(v, "in", p.planID)
	test := func(tests ...terms.Test) {
		for i := range tests {
			all = append(all, terms.Condition{To: in, Test: &tests[i]})
		}
	}
	for i, e := range v.Entries {
		x, c := v.ValueOf(e), terms.Condition{}
		switch e.Key {
		case "all":
			c.All = p.conditions(x, about)
		case "any":
			c.Any = p.conditions(x, about)
		case "consented":
			c.Consented, c.To = p.someCapitals(x), p.planOfCondition(v, x, about)
		case "bound":
			c.Bound, c.To = p.someCapitals(x), p.planOfCondition(v, x, about)
		case "violated":
			c = terms.Condition{Violated: p.planID(x), By: syntax.ReadKey(v, "by", p.someCapitals), Times: syntax.ReadKey(v, "times", p.Positive)}
		case "plan":
			if planMeansTo(v) {
				continue
			}
			if plan := p.findPlan(x); plan != nil {
				c = p.planCondition(v, plan)
			}
		case "step":
			if c.Step = p.Word(x); p.steps[c.Step] == "" {
				p.rejectUnknown(x, "obligation", p.stepWords())
			}
			c = p.stateCondition(v.At("is"), x, c, syntax.AsStrings(terms.StepStatuses()))
		case "pledged":
			all = append(all, p.pledgeConditions(v, x)...)
			continue
		case "term":
			test(p.tests(x)...)
			continue
		case "in", "not":
			continue
		default:
			if owners := conditionDetails[e.Key]; owners != nil {
				p.checkDetail(v, e, owners)
			} else if t := p.Scenario.Charter.Term(e.Key); t != nil {
				test(p.test(t, x))
			} else if !p.isStateKey(v, e.Key) && !p.EndsAtComma(v, i) {
				p.rejectConditionKey(v, e)
			}
			continue
		}
		all = append(all, c)
	}
	if of, given := v.Get("in"); given && !slices.ContainsFunc(all, func(c terms.Condition) bool { return c.Test != nil }) {
		p.Reject(of.AtKey(), `"in" can only be used in a condition that tests a term; add a term, or remove "in"`)
	}
	if len(all) == 0 && len(p.Problems) == before {
		p.rejectEmpty(v)
	}
	return all
}

// checkDetail reports a problem if a condition has a detail, such as "times", without the key to
// which the detail belongs, such as "violated". The parameter "owners" has all keys to which the
// detail can belong. If the value of "pledged" is a mapping, the details of the pledges must be
// inside this mapping.
func (p *Parser) checkDetail(v syntax.Value, e syntax.Entry, owners []string) {
	for _, key := range owners {
		if x, ok := v.Get(key); ok && (key != "pledged" || x.Kind != syntax.Mapping) {
			return
		}
	}
	if v.Has("pledged") && slices.Contains(owners, "pledged") {
		p.Problem(e.Pos, syntax.ChildPath(v.Path, e.Key), "", `%s belongs inside "pledged", under the term name: {pledged: {TERM: {%s: ...}}}`,
			message.Quote(e.Key), e.Key)
		return
	}
	p.Problem(e.Pos, syntax.ChildPath(v.Path, e.Key), "", "%s requires %s in the same condition: {%s: ..., %s: ...}",
		message.Quote(e.Key), message.JoinWords(owners, "or"), owners[0], e.Key)
}

// planMeansTo reports whether "plan" only names the plan of "consented" or "bound", and claims nothing itself.
func planMeansTo(v syntax.Value) bool {
	isOfCapitals := v.Has("consented") || v.Has("bound")
	return isOfCapitals && v.Has("plan") && !slices.ContainsFunc(keysOfPlanClaim, v.Has)
}

// planOfCondition returns the plan to which capitals must have consented, or by which they must be
// bound. It returns "" for the plan to which the condition itself belongs. The parameter x is the
// value of the key "consented" or "bound".
func (p *Parser) planOfCondition(v, x syntax.Value, about planContext) string {
	to, given := v.Get("to")
	public := slices.DeleteFunc(slices.Clone(p.Scenario.Plans), func(x model.Plan) bool { return x.Working })
	switch {
	case planMeansTo(v) && given:
		p.Reject(v.At("plan").AtKey(), `"plan" and "to" both specify the plan; remove one of them`)
	case planMeansTo(v):
		return p.planID(v.At("plan"))
	case given:
		return p.planID(to)
	case about == noPlan && len(p.Scenario.Plans) == 1:
		return p.Scenario.Plans[0].ID
	case about == noPlan && len(public) == 1: // so that a private draft can be added to the file
		return public[0].ID
	case about == noPlan && len(p.Scenario.Plans) == 0:
		p.Reject(x.AtKey(), "this condition refers to a plan, but the scenario has no plans; add one, or remove the condition")
	case about == noPlan:
		p.Reject(x.AtKey(), `missing plan; set "to" to %s`, message.JoinWords(p.planWords(), "or"))
	}
	return ""
}

// isStateKey reports whether a key of a condition gives the state of its plan. A term wins over a synonym of "is".
func (p *Parser) isStateKey(v syntax.Value, key string) bool {
	return v.Has("plan") && slices.Contains(stateKeys, key) && (key == "is" || !p.namesTerm(key))
}

// planCondition reads the states that a condition asks of its plan.
func (p *Parser) planCondition(v syntax.Value, plan *model.Plan) terms.Condition {
	read := func(key string) terms.Condition {
		known := slices.Concat(PlanStates(), p.stageNames(plan))
		return p.stateCondition(v.At(key), v.At("plan"), terms.Condition{Plan: plan.ID}, known)
	}
	var all []terms.Condition
	for _, e := range v.Entries {
		if p.isStateKey(v, e.Key) {
			all = append(all, read(e.Key))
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
func (p *Parser) stateCondition(is, x syntax.Value, c terms.Condition, known []string) terms.Condition {
	var any []terms.Condition
	for _, state := range is.AsList() {
		states := []string{p.Word(state)}
		if !slices.Contains(known, state.Text) {
			choices := message.JoinWords(known, "or")
			if plan := p.Scenario.Plan(c.Plan); plan != nil {
				choices = stateChoices(known, p.stageNames(plan))
			}
			p.Problem(state.Pos, state.Path, p.suggestState(state, known), "%s cannot be %s; expected %s",
				x.Text, message.Quote(state.Text), choices)
		} else if state.Text == string(model.Failed) && !slices.Contains(p.stageNames(p.Scenario.Plan(c.Plan)), state.Text) {
			states = syntax.AsStrings(model.FailedOutcomes)
		}
		for _, c.Is = range states {
			any = append(any, c)
		}
	}
	switch len(any) {
	case 0:
		p.Reject(x.AtKey(), `missing state for %q; set "is" to %s`, x.Text, message.JoinWords(known, "or"))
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
func (p *Parser) pledgeConditions(v, x syntax.Value) (all []terms.Condition) {
	if x.Kind != syntax.Mapping {
		return p.pledgeDetails(x, v)
	}
	for _, e := range x.Entries {
		details := x.ValueOf(e)
		if details.Kind != syntax.Scalar {
			p.checkMapping(details, "a pledge condition", syntax.KeysOf["pledged"])
		}
		all = append(all, p.pledgeDetails(x.KeyOf(e), details)...)
	}
	if len(x.Entries) == 0 {
		p.Reject(x, "missing term, as in {pledged: {force: {by_at_least: 5}}}")
	}
	return all
}

// pledgeDetails reads the details of a condition on pledges to a term: how many capitals must
// pledge, which ones, or which total they must reach. A number alone, as in {pledged: {force: 5}},
// is a number of capitals. Without details, one pledge is enough.
func (p *Parser) pledgeDetails(term, details syntax.Value) (all []terms.Condition) {
	t := p.useTerm(term)
	if t == nil {
		return nil
	}
	if details.Kind == syntax.Scalar {
		return []terms.Condition{{Pledged: t.ID, ByAtLeast: p.capitalCount(details)}}
	}
	if v, ok := details.Get("by_at_least"); ok {
		all = append(all, terms.Condition{Pledged: t.ID, ByAtLeast: p.capitalCount(v)})
	}
	if v, ok := details.Get("by"); ok {
		all = append(all, terms.Condition{Pledged: t.ID, By: p.someCapitals(v)})
	}
	if v, ok := details.Get("total_at_least"); ok {
		total := p.Number(v)
		t = p.usedAs(t, asNumber)
		if t.Kind != terms.KindQuantity && t.Kind != "" {
			p.Reject(v, `term %q is a %s, and only quantities have a total; use "by_at_least" or "by"`, t.ID, t.Kind)
		} else if total <= 0 {
			p.Reject(v, "the total must be greater than 0")
		}
		all = append(all, terms.Condition{Pledged: t.ID, TotalAtLeast: total})
	}
	if len(all) == 0 {
		all = []terms.Condition{{Pledged: t.ID, ByAtLeast: 1}}
	}
	return all
}

// capitalCount reads a number of capitals.
func (p *Parser) capitalCount(v syntax.Value) int {
	n := p.Positive(v)
	if all := len(p.Scenario.Charter.Capitals); n > all {
		p.Reject(v, "the count cannot exceed the number of capitals (%d)", all)
	}
	return n
}
