package feasible

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Consenting returns the parties that are asked about a deal, and that the search takes to consent.
func (d *Deal) Consenting() (ids []string) {
	for party, answer := range d.answers {
		if answer == terms.Consent && isAsked(d.ballots, party) {
			ids = append(ids, d.space.s.Parties[party].Capital)
		}
	}
	return ids
}

// PassesDespite reports whether a deal still passes if some parties give other answers than the search assumes.
func (d *Deal) PassesDespite(others map[string]terms.Position) bool {
	answers := slices.Clone(d.answers)
	for party, p := range d.space.s.Parties {
		if answer, differs := others[p.Capital]; differs {
			answers[party] = answer
		}
	}
	return d.space.vote.wins(d.ballots, answers)
}
