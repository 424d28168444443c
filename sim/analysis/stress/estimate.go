package stress

import (
	"slices"
	"time"

	"github.com/parley-sim/parley/sim"
)

// estimate returns about how much processor time the search of some targets takes. It times one run
// with a fault, and counts runs as tryStarts and tryLengths do.
func (t *tester) estimate(targets []*search) (total time.Duration) {
	const confirmations = 2 // runs on real Raft for the findings of a target
	moments := len(t.moments(t.base, func(*sim.Item) bool { return true }))
	for _, s := range targets {
		starts := slices.Concat(s.starts())
		if len(starts) == 0 || s.isTooCostly() {
			continue
		}
		f, _ := s.fault(starts[0])
		began := time.Now()
		modelled := s.modelled(f)
		run, allowed := time.Since(began), s.limit.without
		if modelled == nil {
			run, allowed = t.base.WallTime, s.limit.onRaft
		}
		n, ends := s.shape(allowed, len(starts))
		if s.kind == Cut { // other nodes pass its moves on, so one length is mostly enough
			ends = 1
		}
		total += time.Duration(n*min(ends, 2*moments))*run + confirmations*t.base.WallTime
	}
	return total
}
