package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Outcome is how a plan has ended, without dates and texts.
type Outcome struct {
	Proposed  bool
	Vote      terms.Outcome
	Agreement terms.Status // "" if the plan is not adopted
}

// OutcomeOf returns the outcome of a plan.
func OutcomeOf(v *terms.PlanView) Outcome {
	o := Outcome{Proposed: v.Version > 0, Vote: v.Outcome}
	if v.Agreement != nil {
		o.Agreement = v.Agreement.Status
	}
	return o
}

// Change says how faults have changed the fate of a plan. JSON has its values.
type Change string

// The changes. If several apply, [Compare] returns the first.
const (
	Unchanged         Change = ""
	ChangedOutcome    Change = "outcome"      // of the vote, or the status of the agreement
	ChangedText       Change = "text"         // another text is adopted
	ChangedStart      Change = "never-holds"  // the agreement has been in force in only one of the runs
	ChangedExtensions Change = "extensions"   // one is gained or lost
	ChangedEnd        Change = "cause-of-end" // the agreement ends for another cause
	ChangedSooner     Change = "ends-sooner"
	ChangedBound      Change = "bound" // it binds other capitals: see [OtherTies]
)

// Compare is the one comparison of a plan's fate, at the ends of a run with faults and of the same run
// without them. A mere delay is no change, nor is another way to fail.
func Compare(with, without *terms.PlanView) Change {
	a, b := with.Agreement, without.Agreement
	bothOver := isOver(with) && isOver(without)
	switch {
	case hasFailed(with) && hasFailed(without):
		return Unchanged
	case otherOutcome(with, without):
		return ChangedOutcome
	case a == nil:
		return Unchanged
	case OtherText(with, without):
		return ChangedText
	case HasHeld(with) != HasHeld(without):
		return ChangedStart
	case a.Extensions != b.Extensions && !isBehind(a, b):
		return ChangedExtensions
	case bothOver && causeOfEnd(a) != causeOfEnd(b), Successor(a) != Successor(b):
		return ChangedEnd
	case bothOver && Successor(a) == "" && a.Until < b.Until && a.Until.Sub(a.Since) < b.Until.Sub(b.Since):
		return ChangedSooner
	case OtherTies(with, without) != nil:
		return ChangedBound
	}
	return Unchanged
}

// depth says how much of a plan's fate differs between two runs.
type depth int

const (
	nowhere  depth = iota
	inTies         // only whom the agreement binds
	inCourse       // what becomes of the same adopted text
	inVote         // how the vote ends, or on which text
)

func depthOf(with, without *terms.PlanView) depth {
	switch change := Compare(with, without); {
	case change == Unchanged:
		return nowhere
	case change == ChangedBound:
		return inTies
	case with.Agreement == nil || without.Agreement == nil || OtherText(with, without):
		return inVote
	}
	return inCourse
}

// Tie says whether an agreement binds a capital.
type Tie string

// The ties.
const (
	NeverBound Tie = "never-bound"
	BoundOnce  Tie = "bound-once" // it has quit, given notice or been excluded, and that takes effect before the agreement ends
	Bound      Tie = "bound"      // until the end of the agreement or the run
)

// TieChange is a capital whose tie differs between a run with faults and one without them.
type TieChange struct {
	Capital       string
	With, Without Tie
}

// OtherTies returns the capitals that two agreements bind differently. It returns nil unless both plans are adopted.
func OtherTies(with, without *terms.PlanView) (all []TieChange) {
	a, b := with.Agreement, without.Agreement
	if a == nil || b == nil {
		return nil
	}
	hasExits := len(a.Out)+len(a.Leaving)+len(b.Out)+len(b.Leaving) > 0
	if !hasExits && slices.Equal(a.Bound, b.Bound) {
		return nil
	}
	capitals := slices.Concat(a.Bound, b.Bound)
	for _, e := range slices.Concat(a.Out, b.Out) {
		capitals = append(capitals, e.Capital)
	}
	for _, id := range capitals {
		c := TieChange{id, tieOf(a, id), tieOf(b, id)}
		leavesBoth := exitOf(a, id) != nil && exitOf(b, id) != nil // a notice that ends later is a mere delay
		if c.With != c.Without && !leavesBoth && !slices.Contains(all, c) {
			all = append(all, c)
		}
	}
	return all
}

