package attach

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// differences lists the plans and expectations of a run whose results differ from those of another run of its file.
func differences(r, other *sim.Report) (all []string) {
	for _, p := range r.Scenario.Plans {
		ours, theirs := planResult(r, p.ID), planResult(other, p.ID)
		if ours != theirs {
			all = append(all, fmt.Sprintf("%s is %s instead of %s", p.ID, ours, theirs))
		}
	}
	for i, f := range r.Findings {
		ours, theirs := verdict(f), verdict(other.Findings[i])
		if ours != theirs {
			all = append(all, fmt.Sprintf("the expectation on line %d is %s instead of %s", f.Pos.Line, ours, theirs))
		}
	}
	if r.Moves.Recorded != other.Moves.Recorded {
		all = append(all, fmt.Sprintf("the number of recorded moves is %d instead of %d", r.Moves.Recorded, other.Moves.Recorded))
	}
	return all
}

func planResult(r *sim.Report, id string) string {
	i := slices.IndexFunc(r.Plans, func(p terms.PlanView) bool { return p.ID == id })
	if i < 0 || r.Plans[i].Version == 0 {
		return "not proposed"
	}
	p := &r.Plans[i]
	facts := []string{fmt.Sprint("v", p.Version)}
	add := func(answer string, capitals []string) {
		if len(capitals) > 0 {
			facts = append(facts, console.And(slices.Sorted(slices.Values(capitals)))+" "+answer)
		}
	}
	add("for", p.Tally.Consent)
	add("against", p.Tally.Object)
	add("abstaining", p.Tally.Abstain)
	if p.Agreement != nil {
		facts = append(facts, string(p.Agreement.Status))
	}
	return fmt.Sprintf("%s (%s)", p.Outcome, strings.Join(facts, "; "))
}

func verdict(f sim.Finding) string {
	switch {
	case f.Unjudged:
		return "unchecked"
	case f.Held:
		return "met"
	}
	return "unmet"
}

// explainDifferences says how a run on a cluster differs from its rehearsal, and what the real nodes did differently.
func explainDifferences(r, rehearsed *sim.Report) []string {
	changes := differences(r, rehearsed)
	if changes == nil {
		return nil
	}
	all := []string{"The result is DIFFERENT from the simulator's: " + strings.Join(changes, "; ") + "."}
	ours, theirs := leadersOf(r), leadersOf(rehearsed)
	if !slices.Equal(ours, theirs) {
		all = append(all, fmt.Sprintf("The seed does not control real elections: the cluster elected %s, and the simulator %s.",
			strings.Join(ours, ", then "), strings.Join(theirs, ", then ")))
	}
	if slices.ContainsFunc(r.Timeline, isDatedLater) {
		all = append(all, "The cluster's clocks kept running, so some moves were recorded after their time in the script.")
	}
	return append(all, "Real nodes have their own timing, and cannot show their logs while they are down. "+
		"To compare, run the file without --data.")
}

func isDatedLater(it sim.Item) bool {
	return it.Kind == sim.ItemMove && !it.Move.Fate.Stalled && it.At > it.Move.Fate.Made
}

func leadersOf(r *sim.Report) (ids []string) {
	for _, it := range r.Timeline {
		if it.Kind == sim.ItemElection {
			ids = append(ids, it.Capital)
		}
	}
	return ids
}
