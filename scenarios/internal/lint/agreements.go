package lint

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// lintAgreement warns about a plan that is valid but looks wrong: for example, its agreement would
// end before the scenario begins. The parameter v is the plan as the file has it, and hasEnd says
// whether it or its base has the key "lasts".
func (p *Linter) lintAgreement(plan *model.Plan, v syntax.Value, hasEnd bool) {
	d := &plan.Draft
	if len(d.Terms) == 0 && d.Title == "" {
		before := len(p.Warnings)
		p.Warn(v.AtKey(), "the plan has no terms and no title; add at least one of them")
		if len(p.Warnings) > before {
			p.Warnings[before].Cosmetic = len(d.Replaces) == 0 // otherwise it ends the terms of another plan
		}
	}
	p.lintDuration(d, v, hasEnd)
	reported := slices.ContainsFunc(p.Scenario.Script, func(s model.Step) bool {
		return s.Move != nil && s.Move.Verb == terms.VerbReport && s.Move.Plan == plan.ID
	})
	for _, limit := range []struct{ key, effect string }{{"collapses_after", "end the agreement"}, {"excludes_after", "exclude another party"}} {
		if x, ok := v.Get(limit.key); ok && d.VerifiedBy == nil && !reported {
			p.Warn(x, `accusations are not verified, so any party can %s just by making accusations; add a capital to "verified_by"`,
				limit.effect)
		}
	}
	bound := p.bindableCapitals(plan)
	if x, ok := v.Get("verified_by"); ok {
		p.lintVerifiers(x, d.VerifiedBy, bound, p.vetoHolders(plan))
	}
	for _, s := range d.Steps {
		if !slices.Contains(bound, s.By) && !slices.Contains(requiredSteps(d.Requires), s.ID) { // an agreement can wait for an outsider's step
			p.Warn(v.At("steps", s.ID, "by"), `this obligation does not apply because %s is not a party to %q; `+
				`add the capital to the procedure's "binds" list (if set) or to a stage's "members"`, s.By, plan.ID)
		}
	}
}

// bindableCapitals lists the capitals that a plan can bind: those that its procedure names under
// "binds" or, if there are none, those that are asked about the plan.
func (p *Linter) bindableCapitals(plan *model.Plan) []string {
	if proc := p.Scenario.Charter.Procedure(plan.Draft.Procedure); len(proc.Binds) > 0 {
		return proc.Binds
	}
	return p.askedCapitals(plan)
}

// lintDuration warns if one of the terms is a duration, but the plan does not have the key "lasts".
// It also warns about an agreement that ends before the scenario starts, or that can end at once
// because it lasts only while certain conditions hold.
func (p *Linter) lintDuration(d *terms.Draft, v syntax.Value, hasEnd bool) {
	x := v.At("lasts")
	i := slices.IndexFunc(d.Terms, func(s terms.Setting) bool {
		timesStep := func(x terms.Step) bool { return x.AfterTerm == s.Term || x.WithinTerm == s.Term }
		return s.Value.Kind == terms.KindDuration && !slices.ContainsFunc(d.Steps, timesStep)
	})
	if !hasEnd && i >= 0 {
		term := d.Terms[i].Term
		p.Warn(v.AtKey(),
			`the agreement has no end date; if the term %q is its duration, add "lasts: %s", otherwise add "lasts: %s"`,
			term, term, Forever)
	}
	isOver, isConditional := len(d.LongestOf) > 0, len(d.LongestOf) > 0
	for _, l := range d.LongestOf {
		isOver = isOver && l.For.At != 0 && l.For.At <= p.Scenario.Start
		isConditional = isConditional && l.While != nil && !HasNegation(l.While) &&
			!slices.ContainsFunc(d.Requires, func(c terms.Condition) bool { return reflect.DeepEqual(c, *l.While) })
	}
	if isOver {
		p.Warn(x, "the agreement expires as soon as it is adopted; use an end date after the scenario starts")
	} else if isConditional {
		p.Warn(x,
			"the agreement lasts only while one of these conditions is true; it ends immediately if all are false at the start")
	}
}

