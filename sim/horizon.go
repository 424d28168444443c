package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// end returns the last instant at which something can happen, as far as the run has come.
func (r *runner) end() terms.Instant {
	s := r.scenario
	end := s.End()
	isBusy := len(r.agenda) > 0 && r.agenda[0].at <= end
	if !s.RunsOn || isBusy {
		return end
	}
	end = max(end, r.now)
	for _, a := range slices.Backward(r.agenda) {
		if a.priority <= priorityScript {
			end = max(end, a.at)
			break
		}
	}
	for i := range s.Plans {
		if v := r.state.Outline(s.Plans[i].ID); v != nil && v.Outcome == terms.Open && v.Closes != 0 {
			end = max(end, v.Closes)
		}
	}
	return min(end, s.Start.Add(s.Longest()))
}

// Horizon returns how long the run has lasted: its scenario's horizon, or longer if that runs on.
func (r *Report) Horizon() terms.Duration {
	return max(r.Scenario.Horizon, r.EndedAt.Sub(r.Scenario.Start))
}
