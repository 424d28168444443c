package account

import (
	"github.com/parley-sim/parley/node/terms"
)

// endedPositions has what each kind of vote counted as, before its capital left.
var endedPositions = map[terms.Verb]terms.Position{
	terms.VerbConsent: terms.Consent, terms.VerbObject: terms.Object, terms.VerbAbstain: terms.Abstain,
}

// NeededDepartures returns the capitals without whose leaving an adopted plan would not have passed one of its stages.
// If no single one was needed, but some of several were, it returns all of these.
func (b *Book) NeededDepartures(p *Plan) (needed []string) {
	ended := map[string]terms.Position{}
	for _, a := range p.Answers {
		if x := a.Ended; x != nil && x.By == terms.VerbLeave && x.Version == p.View.Version {
			ended[a.Capital] = endedPositions[x.Verb]
		}
	}
	opposed := Who(p.Answers, func(a Answer) bool {
		position, hasLeft := ended[a.Capital]
		return hasLeft && position != terms.Consent
	})
	if opposed == nil {
		return nil
	}
	for _, capital := range opposed {
		if !b.passesWith(p, map[string]terms.Position{capital: ended[capital]}) {
			needed = append(needed, capital)
		}
	}
	if needed == nil && !b.passesWith(p, ended) {
		return opposed
	}
	return needed
}

// passesWith reports whether all stages of a plan pass if some capitals have other positions in place of none.
func (b *Book) passesWith(p *Plan, others map[string]terms.Position) bool {
	for _, stage := range p.Stages {
		ballot := b.Ballot(p.View, stage.Name)
		if ballot == nil {
			return false
		}
		counted := map[string]terms.Position{}
		for _, a := range stage.Answers {
			counted[a.Capital] = a.Counts
			if other, isChanged := others[a.Capital]; isChanged && !a.IsMove() {
				counted[a.Capital] = other
			}
		}
		var positions []terms.Position
		for _, voter := range ballot.Voters() {
			positions = append(positions, counted[voter.ID])
		}
		if !ballot.Wins(positions) {
			return false
		}
	}
	return true
}
