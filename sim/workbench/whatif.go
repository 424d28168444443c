package workbench

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/internal/faultfile"
	"github.com/parley-sim/parley/sim/report/text"
)

// gesture is a [faultfile.Gesture] as the page sends it, with times in seconds since the start.
type gesture struct {
	faultfile.Gesture
	At  int64 `json:"at"`
	For int64 `json:"for"`
}

// whatIf is the answer to "play": a file, its run on nodes, and what can be changed on its timeline.
type whatIf struct {
	Text    string `json:"text"` // the file after the gesture
	Step    int    `json:"step"` // the index that the gesture's step has in it
	Film    Film   `json:"film"`
	Horizon int64  `json:"horizon"`        // the latest time that a step can have
	Note    string `json:"note,omitempty"` // what the run leaves out, or what else the gesture has changed

	Steps []handle `json:"steps,omitzero"` // one for each step of the script
	Lanes []lane   `json:"lanes,omitzero"` // one for each capital
}

const timesAreFixed = "This change would have drawn other times for later steps, " +
	"so the file now has their times in place of their ranges."

// whatIf answers the question "play". With a gesture, it changes the file first.
func (e *Engine) whatIf(ctx context.Context, q *question) (*whatIf, error) {
	answer := &whatIf{}
	if q.Gesture != nil {
		g := q.Gesture.Gesture
		g.At, g.For = terms.Duration(q.Gesture.At), terms.Duration(q.Gesture.For)
		changed, err := q.apply(g)
		if err != nil {
			return nil, errors.New(refusalOf(err))
		}
		kept, err := q.steps().KeepTimes(*cmp.Or(q.Seed, &q.s.Seed), g, changed)
		if err != nil {
			return nil, errors.New(refusalOf(err))
		}
		if kept != changed && q.allows(kept.Text) {
			changed, answer.Note = kept, timesAreFixed
		}
		answer.Step = q.steps().PlaceOf(g)
		q.Text = changed.Text
		q.read(e.readings)
	}
	run, err := e.onNodes(ctx, q)
	if err != nil {
		return nil, err
	}
	if err := account.Prepare(ctx, run.Report, nil); err != nil {
		return nil, err
	}
	answer.Text, answer.Film, answer.Horizon = q.Text, e.film(run), int64(q.s.Horizon)
	if !q.Preview {
		answer.Steps, answer.Lanes = q.handles(), q.lanes()
	}
	if q.reading.hasPrograms {
		answer.Note = "This page runs no programs, so their capitals do only what the script says, and expectations are not checked."
	}
	return answer, nil
}

// steps returns the script of the question's file, to be changed.
func (q *question) steps() faultfile.Steps {
	return faultfile.Steps{File: &faultfile.File{Text: q.Text, Scenario: q.s}, Places: q.reading.places()}
}

// apply makes a gesture in the first of its forms that is allowed.
func (q *question) apply(g faultfile.Gesture) (*faultfile.File, error) {
	for _, form := range q.formsOf(g) {
		changed, err := q.steps().Apply(form)
		if err != nil {
			return nil, err
		}
		if q.allows(changed.Text) {
			return changed, nil
		}
	}
	return nil, q.notAllowed()
}

// formsOf returns a gesture, and what can stand for it in an exercise: a new fault without an end, or another answer.
func (q *question) formsOf(g faultfile.Gesture) []faultfile.Gesture {
	forms := []faultfile.Gesture{g}
	switch {
	case q.lesson == nil || g.Do != faultfile.Add:
	case slices.Contains(faultfile.Answers, g.Verb):
		for _, g.Verb = range faultfile.Answers {
			forms = append(forms, g)
		}
	default:
		g.For = 0
		forms = append(forms, g)
	}
	return forms
}

// refusalOf says why a gesture is not made.
func refusalOf(err error) string {
	words := err.Error()
	if wrong, ok := errors.AsType[*scenarios.Errors](err); ok {
		words = fmt.Sprintf("the file would have a mistake: %s", wrong.Problems[0].Text)
	}
	return text.UpperFirst(strings.TrimSuffix(words, ".")) + "."
}