// whyNoDelay returns why a step of the script will certainly not move the deadline of a plan's step,
// or "".
func (p *Linter) whyNoDelay(s *model.Step) string {
	m := s.Move
	if m.Verb != terms.VerbExtend || m.Step == "" {
		return ""
	}
	steps := p.Scenario.Plan(m.Plan).Draft.Steps
	switch x := steps[slices.IndexFunc(steps, func(x terms.Step) bool { return x.ID == m.Step })]; {
	case x.Within == (terms.Moment{}) && x.WithinTerm == "":
		return m.Step + ` has no deadline to extend; add one with "within"`
	case m.Until != 0 && s.At != nil && m.Until <= p.Scenario.Start.Add(s.At.Min):
		return `the new deadline will already have passed; set "for" to a later date`
	case m.Until != 0 && x.Within.At != 0 && m.Until <= x.Within.At:
		return `a deadline can only be postponed; set "for" to a later date`
	}
	return ""
}

// whyNoReplacement returns why a step's proposal will certainly be refused for what it replaces, or "".
func (p *Linter) whyNoReplacement(s *model.Step) string {
	plan := p.Scenario.Plan(s.Move.Plan)
	if s.Move.Verb != terms.VerbPropose || plan == nil {
		return ""
	}
	own := p.Scenario.Charter.Procedure(plan.Draft.Procedure)
	for _, id := range plan.Draft.Replaces {
		other := p.Scenario.Charter.Procedure(p.Scenario.Plan(id).Draft.Procedure)
		switch {
		case own.Name != other.Name && len(own.Binds)+len(other.Binds) > 0:
			return plan.ID + " cannot replace " + id + `, because one of their procedures has "binds"; ` +
				"give both plans the same procedure"
		case p.precedesProposal(s, id):
			return plan.ID + " replaces " + id + ", which must be adopted first; propose " + plan.ID + " later"
		}
	}
	return ""
}

// HasNegation reports whether a condition, or a condition inside it, has "not: true". Such a
// condition can hold before anything has happened.
func HasNegation(c *terms.Condition) bool {
	return c.Not || slices.ContainsFunc(slices.Concat(c.All, c.Any), func(x terms.Condition) bool { return HasNegation(&x) })
}

// lintVerifiers warns about a capital that can block reports of its own violations. The parameter b
// has the capitals that verify, "bound" those that the plan can bind, and "vetoers" those that can
// stop the plan with an objection.
func (p *Linter) lintVerifiers(v syntax.Value, b *terms.Body, bound, vetoers []string) {
	ballot, err := terms.Compile(b.Rule, p.Voters(b.Members))
	if err != nil {
		return
	}
	for i, id := range b.Members {
		if p.AddWork(v.Pos, len(b.Members)); ballot.Vetoes(i) && slices.Contains(bound, id) && slices.Contains(vetoers, id) {
			p.Warn(v, "%s can block accusations against itself; use a rule that %s cannot block", id, id)
			return
		}
	}
}

// lintCycles warns about the first step that can never be due, because steps wait for each other,
// or one waits for itself.
func (p *Linter) lintCycles(plans syntax.Value) {
	requires, possible := map[string][]terms.Condition{}, map[string]bool{}
	for i := range p.Scenario.Plans {
		for _, s := range p.Scenario.Plans[i].Draft.Steps {
			requires[s.ID] = s.Requires
		}
	}
	var canBeDue func(id string) bool
	canBeDue = func(id string) bool {
		is, known := possible[id]
		if known {
			return is
		}
		possible[id] = false // a step that waits for itself finds this value, and can never be due
		is = !slices.ContainsFunc(requiredSteps(requires[id]), func(before string) bool { return !canBeDue(before) })
		possible[id] = is
		return is
	}
	for i := range p.Scenario.Plans {
		plan := &p.Scenario.Plans[i]
		for _, s := range plan.Draft.Steps {
			if !canBeDue(s.ID) {
				p.Warn(plans.At(plan.ID, "steps", s.ID, "requires"),
					`obligation %q can never become due because of a circular dependency in "requires"`, s.ID)
				return
			}
		}
	}
}

// requiredSteps lists the steps that must be done before the conditions can hold. It ignores
// conditions under "any", because one of them is enough.
func requiredSteps(all []terms.Condition) []string {
	var ids []string
	for _, c := range all {
		if c.Not {
			continue
		}
		ids = append(ids, requiredSteps(c.All)...)
		if c.Step != "" && c.Is == string(terms.StepDone) {
			ids = append(ids, c.Step)
		}
	}
	return ids
}
