package replay

import (
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// Keyed returns a copy of a script whose steps keep their random times, wherever a change puts them.
func Keyed(script []model.Step) []model.Step {
	keyed := append(make([]model.Step, 0, len(script)+1), script...) // most changes add one step
	for i := range keyed {
		if step := &keyed[i]; step.IsDrawn() {
			step.Key = new(step.KeyAt(i))
		}
	}
	return keyed
}

// Without returns a script without some of its steps.
func Without(script []model.Step, leaveOut func(model.Step) bool) []model.Step {
	return slices.DeleteFunc(Keyed(script), leaveOut)
}

// Place returns the index for a new step with a fixed time. It plays as at [model.Step.PlaceIn]. But
// a reader looks for it before later steps, so it passes those whose times do not depend on their places.
func Place(script []model.Step, added *model.Step) int {
	place := added.PlaceIn(script)
	if place < len(script) {
		return place
	}
	canPass := func(step *model.Step) bool {
		return !step.IsDrawn() && (step.At == nil || step.At.Least() > added.At.Least())
	}
	for place > 0 && canPass(&script[place-1]) {
		place--
	}
	return place
}

// AsPlayed returns a script whose faults name the nodes that "leader" stood for in a run. The model can play these,
// and they hit the same nodes whatever else changes. So a run of it is no proof of what the script itself would do.
func AsPlayed(script []model.Step, r *sim.Report) []model.Step {
	played := map[model.Position]*model.Fault{}
	for _, item := range r.Timeline {
		if item.Kind == sim.ItemFault && item.Ends == nil && item.Fault.Leader != "" {
			played[item.Pos] = item.Fault
		}
	}
	script = Keyed(script)
	for i, step := range script {
		if fault := played[step.Pos]; fault != nil && step.IsFault() && step.Fault.Kind == fault.Kind {
			script[i].Fault = fault
		}
	}
	return script
}

// Faults returns the faults that can be left out. A repair cannot: without it, a short crash would last for ever.
func Faults(script []model.Step) []model.Step {
	return slices.DeleteFunc(slices.Clone(script), func(x model.Step) bool { return !breaks(x) })
}

func breaks(x model.Step) bool { return x.IsFault() && !x.Fault.Kind.Repairs() }

// WithOnly returns a script with only some of its faults, and all its repairs.
func WithOnly(script, faults []model.Step) []model.Step {
	return Without(script, func(x model.Step) bool {
		return breaks(x) && !slices.ContainsFunc(faults, func(f model.Step) bool { return f.Pos == x.Pos })
	})
}
