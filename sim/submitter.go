package sim

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/core/hold"
	"github.com/parley-sim/parley/sim/internal/core/instant"
)

// How long a capital usually tries to record a move, in Raft time: see prepareTry. If the capital
// does not succeed, it tries again after the next event of the scenario.
const (
	submitTimeout      = 30 * time.Second       // for a move that can be recorded now; enough for several elections
	unreachableTimeout = 700 * time.Millisecond // for the first try of a move that cannot be recorded now
	unreachableRetry   = 50 * time.Millisecond  // for each later try of such a move
)

// tryResult is the result of one try to record a move.
type tryResult struct {
	receipt node.Receipt
	err     error
}

func (s *tryResult) isUnknown() bool { return s.err != nil || s.receipt.Outcome == node.Unknown }

// enqueue adds a move to the queue of its capital, and returns it. The parameter byPolicy is true
// if the capital's policy or program chose the move, and false if the script did.
func (r *runner) enqueue(c *capital, m terms.Move, byPolicy bool) *Played {
	p := r.moves.newPending(c, m, byPolicy)
	r.moves.handOver(p)
	r.noteMeaning(c, p)
	r.moves.push(c, p)
	return p.played
}

// submitQueued submits the moves in the capital's queue. If the parameter "wait" is true,
// submitQueued waits for the result of each move, and stops at the first move that gets no result.
// If wait is false, it only starts to submit the first move, and the method await reads the result
// later.
func (r *runner) submitQueued(c *capital, wait bool) {
	defer r.moves.showQueued(c)
	for len(c.queue) > 0 {
		p := c.queue[0]
		if p.result == nil && c.machine == nil {
			r.moves.reportWait(c, p, c.downBecause, false)
			return
		}
		if !wait {
			if p.result == nil && !r.isLate(p) {
				m, timeout := r.prepareTry(c, p)
				ctx, machine, done := r.ctx, c.machine, make(chan tryResult, 1)
				p.result = done
				go func() { done <- submit(ctx, machine, m, timeout) }()
			}
			return
		}
		if !r.await(c, p) {
			return
		}
	}
}

// await submits a move, unless an earlier try is still under way, and waits for the result. It
// returns true if the capital now knows that the move was recorded or refused, and false if the
// move has to wait.
func (r *runner) await(c *capital, p *pending) bool {
	if p.result != nil {
		return r.finishMove(c, p, <-p.result)
	}
	if r.isLate(p) {
		return r.refuseLate(c, p)
	}
	m, timeout := r.prepareTry(c, p)
	if r.mustInsist(c, p) {
		return r.finishMove(c, p, r.insist(c, m, timeout))
	}
	return r.finishMove(c, p, submit(r.ctx, c.machine, m, timeout))
}

// prepareTry completes a move for the next try. The timeout is how long the capital tries to record
// the move. Sometimes the capital's messages can reach a leader, but no answers come back. Then,
// until the record has the move, the timeout is long enough to send the move to every other capital
// once. So the leader can get the move.
func (r *runner) prepareTry(c *capital, p *pending) (m terms.Move, timeout time.Duration) {
	timeout = unreachableTimeout
	switch {
	case p.wait != nil && r.machines.isUnanswered(c):
		timeout = unreachableRetry
	case r.options.On == Direct || r.machines.canRecord(c):
		timeout = cmp.Or(r.scenario.Machines.SettleWithin, submitTimeout)
	case !p.inTimeline && r.machines.quorum().CanSend(c.index):
		timeout = time.Duration(len(r.capitals)-1) * node.DefaultConfig().AttemptTimeout
	case p.wait != nil:
		timeout = unreachableRetry
	}
	m = p.played.Move
	m.Time, m.Number, m.Version = r.now, p.number, r.versionToSend(p)
	p.triedAt = r.now
	p.played.Tries++
	r.gate.judgeEarly(p)
	return m, timeout
}

// submit tries to record a move. It can run on any goroutine.
func submit(ctx context.Context, machine Machine, m terms.Move, timeout time.Duration) tryResult {
	receipt, err := machine.Submit(ctx, m, timeout)
	if receipt.MayBeRecorded && m.Number == 0 { // with the move's number, the second call can find the move in the capital's own record
		m.Number = receipt.Number
		receipt, err = machine.Submit(ctx, m, unreachableRetry)
	}
	return tryResult{receipt, err}
}

