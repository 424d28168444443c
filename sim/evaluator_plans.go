package sim

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/internal/veto"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/policy/bargain"
	"github.com/parley-sim/parley/sim/text"
)

// This file judges what a condition says about a plan, its agreement, or pledges.

// comparePlan compares a plan with everything that an expectation says about the plan. It returns
// whether all of this is true, and a text with the present state of the plan.
func (r judge) comparePlan(e *model.Expectation, facts *FindingFacts) (bool, string) {
	p := r.state.Outline(e.Plan)
	if p == nil {
		facts.Plan = &terms.PlanView{ID: e.Plan}
		return false, e.Plan + " was not proposed"
	}
	if r.brief && e.Version != 0 && e.Version != p.Version { // a long haggle asks this of each step after each move
		return false, ""
	}
	if !r.brief || len(e.BlockedBy) > 0 || e.Agreement != "" || e.Tally != nil {
		whole, _ := r.state.Plan(e.Plan)
		p, facts.Plan = &whole, &whole
	}
	held := true
	var found []string
	note := func(ok bool, format string, args ...any) {
		if held = held && ok; !r.brief {
			found = append(found, fmt.Sprintf(format, args...))
		}
	}
	decided := p.DecidedAt.Sub(r.scenario.Start)
	switch {
	case r.brief:
		held = r.hasOutcome(e, p)
	case p.Outcome == terms.Open:
		note(e.Outcome == "" || e.Outcome == terms.Open, "%s is open", p.ID)
	default:
		note(r.hasOutcome(e, p), "%s is %s after %s", p.ID, p.Outcome, decided)
	}
	if e.Within != nil && (e.Outcome != "" || e.Agreement == "") {
		held = held && (p.Outcome == terms.Open && e.Outcome == terms.Open || p.Outcome != terms.Open && decided <= *e.Within)
	}
	if e.Version != 0 {
		note(e.Version == p.Version, "at version %d", p.Version)
	}
	if e.Stage != "" {
		note(e.Stage == p.Stage, "in stage %s", p.Stage)
	}
	if len(e.BlockedBy) > 0 {
		blocks, _ := veto.Blockers(p, r.keptOutOf(p))
		blockers := blocks.Capitals()
		facts.Blockers = blockers
		ok := p.Outcome != terms.Adopted
		for _, id := range e.BlockedBy {
			ok = ok && slices.Contains(blockers, id)
		}
		note(ok, "blocked by %s", cmp.Or(strings.Join(blockers, ", "), "nobody"))
	}
	if e.Tally != nil {
		note(e.Tally.Fits(&p.Tally), "with a tally of %s", scenarios.TallyOf(&p.Tally))
	}
	if e.Agreement != "" {
		status, when := "none", ""
		ok := false
		if p.Agreement != nil {
			status = string(p.Agreement.Status)
			after := statusSince(p).Sub(r.scenario.Start)
			ok = p.Agreement.Status == e.Agreement && (e.Within == nil || after <= *e.Within)
			if end := p.Agreement.Facts.Ending; end != nil && end.ReplacedBy != "" {
				status = "replaced by " + end.ReplacedBy
			} else if e.Replaced {
				ok = false
			}
			if e.Within != nil {
				when = " after " + after.String()
			}
		}
		note(ok, "agreement: %s%s", status, when)
	}
	r.compareText(e, p, facts, note)
	return held, strings.Join(found, ", ")
}

// hasOutcome reports whether a plan has the outcome that a claim names. A plan that a veto got rejected
// counts as vetoed, as in the report.
func (r judge) hasOutcome(e *model.Expectation, p *terms.PlanView) bool {
	if e.Allows(p.Outcome) {
		return true
	}
	readsStoredOutcome := r.waits && r.scenario.Origin.IsEarlier()
	return !readsStoredOutcome && e.Outcome == terms.Vetoed && veto.By(r.state.BallotOf, p) != nil
}

