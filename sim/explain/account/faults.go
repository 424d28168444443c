package account

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// Hindrance is what a fault did to a capital.
type Hindrance struct {
	Is   Harm
	Move terms.Move    // it has at least the capital; its verb is "" if no move is known, or if that is secret
	Made terms.Instant // when the move was made; 0 unless it is Lost, or Delayed past a deadline
	By   []*Failure    // none if they are not known

	Pending    bool // no deadline has passed yet, so it can still come to nothing
	GivenUp    bool // the move does not wait: it comes only if it is made again
	OldVersion int  // the version that the move answers, if a later one has replaced it
}

// IsOfAnswer reports whether the capital had given an answer, or was about to, when the fault hit that.
func (h *Hindrance) IsOfAnswer() bool {
	return (h.Is == Lost || h.Is == Dropped || h.Is == Delayed || h.IsStale()) && mayBeAnswer(&h.Move)
}

// mayBeAnswer reports whether a move is an answer, or is not known.
func mayBeAnswer(m *terms.Move) bool { return m.Verb == "" || m.IsAnswer() }

// hindrance returns what was done to a move, with the failures that did it at an instant.
func (m *machines) hindrance(is Harm, move *terms.Move, at terms.Instant) Hindrance {
	return Hindrance{Is: is, Move: *move, By: m.failuresBehind(move.Capital, at)}
}

// lost returns the hindrance of a move that has missed a deadline, as it is known at some later instant.
func (m *machines) lost(x *heldMove, deadline, now terms.Instant) Hindrance {
	if x.lacked != "" { // it would not have counted in time either
		return m.hindrance(x.lacked, &x.Move, x.from)
	}
	by := m.failuresDuring(x.Capital, x.from, x.lastHeld(deadline))
	h := Hindrance{Is: Lost, Move: x.Move, Made: model.NonZero(x.from), By: by, GivenUp: x.givenUp}
	if x.hasCounted(now) {
		h.Is = Delayed
	}
	return h
}

// IsOnlyDelay reports whether a move has counted, and is not known to have missed anything.
func (h *Hindrance) IsOnlyDelay() bool { return h.Is == Delayed && h.Made == 0 }

// delayed returns the hindrance of a move that came late.
func (m *machines) delayed(x *heldMove, now terms.Instant) Hindrance {
	return Hindrance{Is: Delayed, Move: x.Move, By: m.failuresDuring(x.Capital, x.from, x.lastHeld(now))}
}

// Harm is the kind of a hindrance. The values are those of the JSON key "fault".
type Harm string

// The harms.
const (
	Lost      Harm = "not-recorded" // its move was made in time, but refused as late or never recorded; if Pending, not yet
	Dropped   Harm = "dropped"      // the move of its policy was due while its machine was down
	Down      Harm = "down"         // its machine was down at the end of the vote
	Unheard   Harm = "unheard"      // it did not hear of the vote
	NoQuorum  Harm = "no-quorum"    // the run ended without a quorum while the vote was open
	HeardLate Harm = "heard-late"
	Outage    Harm = "outage"  // in a real conference, its node seemed to have no quorum for all or part of the vote
	Delayed   Harm = "delayed" // its move has counted, but later than it was made

	// It answered an old text, because its node had not got the new one.
	MissedAmendment Harm = "missed-amendment"
	MissedProposal  Harm = "missed-proposal"
)

// machines is what is known beyond the record. Its zero value knows nothing.
type machines struct {
	run     *Run              // nil in a real conference
	outages map[string][]span // by capital
	blamed  map[blame][]*Failure
	held    map[stretch][]*Failure
}

// Know tells the book the run whose record it follows. The account of a moment has nothing that
// happened later, except whether the outcome that it has reached is that of a fault.
func (b *Book) Know(r *Run) {
	b.machines.run, b.machines.blamed, b.machines.held = r, map[blame][]*Failure{}, map[stretch][]*Failure{}
}

// KnowOnlyRecord tells the book that a party may have made a move that nobody here knows of, as in a real conference.
func (b *Book) KnowOnlyRecord() { b.recordOnly = true }

// KnowsOnlyRecord reports whether an idle party may have tried to answer all the same.
func (b *Book) KnowsOnlyRecord() bool { return b.recordOnly }

// IsForParty reports whether the book follows the version for a party, which may not be told what replays show.
func (b *Book) IsForParty() bool {
	r := b.machines.run
	return r != nil && r.report != nil && r.report.On == ""
}

// Stall tells a book without a run that no node can record at an instant. So a vote can be overdue.
func (b *Book) Stall(at terms.Instant) {
	if b.machines.outages == nil {
		b.machines.outages = map[string][]span{}
	}
	b.Reach(at)
}

