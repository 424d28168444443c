package attach

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// unfinished returns the error of a run that has ended early, with the last step that the run finished.
func (t *target) unfinished(cause error, timeline []sim.Item) error {
	why := "run: " + cause.Error()
	if errors.Is(cause, context.Canceled) {
		why = "interrupted"
	}
	return &console.Failure{Status: sim.StatusUnknown, Text: why + "\n" + t.lastStepText(timeline)}
}

func (t *target) lastStepText(timeline []sim.Item) string {
	file := t.source.Scenario
	for _, it := range slices.Backward(timeline) {
		step := stepOf(file, &it)
		if step == nil || hasWaitingMove(timeline, step) {
			continue
		}
		place := "a step of --with"
		if line := file.LineInFile(step.Pos.Line); line != 0 {
			place = fmt.Sprint("line ", line)
		}
		var what string
		due := it.At
		if step.Fault != nil {
			what = fmt.Sprintf("%q", step.Fault.Kind)
		} else {
			what, due = fmt.Sprintf("%q by %s", moveName(step.Move), console.And(step.By)), it.Move.Fate.Due
		}
		at := file.WriteTime(due.Sub(t.rehearsed.Scenario.Start))
		return fmt.Sprintf("The last step that finished was %s: %s at %s.", place, what, at)
	}
	return "No step of the script finished."
}

// stepOf returns the step whose move or fault an item is, or nil. The end of a fault is no step.
func stepOf(s *model.Scenario, it *sim.Item) *model.Step {
	var pos model.Position
	switch {
	case it.Kind == sim.ItemMove && !it.Move.Policy:
		pos = it.Move.Pos
	case it.Kind == sim.ItemFault && it.Ends == nil:
		pos = it.Pos
	default:
		return nil
	}
	i := slices.IndexFunc(s.Script, func(step model.Step) bool { return step.Pos == pos })
	if i < 0 {
		return nil
	}
	return &s.Script[i]
}

// hasWaitingMove reports whether one of a step's capitals still waits to make its move.
func hasWaitingMove(timeline []sim.Item, step *model.Step) bool {
	waiting := map[*sim.Played]bool{}
	for _, it := range timeline {
		if it.Move == nil || it.Move.Pos != step.Pos {
			continue
		}
		switch it.Kind {
		case sim.ItemWaiting:
			waiting[it.Move] = true
		case sim.ItemMove:
			delete(waiting, it.Move)
		}
	}
	return len(waiting) > 0
}
