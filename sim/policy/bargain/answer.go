package bargain

import (
	"math"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// answerDue returns when the capital answers the present text. After "not yet", it answers a second
// time: it consents as soon as its demand has fallen to the text.
func (c *Capital) answerDue(r *round) (terms.Instant, bool) {
	if !r.state.IsAsked(r.Plan, c.id) {
		return 0, false
	}
	v := r.Last()
	if _, answered := r.state.PositionOf(r.Plan, c.id); !answered {
		silent := c.otherwise() == model.AnswerSilence && r.own.Stance() == policy.Accepts
		return r.asked.Add(policy.Draw(c.table.seed, c.party.Policy.RepliesIn, c.id, r.Plan, strconv.Itoa(v.Number), r.stage.Name)), !silent
	}
	if v.StanceOf(c.id) != NotYet || !c.hasSheet() || r.own.Stance() != policy.Accepts {
		return 0, false
	}
	return c.contentAt(r, r.own.Points), true
}

// otherwise returns the capital's answer to a text against which it has nothing.
func (c *Capital) otherwise() model.Answer {
	if c.hasSheet() || c.party.Policy.Otherwise == "" {
		return model.AnswerConsent
	}
	return c.party.Policy.Otherwise
}

// answer returns the capital's answer to the present text. It is never a veto: a veto would outlive
// an amendment, and the capital would not be asked about the new text.
func (c *Capital) answer(r *round, now terms.Instant) *terms.Move {
	v := r.Last()
	m := &terms.Move{Verb: terms.VerbObject, Plan: r.Plan, Version: v.Number}
	a := r.own
	var why Stance
	switch {
	case len(a.RedLines)+len(a.Needs) > 0:
		why, m.Citing = limitsCrossed(a, v.Text)
	case a.TooFewPoints():
		why, m.Citing = TooLittle, c.worstTerm(r)
	case c.hasSheet() && v.By != c.id && now < c.contentAt(r, a.Points):
		why, m.Citing = NotYet, c.worstTerm(r)
	case c.otherwise() == model.AnswerAbstain:
		m.Verb = terms.VerbAbstain
	case c.otherwise() == model.AnswerConsent:
		m.Verb = terms.VerbConsent
	}
	m.Text = string(why)
	return m
}

// worstTerm returns the term of the present text that costs the capital most.
func (c *Capital) worstTerm(r *round) []string {
	v := c.viewOf(r.Talks)
	return v.worstTerm(v.deals[len(v.deals)-1])
}

// limitsCrossed names all values that the capital refuses by themselves, which saves a round for
// each of them. If there are none, it names the first red line that joins several terms.
func limitsCrossed(a policy.Assessment, text []terms.Setting) (Stance, []string) {
	joint := func(line []terms.Test) bool {
		return slices.ContainsFunc(line, func(t terms.Test) bool { return t.Term != line[0].Term })
	}
	alone := policy.Assessment{RedLines: slices.DeleteFunc(slices.Clone(a.RedLines), joint), Needs: a.Needs}.Terms(text)
	switch len(alone) {
	case 0:
		return RedLine, policy.Assessment{RedLines: a.RedLines[:1]}.Terms(text)
	case 1:
		return RedLine, alone
	}
	return RedLines, alone
}

// CiteLimits adds to the answer of a policy that does not bargain the terms that its comment names
// in words, so that drafters can use them. The policy's capital assesses the text as a.
func CiteLimits(m *terms.Move, plan *terms.PlanView, a policy.Assessment) {
	switch {
	case m.Verb == terms.VerbObject && len(a.RedLines) > 0:
		m.Citing = policy.Assessment{RedLines: a.RedLines[:1]}.Terms(plan.Terms)
	case m.Verb == terms.VerbSay:
		m.Plan, m.Version, m.Citing = plan.ID, plan.Version, a.Terms(plan.Terms)
	}
}

// concession returns how the capital lowers its demand, and the periods in which it does so.
func (c *Capital) concession(r *round) (*model.Concession, []period) {
	own := c.party.Policy.Concession
	switch {
	case own == nil:
		return &model.Concession{Exponent: 1}, r.yields
	case own.Over > 0 && own.Over < c.own.Horizon:
		return own, append(slices.Clip(r.yields), period{from: c.table.start, to: c.table.start.Add(own.Over)})
	}
	return own, r.yields
}

// demand returns the fewest points that the capital accepts now. For the formula, see
// [policy.TimeToReach].
func (c *Capital) demand(r *round, now terms.Instant) float64 {
	how, periods := c.concession(r)
	passed := 0.0
	for _, p := range periods {
		if now >= p.to {
			passed = 1
		} else {
			passed = max(passed, float64(now-p.from)/float64(p.to-p.from))
		}
	}
	kept := (1 - how.Initial) * (1 - math.Pow(passed, 1/how.Exponent))
	least := float64(walkAway(c.party))
	return least + math.Floor(kept*max(0, c.viewOf(r.Talks).top()-least))
}

// contentAt returns when the capital's demand has fallen to some points, which must be at least its
// walk-away.
func (c *Capital) contentAt(r *round, points terms.Number) terms.Instant {
	top, least := c.viewOf(r.Talks).top(), float64(walkAway(c.party))
	if float64(points) >= top {
		return r.asked
	}
	how, periods := c.concession(r)
	at := terms.Instant(math.MaxInt64)
	for _, p := range periods {
		at = min(at, p.from.Add(policy.TimeToReach(how, (top-float64(points))/(top-least), p.to.Sub(p.from))))
	}
	return at
}
