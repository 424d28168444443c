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

// planStep reads a step of a plan: something that one capital must do, or each of several. It
// returns a step for each of them.
//
// The manual calls such a step an obligation, and has the usual cases in docs/scenarios/outcomes.md. These are
// the rare ones:
//
//   - With "requires", the delay under "after" counts from when the condition becomes true. If the condition
//     becomes false again, the count restarts when it is next true.
//   - "after" and "within" can name a term that is a duration. If the adopted plan does not set that term, there is
//     no delay or no deadline.
//   - A repeated obligation is "done" from its "do" until the period ends. A period is no violation if the agreement
//     ends partway through it, or if the verifier only has not confirmed the "do" yet.
//   - Each part of a shared obligation has its own state, deadline and violations. Until all parts are done, the
//     whole is late if any part is late, and otherwise due if any part is due. The part of a capital that never
//     joined the agreement, or that quit while the others carried on, is ignored.
//   - A verifier's "confirm" or "object" answers every "do" so far. With "against", it answers only that capital's.
//   - A request to move a deadline cancels the earlier requests for a different deadline. Silence never counts as
//     consent to it, even if the agreement renews itself.
func (p *parser) planStep(d *terms.Draft, id string, v value) (parts []terms.Step) {
	p.checkMapping(v, "an obligation", keysOf["planStep"])
	s := terms.Step{
		ID:         id,
		Title:      readKey(v, "title", p.text),
		Requires:   readKey(v, "requires", p.ownRequirements),
		VerifiedBy: readKey(v, "verified_by", p.verifiers),
		Every:      readKey(v, "every", p.period),
	}
	if x, given := v.get("after"); given {
		s.After, s.AfterTerm = p.momentOrTerm(d, x, "delay", p.startMoment)
	}
	if x, given := v.get("within"); given && v.has("every") {
		p.reject(x.atKey(),
			`a recurring obligation is due by the end of each period and cannot have another deadline; remove "within" or "every"`)
	} else if given {
		s.Within, s.WithinTerm = p.momentOrTerm(d, x, "deadline", p.endMoment)
	}
	if s.After.At != 0 && s.Within.At != 0 && s.Within.At <= s.After.At {
		p.warn(v.at("within"), `the obligation would be overdue immediately; set a deadline later than "after"`)
	}
	by := p.need(v, "by", "the capital or capitals responsible for this obligation")
	for _, s.By = range p.someCapitals(by) {
		if s.VerifiedBy != nil && slices.Equal(s.VerifiedBy.Members, []string{s.By}) {
			p.reject(v.at("verified_by"), `%s would verify its own obligation; choose a different capital, or remove "verified_by"`,
				s.By)
		}
		p.addWork(by.pos, nodeWork*(1+len(s.Requires)))
		parts = append(parts, s)
	}
	return parts
}

// period reads how often a step is owed.
func (p *parser) period(v value) terms.Duration {
	if IsDate(v.text) || p.scenario.Charter.Term(v.text) != nil {
		p.reject(v, `"every" must be a duration such as 1d, 1w or 1mo, not a date or a term`)
	}
	d := p.length(v)
	if d.Nominal() < terms.Day {
		p.reject(v, `the period must be at least a day, such as 1d, 1w or 1mo; for a one-time obligation, remove "every"`)
	}
	return d
}

// momentOrTerm reads the "after" or "within" of a step: the id of a duration term, or else what the
// function "read" reads. The parameter "what" is "delay" or "deadline", for messages.
func (p *parser) momentOrTerm(d *terms.Draft, v value, what string, read func(value) terms.Moment) (terms.Moment, string) {
	t := v.text
	term, isTask := p.scenario.Charter.Term(t), p.steps[t] != "" || p.scenario.Plan(t) != nil
	if isLength(t) || v.kind != scalar || term == nil && !isTask && (IsDate(t) || strings.ContainsFunc(t, unicode.IsDigit)) {
		return read(v), ""
	}
	if term != nil {
		term = p.usedAs(term, asLength)
	}
	switch {
	case term == nil && isTask:
		p.reject(v, `%q is not a duration; to make the obligation wait for it, use "requires: %[1]s"`, t)
	case term == nil:
		p.problem(v.pos, v.path, p.suggest(v, p.termWords()),
			"invalid %s %s; expected a duration such as 3d, a date or a duration term", what, quote(t))
	case term.Kind != terms.KindDuration && term.Kind != "":
		p.reject(v, "term %q is a %s, but a %s must be a duration", t, term.Kind, what)
	case !sets(d.Terms, t):
		p.warn(v, "the plan does not set %q, so the obligation has no %s until an amendment sets it", t, what)
	}
	p.used[child("terms", t)] = true
	return terms.Moment{}, t
}

// doers lists the capitals that must do a step of a plan.
func doers(plan *Plan, step string) (ids []string) {
	for i := range plan.Draft.Steps {
		if s := &plan.Draft.Steps[i]; s.ID == step {
			ids = append(ids, s.By)
		}
	}
	return ids
}

// extend reads what a capital asks more time for: an agreement, or a step.
func (p *parser) extend(m *terms.Move, what value) {
	t := p.word(what)
	switch {
	case p.steps[t] != "" && p.scenario.Charter.Rules().HasCalendar():
		m.Plan, m.Step = p.steps[t], t
	case p.steps[t] != "":
		p.reject(what, "this cluster uses rules version %d, which does not support extending an obligation's deadline; "+
			"create a new cluster to use this feature", p.scenario.Charter.Rules())
	case p.scenario.Plan(t) == nil && len(p.steps) > 0:
		p.rejectUnknown(what, "plan or obligation", append(p.planWords(), p.stepWords()...))
	default:
		m.Plan = p.planID(what)
	}
}
