package account

import (
	"github.com/parley-sim/parley/node/terms"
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
