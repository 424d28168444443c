package sim

import (
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file refuses a delayed answer that the rules would count for a later question than its own.

// isLate reports whether the rules would now count an answer for a later question than its own.
func (sub *submitter) isLate(p *pending) bool {
	if !p.noted || p.inTimeline {
		return false
	}
	m := &p.played.Move
	now := sub.questionNow(m)
	meant := p.question
	if meant == now || now.adopted && m.Verb == terms.VerbConsent { // a consent joins the text that it has answered
		return false
	}
	if !now.adopted && now.stage == 0 { // no question came before that
		return false
	}
	if p.ahead != nil {
		if ahead := p.ahead(); ahead.version == now.version && !meant.isAfter(ahead) {
			meant = ahead
		}
	}
	return sub.misses(p, meant, now) && !sub.wouldRefuse(*m)
}

// misses reports whether the question that a move means has given way to another.
func (sub *submitter) misses(p *pending, meant, now question) bool {
	isDelayed := sub.machines.faulted && p.made() < sub.now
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
		return "the vote on ", " has closed in the stage that this move was meant for"
	case p.question.adopted || p.played.Verb == terms.VerbExtend:
		return "the vote on that extension of ", " has closed"
	}
	return "the vote has closed, and ", " stays adopted"
}

// refuseLate is like await, for a move that isLate. It refuses the move as soon as that could be recorded,
// and no earlier try of it can be committed any more.
func (sub *submitter) refuseLate(c *capital, p *pending) bool {
	m := p.played
	m.Tries++
	// canRecord does not see slow and lossy links, but a try that has failed shows them.
	hasFailed := sub.machines.isUnanswered(c) || p.wait != nil && m.First == sub.now
	arrives := !hasFailed && sub.machines.canRecord(c) && sub.machines.leader() != ""
	if arrives && sub.moves.canBeCommitted(p) {
		sub.outdateTries(c)
	}
	now := sub.questionNow(&m.Move)
	lacksDeadline := now != sub.questionIn(sub.state, &m.Move)
	if arrives && (lacksDeadline || sub.moves.canBeCommitted(p)) {
		arrives = sub.tickClockAt(c, sub.now) // its node first sends the try that it still has
	}
	if p.inTimeline {
		return sub.await(c, p)
	}
	if !arrives {
		sub.failTry(c, p, false)
		return false
	}
	before, after := whyLate(p, now)
	m.Late, m.Time, m.Outcome = true, sub.now, string(node.Refused)
	m.Code, m.Reason = terms.RefusedState, before+m.Plan+after
	m.Facts = &terms.RefusalFacts{Parts: []terms.Part{{Words: before}, {Plan: m.Plan}, {Words: after}}}
	sub.moves.pop(c)
	sub.recorder.addToTimeline(p, nil)
	if p.wait != nil {
		p.wait.end(p)
		p.wait.Answered = model.NonZero(sub.now)
	}
	if c.program != nil && m.Policy {
		c.program.tellRefusal(c, &m.Move, m.Reason)
	}
	return true
}

// outdateTries lets another capital bring the record up to date, if one can do so without sending a late
// try of its own. The log refuses all tries with an earlier time.
func (sub *submitter) outdateTries(late *capital) {
	for _, c := range sub.clockKeepers() {
		hasNoTry := len(c.queue) == 0 || c.queue[0].number == 0 && c.queue[0].try == nil
		if hasNoTry && sub.isMember(c.id) && sub.machines.canRecord(c) && sub.tickClockAt(c, sub.beforeDeadlines(late)) {
			return
		}
	}
	for tried := []*capital{late}; sub.state.Now() < sub.now; {
		c := sub.moves.nextWaiting(tried)
		if c == nil {
			return
		}
		if sub.machines.canRecord(c) && !sub.isLate(c.queue[0]) {
			sub.await(c, c.queue[0])
			sub.recorder.settle()
		}
		tried = append(tried, c)
	}
}

// beforeDeadlines returns the present time or, if a deadline falls on it, the moment before: moves can still meet it.
func (sub *submitter) beforeDeadlines(c *capital) terms.Instant {
	s := sub.state.Clone()
	passDeadlines(s, &terms.Move{Capital: c.id}, sub.now)
	if next, due := s.NextDeadline(); due && next == sub.now {
		return s.Now()
	}
	return sub.now
}
