package faultfile

import (
	"slices"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// MakersOf returns the capitals of a step, without those that its group has left out of a run because they were no members.
func MakersOf(step *model.Step, r *sim.Report) []string {
	return slices.DeleteFunc(slices.Clone(step.By), func(id string) bool {
		isOwn := func(it sim.Item) bool { return it.Move != nil && it.Move.Pos == step.Pos && it.Move.Capital == id }
		return slices.Contains(step.IfMember, id) && !slices.ContainsFunc(r.Timeline, isOwn)
	})
}
