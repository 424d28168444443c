package hold

import "cmp"

// Step is one capital's move in a step of the script.
type Step struct {
	AnswersWait    bool // otherwise the script holds nothing, and the verdict only marks the move as early
	IsConsent      bool
	OnIncident     bool
	KeepsText      bool // it is an answer without a version, and its file lets answers count for no other text
	FollowsNewText bool // the last text due before it has counted here, but not in the rehearsal
	HeardVersion   int  // the version that its capital would answer; 0 if the step names one, or takes the record's
	SetOffOn       int  // of a reaction: the version before the move that set it off; otherwise 0
}

// Cue is what a step met in the rehearsal.
type Cue struct {
	Progress
	Reached   bool // otherwise all fields are zero
	Accepted  bool // the rules took the move
	Overdue   bool // as in [Plan]
	Idle      bool // the rules refused it, and its plan had failed or was never proposed
	AfterVote bool // it is idle, or an answer that met no open vote, not even on an extension
}

// Plan is the present state of a step's plan. A pending move came due before the step, and is not recorded yet.
type Plan struct {
	Progress
	Overdue         bool // its vote has opened after the date on which it was to close
	HasOtherText    bool // the step would count for another text than in the rehearsal
	ProposalPending bool // matters only if a text before that of the cue was decided
	AnsweredPending bool // the duty or report that the step confirms or contests is pending
	LacksAdoption   bool // the step proposes to replace a plan that is not adopted yet, and still can be

	// These matter only if the cue is not Accepted, or is AfterVote.
	LastText        Text
	DutyPending     bool // the step is about a duty, and a move that does a duty of the plan is pending
	AdoptionDelayed bool // with LacksAdoption: a move on that plan is pending
	StageDelayed    bool // only a later stage asks for the answer, and a fault has hindered the vote
}

// Text says what faults have done to the last proposal or amendment that came due before a step.
type Text uint8

// The states of that text.
const (
	NotMissing Text = iota
	ProposalDelayed
	AmendmentDelayed
	Lost
)

// Progress is how far a plan has come.
type Progress struct {
	Version int
	Phase   Phase
	Stage   int // its index in the procedure
}

// IsBehind reports whether a has not come as far as b.
func (a Progress) IsBehind(b Progress) bool {
	return cmp.Or(cmp.Compare(a.Version, b.Version), cmp.Compare(a.Phase, b.Phase), cmp.Compare(a.Stage, b.Stage)) < 0
}

// Phase is a part of the life of a plan.
type Phase uint8

// The phases, in order.
const (
	Unproposed Phase = iota
	Voting
	Awaiting // it is adopted, but not in force yet
	InForce
	Over // it has failed, or its agreement has ended
)
