package briefing

import (
	"context"
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/surprise"
)

// PlayScriptFirst runs a scenario without nodes, so that no policy casts a vote that its party casts in the script.
// Only a run shows which version and stage a scripted vote meets, so it repeats the run until none is preempted.
// That ends, because each ballot is silenced at most once, and restored at most once.
func PlayScriptFirst(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
	silenced, restored := map[surprise.Ballot]*sim.Played{}, map[surprise.Ballot]bool{}
	isSilent := func(capital, plan string, version int, stage string) bool {
		return silenced[surprise.Ballot{Capital: capital, Plan: plan, Version: version, Stage: stage}] != nil
	}
	for {
		r, err := sim.PlayVariant(ctx, s, sim.Options{On: sim.Direct, Silent: isSilent})
		if err != nil {
			return nil, err
		}
		changed := false
		for ballot, scripted := range silenced {
			if !isMadeIn(r, scripted) { // the step reacts to the policy's vote, so it cannot replace that vote
				delete(silenced, ballot)
				restored[ballot], changed = true, true
			}
		}
		for scripted, ballot := range surprise.Preemptions(r) {
			other := silenced[ballot]
			if !restored[ballot] && (other == nil || scripted.Number < other.Number) {
				silenced[ballot], changed = scripted, true
			}
		}
		if !changed {
			return r, nil
		}
	}
}

// isMadeIn reports whether a run has a scripted move of another run.
func isMadeIn(r *sim.Report, m *sim.Played) bool {
	return slices.ContainsFunc(r.Timeline, func(x sim.Item) bool {
		return x.Kind == sim.ItemMove && x.Move.Pos == m.Pos && x.Move.Capital == m.Capital
	})
}
