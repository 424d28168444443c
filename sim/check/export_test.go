package check

import (
	"math/rand/v2"

	"github.com/parley-sim/parley/node/terms"
)

// RandomRecord returns the record of a random conference, or nil if the rules refuse its charter.
func RandomRecord(seed int) []terms.Entry {
	data := make([]byte, 8000)
	_, _ = rand.NewChaCha8([32]byte{byte(seed), byte(seed >> 8), byte(seed >> 16)}).Read(data)
	g := &generator{data: data}
	c := g.charter()
	p, refusal := newPair(c)
	if refusal != "" {
		return nil
	}
	for range 10 + g.upTo(90) {
		next := []terms.Move{g.move(p.world.charter, p.world)}
		if g.changesMembers && g.chance(15) {
			next = g.motion(p.world)
		}
		for _, m := range next {
			p.play(m)
		}
	}
	record := []terms.Entry{{Index: 1, RaftTerm: 1, Result: terms.Result{Sequence: 1},
		Move: terms.Move{Verb: terms.VerbCharter, Conference: c.Conference, Time: c.Start, Charter: c}}}
	for i, r := range p.results {
		if r.Sequence > 0 && !r.Repeat {
			record = append(record, terms.Entry{Index: r.Sequence, RaftTerm: 1, Move: p.moves[i], Result: r})
		}
	}
	return record
}
