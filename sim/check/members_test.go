package check

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// newcomers are the capitals that random conferences can admit.
var newcomers = []terms.Capital{
	{ID: "m", Name: "M", Role: terms.Mediator, Weights: []terms.Weight{{Name: "votes", Value: terms.Int(2)}}},
	{ID: "n", Name: "N", Role: terms.Guarantor},
	{ID: "q", Name: "Q", Role: terms.Observer},
}

// motion returns the moves by which most members support an admission or an expulsion, mostly with the same seating.
func (g *generator) motion(w *world) (moves []terms.Move) {
	known := slices.Concat(w.charter.Capitals, newcomers)
	subject := &known[g.upTo(len(known)-1)]
	m := terms.Move{Conference: w.charter.Conference, Time: w.now, Verb: terms.VerbExpel, Against: subject.ID}
	if w.isMember(subject.ID) == g.chance(20) {
		m.Verb, m.Against, m.Admit = terms.VerbAdmit, "", subject
	}
	m.Seating = g.seating(w, m.Verb)
	for _, c := range w.charter.Capitals {
		m.Capital = c.ID
		switch g.upTo(29) {
		case 28:
		case 29:
			dissent := m
			dissent.Seating = g.seating(w, m.Verb)
			moves = append(moves, dissent)
		default:
			moves = append(moves, m)
		}
	}
	return moves
}

func (g *generator) seating(w *world, verb terms.Verb) *terms.Seating {
	switch {
	case g.chance(25):
		return nil
	case verb == terms.VerbExpel, g.chance(10):
		return &terms.Seating{}
	case g.chance(30):
		return &terms.Seating{Seats: g.pickSome(append(w.charter.SeatsOf(), "p0/3/members"))}
	}
	return &terms.Seating{Seats: w.charter.SeatsOf(g.pickOne([]string{"a", "b"}))}
}

// addMemberCounts adds how often the members and the voters have changed.
func (p *pair) addMemberCounts(counts map[string]int) {
	for _, r := range p.results {
		for _, e := range r.Events {
			counts["events "+string(e.Kind)]++
		}
	}
	for _, v := range p.state.Plans() {
		if v.Voting != nil && v.Outcome == terms.Adopted {
			counts["plans adopted by other voters"]++
		}
	}
}