// finishMove reads the result of a try. It returns true if the capital now knows that the move was
// recorded or refused, and false if the move has to wait.
func (r *runner) finishMove(c *capital, p *pending, s tryResult) bool {
	p.result = nil
	p.number = 0
	if s.receipt.MayBeRecorded {
		p.number = s.receipt.Number
	}
	if s.isUnknown() {
		r.holdBack(c, p, s.receipt.MayBeRecorded)
		r.machines.giveUpOnMove(c)
		return false
	}
	r.recorder.collect()
	r.moves.pop(c)
	followOwnText(c, p.played, &s.receipt.Result)
	if via := s.receipt.Via; len(via) > 0 {
		p.played.Leader = via[len(via)-1]
		if len(via) > 1 {
			p.played.Via = via[:len(via)-1]
			r.report.RelayedMoves++
		}
	}
	if !p.inTimeline { // otherwise the record has said what became of it, perhaps of an earlier try
		p.played.Outcome = string(s.receipt.Outcome)
		p.played.Code, p.played.Reason = s.receipt.Result.Code, s.receipt.Result.Reason
		if s.receipt.Outcome == node.Refused && s.receipt.Result.Sequence == 0 {
			r.recorder.addToTimeline(p, nil)
		}
	}
	if p.wait != nil {
		p.wait.end(p)
		p.wait.Answered = instant.Set(r.now)
	}
	r.machines.acknowledge(c, &s.receipt)
	if s.receipt.Result.Sequence > 0 && c.program != nil {
		c.program.ownMoves++
	}
	if p.played.Policy && c.bargainer != nil {
		c.bargainer.own = max(c.bargainer.own, s.receipt.Result.Sequence)
	}
	return true
}

// retry tries again to record the moves that have no result yet, the earliest first. It does not
// submit a move again while the last try is still under way. If a move still has no result, the
// later moves of its capital have to wait, too.
func (r *runner) retry() {
	if r.brief && !r.scenario.AnswersWait && !r.canAnyRecord() { // it would only count tries
		return
	}
	var tried []*capital
	for {
		c := r.moves.nextWaiting(tried)
		if c == nil {
			return
		}
		p := c.queue[0]
		if r.releaseEarly(p.order) || r.gate.putsBack(c) { // then another move can be the earliest
			continue
		}
		isUnderWay := p.result != nil && len(p.result) == 0
		staysUnderWay := isUnderWay && (r.isRacing() || !r.machines.canRecord(c))
		if staysUnderWay || !r.await(c, p) {
			tried = append(tried, c)
			continue
		}
		r.recorder.settle()
		r.triggers.noteVersions()
	}
}

// isRacing reports whether the next event is to meet a move with "settle: false" on its way: a fault, or anything
// of this instant. After a fault any step is, since the traces of existing files depend on that.
// A deadline never is, and nor is the limit of an ultimatum or the end of the run.
func (r *runner) isRacing() bool {
	if r.triggers.hasFaultDue() {
		return true
	}
	// An expectation that lies between the move and the first fault must not end their race.
	matters := func(a action) bool { return a.priority != priorityExpectation || a.at == r.now || r.machines.faulted }
	i := slices.IndexFunc(r.agenda.actions, matters)
	if i < 0 || r.agenda.actions[i].at > r.agenda.end() || r.agenda.actions[i].priority == priorityUltimatum {
		return false
	}
	next := r.agenda.actions[i]
	if deadline, isDue := r.state.NextDeadline(); isDue && next.isAfter(max(deadline, r.now)) {
		return false
	}
	return next.at == r.now || next.isFault() || r.machines.faulted
}

// canAnyRecord is false if the model knows that no move which waits can be recorded now.
func (r *runner) canAnyRecord() bool {
	w, isModel := r.machines.world.(*direct)
	canMove := func(c *capital) bool { return len(c.queue) > 0 && (c.queue[0].wait == nil || r.machines.canRecord(c)) }
	return !isModel || !w.grouped || slices.ContainsFunc(r.capitals, canMove)
}