// conditionHolds is [terms.State.Holds] with the meaning that "vetoed" has in [judge.hasOutcome].
// Text that 0.20.0 or an earlier release has stored reads the stored outcome, so that its record stays the same.
func conditionHolds(s *model.Scenario, state *terms.State, c terms.Condition) bool {
	if s.Origin.IsEarlier() || !testsVetoed(c) {
		return state.Holds(c)
	}
	return state.Holds(withStoredOutcomes(state, c))
}

func testsVetoed(c terms.Condition) bool {
	return c.Is == string(terms.Vetoed) || slices.ContainsFunc(c.All, testsVetoed) || slices.ContainsFunc(c.Any, testsVetoed)
}

// withStoredOutcomes replaces "vetoed" with the stored outcome, for each plan that a veto has stopped.
func withStoredOutcomes(state *terms.State, c terms.Condition) terms.Condition {
	replace := func(part terms.Condition) terms.Condition { return withStoredOutcomes(state, part) }
	c.All, c.Any = terse.Each(c.All, replace), terse.Each(c.Any, replace)
	if c.Is != string(terms.Vetoed) {
		return c
	}
	if p := state.Outline(c.Plan); p != nil && veto.By(state.BallotOf, p) != nil {
		c.Is = string(p.Outcome)
	}
	return c
}

// compareText compares the latest text of a plan with what an expectation says about its content. It
// calls note for each part.
func (r judge) compareText(e *model.Expectation, p *terms.PlanView, facts *FindingFacts, note func(ok bool, format string, args ...any)) {
	for _, t := range e.Terms {
		if v := bargain.ValueIn(p.Terms, t.Term); v.Kind == "" {
			note(t.Holds(p.Terms), "%s is not set", t.Term)
		} else {
			note(t.Holds(p.Terms), "%s is %s", t.Term, v)
		}
	}
	points := func(id string, text []terms.Setting) terms.Number { return policy.Assess(r.scenario, id, text).Points }
	for _, t := range e.Points {
		n := points(t.Term, p.Terms)
		facts.Points = append(facts.Points, Worth{t.Term, n})
		note(t.Holds([]terms.Setting{{Term: t.Term, Value: terms.Quantity(n)}}), "worth %s to %s", n, t.Term)
	}
	if !e.NoBetterText {
		return
	}
	voters := bargain.Voters(r.scenario, p.Procedure, p.Terms)
	better, sure := bargain.BetterText(r.scenario, voters, p.Terms)
	if facts.tooMany = !sure; better == nil {
		note(true, "no better deal was found")
		return
	}
	facts.Better = &BetterText{Terms: better}
	var gains []string
	for _, v := range voters {
		if len(v.Scores) > 0 {
			now, then := points(v.Capital, p.Terms), points(v.Capital, better)
			facts.Better.Now, facts.Better.Points = append(facts.Better.Now, Worth{v.Capital, now}), append(facts.Better.Points, Worth{v.Capital, then})
			gains = append(gains, fmt.Sprintf("%s to %s (not %s)", then, v.Capital, now))
		}
	}
	note(false, "another deal is worth %s", strings.Join(gains, " and "))
}

