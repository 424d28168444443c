package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Consenting returns the parties that a stage asks about a deal, and that the search takes to consent.
func (d *Deal) Consenting(stage int) (ids []string) {
	for party, answer := range d.answers {
		if answer == terms.Consent && slices.Contains(d.ballots[stage].parties, party) {
			ids = append(ids, d.space.s.Parties[party].Capital)
		}
	}
	return ids
}

// PassesDespite reports whether a deal still passes a stage if some parties give other answers than the search assumes.
func (d *Deal) PassesDespite(stage int, others map[string]terms.Position) bool {
	answers := slices.Clone(d.answers)
	for party, p := range d.space.s.Parties {
		if answer, differs := others[p.Capital]; differs {
			answers[party] = answer
		}
	}
	return d.space.vote.winsStage(&d.ballots[stage], stage, answers)
}
