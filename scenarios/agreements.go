package scenarios

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// forever is the value of the key "lasts" for an agreement without end.
const forever = "forever"

// agreement reads the keys that say what happens after a plan is adopted: when the agreement
// starts, how long it lasts, who extends and verifies it, what ends it, and its steps.
func (p *parser) agreement(d *terms.Draft, plan value) {
	d.Starts = readKey(plan, "starts", p.startMoment)
	d.Requires = readKey(plan, "requires", p.ownRequirements)
	if v, ok := plan.get("lasts"); ok {
		p.lasts(d, v)
	}
	d.Notice = readKey(plan, "notice", p.length)
	d.ExtendedBy = readKey(plan, "extended_by", func(v value) *terms.Body { return p.body(v, "extenders") })
	d.VerifiedBy = readKey(plan, "verified_by", p.verifiers)
	d.ExcludesAfter, d.ExcludesWithin = p.limit(plan, "excludes_after", "exclude a capital")
	d.CollapsesAfter, d.CollapsesWithin = p.limit(plan, "collapses_after", "end the agreement")
	steps := plan.at("steps")
	for _, e := range p.named(steps, "{hostages: {by: south, within: 3d}}", keysOf["planStep"]) {
		d.Steps = append(d.Steps, p.planStep(d, e.key, steps.valueOf(e))...)
	}
	p.checkEnd(d, plan)
}

// limit reads a limit on violations: a number, or {times: 10, within: 7d}. The parameter "effect"
// says what these violations do.
func (p *parser) limit(plan value, key, effect string) (times int, within terms.Duration) {
	v, given := plan.get(key)
	if v.kind == mapping {
		p.checkMapping(v, "a violation limit", keysOf["limit"])
		within = readKey(v, "within", p.someLength)
		v = p.need(v, "times", "the number of violations that "+effect)
	}
	if given {
		times = p.positive(v)
	}
	return times, within
}

// checkEnd compares the start and the end of an agreement if both are dates: the end must be later.
// Some agreements are extended if nobody answers. If such an agreement has an end, it needs a
// duration of a day or more, because the extension lasts as long as this duration.
func (p *parser) checkEnd(d *terms.Draft, plan value) {
	var last terms.Instant
	var longest terms.Duration
	onlyDates := true
	all := d.Lifetimes()
	for _, l := range all {
		onlyDates = onlyDates && l.For.At != 0
		last, longest = max(last, l.For.At), max(longest, l.For.After.Nominal())
		for _, s := range d.Terms {
			if s.Term == l.Term {
				longest = max(longest, s.Value.Duration.Nominal())
			}
		}
	}
	if len(all) > 0 && onlyDates && d.Starts.At != 0 && last <= d.Starts.At {
		p.reject(plan.at("lasts"), "the agreement must end after it starts, but it would end on %s and start on %s", p.local(last), p.local(d.Starts.At))
	} else if by := d.ExtendedBy; len(all) > 0 && by != nil && by.Silence == terms.SilenceConsent && longest < terms.Day {
		p.reject(plan.at("lasts"), "an agreement that renews automatically must last at least a day; "+
			"use a duration such as 30d, not just a date or condition")
	}
}

// ownRequirements reads the conditions under the key "requires" of a plan or of one of its steps. A
// condition that names no plan is about the plan that contains it.
func (p *parser) ownRequirements(v value) []terms.Condition { return p.requirements(v, ownPlan) }

// moment reads a duration or a date. A date without a time means the beginning of that day. If the
// parameter "ends" is true, the value says when something ends, so the end of that day is meant.
func (p *parser) moment(v value, ends bool) terms.Moment {
	if NotationOf(v.text) == AsOffset {
		return terms.Moment{After: p.length(v)}
	}
	at, isDay := p.point(v)
	if isDay && ends {
		at = at.Add(terms.Day)
	} else if isDay && NotationOf(v.text) == AsDay {
		at = max(at, p.scenario.Start)
	}
	if at < p.scenario.Start {
		p.warn(v, "%s is before the scenario starts (%s); use a later date", v.text, p.local(p.scenario.Start))
	}
	return terms.MomentAt(at)
}

// startMoment reads the duration or the date after which something begins.
func (p *parser) startMoment(v value) terms.Moment { return p.moment(v, false) }

