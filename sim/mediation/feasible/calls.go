package feasible

import (
	"math"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
)

// earlyCalls reports for each stage whether the script calls its vote before the deadline, so that silence cannot count.
func (v *Vote) earlyCalls(plan string) []bool {
	isCalled := make([]bool, len(v.procedure.Stages))
	calledAt := make([]terms.Duration, len(isCalled))
	mayCall := func(id string) bool { return len(v.procedure.Callers) == 0 || slices.Contains(v.procedure.Callers, id) }
	for i := range v.s.Script {
		step := &v.s.Script[i]
		if m := step.Move; m == nil || m.Verb != terms.VerbCall || m.Plan != plan || !slices.ContainsFunc(step.By, mayCall) {
			continue
		}
		opened, at, isKnown := v.timesOfCall(step)
		for n := 0; isKnown && n < len(isCalled); n++ {
			stage := &v.procedure.Stages[n]
			switch waits, deadline := v.waitsForClose(stage), v.deadline(stage, opened); {
			case waits && isCalled[n]:
				opened = calledAt[n]
			case at <= deadline:
				isCalled[n], calledAt[n] = true, at
				isKnown = !waits // a call closes only one stage
			case waits:
				opened = deadline
			}
		}
	}
	return isCalled
}

// timesOfCall returns when the text that a call meets was tabled, and when the call comes, if the script tells.
func (v *Vote) timesOfCall(call *model.Step) (opened, at terms.Duration, isKnown bool) {
	plan, c := call.Move.Plan, call.When
	followsOpening := c != nil && call.Trigger == nil && c.Plan == plan && c.Is == string(terms.Open) && !c.Not
	if c != nil && !followsOpening {
		return 0, 0, false
	}
	if call.At != nil {
		at = call.At.Max
	}
	for _, step := range v.s.Script {
		m := step.Move
		if m == nil || m.Plan != plan || step.At == nil {
			continue
		}
		if m.Verb == terms.VerbPropose && followsOpening {
			at = max(at, step.At.Min)
		}
		if tables := m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend; tables && step.At.Min <= at {
			opened, isKnown = max(opened, step.At.Min), true
		}
	}
	return opened, at + call.After.Max, isKnown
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
