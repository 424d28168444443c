package surprise

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// checkMove looks at a move of the script that has a result.
func (f *finder) checkMove(step int, item *sim.Item) {
	m, p := item.Move, f.plan(item.Move.Plan)
	v := p.voteFor(&m.Move)
	x := f.about(m.Plan, v)
	x.Step, x.Move, x.Fate = step, &m.Move, &m.Fate
	_, isPreempted := f.preempted[m]
	if m.Code != "" {
		x.Refusal = terms.Result{Refused: true, Code: m.Code, Reason: m.Reason, Facts: m.Facts}
		x.Kind = f.kindOfRefusal(item, v, &x.Refusal)
		x.IsAdopted = p.isAdopted
	} else if kind, isInVain := f.kindInVain(item, p); isInVain {
		x.Kind = kind
	} else if isPreempted {
		x.Kind = Preempted
	} else {
		return
	}
	if isPreempted && slices.Contains([]Kind{ClosedEarly, TooLate, AfterVote}, x.Kind) {
		x.Kind = Preempted
	}
	isOfVote := m.Code == "" || x.Refusal.IsOfTime() || veto.IsPowerless(&m.Move, &x.Refusal) // other refusals have their own cause
	if m.IsAnswer() && isOfVote && x.Kind != Orphaned && x.Procedure != nil && v.hadTimeFor(m) {
		if m.Verb == terms.VerbVeto && !f.hasVeto(&x, m.Capital) {
			x.Kind = NoPower
		} else if v.outran(m) && x.Kind != NoExtension {
			x.Kind = Outrun
		}
	}
	if x.Kind == ClosedEarly || x.Kind == TooLate {
		x.AllHadVoted, x.lacksTime = v.wasLostByLastAnswer(), f.lacksTime(step, m, v)
	}
	x.Expected = f.expectsNoEffect(&m.Move) || f.isCause(m)
	x.Expected = x.Expected || x.Kind == Outrun && f.expectsOutcome(m.Plan, terms.Adopted)
	x.Expected = x.Expected || m.Code == "" && f.expectsRecord(&m.Move)
	f.add(x, m.Capital)
}

// kindOfRefusal says why a move about a vote, which can be nil, was refused.
func (f *finder) kindOfRefusal(item *sim.Item, v *vote, why *terms.Result) Kind {
	m, p := item.Move, f.plan(item.Move.Plan)
	makesText := m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend
	isRecorded := func(other *sim.Item) bool { return other.Kind == sim.ItemMove && other.Move.Code == "" }
	isOver := v != nil && v.ended != nil && needsOpenVote(&m.Move)
	switch {
	case makesText && slices.ContainsFunc(f.items[m.Pos], isRecorded):
		return NotFirst
	case m.Early && m.Code == terms.RefusedVersion:
		return Unheard
	case m.Early:
		return Early
	case m.Fate.IsWithheld():
		return Orphaned
	case m.Fate.IsKeptOut():
		return Delayed
	case m.Code == terms.RefusedUnknown && m.Plan != "" && m.Verb != terms.VerbPropose && len(p.votes) == 0:
		return Unproposed
	case !isOver || !why.IsOfTime():
		return Refused
	case v.wasLostByLastAnswer() && v.hadTimeFor(m):
		return ClosedEarly
	}
	return TooLate
}

// needsOpenVote reports whether a move can come too late for the vote on its plan.
func needsOpenVote(m *terms.Move) bool {
	//exhaustive:enforce
	switch m.Verb {
	case terms.VerbAmend, terms.VerbLift, terms.VerbCall, terms.VerbWithdraw:
		return true
	case terms.VerbConsent, terms.VerbObject, terms.VerbAbstain, terms.VerbVeto:
		return m.IsAnswer()
	case terms.VerbCharter, terms.VerbPropose, terms.VerbPledge, terms.VerbUnpledge, terms.VerbLeave,
		terms.VerbReturn, terms.VerbReport, terms.VerbDenounce, terms.VerbExtend, terms.VerbDo, terms.VerbConfirm,
		terms.VerbSay, terms.VerbAdmit, terms.VerbExpel, terms.VerbRekey, terms.VerbClock, terms.VerbHistory:
	}
	return false
}

// kindInVain reports whether a recorded move is an answer that came after the adoption, and does not say what it seems to.
func (f *finder) kindInVain(item *sim.Item, p *plan) (Kind, bool) {
	m := item.Move
	if !m.Fate.AfterVote {
		return 0, false
	}
	if m.Verb == terms.VerbConsent {
		return NoExtension, p.extending && !hasEvent(item, terms.EventJoined)
	}
	v := p.voteFor(&m.Move)
	return AfterVote, !p.extending && v != nil && v.outran(m) || m.Fate.Is == sim.FateVoid
}

// hasVeto reports whether a capital's no alone stops the vote of a surprise. In doubt it is true.
func (f *finder) hasVeto(x *Surprise, capital string) bool {
	i := slices.IndexFunc(f.report.Plans, func(p terms.PlanView) bool { return p.ID == x.Plan })
	if i < 0 {
		return true
	}
	ballot, err := f.scenario.Charter.StageBallot(x.Procedure, x.Stage, f.report.Plans[i].Terms)
	if err != nil {
		return true
	}
	voter := slices.IndexFunc(ballot.Voters(), func(v terms.Voter) bool { return v.ID == capital })
	return voter < 0 || ballot.Vetoes(voter)
}