// LostExtension reports whether a capital has asked for an extension, and the machines held that back until it was too late.
func (b *Book) LostExtension(capital string) bool {
	r := b.machines.run
	return r != nil && slices.ContainsFunc(r.heldBy[capital], func(m *heldMove) bool {
		return m.Verb == terms.VerbExtend && m.Step == "" && !m.ExtendsVote() && m.from <= b.now && (m.until == 0 || m.refused)
	})
}

// WasHindered reports whether the machines have held back a move of a capital so far.
func (b *Book) WasHindered(capital string) bool {
	r := b.machines.run
	return r != nil && slices.ContainsFunc(r.heldBy[capital], func(m *heldMove) bool { return m.from <= b.now })
}

func (m *machines) makerOf(e *terms.Entry) Maker {
	if m.run == nil || e == nil {
		return ""
	}
	return m.run.makers[moveID{e.Move.Capital, e.Move.Number}]
}

// lastsAt reports whether a span has begun at an instant, and is not over.
func (s span) lastsAt(at terms.Instant) bool {
	return s.from <= at && (s.until == 0 || model.NonZero(at) < s.until)
}

// lastHeld returns the last instant before a deadline at which a move was held back.
func (m *heldMove) lastHeld(deadline terms.Instant) terms.Instant {
	if m.givenUp {
		return m.from
	}
	if m.until != 0 {
		deadline = min(deadline, m.until)
	}
	return max(m.from, deadline-1)
}

// hinder adds to an answer what a fault did to it in a stage.
func (b *Book) hinder(a *Answer, plan string, s *stage) {
	end, last := b.now, b.now
	if s.closed != 0 {
		end, last = s.closed, s.closed-1 // who is back only at the close had no time to answer
	}
	a.Fault = b.machines.lostAnswer(a.Capital, plan, s, b.now)
	hasSpoken := a.IsMove() || a.HeldBack != nil || a.Away != ""
	if a.Fault == nil && !hasSpoken {
		a.Fault = b.machines.staleAnswer(a.Capital, plan, s, end)
	}
	isKeptOut := func() bool {
		_, is := b.voter(a, plan, s.version).KeptOut()
		return is
	}
	if a.Fault == nil && !hasSpoken {
		a.Fault = b.machines.silenced(a.Capital, plan, s, last)
		if a.Fault != nil && s.closed != 0 && !isKeptOut() && b.machines.run.isLateAnyway(a.Capital, plan) {
			a.Fault = nil
		}
	}
	if a.Fault != nil && s.closed == 0 {
		a.Fault.Pending = a.Fault.OldVersion == 0
	}
	wasAble := a.Fault == nil || a.Fault.Is == HeardLate && !isKeptOut()
	if wasAble && !hasSpoken && s.closed == 0 && b.isStalled() {
		a.Fault = new(b.machines.hindrance(NoQuorum, &terms.Move{Capital: a.Capital, Plan: plan}, b.now))
	}
	canStillAnswer := s.closed == 0 && !b.ended
	if a.Fault != nil && a.Fault.Is != Delayed && !a.IsMove() && !canStillAnswer && isKeptOut() {
		a.Is = KeptOut
	}
}

// isStalled reports whether the run is over, and had no quorum at its end.
func (b *Book) isStalled() bool {
	r := b.machines.run
	return b.ended && r != nil && r.report != nil && r.report.NoQuorum
}

// IsOverdue reports whether a record still has a vote as open, although its deadline was at an instant or earlier.
func IsOverdue(v *terms.PlanView, at terms.Instant) bool {
	return v.Outcome == terms.Open && v.Closes != 0 && v.Closes <= at
}

// isOverdue is [IsOverdue] for the present of a run. Until that has ended, a move at the deadline is in time.
func (b *Book) isOverdue(v *terms.PlanView) bool {
	r := b.machines.run
	knowsNodes := r != nil && r.report != nil || b.machines.outages != nil
	return knowsNodes && IsOverdue(v, b.now) && (v.Closes < b.now || b.isStalled())
}

// lostAnswer returns the answer of a capital that missed the end of a stage, or nil. An answer
// to an earlier version counts only if there is no other. Of different answers, any could have decided, so it names none.
func (m *machines) lostAnswer(capital, plan string, s *stage, now terms.Instant) (lost *Hindrance) {
	if m.run == nil {
		return nil
	}
	var outdated *Hindrance
	for _, x := range m.run.heldBy[capital] {
		if x.Plan != plan || !mayBeAnswer(&x.Move) || x.isRepeat || !x.isMissingIn(s, now) {
			continue
		}
		h := m.lost(x, cmp.Or(s.closed, now), now)
		switch h.OldVersion = oldVersion(&x.Move, s.version); {
		case h.OldVersion > 0:
			outdated = &h
		case lost != nil && lost.Move.Verb != x.Verb:
			return &Hindrance{Is: Lost, Move: terms.Move{Capital: capital, Plan: plan}, By: lost.By}
		default:
			lost = &h
		}
	}
	return cmp.Or(lost, outdated)
}

