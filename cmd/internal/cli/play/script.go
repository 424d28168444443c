package play

import (
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/policy"
)

// Script is a file with the steps that were typed.
type Script struct {
	Own  *model.Scenario // the file alone
	Text []byte          // of the file, with the plans that were typed and the Horizon
	Seed int64
	Keep string // the name of the kept file, or ""

	Steps   []string // as for --with
	Horizon string   // the value of this key, if the play has gone beyond the end of the file's run

	// Played is the file with its added steps, whether it is kept or not. With a typed plan, it is the kept file.
	Played *model.Scenario
	Kept   string   // the text of the kept file
	Doubts []string // about how the last step is read

	hasHorizon bool // the file has that key
	hasPlans   bool // a plan was typed
}

// Step is a move or a fault.
type Step struct {
	Keys string      // as in a script, without its time
	Plan []edit.Edit // what its proposal changes in the file's plans; only a kept file can have that
	Then string      // the keys of a step that follows, if this one has made a text
}

// NewScript returns a script with the steps of --with, and no typed ones.
func NewScript(own *model.Scenario, text []byte, seed int64, keep string, with ...string) (s Script, err error) {
	s = Script{Own: own, Text: text, Seed: seed, Keep: keep, Played: own}
	_, s.hasHorizon = edit.Locate(own.File, text).Written("horizon")
	if len(with) > 0 {
		s.Steps = with
		err = s.read()
	} else if keep != "" {
		_, err = s.rewrite(text)
	}
	return s, err
}

// with returns the script with one more step.
func (s Script) with(at terms.Instant, step Step) (Script, error) {
	for _, change := range step.Plan { // one by one, since each can add the key below which the next stands
		if err := s.editText(change); err != nil {
			return s, err
		}
		s.hasPlans = true
	}
	if at > s.Own.Start.Add(s.Played.Longest()) {
		if err := s.lengthen(at); err != nil {
			return s, err
		}
	}
	s.Steps = append(slices.Clip(s.Steps), fmt.Sprintf("{at: %s, %s}", model.MillisOf(at.Sub(s.Own.Start)).YAML(), step.Keys))
	err := s.read()
	return s, err
}

func (s *Script) editText(change edit.Edit) error {
	text, err := edit.Locate(s.Own.File, s.Text).Edited(change)
	s.Text = []byte(text)
	return err
}

// read sets what is played and kept, after a change. The expectations are for the file as it was, so they go.
func (s *Script) read() error {
	with, text, err := edit.ParseWith(s.Own.File, s.Text, "", s.Steps...)
	if err != nil {
		return firstProblem(err)
	}
	with.Expect = nil
	s.Played, s.Doubts = with, newDoubts(s.Played, with)
	if s.Keep == "" {
		return nil
	}
	kept, err := s.rewrite(text)
	if s.hasPlans { // they move the script, and only the kept file pins its delays
		s.Played = kept
	}
	return firstProblem(err)
}

// rewrite sets the text of the kept file, and reads it.
func (s *Script) rewrite(text []byte) (*model.Scenario, error) {
	var edits []edit.Edit
	if s.Seed != s.Own.Seed {
		edits = append(edits, edit.Edit{Path: []string{"seed"}, Values: []string{fmt.Sprint(s.Seed)}, Last: true})
	}
	if len(s.Played.Expect) < len(s.Own.Expect) {
		edits = append(edits, edit.Edit{Path: []string{"expect"}})
	}
	s.Kept = string(edit.WithID(text, s.Own.ID))
	kept, err := s.edit(edits)
	if err != nil {
		return nil, err
	}
	if kept.Horizon < s.Played.Horizon { // an expectation has lengthened the run
		if kept, err = s.edit([]edit.Edit{horizonEdit(s.Played.Horizon)}); err != nil {
			return nil, err
		}
	}
	return s.edit(s.pinnedTimes(kept))
}

func (s *Script) edit(edits []edit.Edit) (_ *model.Scenario, err error) {
	if s.Kept, err = edit.Locate(s.Keep, []byte(s.Kept)).Edited(edits...); err != nil {
		return nil, err
	}
	return scenarios.Parse(s.Keep, []byte(s.Kept))
}

// pinnedTimes keeps the random times of steps that have moved, since those are drawn by a step's index.
func (s *Script) pinnedTimes(kept *model.Scenario) (edits []edit.Edit) {
	pin := func(step int, key, value string) {
		edits = append(edits, edit.Edit{Path: []string{"script", strconv.Itoa(step), key}, Values: []string{value}, Alone: true})
	}
	own := 0
	for i := range kept.Script {
		at, after := policy.DrawStep(s.Seed, &s.Played.Script[i], i)
		if !slices.ContainsFunc(s.Played.Added, func(a model.Added) bool { return a.Index == i }) {
			at, after = policy.DrawStep(s.Seed, &s.Own.Script[own], own)
			own++
		}
		keptAt, keptAfter := policy.DrawStep(s.Seed, &kept.Script[i], i)
		if keptAt != at {
			pin(i, "at", kept.WriteExactTime(at))
		}
		if keptAfter != after {
			pin(i, "after", after.YAML())
		}
	}
	return edits
}

func newDoubts(before, now *model.Scenario) (all []string) {
	for _, w := range now.Warnings {
		isOld := slices.ContainsFunc(before.Warnings, func(x model.Problem) bool { return x.Text == w.Text })
		if w.Misread && !isOld {
			all = append(all, wordsOf(&w))
		}
	}
	return all
}

// firstProblem leaves out the line and the place of a mistake, since nobody has typed that line.
func firstProblem(err error) error {
	if wrong, is := errors.AsType[*model.Errors](err); is {
		return errors.New(wordsOf(&wrong.Problems[0]))
	}
	return err
}

func wordsOf(p *model.Problem) string {
	if p.Hint == "" {
		return p.Text
	}
	return p.Text + "; " + p.Hint
}
