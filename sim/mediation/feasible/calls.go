package feasible

import (
	"math"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// Call is a call of a vote, with the times that it had in a run. Both count from the start.
type Call struct {
	Capital string
	Opened  terms.Duration // when the text that it meets was tabled
	At      terms.Duration
}

// earlyCalls reports for each stage whether its vote is called before the deadline, so that silence cannot count.
func (v *Vote) earlyCalls(calls []Call) []bool {
	isCalled := make([]bool, len(v.procedure.Stages))
	calledAt := make([]terms.Duration, len(isCalled))
	for _, call := range calls {
		opened, at := call.Opened, call.At
		canClose := len(v.procedure.Callers) == 0 || slices.Contains(v.procedure.Callers, call.Capital)
		for n := 0; canClose && n < len(isCalled); n++ {
			stage := &v.procedure.Stages[n]
			switch waits, deadline := v.waitsForClose(stage), v.deadline(stage, opened); {
			case waits && isCalled[n]:
				opened = calledAt[n]
			case at <= deadline:
				isCalled[n], calledAt[n] = true, at
				canClose = !waits // a call closes only one stage
			case waits:
				opened = deadline
			}
		}
	}
	return isCalled
}

// waitsForClose reports whether a stage stays open for a member that never answers.
func (v *Vote) waitsForClose(stage *terms.Stage) bool {
	if stage.Silence != terms.SilenceConsent && !stage.Decides.WaitsForAll() {
		return false
	}
	for i, p := range v.s.Parties {
		if v.usual[i] == terms.Absent && slices.Contains(stage.Members, p.Capital) {
			return true
		}
	}
	return false
}

// deadline returns when a stage closes by itself. Both times count from the start.
func (v *Vote) deadline(stage *terms.Stage, opened terms.Duration) terms.Duration {
	end := terms.Duration(math.MaxInt64)
	if stage.Window > 0 {
		end = v.s.Charter.Zone.Add(v.s.Start.Add(opened), stage.Window).Sub(v.s.Start)
	}
	if stage.Closes != 0 {
		end = min(end, stage.Closes.Sub(v.s.Start))
	}
	return end
}

// countsSilence reports whether stage n reaches a deadline at which silence counts as consent.
func (v *Vote) countsSilence(n int) bool {
	stage := &v.procedure.Stages[n]
	return stage.Silence == terms.SilenceConsent && hasDeadline(stage) && !v.calledEarly[n]
}
