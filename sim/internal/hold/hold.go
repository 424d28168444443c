// Package hold decides whether the script holds a step, because a fault has delayed what the step answers.
// It sees only plain values. The runner gathers them, and asks again after each event.
package hold

// Verdict is what becomes of a step for now. A greater verdict is stricter.
type Verdict uint8

// The verdicts.
const (
	Make          Verdict = iota
	WaitIfRefused         // the caller tries the move on a copy of the state, which costs too much to do for every step
	Wait
)

// Decide applies this rule to a step, given what the rehearsal without faults has shown and the plan's present state:
//
//  1. A step waits until the record has the text, stage, agreement or duty that it met without faults, and an
//     answer counts for no other text.
//  2. That run is no guide to a step that it never reached, an answer that met no open vote there, or a reaction that
//     a move on a later text sets off: these take the last text due before them, and such an answer waits for no adoption.
//  3. Held steps go on one at a time, each followed by its reactions. So the caller asks again after each.
//
// A late answer still waits for its rehearsed version and stage. A late consent keeps that text until an amendment
// before it has counted.
//
// The record alone cannot replace the rehearsal. If a stalled veto delays the amendment that reacts to it, a timed
// consent to that amendment looks like a change of mind, and would bind its capital to the text that it vetoed.
func Decide(step Step, rehearsed Cue, plan Plan) Verdict {
	cue := rehearsed.For(step)
	isNoInTime := cue.AfterVote && plan.Phase <= Voting && !step.IsConsent
	lacksGuide := !cue.Reached || cue.Idle || isNoInTime
	verdict := Make
	if lacksGuide && step.AnswersWait {
		verdict = byEarlierSteps(step, plan)
	}
	if cue.Reached {
		verdict = max(verdict, byCue(step, cue, plan))
	}
	return verdict
}

// For returns as much of a cue as applies to a step in this run.
func (c Cue) For(step Step) Cue {
	hasGoneOn := c.AfterVote && step.FollowsNewText || step.SetOffOn > c.Version
	if hasGoneOn && step.AnswersWait {
		return Cue{}
	}
	if c.AfterVote {
		c.Phase = min(c.Phase, Voting)
	}
	return c
}

// byCue is the first sentence of the rule.
func byCue(step Step, cue Cue, plan Plan) Verdict {
	hasNotHeard := step.HeardVersion != 0 && step.HeardVersion < cue.Version
	concernsAgreement := cue.Phase > Voting || step.OnIncident
	switch {
	case plan.LacksAdoption && cue.Accepted:
		return Wait
	case step.KeepsText && plan.HasOtherText && plan.Phase != Over:
		return Wait
	case plan.Version < cue.Version && plan.Phase > Voting: // an earlier text was decided
		if plan.ProposalPending { // only that can still bring the step's own text
			return Wait
		}
		return Make
	case plan.IsBehind(cue.Progress), hasNotHeard:
		return Wait
	case step.AnswersWait && plan.Overdue && !cue.Overdue:
		return Wait
	case !cue.Accepted, plan.Phase == Over, !concernsAgreement:
		return Make
	case plan.AnsweredPending:
		return Wait
	}
	return WaitIfRefused
}

// byEarlierSteps is the second sentence of the rule.
func byEarlierSteps(step Step, plan Plan) Verdict {
	textCanCome := plan.LastText == ProposalDelayed || plan.LastText == AmendmentDelayed && plan.Phase <= Voting
	wouldMeetOtherText := plan.LastText != NotMissing && step.KeepsText && plan.Phase != Over
	switch {
	case textCanCome, wouldMeetOtherText, plan.StageDelayed, plan.AdoptionDelayed:
		return Wait
	case !plan.DutyPending, plan.Phase == Over:
		return Make
	case plan.AnsweredPending:
		return Wait
	}
	// A duty that does not need the earlier one goes ahead, or one capital's fault would make another miss its deadline.
	return WaitIfRefused
}
