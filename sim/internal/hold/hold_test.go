package hold

import "testing"

func TestDecide(t *testing.T) {
	var (
		open1   = Progress{1, Voting, 0}
		open2   = Progress{2, Voting, 0}
		inForce = Progress{1, InForce, 0}
		over    = Progress{1, Over, 0}

		other        = Step{AnswersWait: true}
		no           = Step{AnswersWait: true, KeepsText: true}
		consent      = Step{AnswersWait: true, KeepsText: true, IsConsent: true}
		afterNewText = Step{AnswersWait: true, KeepsText: true, FollowsNewText: true}
		reaction     = Step{AnswersWait: true, KeepsText: true, SetOffOn: 2}

		late = Cue{Progress: inForce, Reached: true, Accepted: true, AfterVote: true}
	)
	met := func(p Progress) Cue { return Cue{Progress: p, Reached: true, Accepted: true} }
	for _, c := range []struct {
		name string
		step Step
		cue  Cue
		plan Plan
		want Verdict
	}{
		{"its text is there", no, met(open1), Plan{Progress: open1}, Make},
		{"its text is delayed", no, met(open2), Plan{Progress: open1}, Wait},
		{"its stage is delayed", no, met(Progress{1, Voting, 1}), Plan{Progress: open1}, Wait},
		{"its text is replaced", no, met(open1), Plan{Progress: open2, HasOtherText: true}, Wait},
		{"it may answer any text", other, met(open1), Plan{Progress: open2, HasOtherText: true}, Make},
		{"its plan is over", no, met(open1), Plan{Progress: over, HasOtherText: true}, Make},
		{"an earlier text is decided", no, met(open2), Plan{Progress: over}, Make},
		{"a proposal can bring its text", no, met(open2), Plan{Progress: over, ProposalPending: true}, Wait},
		{"its node lacks the text", Step{HeardVersion: 1}, met(open2), Plan{Progress: open2}, Wait},
		{"the vote is past its date", no, met(open1), Plan{Progress: open1, Overdue: true}, Wait},
		{"a no to an extension", no, met(inForce), Plan{Progress: open1}, Wait},
		{"its agreement is there", other, met(inForce), Plan{Progress: inForce}, WaitIfRefused},
		{"what it confirms is pending", other, met(inForce), Plan{Progress: inForce, AnsweredPending: true}, Wait},
		{"its report is pending", Step{OnIncident: true}, met(Progress{}), Plan{AnsweredPending: true}, Wait},
		{"a late no meets an open vote", no, late, Plan{Progress: open1}, Make},
		{"a late no lacks its version", no, late, Plan{}, Wait},
		{"a late no follows a delayed text", no, late, Plan{Progress: open1, LastText: AmendmentDelayed}, Wait},
		{"a late consent does not", consent, late, Plan{Progress: open1, LastText: AmendmentDelayed}, Make},
		{"a late answer follows a new text", afterNewText, late, Plan{Progress: open2, HasOtherText: true}, Make},
		{"a timely answer does not", afterNewText, met(open1), Plan{Progress: open2, HasOtherText: true}, Wait},
		{"a later text sets it off", reaction, met(open1), Plan{Progress: open2, HasOtherText: true}, Make},
		{"its own version sets it off", reaction, met(open2), Plan{Progress: open2, HasOtherText: true}, Wait},
		{"unreached", no, Cue{}, Plan{Progress: open1}, Make},
		{"unreached, before its proposal", other, Cue{}, Plan{LastText: ProposalDelayed}, Wait},
		{"unreached, and answers do not wait", Step{}, Cue{}, Plan{LastText: ProposalDelayed}, Make},
		{"unreached, and its text is lost", no, Cue{}, Plan{Progress: open1, LastText: Lost}, Wait},
		{"unreached, and too late to amend", no, Cue{}, Plan{Progress: over, LastText: AmendmentDelayed}, Make},
		{"unreached, before its stage", no, Cue{}, Plan{Progress: open1, StageDelayed: true}, Wait},
		{"unreached, after another duty", other, Cue{}, Plan{Progress: inForce, DutyPending: true}, WaitIfRefused},
		{"unreached, before its duty", other, Cue{}, Plan{Progress: inForce, DutyPending: true, AnsweredPending: true}, Wait},
		{"idle, before its proposal", consent, Cue{Reached: true, Idle: true}, Plan{LastText: ProposalDelayed}, Wait},
	} {
		if got := Decide(c.step, c.cue, c.plan); got != c.want {
			t.Errorf("%s: the verdict is %d, want %d", c.name, got, c.want)
		}
	}
}
