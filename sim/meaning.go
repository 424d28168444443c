package sim

import (
	"slices"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// A fault changes when a move arrives, and never what it means. The rules read an answer by the state in
// which it arrives, so the runner notes what it answers when it is made. It steps in only where the rules
// would count the answer for something else. All other runs keep their records, and so their hashes.

// meaning is what an answer is about.
type meaning struct {
	noted      bool
	question   question
	ahead      func() question // see questionAhead; can be nil
	fromRecord bool            // its node knew no version, so it has that of the record
}

// noteMeaning is called when a move is made, and again if it was put back.
func (r *runner) noteMeaning(c *capital, p *pending) {
	m := p.played
	dependsOnState := m.IsAnswer() || m.Verb == terms.VerbExtend && m.Until == 0
	if r.options.On == Direct || !dependsOnState || p.noted && m.IsAnswer() && !p.question.adopted {
		return
	}
	p.meaning = meaning{noted: true, fromRecord: m.IsAnswer() && m.Version == 0}
	if p.fromRecord {
		m.Version = max(1, r.state.Version(m.Plan))
	}
	if m.Policy { // it answers what its node shows
		c.view(func(s *terms.State) { p.question = r.questionIn(s, &m.Move) })
		return
	}
	p.question = r.questionNow(&m.Move)
	if m.Released != 0 && r.cues.of[scripted{p.step.Move, c.id}].phase <= voting {
		p.question.adopted = false // it answers the vote that it has waited for
		return
	}
	p.ahead = r.questionAhead(&m.Move)
}

// followOwnText is called when a capital learns the result of a move. If that made a new text, the
// answers that the capital has made since mean this text, unless another amendment came between.
func followOwnText(c *capital, m *Played, result *terms.Result) {
	if result.Refused || m.Verb != terms.VerbAmend && m.Verb != terms.VerbPropose {
		return
	}
	version := 0
	for _, e := range result.Events {
		if e.Plan == m.Plan {
			version = max(version, e.Version)
		}
	}
	for _, p := range c.queue {
		namesNoVersion := p.step != nil && p.played.IsAnswer() && p.step.Move.Version == 0
		if namesNoVersion && p.played.Plan == m.Plan && p.played.Version == version-1 {
			p.played.Version = version
		}
	}
}

// versionToSend returns the version that a move names when it is submitted now.
func (r *runner) versionToSend(p *pending) int {
	m := p.played.Move
	meant := m.Version
	if !p.fromRecord || p.inTimeline {
		return meant
	}
	m.Version = 0
	if meant == r.state.Version(m.Plan) || r.wouldRefuse(m) {
		return 0
	}
	return meant
}

// isLate reports whether the rules would now count an answer for a later question than its own.
func (r *runner) isLate(p *pending) bool {
	if !p.noted || p.inTimeline {
		return false
	}
	m := &p.played.Move
	now := r.questionNow(m)
	meant := p.question
	if meant == now || now.adopted && m.Verb == terms.VerbConsent { // a consent joins the text that it has answered
		return false
	}
	if p.ahead != nil {
		if ahead := p.ahead(); ahead.version == now.version && !meant.isAfter(ahead) {
			meant = ahead
		}
	}
	return r.misses(p, meant, now) && !r.wouldRefuse(*m)
}

// misses reports whether the question that a move means has given way to another.
func (r *runner) misses(p *pending, meant, now question) bool {
	isDelayed := r.hearing.faulted && p.made() < r.now
	switch {
	case !now.adopted:
		return isDelayed && meant.asked && meant.stage < now.stage
	case !meant.adopted && p.played.IsAnswer():
		return true
	}
	isOtherLength := meant.length != terms.Moment{} && meant.length != now.length
	return isDelayed && (meant.extensions < now.extensions || isOtherLength)
}

// whyLate returns the words before and after the plan in the refusal of a late move.
func whyLate(p *pending, now question) (before, after string) {
	switch {
	case !now.adopted:
		return "the vote on ", " in the stage that it answers is over"
	case p.question.adopted || p.played.Verb == terms.VerbExtend:
		return "the vote on that extension of ", " is over"
	}
	return "the vote on ", " is over: this plan is adopted already"
}

// refuseLate is like await, for a move that isLate. It refuses the move as soon as that could be recorded.
func (r *runner) refuseLate(c *capital, p *pending) bool {
	m := p.played
	m.Tries++
	// canRecord does not see slow and lossy links, but a try that has failed shows them.
	hasFailed := slices.Contains(r.inVain.move, c) || p.wait != nil && m.First == r.now
	arrives := !hasFailed && r.canRecord(c) && r.leader() != ""
	now := r.questionNow(&m.Move)
	if arrives && now != r.questionIn(r.state, &m.Move) { // the record lacks the deadline that it has missed
		arrives = r.tickClockAt(c)
	}
	if !arrives {
		r.holdBack(c, p, false)
		return false
	}
	before, after := whyLate(p, now)
	m.Late, m.Time, m.Outcome = true, r.now, string(node.Refused)
	m.Code, m.Reason = terms.RefusedState, before+m.Plan+after
	m.Facts = &terms.RefusalFacts{Parts: []terms.Part{{Words: before}, {Plan: m.Plan}, {Words: after}}}
	c.queue = slices.Delete(c.queue, 0, 1)
	r.addToTimeline(p, nil)
	if p.wait != nil {
		p.wait.end(p)
		p.wait.Answered = r.now
	}
	if c.program != nil && m.Policy {
		tellRefusal(c, &m.Move, m.Reason)
	}
	return true
}