// endMoment reads the duration or the date after which something ends. The duration must not be 0.
func (p *parser) endMoment(v value) terms.Moment {
	m := p.moment(v, true)
	if m == (terms.Moment{}) {
		p.reject(v, "expected a positive duration, such as 3d")
	}
	return m
}

// lasts reads how long an agreement lasts. If the file lists several ends, the latest one counts.
func (p *parser) lasts(d *terms.Draft, v value) {
	items := v.asList()
	if len(items) == 0 {
		p.reject(v.atKey(), `missing duration, such as 30d; for an agreement with no end date, remove "lasts"`)
		return
	}
	var all []terms.Lifetime
	for _, x := range items {
		if x.text != forever {
			all = append(all, p.lifetime(d, p.withPlanID(x)))
		}
	}
	switch {
	case len(all) < len(items): // one of the items is forever, so the agreement has no end
	case len(all) == 1 && all[0].Term != "":
		d.LastsTerm = all[0].Term
	case len(all) == 1 && all[0].For.After > 0:
		d.Lasts = all[0].For.After
	default:
		d.LongestOf = all
	}
}

// lifetime reads one of the values of the key "lasts": a duration, a date, a term that is a
// duration, or a condition. The agreement lasts as long as the condition holds.
func (p *parser) lifetime(d *terms.Draft, v value) terms.Lifetime {
	t, term := v.text, p.scenario.Charter.Term(v.text)
	switch {
	case term == nil && p.broken[spelling.Key(t)]:
		p.follows(v)
	case term != nil:
		term = p.usedAs(term, asLength)
		if term.Kind != terms.KindDuration && term.Kind != "" {
			p.reject(v, `term %q is a %s, but "lasts" requires a duration`, t, term.Kind)
		} else if !sets(d.Terms, t) {
			p.warn(v, "the plan does not set %q, so the agreement has no end date until an amendment sets it", t)
		}
		return terms.Lifetime{Term: t}
	case v.kind != scalar || p.scenario.Plan(t) != nil || p.steps[t] != "":
		c := p.condition(v, ownPlan)
		return terms.Lifetime{While: &c}
	case !isLength(t) && (!strings.ContainsFunc(t, unicode.IsDigit) || len(sameWords(t, p.termWords())) > 0):
		p.problem(v.pos, v.path, p.suggest(v, slices.Concat(p.termWords(), p.planWords(), p.stepWords(), []string{forever})),
			"invalid agreement length %s; expected a duration such as 30d, a date, a duration term, a condition or %q",
			quote(t), forever)
	}
	return terms.Lifetime{For: p.endMoment(v)}
}

// verifiers reads the capitals that must confirm a step or a violation.
//
// Verifiers refer to a report by its description, so only a plan without verifiers allows a report that has none
// ("report: PLAN"). A denial that comes after the end of the agreement is refused, but it stays in the log, and
// "parley plans" and "parley verify" still show it.
func (p *parser) verifiers(v value) *terms.Body { return p.body(v, "verifiers") }

// body reads the capitals that decide on extensions, steps or violations: a list of capitals that
// must all agree, or {members: [...], rule: ...}. Such a mapping can have the keys in keysOf[keys].
func (p *parser) body(v value, keys string) *terms.Body {
	b := &terms.Body{Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	if v.kind != mapping {
		b.Members = p.someCapitals(v)
		return b
	}
	p.checkMapping(v, "this mapping", keysOf[keys])
	b.Members = p.someCapitals(p.need(v, "members", "a list of voting capitals"))
	if r, given := v.get("rule"); given {
		b.Rule = p.rule(r)
	}
	b.Silence = p.silence(v, &b.Rule)
	p.addRuleWork(v.pos, &b.Rule, len(b.Members))
	if _, err := terms.Compile(b.Rule, p.voters(b.Members)); b.Rule.Kind != "" && len(b.Members) > 0 && err != nil {
		p.reject(v, "%v", err)
	}
	return b
}

// voters turns the ids of capitals into voters with weights. terms.Compile needs them to check a
// rule.
func (p *parser) voters(ids []string) []terms.Voter {
	all := make([]terms.Voter, len(ids))
	for i, id := range ids {
		all[i] = terms.Voter{ID: id, Member: true, Weight: p.scenario.Charter.Capital(id).Weight}
	}
	return all
}
