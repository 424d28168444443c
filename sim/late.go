package sim

import (
	"slices"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/core/instant"
)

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
	if !now.adopted && now.stage == 0 { // no question came before that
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
		return "the vote on ", " has closed in the stage that this move was meant for"
	case p.question.adopted || p.played.Verb == terms.VerbExtend:
		return "the vote on that extension of ", " has closed"
	}
	return "the vote on ", " has closed: the plan has already been adopted"
}

// refuseLate is like await, for a move that isLate. It refuses the move as soon as that could be recorded,
// and no earlier try of it can be committed any more.
func (r *runner) refuseLate(c *capital, p *pending) bool {
	m := p.played
	m.Tries++
	// canRecord does not see slow and lossy links, but a try that has failed shows them.
	hasFailed := slices.Contains(r.inVain.move, c) || p.wait != nil && m.First == r.now
	arrives := !hasFailed && r.canRecord(c) && r.leader() != ""
	if arrives && r.canBeCommitted(p) {
		r.outdateTries(c)
	}
	now := r.questionNow(&m.Move)
	lacksDeadline := now != r.questionIn(r.state, &m.Move)
	if arrives && (lacksDeadline || r.canBeCommitted(p)) {
		arrives = r.tickClockAt(c, r.now) // its node first sends the try that it still has
	}
	if p.inTimeline {
		return r.await(c, p)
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
		p.wait.Answered = instant.Set(r.now)
	}
	if c.program != nil && m.Policy {
		tellRefusal(c, &m.Move, m.Reason)
	}
	return true
}

// canBeCommitted reports whether the record would still take a try of a move that got no answer.
func (r *runner) canBeCommitted(p *pending) bool {
	return p.number > r.state.LastNumber(p.played.Capital) && p.triedAt >= r.state.Now()
}

// outdateTries lets another capital bring the record up to date, if one can do so without sending a late
// try of its own. The log refuses all tries with an earlier time.
func (r *runner) outdateTries(late *capital) {
	for _, c := range r.capitals {
		hasNoTry := len(c.queue) == 0 || c.queue[0].number == 0 && c.queue[0].result == nil
		if hasNoTry && r.canRecord(c) && r.tickClockAt(c, r.beforeDeadlines(late)) {
			return
		}
	}
	for tried := []*capital{late}; r.state.Now() < r.now; {
		c := r.nextWaiting(tried)
		if c == nil {
			return
		}
		if r.canRecord(c) && !r.isLate(c.queue[0]) {
			r.await(c, c.queue[0])
			r.settle()
		}
		tried = append(tried, c)
	}
}

// beforeDeadlines returns the present time or, if a deadline falls on it, the moment before: moves can still meet it.
func (r *runner) beforeDeadlines(c *capital) terms.Instant {
	s := r.state.Clone()
	passDeadlines(s, &terms.Move{Capital: c.id}, r.now)
	if next, due := s.NextDeadline(); due && next == r.now {
		return s.Now()
	}
	return r.now
}
