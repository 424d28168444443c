package parser

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/lint"
	"github.com/parley-sim/parley/scenarios/internal/message"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// agreement reads the keys that say what happens after a plan is adopted: when the agreement
// starts, how long it lasts, who extends and verifies it, what ends it, and its steps.
func (p *Parser) agreement(d *terms.Draft, plan syntax.Value) {
	d.Starts = syntax.ReadKey(plan, "starts", p.startMoment)
	d.Requires = syntax.ReadKey(plan, "requires", p.ownRequirements)
	if v, ok := plan.Get("lasts"); ok {
		p.lasts(d, v)
	}
	d.Notice = syntax.ReadKey(plan, "notice", p.length)
	d.ExtendedBy = syntax.ReadKey(plan, "extended_by", func(v syntax.Value) *terms.Body { return p.body(v, "extenders") })
	d.VerifiedBy = syntax.ReadKey(plan, "verified_by", p.verifiers)
	d.ExcludesAfter, d.ExcludesWithin = p.limit(plan, "excludes_after", "exclude a capital")
	d.CollapsesAfter, d.CollapsesWithin = p.limit(plan, "collapses_after", "end the agreement")
	steps := plan.At("steps")
	for _, e := range p.Named(steps, "{hostages: {by: south, within: 3d}}", syntax.KeysOf["planStep"]) {
		d.Steps = append(d.Steps, p.planStep(d, e.Key, steps.ValueOf(e))...)
	}
	p.checkEnd(d, plan)
}

// limit reads a limit on violations: a number, or {times: 10, within: 7d}. The parameter "effect"
// says what these violations do.
func (p *Parser) limit(plan syntax.Value, key, effect string) (times int, within terms.Duration) {
	v, given := plan.Get(key)
	if v.Kind == syntax.Mapping {
		p.checkMapping(v, "a violation limit", syntax.KeysOf["limit"])
		within = syntax.ReadKey(v, "within", p.someLength)
		v = p.Need(v, "times", "the number of violations that "+effect)
	}
	if given {
		times = p.Positive(v)
	}
	return times, within
}

// checkEnd compares the start and the end of an agreement if both are dates: the end must be later.
// Some agreements are extended if nobody answers. If such an agreement has an end, it needs a
// duration of a day or more, because the extension lasts as long as this duration.
func (p *Parser) checkEnd(d *terms.Draft, plan syntax.Value) {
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
		p.Reject(plan.At("lasts"), "the agreement must end after it starts, but it would end on %s and start on %s", p.local(last), p.local(d.Starts.At))
	} else if by := d.ExtendedBy; len(all) > 0 && by != nil && by.Silence == terms.SilenceConsent && longest < terms.Day {
		p.Reject(plan.At("lasts"), "an agreement that renews automatically must last at least a day; "+
			"use a duration such as 30d, not just a date or condition")
	}
}

// ownRequirements reads the conditions under the key "requires" of a plan or of one of its steps. A
// condition that names no plan is about the plan that contains it.
func (p *Parser) ownRequirements(v syntax.Value) []terms.Condition { return p.requirements(v, ownPlan) }

// moment reads a duration or a date. A date without a time means the beginning of that day. If the
// parameter "ends" is true, the value says when something ends, so the end of that day is meant.
func (p *Parser) moment(v syntax.Value, ends bool) terms.Moment {
	if NotationOf(v.Text) == model.AsOffset {
		return terms.Moment{After: p.length(v)}
	}
	at, isDay := p.point(v)
	if isDay && ends {
		at = at.Add(terms.Day)
	} else if isDay && NotationOf(v.Text) == model.AsDay {
		at = max(at, p.Scenario.Start)
	}
	if at < p.Scenario.Start {
		p.Warn(v, "%s is before the scenario starts (%s); use a later date", v.Text, p.local(p.Scenario.Start))
	}
	return terms.MomentAt(at)
}

// startMoment reads the duration or the date after which something begins.
func (p *Parser) startMoment(v syntax.Value) terms.Moment { return p.moment(v, false) }

// endMoment reads the duration or the date after which something ends. The duration must not be 0.
func (p *Parser) endMoment(v syntax.Value) terms.Moment {
	m := p.moment(v, true)
	if m == (terms.Moment{}) {
		p.Reject(v, "expected a positive duration, such as 3d")
	}
	return m
}