// compareCondition checks an expectation about consents, a term, pledges, a step of an agreement, who is
// bound, or violations. It returns whether the expectation is met, and a text with the
// present state.
func (r judge) compareCondition(e *model.Expectation, facts *FindingFacts) (bool, string) {
	c, held := e.Condition, conditionHolds(r.scenario, r.state, *e.Condition)
	if r.brief && e.Within == nil {
		return held, ""
	}
	if c.Test != nil && c.To == "" {
		return held, r.testedTexts(c, facts)
	}
	if len(c.Any) > 0 { // the step must have one of several states: all these conditions name the same step
		c = &c.Any[0]
	} else if len(c.All) > 0 { // all these conditions are about pledges
		var found []string
		for _, part := range c.All {
			found = append(found, r.pledgesTo(part.Pledged, facts))
		}
		return held, strings.Join(slices.Compact(found), "; ")
	}
	if c.Pledged != "" {
		return held, r.pledgesTo(c.Pledged, facts)
	}
	id := c.To + c.Violated // at most one of them is set
	if c.Step != "" {
		id = r.scenario.PlanOfStep(c.Step)
	}
	p, _ := r.state.Plan(id)
	p.ID, facts.Plan = id, &p
	switch {
	case len(c.Consented) > 0:
		return held, r.consentsTo(id, facts)
	case c.Test != nil && p.Version == 0:
		return held, id + " was not proposed"
	case c.Test != nil:
		return held, r.testedTexts(c, facts)
	case p.Agreement == nil:
		return held, id + " is not adopted"
	}
	if c.Step != "" {
		is, since := p.Agreement.StepIs(c.Step)
		if is == "" {
			return held, c.Step + " is not an obligation in " + id
		}
		after := since.Sub(r.scenario.Start)
		return held && (e.Within == nil || after <= *e.Within), fmt.Sprintf("%s is %s (since %s after the start)",
			c.Step, is, after)
	}
	if len(c.Bound) > 0 {
		return held, id + " binds " + cmp.Or(strings.Join(p.Agreement.Bound, ", "), "nobody")
	}
	var by []string
	for _, v := range p.Agreement.Violations {
		by = append(by, v.By)
	}
	found := id + " has " + text.Count(len(by), "violation")
	if len(by) > 20 { // a daily duty can be missed thousands of times
		by = slices.Compact(slices.Sorted(slices.Values(by)))
	}
	if len(by) > 0 {
		found += ", by " + strings.Join(by, ", ")
	}
	return held, found
}

// statusSince returns when the agreement of an adopted plan got its present status.
func statusSince(p *terms.PlanView) terms.Instant {
	switch p.Agreement.Status {
	case terms.InForce:
		return p.Agreement.Since
	case terms.Expired, terms.Collapsed:
		return p.Agreement.Until
	}
	return p.DecidedAt
}

// consentsTo says whose consent to the present text of a plan counts.
func (r judge) consentsTo(plan string, facts *FindingFacts) string {
	for _, c := range r.capitals {
		if r.state.Holds(terms.Condition{Consented: []string{c.id}, To: plan}) {
			facts.Consents = append(facts.Consents, c.id)
		}
	}
	return plan + " has consent from " + cmp.Or(strings.Join(facts.Consents, ", "), "nobody")
}

// testedTexts says what a term is in the plan that a test names or, if it names none, in the adopted plans.
func (r judge) testedTexts(c *terms.Condition, facts *FindingFacts) string {
	var found []string
	for _, p := range r.ownPlans() {
		if p.ID != c.To && (c.To != "" || p.Outcome != terms.Adopted) {
			continue
		}
		value := "not set"
		if v := bargain.ValueIn(p.Terms, c.Test.Term); v.Kind != "" {
			value = v.String()
		}
		facts.Texts = append(facts.Texts, p)
		found = append(found, fmt.Sprintf("%s is %s in %s", c.Test.Term, value, p.ID))
	}
	return cmp.Or(strings.Join(found, "; "), "no plan is adopted")
}

// pledgesTo says how many capitals have pledged a term, and names them if there are at most eight.
// It ignores a pledge while its condition is false.
func (r judge) pledgesTo(term string, facts *FindingFacts) string {
	var by []string
	for _, p := range r.state.Pledges() {
		if p.Term == term && !slices.Contains(facts.Pledges, p) {
			facts.Pledges = append(facts.Pledges, p)
		}
		if p.Term == term && p.Counts {
			by = append(by, p.Capital)
		}
	}
	found := fmt.Sprintf("%s is pledged by %s", term, text.Count(len(by), "capital"))
	if len(by) > 0 && len(by) <= 8 {
		found += ": " + strings.Join(by, ", ")
	}
	return found
}
