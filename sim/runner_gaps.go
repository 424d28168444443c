package sim

import (
	"time"

	"github.com/parley-sim/parley/scenarios/model"
)

// This file has what happens between two times of a run.

// isPresentOver reports whether nothing more is due at the present time.
func (r *runner) isPresentOver() bool {
	deadline, isDue := r.state.NextDeadline()
	isDeadlineDue := isDue && deadline <= r.now && !r.submitter.stalled && r.machines.mayReach(deadline)
	return !r.agenda.isDueNow() && !isDeadlineDue
}

// runGap lets the nodes run until the next event, or until they are quiet. It stops early and returns true if they
// have done something to which the capitals can react. In an exact minute, scenario time then moves there.
func (r *runner) runGap() (hasNews bool) {
	ms := &r.machines
	if !r.hasNodes || !r.isPresentOver() {
		return false
	}
	r.reporter.examineBefore(r.present() + 1)
	isAtWork := func() bool { return len(ms.calls) > 0 || r.moves.hasUnreadTry() }
	if ms.isHurried() && r.agenda.isAtHorizon() && (!isAtWork() || ms.leader() == "") { // what is due at the horizon still counts
		return false
	}
	if ms.faulted || r.agenda.hasFractions {
		ms.watch.emit(Event{Kind: EventGap, Since: ms.since})
	}
	limit, before := ms.limit(), ms.journal.activity()
	isNews := func() bool {
		return ms.journal.activity() != before || ms.hasEndedCall() || r.moves.hasEndedTry() || r.submitter.hasStrandedTry()
	}
	isUrgent := func() bool { return ms.isHurried() && isNews() }
	isBusy := func() bool { return isAtWork() || !ms.isQuiet() }
	if ms.isOwed {
		r.recorder.settleUntil(limit, isUrgent)
	}
	for r.raftTime() < limit && !isNews() && isBusy() && r.whyStop() == nil && r.ctx.Err() == nil {
		ms.runOn(limit)
	}
	if ms.isOwed && !isNews() {
		r.recorder.settleUntil(limit, isUrgent)
	}
	r.recorder.collect()
	if !isNews() {
		if ms.isHurried() && r.submitter.hasHope() { // after this minute, the run can wait for it
			r.agenda.ensureEvent(r.scenario.Start.Add(((r.present()/minute + 1) * minute).Whole()))
		}
		return false
	}
	if to := ms.timeAt(r.raftTime()); to > r.present() {
		r.reporter.examineBefore(to)
		ms.followNodes(to)
		r.setTime(to)
	}
	if ms.isHurried() {
		r.recorder.settle() // so that a reaction finds the move on its own node
	}
	return true
}

// look checks the expectations whose time has come while the nodes work, and returns the Raft time of the next one.
// It ends no wait, so expectations do not change the run.
func (r *runner) look() time.Duration {
	for i := 0; i < len(r.reporter.dated); {
		due := r.reporter.dated[i].at
		ahead := due - r.present()
		if ahead <= 0 { // it waits for the steps of the present
			i++
			continue
		}
		isWhole := due.Fraction() == 0 && r.fraction == 0
		stepsWait := r.agenda.isDueNow() && !r.machines.isHurried()
		if ahead >= longGap || ahead >= r.agenda.gap() || stepsWait || isWhole && !r.machines.faulted {
			return never
		}
		// It sees all of its millisecond, as the rows of that time do, and shares no instant with the timeout of a request.
		if at := r.machines.since + (ahead + 1).Duration() - time.Nanosecond; at > r.raftTime() {
			return at
		}
		r.recorder.collect()
		r.reporter.examine(i)
	}
	return never
}

// advanceTo sets scenario time to that of the next event, but never to an earlier one.
func (r *runner) advanceTo(to model.Millis) {
	if to > r.present() {
		r.reporter.examineBefore(to)
		r.machines.noteGap(to)
		r.setTime(to)
	}
	r.machines.needNodesAt(r.present())
}

func (r *runner) setTime(to model.Millis) {
	at := r.scenario.Start.Add(to.Whole())
	isNewSecond := at > r.now
	if isNewSecond {
		r.hearing.noteUnheard(at)
		r.gate.noteOut(at)
	}
	r.now, r.fraction = at, to.Fraction()
	r.machines.watch.emit(Event{Kind: EventTime, Time: at, Fraction: r.fraction})
	if isNewSecond {
		r.advanceClocks()
	}
}

// advanceClocks brings the clocks of a live cluster to scenario time, and waits until its leader has recorded that.
func (r *runner) advanceClocks() {
	if r.machines.live != nil {
		r.machines.live.Advance(r.now)
		r.recorder.settle()
	}
}