// oldVersion returns the version that a move answers, if that is older than the present one. Otherwise it returns 0.
func oldVersion(m *terms.Move, present int) int {
	if m.IsAnswer() && m.Version < present {
		return m.Version
	}
	return 0
}

// silenced returns the fault that hindered a capital without a move in a stage, up to an instant, or nil.
func (m *machines) silenced(capital, plan string, s *stage, last terms.Instant) *Hindrance {
	for _, x := range slices.Backward(m.outages[capital]) {
		if x.from <= last && (x.until == 0 || x.until > s.opened) {
			return new(m.hindrance(Outage, &terms.Move{Capital: capital, Plan: plan}, last))
		}
	}
	r := m.run
	if r == nil || r.report == nil {
		return nil
	}
	for _, x := range slices.Backward(r.dropped) {
		if x.Capital == capital && x.Plan == plan && s.opened <= x.First && x.First <= last {
			return new(m.hindrance(Dropped, &x.Move, x.First))
		}
	}
	return m.outOfTouch(capital, plan, s, last)
}

// outOfTouch returns the fault that kept a capital's node down at an instant, or kept the text of a stage from it, or nil.
func (m *machines) outOfTouch(capital, plan string, s *stage, last terms.Instant) *Hindrance {
	harm := func(is Harm, at terms.Instant) *Hindrance {
		return new(m.hindrance(is, &terms.Move{Capital: capital, Plan: plan}, at))
	}
	r := m.run
	if r.ledger().IsDown(capital, last) && r.ledger().IsDown(capital, max(last, s.opened)) { // a vote can take no time
		return harm(Down, last)
	}
	for _, x := range r.report.Unheard {
		switch {
		case x.Capital != capital || x.Plan != plan || x.Opened != s.opened:
		case !x.Heard || x.Until > last:
			return harm(Unheard, max(s.opened, min(last, x.Until-1)))
		case r.report.On == "" || !r.isScripted(capital): // the script does not wait for news; a party's version has no policies
			return harm(HeardLate, x.Until-1)
		}
	}
	return nil
}

// addHindrances lists what faults did to a plan.
func (b *Book) addHindrances(p *Plan) {
	for _, m := range b.heldFor(p.View) {
		var h Hindrance
		switch at := m.firstMissed(p.View.ID, b.hasPassed); {
		case at != 0:
			h = b.machines.lost(m, at, b.now)
		case canChange(p.View) && m.lastsAt(b.now):
			h = b.machines.lost(m, b.now, b.now)
			h.Pending = true
		default:
			continue
		}
		h.OldVersion = oldVersion(&m.Move, p.View.Version)
		h.Pending = h.Pending && h.OldVersion == 0
		p.Hindrances = append(p.Hindrances, h)
	}
	listed := map[string]bool{}
	for _, h := range p.Hindrances {
		listed[h.Move.Capital] = listed[h.Move.Capital] || h.IsStale()
	}
	for _, s := range slices.Backward(p.Stages) {
		for _, a := range s.Answers {
			if a.Fault != nil && a.Fault.Is != Lost && a.Fault.Is != Delayed && !listed[a.Capital] {
				p.Hindrances, listed[a.Capital] = append(p.Hindrances, *a.Fault), true
			}
		}
	}
}

// heldFor returns the moves that were held back so far, and can concern a plan.
func (b *Book) heldFor(v *terms.PlanView) (all []*heldMove) {
	if b.machines.run == nil {
		return nil
	}
	for _, m := range b.machines.run.held {
		concerns := m.Plan == v.ID
		switch {
		case m.Plan != "":
		case m.Step != "":
			concerns = v.Agreement != nil && slices.ContainsFunc(v.Agreement.Steps, func(s terms.StepView) bool { return s.ID == m.Step })
		case m.Incident != "": // an answer to a reported violation is no answer to a text
			concerns = v.Agreement != nil
		default: // any plan can wait for a pledge, for example, but not for a statement or a motion on members
			concerns = m.Verb != terms.VerbSay && m.Subject() == ""
		}
		if concerns && !m.isRepeat && m.from <= b.now {
			all = append(all, m)
		}
	}
	return all
}