// lasts reads how long an agreement lasts. If the file lists several ends, the latest one counts.
func (p *Parser) lasts(d *terms.Draft, v syntax.Value) {
	items := v.AsList()
	if len(items) == 0 {
		p.Reject(v.AtKey(), `missing duration, such as 30d; for an agreement with no end date, remove "lasts"`)
		return
	}
	var all []terms.Lifetime
	for _, x := range items {
		if x.Text != lint.Forever {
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
func (p *Parser) lifetime(d *terms.Draft, v syntax.Value) terms.Lifetime {
	t, term := v.Text, p.Scenario.Charter.Term(v.Text)
	switch {
	case term == nil && p.Broken[spelling.Key(t)]:
		p.Follows(v)
	case term != nil:
		term = p.usedAs(term, asLength)
		if term.Kind != terms.KindDuration && term.Kind != "" {
			p.Reject(v, `term %q is a %s, but "lasts" requires a duration`, t, term.Kind)
		} else if !lint.SetsTerm(d.Terms, t) {
			p.Warn(v, "the plan does not set %q, so the agreement has no end date until an amendment sets it", t)
		}
		return terms.Lifetime{Term: t}
	case v.Kind != syntax.Scalar || p.Scenario.Plan(t) != nil || p.steps[t] != "":
		c := p.condition(v, ownPlan)
		return terms.Lifetime{While: &c}
	case !isLength(t) && (!strings.ContainsFunc(t, unicode.IsDigit) || len(syntax.SameWords(t, p.termWords())) > 0):
		p.Problem(v.Pos, v.Path, p.suggest(v, slices.Concat(p.termWords(), p.planWords(), p.stepWords(), []string{lint.Forever})),
			"invalid agreement length %s; expected a duration such as 30d, a date, a duration term, a condition or %q",
			message.Quote(t), lint.Forever)
	}
	p.rejectBareM(v)
	return terms.Lifetime{For: p.endMoment(v)}
}

// rejectBareM refuses "6m" as the length of an agreement. In stored text, which nobody can correct, it stays six minutes.
func (p *Parser) rejectBareM(v syntax.Value) {
	if err := spelling.BareM(v.Text); err != nil && p.Origin == model.OwnFile && isLength(v.Text) {
		p.Reject(v, "%v", err)
	}
}

// termLength reads a value of a duration term, and keeps it for checkLastingTerms.
func (p *Parser) termLength(term string, v syntax.Value) terms.Duration {
	p.lengths = append(p.lengths, writtenLength{term, v})
	return p.length(v)
}

// writtenLength is a value of a duration term.
type writtenLength struct {
	term  string
	value syntax.Value
}

// checkLastingTerms applies rejectBareM to the values of the terms that "lasts" names. Call it when all plans are known.
func (p *Parser) checkLastingTerms() {
	isLasting := map[string]bool{}
	for i := range p.Scenario.Plans {
		for _, l := range p.Scenario.Plans[i].Draft.Lifetimes() {
			isLasting[l.Term] = true
		}
	}
	before := len(p.Problems)
	for _, x := range p.lengths {
		if isLasting[x.term] {
			p.rejectBareM(x.value)
		}
	}
	p.wrongValues += len(p.Problems) - before
}

// verifiers reads the capitals that must confirm a step or a violation.
//
// Verifiers refer to a report by its description, so only a plan without verifiers allows a report that has none
// ("report: PLAN"). A denial that comes after the end of the agreement is refused, but it stays in the log, and
// "parley plans" and "parley verify" still show it.
func (p *Parser) verifiers(v syntax.Value) *terms.Body { return p.body(v, "verifiers") }

// body reads the capitals that decide on extensions, steps or violations: a list of capitals that
// must all agree, or {members: [...], rule: ...}. Such a mapping can have the keys in keysOf[keys].
func (p *Parser) body(v syntax.Value, keys string) *terms.Body {
	b := &terms.Body{Rule: terms.Rule{Kind: terms.RuleUnanimous}}
	if v.Kind != syntax.Mapping {
		b.Members = p.someCapitals(v)
		return b
	}
	p.checkMapping(v, "this mapping", syntax.KeysOf[keys])
	b.Members = p.someCapitals(p.Need(v, "members", "a list of voting capitals"))
	if r, given := v.Get("rule"); given {
		b.Rule = p.Rule(r)
	}
	b.Silence = p.silence(v, &b.Rule)
	p.addRuleWork(v.Pos, &b.Rule, len(b.Members))
	if _, err := terms.Compile(b.Rule, p.voters(b.Members)); b.Rule.Kind != "" && len(b.Members) > 0 && err != nil {
		p.Reject(v, "%v", err)
	}
	return b
}

// voters turns the ids of capitals into voters with weights. terms.Compile needs them to check a
// rule.
func (p *Parser) voters(ids []string) []terms.Voter {
	all := make([]terms.Voter, len(ids))
	for i, id := range ids {
		all[i] = terms.Voter{ID: id, Member: true, Weight: p.Scenario.Charter.Capital(id).Weight}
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
func (p *Parser) planStep(d *terms.Draft, id string, v syntax.Value) (parts []terms.Step) {
	p.checkMapping(v, "an obligation", syntax.KeysOf["planStep"])
	s := terms.Step{
		ID:         id,
		Title:      syntax.ReadKey(v, "title", p.Text),
		Requires:   syntax.ReadKey(v, "requires", p.ownRequirements),
		VerifiedBy: syntax.ReadKey(v, "verified_by", p.verifiers),
		Every:      syntax.ReadKey(v, "every", p.period),
	}
	if x, given := v.Get("after"); given {
		s.After, s.AfterTerm = p.momentOrTerm(d, x, "delay", p.startMoment)
	}
	if x, given := v.Get("within"); given && v.Has("every") {
		p.Reject(x.AtKey(),
			`a recurring obligation is due by the end of each period and cannot have another deadline; remove "within" or "every"`)
	} else if given {
		s.Within, s.WithinTerm = p.momentOrTerm(d, x, "deadline", p.endMoment)
	}
	if s.After.At != 0 && s.Within.At != 0 && s.Within.At <= s.After.At {
		p.Warn(v.At("within"), `the obligation would be overdue immediately; set a deadline later than "after"`)
	}
	by := p.Need(v, "by", "the capital or capitals responsible for this obligation")
	for _, s.By = range p.someCapitals(by) {
		if s.VerifiedBy != nil && slices.Equal(s.VerifiedBy.Members, []string{s.By}) {
			p.Reject(v.At("verified_by"), `%s would verify its own obligation; choose a different capital, or remove "verified_by"`,
				s.By)
		}
		p.AddWork(by.Pos, syntax.NodeWork*(1+len(s.Requires)))
		parts = append(parts, s)
	}
	return parts
}

// period reads how often a step is owed.
func (p *Parser) period(v syntax.Value) terms.Duration {
	if syntax.IsDate(v.Text) || p.Scenario.Charter.Term(v.Text) != nil {
		p.Reject(v, `"every" must be a duration such as 1d, 1w or 1mo, not a date or a term`)
	}
	d := p.length(v)
	if d.Nominal() < terms.Day {
		p.Reject(v, `the period must be at least a day, such as 1d, 1w or 1mo; for a one-time obligation, remove "every"`)
	}
	return d
}

// momentOrTerm reads the "after" or "within" of a step: the id of a duration term, or else what the
// function "read" reads. The parameter "what" is "delay" or "deadline", for messages.
func (p *Parser) momentOrTerm(d *terms.Draft, v syntax.Value, what string, read func(syntax.Value) terms.Moment) (terms.Moment, string) {
	t := v.Text
	term, isTask := p.Scenario.Charter.Term(t), p.steps[t] != "" || p.Scenario.Plan(t) != nil
	if isLength(t) || v.Kind != syntax.Scalar || term == nil && !isTask && (syntax.IsDate(t) || strings.ContainsFunc(t, unicode.IsDigit)) {
		return read(v), ""
	}
	if term != nil {
		term = p.usedAs(term, asLength)
	}
	switch {
	case term == nil && isTask:
		p.Reject(v, `%q is not a duration; to make the obligation wait for it, use "requires: %[1]s"`, t)
	case term == nil:
		p.Problem(v.Pos, v.Path, p.suggest(v, p.termWords()),
			"invalid %s %s; expected a duration such as 3d, a date or a duration term", what, message.Quote(t))
	case term.Kind != terms.KindDuration && term.Kind != "":
		p.Reject(v, "term %q is a %s, but a %s must be a duration", t, term.Kind, what)
	case !lint.SetsTerm(d.Terms, t):
		p.Warn(v, "the plan does not set %q, so the obligation has no %s until an amendment sets it", t, what)
	}
	p.used[syntax.ChildPath("terms", t)] = true
	return terms.Moment{}, t
}

// extend reads what a capital asks more time for: an agreement, or a step.
func (p *Parser) extend(m *terms.Move, what syntax.Value) {
	t := p.Word(what)
	switch {
	case p.steps[t] != "" && p.Scenario.Charter.Rules().HasCalendar():
		m.Plan, m.Step = p.steps[t], t
	case p.steps[t] != "":
		p.Reject(what, "this cluster uses rules version %d, which does not support extending an obligation's deadline; "+
			"create a new cluster to use this feature", p.Scenario.Charter.Rules())
	case p.Scenario.Plan(t) == nil && len(p.steps) > 0:
		p.rejectUnknown(what, "plan or obligation", append(p.planWords(), p.stepWords()...))
	default:
		m.Plan = p.planID(what)
	}
}
