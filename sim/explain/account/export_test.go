package account

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/deadline"
	"github.com/parley-sim/parley/sim/observe/outages"
)

// CanRecord returns who the account thinks can record at the end of an instant.
func (r *Run) CanRecord(at terms.Instant) []string {
	return r.whoCanRecord(r.standing(at), at, blocking)
}

// Standing returns the outages of the failures that last at an instant.
func (r *Run) Standing(at terms.Instant) (ledger outages.Ledger) {
	for _, f := range r.standing(at) {
		ledger = append(ledger, f.outage)
	}
	return ledger
}

// Lose tells the book of a real conference that a move was made at a time, and never recorded.
func (b *Book) Lose(m *terms.Move, at terms.Instant) {
	b.hold(&heldMove{Move: *m, span: span{from: at}})
}

func (b *Book) hold(m *heldMove) {
	if b.machines.run == nil {
		b.machines.run = &Run{heldBy: map[string][]*heldMove{}}
	}
	m.missed = deadline.Missed(&m.Move, m.from, b.events)
	b.machines.run.hold(m)
}
