package sim

import (
	"github.com/parley-sim/parley/node/terms"
)

// liveWorld is a World that was there before the run, and stays. It has a record and clocks of its own.
type liveWorld interface {
	// Advance sets the clocks ahead to a scenario time. The leader then records the deadlines that have passed.
	Advance(to terms.Instant)

	// MayReach reports whether a time is before all deadlines of the plans that the world had before the run.
	MayReach(at terms.Instant) bool

	// Note shows the world the report so far, so that the world can keep what its record lacks: faults and lost moves.
	Note(r *Report, down, noQuorum []string)
}

// LiveCluster describes a run on a cluster that was already running. [Report.Record] then begins with the
// cluster's earlier moves, which the timeline and the plans leave out.
type LiveCluster struct {
	Directory     string   `json:"directory"`
	OmittedChecks []string `json:"omitted_checks"`          // these need the disks, which running nodes lock
	EarlierPlans  []string `json:"earlier_plans,omitempty"` // left out, also from the terms in force
	OpenEnded     bool     `json:"open_ended"`              // the run ended after its last move or fault, not at a horizon
	Differences   []string `json:"differences,omitempty"`   // sentences on how and why the simulator's result differs

	// Shift is how many seconds the cluster's times are ahead of the file's. A report's text subtracts it.
	Shift int64 `json:"-"`
}
