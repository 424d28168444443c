package sim

import (
	"fmt"
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file finds the expectations that hold only because the run has ended before the deadline of an obligation.
// The script is over by then, and no policy meets an obligation. So it lets time pass in a copy of the state.

// doubtEarlyPasses makes those expectations unjudged. One that another event overturns first, such as an expiry, stays.
func (rp *reporter) doubtEarlyPasses() {
	s, findings := rp.scenario, rp.report.Findings
	var passing []int
	for i := range s.Expect {
		if e := &s.Expect[i]; findings[i].Held && e.At == nil && !readsRaft(e) {
			passing = append(passing, i)
		}
	}
	owed := obligationsIn(rp.state) // each is followed to its next deadline, since one that recurs has no last
	if len(passing) == 0 || len(owed) == 0 {
		return
	}
	ahead, end, latest := rp.state.Clone(), s.Start.Add(rp.report.Horizon()), s.Charter.Zone.Add(rp.now, terms.Months(120))
	for len(passing) > 0 && len(owed) > 0 {
		at, isDue := ahead.NextDeadline()
		if !isDue || at > latest {
			return
		}
		deadlines, missed := obligationsIn(ahead), ""
		for _, id := range slices.Backward(slices.Sorted(maps.Keys(deadlines))) {
			if deadlines[id] == at && at > end {
				missed = id
			}
		}
		maps.DeleteFunc(owed, func(id string, _ terms.Instant) bool {
			due, isOwed := deadlines[id]
			return !isOwed || due == at && at > end
		})
		if applyAt(ahead, terms.Move{Capital: ahead.Members()[0].ID, Verb: terms.VerbClock}, at).Refused {
			return
		}
		passing = slices.DeleteFunc(passing, func(i int) bool {
			e := &s.Expect[i]
			isOverturned := rp.failsIn(ahead, e)
			if isOverturned && missed != "" {
				findings[i] = Finding{Text: e.Text, Pos: e.Pos, Unjudged: true, Found: fmt.Sprintf(
					`nothing, because the run ended before the deadline for obligation %s. Add "horizon: %dd" to reach it, `+
						`or use "at" to say when the expectation must hold`, missed, at.Sub(s.Start)/terms.Day+1)}
			}
			return isOverturned
		})
	}
}

// obligationsIn returns the deadline of each obligation that can still be missed, or 0 if it has none yet.
func obligationsIn(state *terms.State) map[string]terms.Instant {
	all := map[string]terms.Instant{}
	for _, p := range state.Plans() {
		a := p.Agreement
		if a == nil || a.Status == terms.Expired || a.Status == terms.Collapsed {
			continue
		}
		for _, step := range a.Steps {
			if step.Due > state.Now() || step.Is == terms.StepWaiting {
				all[step.ID] = step.Due
			}
		}
	}
	return all
}

// failsIn reports whether an expectation is known to fail in a state after the end of the run.
func (rp *reporter) failsIn(ahead *terms.State, e *model.Expectation) bool {
	var facts FindingFacts
	j := judge{evaluator: rp.evaluator, state: ahead, brief: true, isAhead: true, keptOutOf: rp.excuses.keptOutOf, ifMember: e.IfMember}
	met, _ := j.compare(e, &facts)
	return met == e.Not && !facts.isInDoubt(met)
}
