// Package veto reads from stored votes and refusals who has blocked a plan, and what a veto has done.
// The rules never ask it, so it
// changes no record, and is no part of an edition.
// It returns facts, and writes no sentence.
package veto

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Ballots returns the ballot of a plan in a stage, or nil if the plan has no such stage.
type Ballots func(v *terms.PlanView, stage string) *terms.Ballot

// By lists the capitals that have vetoed a decided plan. Its stored outcome can be "rejected".
//
// A plan whose vote closes while a veto stands is vetoed, unless it was outvoted anyway: the others could have met
// the count without the vetoing capitals, but too many of them objected or abstained.
func By(ballots Ballots, v *terms.PlanView) (capitals []string) {
	if v.Outcome != terms.Vetoed && v.Outcome != terms.Rejected {
		return nil
	}
	for _, why := range v.Because {
		if why.Kind == terms.ReasonVeto {
			capitals = append(capitals, why.Capitals...)
		}
	}
	if capitals == nil || v.Outcome == terms.Vetoed {
		return capitals
	}
	ballot := ballots(v, v.Stage)
	if ballot == nil {
		return nil
	}
	isOutvoted := meetsCount(ballot, capitals, nil) && !meetsCount(ballot, v.Tally.Object, v.Tally.Abstain)
	if isOutvoted {
		return nil
	}
	return capitals
}

// meetsCount reports whether a rule is met, apart from its veto list, if all but the given capitals consent.
func meetsCount(ballot *terms.Ballot, object, abstain []string) bool {
	var positions []terms.Position
	for _, voter := range ballot.Voters() {
		switch {
		case slices.Contains(object, voter.ID):
			positions = append(positions, terms.Object)
		case slices.Contains(abstain, voter.ID):
			positions = append(positions, terms.Abstain)
		default:
			positions = append(positions, terms.Consent)
		}
	}
	outcome := ballot.OutcomeAtClose(positions)
	return outcome == terms.Adopted || outcome == terms.Vetoed
}

// Holders returns those of some capitals whose no alone stops the present stage of a plan.
func Holders(ballots Ballots, v *terms.PlanView, among []string) (capitals []string) {
	if len(among) == 0 {
		return nil
	}
	ballot := ballots(v, v.Stage)
	if ballot == nil {
		return nil
	}
	for _, id := range ballot.VetoHolders() {
		if slices.Contains(among, id) {
			capitals = append(capitals, id)
		}
	}
	return capitals
}

// BallotIn returns the ballots of a conference in which nobody is admitted, such as that of a scenario.
func BallotIn(charter *terms.Charter) Ballots {
	return func(v *terms.PlanView, stage string) *terms.Ballot {
		procedure := charter.ProcedureOf(v)
		if procedure == nil {
			return nil
		}
		i := slices.IndexFunc(procedure.Stages, func(s terms.Stage) bool { return s.Name == stage })
		if i < 0 {
			return nil
		}
		ballot, _ := charter.StageBallot(procedure, i, v.Terms) // no error: the conference has used this rule
		return ballot
	}
}

// IsPowerless reports whether a veto was refused because its capital has a vote, but no veto.
// No other refusal of a veto cites the rule.
func IsPowerless(m *terms.Move, r *terms.Result) bool {
	if m.Verb != terms.VerbVeto || r.Code != terms.RefusedNotAllowed || r.Facts == nil {
		return false
	}
	return slices.ContainsFunc(r.Facts.Parts, func(p terms.Part) bool { return p.Rule != nil })
}
