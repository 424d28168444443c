package replay

import (
	"slices"

	"github.com/parley-sim/parley/scenarios"
)

// Keyed returns a copy of a script whose steps keep their random times, wherever a change puts them.
func Keyed(script []scenarios.Step) []scenarios.Step {
	keyed := append(make([]scenarios.Step, 0, len(script)+1), script...) // most changes add one step
	for i := range keyed {
		if step := &keyed[i]; step.IsDrawn() {
			step.Key = new(step.KeyAt(i))
		}
	}
	return keyed
}

// Without returns a script without some of its steps.
func Without(script []scenarios.Step, leaveOut func(scenarios.Step) bool) []scenarios.Step {
	return slices.DeleteFunc(Keyed(script), leaveOut)
}

// Place returns the index for a new step with a fixed time. It plays as at [scenarios.Step.PlaceIn]. But
// a reader looks for it before later steps, so it passes those whose times do not depend on their places.
func Place(script []scenarios.Step, added *scenarios.Step) int {
	place := added.PlaceIn(script)
	if place < len(script) {
		return place
	}
	canPass := func(step *scenarios.Step) bool {
		return !step.IsDrawn() && (step.At == nil || step.At.Min > added.At.Min)
	}
	for place > 0 && canPass(&script[place-1]) {
		place--
	}
	return place
}
