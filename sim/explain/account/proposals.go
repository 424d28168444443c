package account

import (
	"math"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// NoVersion says why the record has no version of a plan.
type NoVersion int

// The reasons.
const (
	NeverProposed  NoVersion = iota
	NeverCommitted           // its proposal was lost, or its node still has it
	ProposalRefused
)

// String returns the words that stand in place of the plan's outcome.
func (a NoVersion) String() string {
	return [...]string{"never proposed", "never committed", "proposal refused"}[a]
}

// AbsenceIn says why a timeline ends without a version of a plan. Of several proposals, the last one counts.
func AbsenceIn(timeline []sim.Item, plan string) NoVersion {
	return AbsenceAt(timeline, plan, math.MaxInt64)
}

// Absence is like [AbsenceIn], for the book's run. It is zero for a plan that has a version.
func (b *Book) Absence(v *terms.PlanView) NoVersion {
	if r := b.machines.run; v.Version == 0 && r != nil && r.report != nil {
		return AbsenceIn(r.report.Timeline, v.ID)
	}
	return NeverProposed
}

// FaultlessAbsence is like [AbsenceIn], for the book's run without its faults.
func (b *Book) FaultlessAbsence(plan string) NoVersion {
	if r := b.machines.run; r != nil && r.Faultless() != nil {
		return AbsenceIn(r.Faultless().Timeline, plan)
	}
	return NeverProposed
}

// AbsenceAt is like [AbsenceIn], for a time during the run.
func AbsenceAt(timeline []sim.Item, plan string, at terms.Instant) (why NoVersion) {
	for i := range timeline {
		switch it, m := &timeline[i], timeline[i].Move; {
		case m == nil || m.Verb != terms.VerbPropose || m.Plan != plan || it.At > at:
		case m.Code != "" && m.Fate.Ended <= at:
			why = ProposalRefused
		case it.Kind == sim.ItemWaiting && m.Fate.Is != sim.FateNotMade && m.Fate.Made <= at:
			why = NeverCommitted
		}
	}
	return why
}
