package faultfile

import (
	"slices"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// A text has no place for the key of a step's draws. So where a change moves a step with a range of times,
// the text gets the time that the step had.

// Keeping returns the file with the times that a seed gives to the same steps with their keys: see
// [replay.Keyed]. It returns f itself if that draws them already.
func (f *File) Keeping(seed int64, keyed []model.Step) (*File, error) {
	if len(keyed) != len(f.Scenario.Script) {
		return nil, errOtherScript
	}
	script := slices.Clone(f.Scenario.Script)
	for i := range script {
		script[i].Key = keyed[i].Key
	}
	return f.pinned(seed, script, func(i int) bool {
		at, after := policy.DrawStep(seed, &script[i], i)
		atInText, afterInText := policy.DrawStep(seed, &f.Scenario.Script[i], i)
		return at != atInText || after != afterInText
	})
}

// pinned replaces the ranges of some steps by the times that a seed draws. The script is the file's, with keys.
func (f *File) pinned(seed int64, script []model.Step, wanted func(index int) bool) (*File, error) {
	var edits []edit.Edit
	script = slices.Clone(script)
	for i := range script {
		step := &script[i]
		if !step.IsDrawn() || !wanted(i) {
			continue
		}
		at, after := policy.DrawStep(seed, step, i)
		if step.At != nil && step.At.IsRange() {
			step.At = new(model.SpanOf(at, at))
			edits = append(edits, Set(f.Scenario.WriteExactTime(at), pathOf(i, "at")...))
		}
		if step.After.IsRange() {
			step.After = model.SpanOf(after, after)
			edits = append(edits, Set(after.YAML(), pathOf(i, "after")...))
		}
	}
	return f.editedTo(script, edits...)
}

// KeepTimes returns the file with the times that a seed gave to the steps before the gesture.
func (c *Changed) KeepTimes(seed int64) (*File, error) { return c.Keeping(seed, c.keyed) }
