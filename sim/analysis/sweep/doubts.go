package sweep

import "slices"

// addDoubt counts a stored run with [PlanResult.MaybeFault].
func (p *planCounts) addDoubt(r *PlanResult) {
	p.doubtful++
	p.unscripted = slices.Concat(p.unscripted, r.Unscripted)
	slices.Sort(p.unscripted)
	p.unscripted = slices.Compact(p.unscripted)
}
