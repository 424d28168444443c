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
	ofVote     bool          // it answers the vote on its plan, and no extension
	unlessBy   terms.Instant // not if a deadline before this turns out to have ended the vote; can be 0
	fromRecord bool          // its node knew no version, so it has that of the record
}

// noteMeaning is called when a move is made, and again if it was put back.
func (r *runner) noteMeaning(c *capital, p *pending) {
	m := p.played
	if r.options.On == Direct || !m.IsAnswer() || p.ofVote {
		return
	}
	p.meaning = meaning{fromRecord: m.Version == 0}
	if p.fromRecord {
		m.Version = max(1, r.state.Version(m.Plan))
	}
	switch {
	case m.Policy: // it answers what its node shows
		c.view(func(s *terms.State) { p.ofVote = !isAdopted(s, m.Plan) })
	case m.Released != 0: // it answers what it has waited for
		p.ofVote = r.cues.of[scripted{p.step.Move, c.id}].phase <= voting
	default:
		p.ofVote, p.unlessBy = !isAdopted(r.state, m.Plan), r.now
	}
}

func isAdopted(s *terms.State, plan string) bool {
	v := s.Outline(plan)
	return v != nil && v.Outcome == terms.Adopted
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

// isLate reports whether the rules would now count an answer to a vote as one to an extension.
// A consent is never that: it joins the text that it has answered.
func (r *runner) isLate(p *pending) bool {
	m := p.played.Move
	if !p.ofVote || p.inTimeline || m.Verb == terms.VerbConsent {
		return false
	}
	wasAdopted := isAdopted(r.state, m.Plan)
	if !wasAdopted && !r.stalled {
		return false
	}
	after, result := r.applied(m)
	if result.Refused || !isAdopted(after, m.Plan) {
		return false
	}
	v, _ := after.Plan(m.Plan)
	endsVoteItself := !wasAdopted && v.DecidedAt == r.now
	return !endsVoteItself && v.DecidedAt >= p.unlessBy
}

// refuseLate is like await, for a move that isLate. It refuses the move as soon as that could be recorded.
func (r *runner) refuseLate(c *capital, p *pending) bool {
	m := p.played
	m.Tries++
	// canRecord does not see slow and lossy links, but a try that has failed shows them.
	hasFailed := slices.Contains(r.inVain.move, c) || p.wait != nil && m.First == r.now
	arrives := !hasFailed && r.canRecord(c) && r.leader() != ""
	if arrives && !isAdopted(r.state, m.Plan) {
		arrives = r.tickClockAt(c)
	}
	if !arrives {
		r.reportWait(c, p, r.whyNotRecorded(c), false)
		return false
	}
	const before, after = "the vote on ", " is over: this plan is adopted already"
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
