package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/deadline"
)

// This file reads the fates of moves.

// heldMove is a move that faults held back at its own node, from its making until its result.
type heldMove struct {
	terms.Move
	span
	missed  []terms.Event // see [sim.Fate]
	after   uint64        // if it was given up: the log index of the last move before it
	lacked  Harm          // see [Run.missedBy]
	refused bool
	givenUp bool // it does not wait, but its capital can make it again

	isRepeat bool // see [IsRepeat]
}

// takeFate notes a move that faults or the script have held. after is the log index of the last move before it.
func (r *Run) takeFate(m *sim.Played, after uint64) {
	f := &m.Fate
	r.hasEarlyMoves = r.hasEarlyMoves || m.Early
	isStillEarly := m.Code == terms.RefusedUnknown // what it answers is not there yet, so its own delay did no harm
	if m.IsAnswer() && f.Awaited != nil && f.Due < f.Made && !f.HasEnded() {
		r.released = append(r.released, m)
	}
	switch {
	case f.IsWithheld():
		if m.IsAnswer() {
			r.withheld = append(r.withheld, m)
		}
	case m.Stale || f.Stalled && !isStillEarly:
		held := span{from: f.Made}
		if f.HasEnded() {
			held.until = model.NonZero(f.Ended)
		}
		r.hold(&heldMove{Move: m.Move, span: held, missed: f.Missed, after: after, isRepeat: IsRepeat(r.report, m),
			lacked: r.missedBy(m), refused: f.Is == sim.FateVoid, givenUp: m.GivenUp && !f.HasEnded()})
	}
}

// Delaying returns the failures that held up a move of the run at its own node.
func (r *Run) Delaying(m *sim.Played) []*Failure {
	x := &heldMove{Move: m.Move, span: span{from: m.Fate.Made}}
	if m.Fate.HasEnded() {
		x.until = model.NonZero(m.Fate.Ended)
	}
	b := New(r.scenario.AtStart())
	b.Know(r)
	last := r.lastWithoutQuorum(x.Capital, x.from, x.lastHeld(r.report.EndedAt))
	return b.machines.failuresDuring(x.Capital, x.from, last)
}

// placed is a move, and the log index of the last one before it.
type placed struct {
	*sim.Played
	after uint64
}

// takeUnended notes the moves of a timeline that have no result. A party's version has them only as waits.
func (r *Run) takeUnended(all []placed) {
	for _, m := range all {
		r.takeFate(m.Played, m.after)
	}
	for _, x := range r.report.Waits {
		isIt := func(m placed) bool { return m.First == x.Since && m.Capital == x.Capital && m.Verb == x.Verb }
		if !x.Ended && !slices.ContainsFunc(all, isIt) {
			r.takeFate(&sim.Played{Move: moveOf(&x), Fate: *x.Fate}, 0)
		}
	}
}

func moveOf(x *sim.Wait) terms.Move {
	return terms.Move{Capital: x.Capital, Verb: x.Verb, Plan: x.Plan, Term: x.Term, Step: x.Step, Incident: x.Incident}
}

func (r *Run) hold(m *heldMove) {
	r.held, r.heldBy[m.Capital] = append(r.held, m), append(r.heldBy[m.Capital], m)
}

// noteRepeat ends the moves that were given up, if an entry makes them again. They were then only delayed.
func (r *Run) noteRepeat(e *terms.Entry) {
	m := &e.Move
	for _, x := range r.heldBy[m.Capital] {
		if !e.Result.Refused && x.givenUp && x.until == 0 && x.after < e.Index && isAlike(m, &x.Move) {
			x.until = model.NonZero(m.Time)
			x.missed = slices.DeleteFunc(slices.Clone(x.missed), func(d terms.Event) bool { return d.Time >= m.Time })
		}
	}
}

// witness shows an entry to the moves that a real conference has lost. There, no runner does that.
func (r *Run) witness(e *terms.Entry) {
	for _, x := range r.held {
		if x.until == 0 {
			x.missed = append(x.missed, deadline.Missed(&x.Move, x.from, e.Result.Events)...)
		}
	}
	r.noteRepeat(e)
}

// hasCounted reports whether the rules have taken the move itself by an instant.
func (x *heldMove) hasCounted(by terms.Instant) bool {
	return x.until != 0 && x.until <= model.NonZero(by) && !x.refused && !x.givenUp
}

// firstMissed returns when a move missed its first deadline in a plan that passes a test, or 0.
func (x *heldMove) firstMissed(plan string, test func(terms.Event) bool) terms.Instant {
	for _, e := range x.missed {
		if e.Plan == plan && test(e) {
			return model.NonZero(e.Time)
		}
	}
	return 0
}

// isMissingIn reports whether a stage has closed without a move or, if it is open, still waits for it.
func (x *heldMove) isMissingIn(s *stage, now terms.Instant) bool {
	if s.closed == 0 {
		return x.lastsAt(now) || x.refused && x.from < now && x.until == model.NonZero(now)
	}
	closesIt := func(e terms.Event) bool { return closesVote(e) && model.NonZero(e.Time) == s.closed }
	return x.firstMissed(x.Plan, closesIt) != 0
}

func closesVote(e terms.Event) bool {
	return e.Kind == terms.EventStagePassed || e.Kind == terms.EventDecided
}

func isOfAgreement(e terms.Event) bool { return !closesVote(e) && e.Kind != terms.EventVersion }

// hasPassed reports whether the book has come as far as an event.
func (b *Book) hasPassed(e terms.Event) bool {
	isIt := func(x terms.Event) bool { return x.Time == e.Time && x.Kind == e.Kind && x.Plan == e.Plan }
	return b.ended || e.Time < b.now || e.Time == b.now && slices.ContainsFunc(b.events, isIt)
}

// withheldAnswer returns the first answer of a capital to a plan that is due, and waits in vain. It can return nil.
func (b *Book) withheldAnswer(capital, plan string) *sim.Played {
	if b.machines.run == nil {
		return nil
	}
	for _, m := range b.machines.run.withheld {
		isOfEarlierProposal := m.Fate.HasEnded() && m.Fate.Ended < b.votes[plan].proposed
		if m.Capital == capital && m.Plan == plan && m.Fate.Due <= b.now && !isOfEarlierProposal {
			return m
		}
	}
	return nil
}

// heldPast returns an answer of a capital that was due in a stage, but that the script held until it had closed. It can return nil.
func (m *machines) heldPast(capital, plan string, s *stage) *sim.Played {
	if m.run == nil || s == nil {
		return nil
	}
	for _, x := range m.run.released {
		if x.Capital == capital && x.Plan == plan && x.Fate.Due < s.closed && s.closed < x.Fate.Made {
			return x
		}
	}
	return nil
}

// isWithheld reports whether a refused move was meant for something that never came.
func (m *machines) isWithheld(move *terms.Move) bool {
	return m.run != nil && slices.ContainsFunc(m.run.withheld, func(x *sim.Played) bool {
		return x.Fate.Ended == move.Time && x.Number == move.Number && isAlike(&x.Move, move)
	})
}
