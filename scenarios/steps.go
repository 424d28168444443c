package scenarios

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/terms"
)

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
