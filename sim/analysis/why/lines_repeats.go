package why

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// A change of one round writes out all rounds of its step. A diff with a line for each round would hide the change.
// So the reader is told to write the rounds out, and the diff starts from the file that has them.

// writtenSteps returns a step for each item of the file's script: of a repeated step, its first round.
func writtenSteps(script []model.Step) []model.Step {
	return slices.DeleteFunc(slices.Clone(script), func(x model.Step) bool { return x.Pos.Round > 0 })
}

// roundsAt returns the rounds of the step that begins at an index of a script. It returns nil for a later round.
func roundsAt(script []model.Step, first int) []model.Step {
	end := first
	for end < len(script) && script[end].Pos.Round == end-first {
		end++
	}
	return script[first:end]
}

// withRoundsOf returns the file with the rounds that a played text has written out, and an instruction for each
// such step. It returns no instructions if the played text still repeats all that the file does.
func (f *changeFinder) withRoundsOf(played string) (text string, instructions []changedLine) {
	script := f.scenario.Script
	if len(writtenSteps(script)) == len(script) {
		return "", nil
	}
	changed, err := scenarios.Parse("", []byte(played))
	if err != nil {
		return "", nil
	}
	isKept, isRepeated := map[string]bool{}, map[string]bool{} // by the text of a step
	for _, step := range changed.Script {
		isKept[step.Text] = true
		isRepeated[step.Text] = isRepeated[step.Text] || step.Pos.Round > 0
	}
	var edits []edit.Edit
	for first := range script {
		rounds := roundsAt(script, first)
		if len(rounds) < 2 || isRepeated[rounds[1].Text] {
			continue
		}
		instruction := ": first write out its " + strconv.Itoa(len(rounds)) + " rounds"
		fixed := f.drawnTimes(first, rounds, isKept)
		if len(fixed) > 0 {
			instruction += ", at the times that they had in this run"
		} else { // an edit that changes nothing writes the rounds out, too
			path := []string{"script", strconv.Itoa(first), "at"}
			at, _ := f.options.Places.Written(path...)
			fixed = []edit.Edit{{Path: path, Values: []string{at.YAML}}}
		}
		edits = append(edits, fixed...)
		instructions = append(instructions, changedLine{place: f.placeOfLine(rounds[0].Pos.Line, false) + instruction})
	}
	text, err = f.options.Places.Edited(edits...)
	if err != nil {
		return "", nil
	}
	return text, instructions
}

// drawnTimes returns edits that give their drawn times to the rounds whose ranges the played text does not keep.
func (f *changeFinder) drawnTimes(first int, rounds []model.Step, isKept map[string]bool) (edits []edit.Edit) {
	for i := range rounds {
		if step := &rounds[i]; step.IsDrawn() && !isKept[step.Text] {
			at, _ := policy.DrawStep(f.options.Seed, step, first+i)
			path := []string{"script", strconv.Itoa(first + i), "at"}
			edits = append(edits, edit.Edit{Path: path, Values: []string{f.scenario.WriteExactTime(at)}})
		}
	}
	return edits
}
