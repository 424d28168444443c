package sim

import (
	"cmp"
	"slices"
	"sync"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/core/instant"
)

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
	return "the vote on ", " has closed: the plan has already been adopted"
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
		sub.holdBack(c, p, false)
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
		p.wait.Answered = instant.Set(sub.now)
	}
	if c.program != nil && m.Policy {
		c.program.tellRefusal(c, &m.Move, m.Reason)
	}
	return true
}

// outdateTries lets another capital bring the record up to date, if one can do so without sending a late
// try of its own. The log refuses all tries with an earlier time.
func (sub *submitter) outdateTries(late *capital) {
	for _, c := range sub.capitals {
		hasNoTry := len(c.queue) == 0 || c.queue[0].number == 0 && c.queue[0].result == nil
		if hasNoTry && sub.machines.canRecord(c) && sub.tickClockAt(c, sub.beforeDeadlines(late)) {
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
func (sub *submitter) noteMeaning(c *capital, p *pending) {
	m := p.played
	dependsOnState := m.IsAnswer() || m.Verb == terms.VerbExtend && m.Until == 0
	if sub.options.On == Direct || !dependsOnState || p.noted && m.IsAnswer() && !p.question.adopted {
		return
	}
	p.meaning = meaning{noted: true, fromRecord: m.IsAnswer() && m.Version == 0}
	if p.fromRecord {
		m.Version = max(1, sub.state.Version(m.Plan))
	}
	if m.Policy { // it answers what its node shows
		c.view(func(s *terms.State) { p.question = sub.questionIn(s, &m.Move) })
		return
	}
	m.Stale = m.IsAnswer() && p.step != nil && p.step.Move.Version == 0 && m.Version < sub.state.Version(m.Plan)
	p.question = sub.questionNow(&m.Move)
	if m.Released != 0 && sub.gate.answersVote(p) {
		p.question.adopted = false // it answers the vote that it has waited for
		return
	}
	p.ahead = sub.questionAhead(&m.Move)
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
			p.played.Version, p.played.Stale = version, false
		}
	}
}

// versionToSend returns the version that a move names when it is submitted now.
func (sub *submitter) versionToSend(p *pending) int {
	m := p.played.Move
	meant := m.Version
	if !p.fromRecord || p.inTimeline {
		return meant
	}
	m.Version = 0
	if meant == sub.state.Version(m.Plan) || sub.wouldRefuse(m) {
		return 0
	}
	return meant
}

// question is what the rules would count a move for: the vote in one stage, or one extension.
type question struct {
	version int
	stage   int  // its index in the procedure
	asked   bool // that stage is open, and asks the capital

	adopted    bool
	extensions int          // how many were granted before
	length     terms.Moment // for a yes that names none: of the extension that it agrees to; can be zero
}

func (a question) isAfter(b question) bool {
	if a.adopted != b.adopted {
		return a.adopted
	}
	return cmp.Or(a.version-b.version, a.stage-b.stage, a.extensions-b.extensions) > 0
}

// questionIn returns what a move would answer in a state.
func (sub *submitter) questionIn(s *terms.State, m *terms.Move) question {
	v := s.Outline(m.Plan)
	if v == nil {
		return question{}
	}
	q := question{version: v.Version, asked: s.IsAsked(m.Plan, m.Capital), adopted: v.Outcome == terms.Adopted}
	stages := sub.scenario.Charter.Procedure(v.Procedure).Stages
	q.stage = slices.IndexFunc(stages, func(x terms.Stage) bool { return x.Name == v.Stage })
	if !q.adopted || m.Verb == terms.VerbConsent {
		return q
	}
	whole, _ := s.Plan(m.Plan)
	q.extensions = whole.Agreement.Extensions
	if m.Verb == terms.VerbExtend && m.For == 0 {
		q.length = lengthAgreedTo(s, *m)
	}
	return q
}

// lengthAgreedTo returns the extension that is proposed or, without one, that a move would propose.
func lengthAgreedTo(s *terms.State, m terms.Move) terms.Moment {
	proposed := func(s *terms.State) (length terms.Moment) {
		if v, _ := s.Plan(m.Plan); v.Agreement.Extension != nil {
			length = v.Agreement.Extension.For
		}
		return length
	}
	after := s.Clone()
	applyAt(after, m, s.Now())
	return cmp.Or(proposed(s), proposed(after))
}

// passDeadlines applies the deadlines before an instant. A move at the very moment of one is in time.
func passDeadlines(s *terms.State, m *terms.Move, before terms.Instant) {
	if s.Now() < before {
		applyAt(s, terms.Move{Capital: m.Capital, Verb: terms.VerbClock}, before-1)
	}
}

// questionNow returns what a move would answer if it arrived now.
func (sub *submitter) questionNow(m *terms.Move) question {
	s := sub.state
	if sub.stalled {
		s = s.Clone()
		passDeadlines(s, m, sub.now)
	}
	return sub.questionIn(s, m)
}

// questionAhead returns a function that tells what a move would answer now, had no fault held up the
// earlier ones. That is costly, and seldom needed. It returns nil if none is held up.
func (sub *submitter) questionAhead(m *terms.Move) func() question {
	var held []*pending
	for _, c := range sub.capitals {
		for _, p := range c.queue {
			if !p.inTimeline && (p.played.Plan == m.Plan || p.played.Plan == "") {
				held = append(held, p)
			}
		}
	}
	if held == nil {
		return nil
	}
	s, now := sub.state.Clone(), sub.now
	return sync.OnceValue(func() question {
		slices.SortFunc(held, func(a, b *pending) int { return a.order - b.order })
		for _, p := range held {
			applyAt(s, p.played.Move, p.made())
		}
		passDeadlines(s, m, now)
		return sub.questionIn(s, m)
	})
}
