package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// This file finds the veto holders without whose consent or abstention a stage has passed.

// PassedOver is a capital that could veto in a stage, and had no explicit, effective consent or abstention when
// that stage passed.
type PassedOver struct {
	Answer  Answer // in that stage
	Version int    // that passed the stage; under "on_amendment: stay", a later version can be adopted
	Closed  terms.Closing
	Caller  string    // set if a call closed the stage
	Vetoed  *PastVeto // can be nil

	ConsentedLater bool // explicitly, in the last stage that has passed
	WasExpelled    bool // for a part of the vote, and not when that stage passed
}

// passage is a stage that has passed.
type passage struct {
	stage    *stage
	outline  *terms.PlanView // the plan at that moment
	holders  []string        // those that were passed over
	expelled []string        // see vote.expelled
}

// notePassage keeps the stage that has just passed. Its holders are found by [Book.findHolders].
func (b *Book) notePassage(plan string) {
	v := b.votes[plan]
	x := &passage{stage: v.present(), outline: b.Outline(plan), expelled: v.expelled}
	v.passages, b.newPassages = append(v.passages, x), append(b.newPassages, x)
}

// findHolders completes the new passages. It is a separate step because a proposal can pass at once, before the
// rules know its ballot.
func (b *Book) findHolders() {
	for _, x := range b.newPassages {
		s, v := x.stage, b.votes[x.outline.ID]
		lacking := slices.Concat(s.end.Tally.Absent, s.end.Tally.Object)
		for _, capital := range s.end.Tally.Consent {
			if !consents(s.moves[capital]) { // its silence has counted
				lacking = append(lacking, capital)
			}
		}
		x.holders = veto.Holders(b.Ballot, x.outline, lacking)
		v.recalled = map[string]*PastVeto{}
		for _, passed := range v.passages { // the text can have changed since an earlier stage
			for _, capital := range passed.holders {
				v.recalled[capital] = b.pastNo(seat{x.outline.ID, capital}, x.outline.Terms)
			}
		}
		v.overridden = b.vetoesAgainst(x.outline)
	}
	b.newPassages = nil
}

// PassedOver is like [Plan.PassedOver], but also answers for the stages that an open plan has passed so far.
func (b *Book) PassedOver(plan string) (all []PassedOver) {
	v := b.votes[plan]
	if v == nil {
		return nil
	}
	for _, x := range v.passages {
		if x.holders == nil {
			continue
		}
		s, last := x.stage, v.passages[len(v.passages)-1].stage
		for _, a := range b.stage(plan, s, nil).Answers {
			if slices.Contains(x.holders, a.Capital) {
				a.Joined = v.joined[a.Capital] && a.Counts != terms.Consent
				all = append(all, PassedOver{
					Answer: a, Version: s.version, Closed: terms.Closing(s.end.Detail), Caller: s.caller,
					Vetoed:         v.recalled[a.Capital],
					WasExpelled:    slices.Contains(x.expelled, a.Capital) && a.Away != Expelled,
					ConsentedLater: consents(last.moves[a.Capital]) && slices.Contains(last.end.Tally.Consent, a.Capital),
				})
			}
		}
	}
	return all
}

// VetoPower reports whether a capital can veto an open plan in its present stage or a later one, and whether one of
// these stages cannot pass unless the capital votes.
func (b *Book) VetoPower(plan, capital string) (mayVeto, isNeeded bool) {
	v := b.Outline(plan)
	if v == nil || b.charter.ProcedureOf(v) == nil {
		return false, false
	}
	for _, s := range slices.Backward(b.charter.ProcedureOf(v).Stages) {
		if ballot := b.Ballot(v, s.Name); ballot != nil {
			vetoes, needed := powerIn(ballot, s.Silence == terms.SilenceConsent, capital)
			mayVeto, isNeeded = mayVeto || vetoes, isNeeded || needed
		}
		if s.Name == v.Stage {
			break
		}
	}
	return mayVeto, isNeeded
}

func powerIn(ballot *terms.Ballot, countsSilence bool, capital string) (mayVeto, isNeeded bool) {
	voters := ballot.Voters()
	i := slices.IndexFunc(voters, func(v terms.Voter) bool { return v.ID == capital })
	if i < 0 {
		return false, false
	}
	positions := slices.Repeat([]terms.Position{terms.Consent}, len(voters))
	if !countsSilence || !voters[i].Member {
		positions[i] = terms.Absent
	}
	return ballot.Vetoes(i), ballot.OutcomeAtClose(positions) != terms.Adopted
}

// FaultDecidedVote reports whether a fault has decided a plan by keeping out the vote of a capital that was passed over.
func (p *Plan) FaultDecidedVote(x PassedOver) bool {
	isOwn := func(h Hindrance) bool { return h.Move.Capital == x.Answer.Capital && h.Move.Plan == p.View.ID }
	return p.Cause == Fault && x.Answer.Fault != nil && slices.ContainsFunc(p.Deciding, isOwn)
}