// tickClock records a clock move: a move that only says what time it is. When the machines apply
// it, the deadlines that are due take effect. If no capital can record the clock move now,
// tickClock sets r.stalled.
func (r *runner) tickClock() {
	r.stalled = true
	for _, c := range r.capitals {
		if len(c.queue) == 0 && r.machines.canRecord(c) && r.tickClockAt(c, r.now) {
			return
		}
	}
}

// tickClockAt lets one capital record a clock move, and reports whether it could.
func (r *runner) tickClockAt(c *capital, at terms.Instant) bool {
	clock := terms.Move{Capital: c.id, Conference: r.scenario.Charter.Conference, Verb: terms.VerbClock, Time: at}
	receipt, err := c.machine.Submit(r.ctx, clock, submitTimeout)
	if err != nil || receipt.Outcome != node.Recorded {
		return false
	}
	r.machines.acknowledge(c, &receipt)
	r.stalled = false
	r.recorder.settle()
	return true
}

// A move in a script waits for a quorum. With "retry: false" it gives up, like one that is typed on a cluster.

// wouldWait reports whether a new move of a capital would have to wait for the end of a fault.
func (r *runner) wouldWait(c *capital) bool {
	isBehindAnother := len(c.queue) > 0 && c.queue[0].wait != nil
	return isBehindAnother || r.options.On != Direct && !r.machines.canRecord(c)
}

// holdBack reports a try that has failed, and gives the move up if that was its only one.
func (r *runner) holdBack(c *capital, p *pending, sent bool) {
	r.moves.reportWait(c, p, r.machines.whyNotRecorded(c), sent)
	if !p.isTriedOnce() && r.machines.isUnanswered(c) && r.machines.dependsOnChance(c) {
		p.played.OutOfTries = true
	}
	if p.isTriedOnce() {
		p.played.GivenUp, p.wasConnected = true, r.machines.canRecord(c)
		r.moves.giveUp(c, p)
	}
}

// On a lossy link, a capital has days to get a move through, and needs minutes. If it tried only after
// each event, the remarks of others would decide whether the move arrives. So it makes all tries at once.

// mostTries limits these tries. With the usual timeout they take half an hour of Raft's time.
const mostTries = 60

// mustInsist reports whether chance can fail the next try of a move. In real time, nobody would wait for so many.
func (r *runner) mustInsist(c *capital, p *pending) bool {
	mayRepeat := r.options.On == Virtual && !p.isTriedOnce() && !r.machines.isUnanswered(c)
	return mayRepeat && r.machines.dependsOnChance(c)
}

// insist submits a move until its capital knows the result.
func (r *runner) insist(c *capital, m terms.Move, timeout time.Duration) (last tryResult) {
	for range mostTries {
		last = submit(r.ctx, c.machine, m, timeout)
		if !last.isUnknown() {
			return last
		}
		m.Number = 0
		if last.receipt.MayBeRecorded {
			m.Number = last.receipt.Number
		}
		r.progressed()
	}
	r.machines.noteUnanswered(c)
	return last
}

// actJointly lets the first capital of a step propose or amend, and the others consent to that text.
func (r *runner) actJointly(step *scenarios.Step, settles bool) {
	first := r.actAs(step.By[0], step, true)
	consent := *step
	consent.Move, consent.NoWait = step.Others, false // they consent to the joint text, and no other
	for _, id := range step.By[1:] {
		if r.seconds(id, step, first) {
			r.actAs(id, &consent, settles)
		}
	}
}

// seconds reports whether one of the others consents. Like the author, it does so only if the text is made, and the
// vote asks it. While a fault holds up the text, the rehearsal has the answer.
func (r *runner) seconds(id string, step *scenarios.Step, first *Played) bool {
	switch {
	case first.Code != "":
		return false
	case first.Index > 0:
		return r.state.IsAsked(first.Plan, id) || r.joinsAgreement(id, first)
	case r.scenario.AnswersWait && r.gate.cues != nil:
		return r.gate.isRehearsed(step.Others, id) || !r.gate.isRehearsed(step.Move, first.Capital)
	}
	return true
}

// joinsAgreement reports whether those before a capital have adopted the text already, and it can still join.
func (r *runner) joinsAgreement(id string, first *Played) bool {
	return r.progressOf(first.Plan).Phase > hold.Voting && !r.wouldRefuse(terms.Move{Capital: id, Verb: terms.VerbConsent, Plan: first.Plan})
}
