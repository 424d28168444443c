package faultfile

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
)

// Reduced returns the file with a seed, and with only some of its steps, which can come from [replay.AsPlayed].
// They keep their times, also if a reader removes another fault. A fault of a link keeps the word "leader".
func (f *File) Reduced(seed int64, script []model.Step) (*File, error) {
	var edits []edit.Edit
	for i, old := range f.Scenario.Script {
		isSame := func(x model.Step) bool { return x.Pos == old.Pos }
		if k := slices.IndexFunc(script, isSame); k < 0 {
			edits = append(edits, Set("", pathOf(i)...))
		} else if x := script[k].Fault; x != nil && x.Leader != "" && len(x.Links) == 0 {
			edits = append(edits, Set(targetOf(x), pathOf(i, string(x.Kind))...))
		}
	}
	if len(script) == 0 {
		edits = []edit.Edit{Set("[]", "script")}
	}
	small, err := f.Edited(edits...)
	if err != nil {
		return nil, err
	}
	if small, err = small.Keeping(seed, script); err != nil {
		return nil, err
	}
	firstFault := slices.IndexFunc(script, func(x model.Step) bool { return x.Fault != nil })
	small, err = small.pinned(seed, small.Scenario.Script, func(i int) bool { return firstFault >= 0 && i >= firstFault })
	if err != nil {
		return nil, err
	}
	changed, err := Steps{small, edit.Locate("", []byte(small.Text))}.withoutIdleRepairs(f)
	if err != nil {
		return nil, err
	}
	if small, err = changed.KeepTimes(seed); err != nil {
		return nil, err
	}
	return small.lasting(seed, f.Scenario.Horizon)
}

// targetOf writes the nodes or the sides of a fault.
func targetOf(f *model.Fault) string {
	if f.Kind != model.FaultPartition {
		return list(f.Capitals)
	}
	var sides []string
	for _, side := range f.Sides {
		sides = append(sides, bracketed(side))
	}
	return "[" + strings.Join(sides, ", ") + "]"
}
