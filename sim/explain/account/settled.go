package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// IsSettled reports whether an account stays as it is until the run ends, the capitals change, or an entry names the
// plan or a successor, in its move or in an event. It is false wherever time, a fault or another plan could matter.
// Later vetoes do not matter, because [Plan.PassedOver] recalls only those before the adoption.
func (b *Book) IsSettled(p *Plan) bool {
	r, v := b.machines.run, p.View
	isDecidedByParties := v.Outcome != terms.Open && p.Cause == Parties && p.Hindrances == nil
	if r == nil || !isDecidedByParties || p.Replacements != nil || changesWithoutEvents(v.Agreement) {
		return false
	}
	hasHeldMove := slices.ContainsFunc(r.held, func(m *heldMove) bool { return m.Plan == v.ID || m.Plan == "" })
	hasWithheldMove := slices.ContainsFunc(r.withheld, func(m *sim.Played) bool { return m.Plan == v.ID })
	return !hasHeldMove && !hasWithheldMove
}

// changesWithoutEvents reports whether the view of an agreement can change by an entry that does not name it.
func changesWithoutEvents(a *terms.Agreement) bool {
	if a == nil {
		return false
	}
	return a.Status == terms.Awaiting || a.Extension != nil || len(a.Steps)+len(a.Reports)+len(a.While) > 0
}
