package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/core/deadline"
	"github.com/parley-sim/parley/sim/internal/core/hold"
)

// This file takes each move through the states of its [Fate].

// handOver gives a move to its node.
func (r *runner) handOver(p *pending) {
	f := &p.played.Fate
	f.Is, p.handedOver = FateUnknown, r.now
	if !p.isMade {
		f.Made, p.isMade = r.now, true
	}
}

// leaveNode is called when a move ends, or goes back to the script.
func (p *pending) leaveNode(at terms.Instant) {
	f := &p.played.Fate
	f.Stalled = f.Stalled || at > p.handedOver
	if !f.Stalled {
		f.Missed = nil
	}
}

// witness shows some events of the record to the moves that their nodes still have.
func (r *runner) witness(events []terms.Event) {
	for i := range events {
		if e := &events[i]; e.Kind == terms.EventDecided && e.Detail == string(terms.Adopted) {
			r.adopted = append(r.adopted, e.Plan)
		}
	}
	if len(events) == 0 || r.options.On == Direct {
		return
	}
	for _, c := range r.capitals {
		for _, p := range slices.Concat(c.queue, c.givenUp) {
			if m := p.played; !p.inTimeline {
				m.Fate.Missed = append(m.Fate.Missed, deadline.Missed(&m.Move, p.handedOver, events)...)
			}
		}
	}
}

// endMove gives its fate to a move that the rules have taken or refused.
func (r *runner) endMove(p *pending, at terms.Instant) {
	m, f := p.played, &p.played.Fate
	p.leaveNode(at)
	f.Index, f.Code, f.Ended = m.Index, m.Code, at
	f.AfterVote = m.IsAnswer() && slices.Contains(r.adopted, m.Plan)
	if m.Code == "" {
		f.Is, f.Missed = FateCounted, deadline.OfCounted(f.Missed)
		r.cues.learnText(m)
		return
	}
	f.Is = FateVoid
	r.findCause(p)
}

// findCause asks the rehearsal why a move that was made does not count.
func (r *runner) findCause(p *pending) {
	if p.step == nil || r.cues == nil || !r.hearing.faulted {
		return
	}
	f := &p.played.Fate
	if r.cueOf(p).forbidden && f.Is == FateVoid {
		f.Missed = nil
	}
	if len(f.Missed) == 0 && !p.step.NoWait && r.neverGotItsCue(p) {
		r.noteAwaited(p, true)
	}
}

// closeFates gives the last fates at the end of a run.
func (r *runner) closeFates() {
	for _, p := range r.early {
		r.noteAwaited(p, true)
		if f := &p.played.Fate; len(f.Missed) > 0 { // its node had kept it too long, before it was put back
			f.Is, f.LastTry = FateLost, p.triedAt
		}
	}
	for _, c := range r.capitals {
		for _, p := range slices.Concat(c.queue, c.givenUp) {
			if !p.inTimeline {
				r.abandon(p)
			}
		}
	}
	for i := range r.report.Timeline {
		m := r.report.Timeline[i].Move
		isLateNo := m != nil && m.Fate.AfterVote && m.Verb != terms.VerbConsent
		if isLateNo && !r.canBeExtended(m.Plan) { // it could only count against an extension
			m.Fate.Is = FateVoid
		}
	}
}

// abandon gives its fate to a move that its node still has.
func (r *runner) abandon(p *pending) {
	f := &p.played.Fate
	f.Is, f.Stalled, f.LastTry = FateLost, true, p.triedAt
	if p.result != nil || r.canBeCommitted(p) {
		f.Is = FateUnknown
	}
	if f.Awaited != nil && r.progressOf(p.played.Plan).Phase == hold.Over {
		r.findCause(p)
	}
	r.showWaiting(p, r.whyNotRecorded(r.byID[p.played.Capital]), f.Is == FateUnknown)
}

// canBeExtended reports whether an agreement renews by silence, or somebody has asked for an extension.
func (r *runner) canBeExtended(id string) bool {
	if p := r.scenario.Plan(id); p != nil && p.Draft.ExtendedBy != nil && p.Draft.ExtendedBy.Silence == terms.SilenceConsent {
		return true
	}
	asks := func(e terms.Entry) bool { return e.Move.Verb == terms.VerbExtend && e.Move.Plan == id }
	return slices.ContainsFunc(r.report.Record, asks)
}
