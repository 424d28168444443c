package stress

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// reachOf returns until when a fault must last to cover a run. One without a fixed horizon would wait for each deadline of its votes.
func reachOf(s *model.Scenario, r *sim.Report) terms.Duration {
	if !s.RunsOn {
		return s.Horizon
	}
	end := max(s.End(), r.EndedAt)
	for i := range r.Timeline {
		for _, e := range r.Timeline[i].Events {
			if e.Kind == terms.EventStageOpened {
				end = max(end, e.Until)
			}
		}
	}
	return min(end.Sub(s.Start), s.Longest())
}
