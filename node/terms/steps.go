package terms

import (
	"cmp"
	"slices"
)

// step is the state of a step of an agreement.
type step struct {
	StepView
	Passed    bool    // its deadline has passed: Due or, while it waits, From
	Began     Instant // with Every: when its first period began
	Period    int     // with Every: the number of its present period, from 1
	changedIn uint64  // the State.round in which its status last changed between waiting and due
}

// stepIs reports whether a step has the given status. Steps of an open plan are waiting.
func (s *State) stepIs(id, status string) bool {
	at, known := s.steps[id]
	if !known {
		return false
	}
	p := s.plans[at.plan]
	if p.Agreement == nil {
		return p.Outcome == Open && status == string(StepWaiting)
	}
	return string(p.Agreement.statusOf(at)) == status
}

// stepApplies reports whether all of this is true: the agreement is in force, it binds the step's
// capital, and each condition that the step requires holds.
func (s *State) stepApplies(p *plan, i int) bool {
	d := &p.Draft.Steps[i]
	for j := range d.Requires {
		if !s.holds(&d.Requires[j], p) {
			return false
		}
	}
	return p.Agreement.Status == InForce && p.isBound(d.By)
}

// setStepStatus gives a step another status.
func (s *State) setStepStatus(p *plan, i int, is StepStatus) {
	x := &p.Agreement.Steps[i]
	x.Is, x.Since = is, s.now
	if is == StepDone && x.Every != 0 {
		x.Kept++
	} else if is == StepDone && x.From != 0 { // it is done before it is due
		x.From, x.Passed = 0, false
	}
	e := Event{Kind: EventStep, Capitals: []string{x.By}, Detail: storedStep(x.ID, is), Facts: &EventFacts{Step: x.ID, Is: is, Every: x.Every}}
	if is == StepDue {
		e.Until = x.Due
	}
	s.emit(p, e)
}

// markIfLate marks a due step as late if its deadline has passed and stepApplies still returns
// true. But if the capital has reported the step as done, those that verify the step must decide
// first. A late step is a violation by its capital.
func (s *State) markIfLate(p *plan, i int) {
	x := &p.Agreement.Steps[i]
	if x.Passed && x.Is == StepDue && x.Claimed == 0 && s.stepApplies(p, i) {
		s.setStepStatus(p, i, StepLate)
		s.addViolation(p, Violation{By: x.By, At: s.now, Text: storedStep(x.ID, StepLate), Step: x.ID})
	}
}

// wasSaidInEarlierPeriod reports whether the last report of a recurring step is older than its present period.
func (s *State) wasSaidInEarlierPeriod(x *step) bool {
	return x.Period > 1 && x.Facts.Said != 0 && x.Facts.Said <= s.charter.Zone.From(x.Began, Moment{After: x.Every.times(x.Period - 1)})
}

func (x *step) refuseEndedPeriod() *refusal {
	return refuse(RefusedState, "too late: %s was last reported as done on %s, for a period that has ended", stepID(x.ID), x.Facts.Said)
}

// moveOnPart carries out the verbs do, confirm and object for the i-th step of a plan.
func (s *State) moveOnPart(p *plan, i int, m *Move) *refusal {
	x, body := &p.Agreement.Steps[i], cmp.Or(p.Draft.Steps[i].VerifiedBy, p.Draft.VerifiedBy)
	verifies := body != nil && slices.Contains(body.Members, m.Capital)
	switch {
	case m.Verb != VerbDo && body == nil:
		return refuse(RefusedNotAllowed, "%s needs no verification: it counts as soon as %s reports it as done",
			stepID(x.ID), capitalID(x.By))
	case m.Verb != VerbDo && !verifies:
		return refuse(RefusedNotAllowed, "%s is not a verifier of %s", capitalID(m.Capital), stepID(x.ID))
	case m.Verb == VerbDo && m.Capital != x.By:
		return refuse(RefusedNotAllowed, "%[1]s is %[2]s's obligation, so only %[2]s can report it as done",
			stepID(x.ID), capitalID(x.By))
	case m.Verb == VerbDo && x.Every != 0 && (x.Is != StepDue || x.Claimed != 0):
		return nil // more than was owed in this period: recorded, and changes nothing
	case x.Is == StepDone:
		return refuse(RefusedState, "%s is already done", stepID(x.ID))
	case m.Verb != VerbDo && x.Claimed == 0 && s.wasSaidInEarlierPeriod(x):
		return x.refuseEndedPeriod()
	case m.Verb != VerbDo && x.Claimed == 0:
		return refuse(RefusedState, "nothing to confirm or deny: %s has not reported %s as done, or its claim was denied",
			capitalID(x.By), stepID(x.ID))
	case m.Verb != VerbDo: // the capital confirms or denies that the step is done
	case x.Claimed != 0:
		return refuse(RefusedState, "%s has already been reported as done and is awaiting confirmation", stepID(x.ID))
	case body == nil:
		x.Facts.Said = s.now
		s.setStepStatus(p, i, StepDone)
		return nil
	default:
		x.Claimed, x.Facts.Said, x.Confirmed, x.Objected = s.now, s.now, nil, nil
	}
	if !verifies {
		return nil
	}
	switch s.recordAnswer(body, &x.Confirmed, &x.Objected, m) {
	case Won:
		x.Claimed = 0
		s.setStepStatus(p, i, StepDone)
	case Lost:
		x.Claimed = 0
		s.markIfLate(p, i)
	}
	return nil
}

// recordAnswer records that a capital confirms or denies a step or a report. A move with VerbObject
// denies it. The result is Won if the step or report is now confirmed, Lost if it can no longer be
// confirmed, and Pending otherwise.
func (s *State) recordAnswer(b *Body, confirmed, objected *[]string, m *Move) Verdict {
	if m.Verb == VerbObject {
		*confirmed, *objected = without(*confirmed, m.Capital), with(*objected, m.Capital)
	} else {
		*confirmed, *objected = with(*confirmed, m.Capital), without(*objected, m.Capital)
	}
	ballot, err := s.edition().compile(b.Rule, s.votersOf(b))
	if err != nil { // a member was admitted again, and no longer has the weight that the rule needs
		return Pending
	}
	return ballot.Verdict(ballot.positions(func(id string) Position {
		switch {
		case slices.Contains(*confirmed, id):
			return Consent
		case slices.Contains(*objected, id):
			return Object
		case s.isAway(id):
			return gone
		}
		return Absent
	}), false)
}
