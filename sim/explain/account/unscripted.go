package account

import (
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
)

// Unscripted returns the capitals that make a plan's cause [MaybeFault] because a fault left them no chance
// to vote, and neither the script nor a policy says what they would have done.
func (p *Plan) Unscripted(s *model.Scenario) (capitals []string) {
	if p.Cause != MaybeFault {
		return nil
	}
	for _, party := range s.Parties {
		hadNoChance := func(h Hindrance) bool {
			return h.Move.Capital == party.Capital && (h.isOfNode() || h.Is == NoQuorum)
		}
		lacksVote := func(stage Stage) bool {
			return slices.ContainsFunc(stage.Answers, func(a Answer) bool { return a.Capital == party.Capital && !a.isGiven() })
		}
		isMissing := p.IsDoubtLinked || slices.ContainsFunc(p.Stages, lacksVote)
		if party.Policy == nil && slices.ContainsFunc(p.Deciding, hadNoChance) && isMissing {
			capitals = append(capitals, party.Capital)
		}
	}
	return capitals
}