func tieOf(a *terms.Agreement, capital string) Tie {
	exit := exitOf(a, capital)
	hasEnded := a.Status == terms.Expired || a.Status == terms.Collapsed
	switch {
	case exit == nil && !slices.Contains(a.Bound, capital):
		return NeverBound
	case exit == nil, hasEnded && exit.At >= a.Until: // such as the exit that ends the agreement for all
		return Bound
	}
	return BoundOnce
}

// exitOf returns how a capital has left an agreement or will leave it, or nil.
func exitOf(a *terms.Agreement, capital string) *terms.Exit {
	for _, e := range slices.Concat(a.Leaving, a.Out) {
		if e.Capital == capital {
			return &e
		}
	}
	return nil
}

// otherOutcome reports whether a plan has another [Outcome] with faults than without them. An agreement that
// began later, and so has not run its course yet when the run ends, does not.
func otherOutcome(with, without *terms.PlanView) bool {
	a, b := OutcomeOf(with), OutcomeOf(without)
	if Successor(with.Agreement)+Successor(without.Agreement) != "" { // time alone replaces nothing
		return a != b
	}
	if a.Agreement == terms.InForce && b.Agreement == terms.Expired {
		ranItsCourse := causeOfEnd(without.Agreement).cause == terms.EndedAsAgreed
		hasSameEnd := with.Agreement.Until == without.Agreement.Until && len(with.Agreement.While) == 0 // only its run is shorter
		return !ranItsCourse || !hasSameEnd && !isBehind(with.Agreement, without.Agreement)
	}
	if a.Agreement == terms.Expired && b.Agreement == terms.InForce { // a fault can make a run last longer, and so show an end that both have
		end := without.Agreement.Until
		return end == 0 || end > with.Agreement.Until || len(without.Agreement.While) > 0
	}
	return a != b
}

// OtherText reports whether two plans are adopted with different texts.
func OtherText(a, b *terms.PlanView) bool {
	return a.Agreement != nil && b.Agreement != nil && !terms.SameSettings(a.Terms, b.Terms)
}

// IsFailure reports whether a vote has ended without an adoption.
func IsFailure(o terms.Outcome) bool {
	return o == terms.Vetoed || o == terms.Rejected || o == terms.Lapsed || o == terms.Withdrawn
}

// hasFailed reports whether a run has ended with neither an adoption of a plan nor an open vote on it.
func hasFailed(v *terms.PlanView) bool { return v.Version == 0 || IsFailure(v.Outcome) }

func isOver(v *terms.PlanView) bool {
	return v.Agreement != nil && (v.Agreement.Status == terms.Expired || v.Agreement.Status == terms.Collapsed)
}

// canChange reports whether a move can still change the fate of a plan, short of a new proposal.
func canChange(v *terms.PlanView) bool {
	return v.Outcome == terms.Open || v.Agreement != nil && !isOver(v)
}

// HasHeld reports whether the agreement of a plan has been in force for some time.
func HasHeld(v *terms.PlanView) bool {
	a := v.Agreement
	return a.Since != 0 && (!isOver(v) || a.Since < a.Until)
}

// isBehind reports whether an agreement began later than another, and can still get as far.
func isBehind(a, other *terms.Agreement) bool {
	return a.Status == terms.InForce && a.Since > other.Since && a.Extensions <= other.Extensions
}

// end is why an agreement is over, and who brought that about.
type end struct {
	cause        terms.EndCause
	capital, how string
}

func causeOfEnd(a *terms.Agreement) end {
	e := a.Facts.Ending
	switch {
	case e == nil:
		return end{}
	case e.Cause == terms.EndedUnextended: // its time ran out, whether or not somebody asked for more
		return end{cause: terms.EndedAsAgreed}
	case e.Cause == terms.EndedByViolation && len(a.Violations) > 0:
		last := a.Violations[len(a.Violations)-1]
		return end{e.Cause, last.By, last.Step}
	}
	return end{e.Cause, e.Exit.Capital, e.Exit.Reason}
}
