package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/teaching/progress"
	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/text"
)

// A puzzle of the stage is an exercise whose edited text is an address.

const (
	addressFile   = "address.txt"
	beforePuzzles = 100 // puzzle 1 is exercise 101
	longestShown  = 200 // characters of an address in the remarks
)

func isPuzzle(number int) bool { return number > beforePuzzles }

// labelOf writes the number of an exercise or a puzzle: 3, P3.
func labelOf(number int) string {
	if isPuzzle(number) {
		return fmt.Sprint("P", number-beforePuzzles)
	}
	return fmt.Sprint(number)
}

// FindPuzzle returns the puzzle for a word such as P3, 103 or p-split, or nil. It can be graded, but not started.
func FindPuzzle(word string) *exercises.Lesson {
	for _, p := range stage.Puzzles() {
		number := beforePuzzles + p.Number
		if word == p.ID || word == fmt.Sprint(number) || strings.EqualFold(word, labelOf(number)) {
			return asExercise(p)
		}
	}
	return nil
}

func asExercise(p *stage.Puzzle) *exercises.Lesson {
	q := exercises.Question{ID: progress.QuestionID, Ask: p.Ask, Answer: p.Answer, Points: 1}
	q.Feedback = map[string]string{}
	for _, o := range p.Options {
		q.Options = append(q.Options, exercises.Option{Is: o.Is, Says: o.Says})
		q.Feedback[o.Is] = o.Why
	}
	q.Why = q.Feedback[p.Answer]
	return &exercises.Lesson{Number: beforePuzzles + p.Number, ID: p.ID, Title: p.Title, Edit: addressFile,
		Files:     map[string][]byte{addressFile: []byte(p.ID), exercises.AnswersFile: nil},
		Questions: []exercises.Question{q},
		Checks:    []exercises.Check{{ID: "goal", Text: "The goal is reached", Points: 1}}}
}

// gradePuzzle replays an address. The goal alone passes, and then a right first answer adds its point.
func gradePuzzle(p *stage.Puzzle, l *exercises.Lesson, files map[string][]byte, o Options) (*Grade, error) {
	address := strings.TrimSpace(string(files[addressFile]))
	verdict, err := p.Judge(address)
	if errors.Is(err, stage.ErrFailed) {
		return nil, err
	} else if err != nil {
		return nil, &InputError{err}
	}
	g := &Grade{Lesson: l, Passed: verdict.Solved, Of: l.Points(), address: address, submission: &submission{}}
	c := l.Checks[0]
	goal := Result{ID: c.ID, Kind: Check, Text: c.Text, Held: verdict.Solved, Of: c.Points, Runs: 1}
	if !verdict.Solved {
		goal.Feedback = unmetIn(verdict)
		g.Results = []Result{goal}
		return g, nil
	}
	goal.Points = c.Points
	g.Results = []Result{goal}
	answers, _ := readAnswers(l, exercises.AnswersFile, files[exercises.AnswersFile]) // no answer can cost the pass
	if first := cmp.Or(o.First[progress.QuestionID], answers[progress.QuestionID]); first != "" {
		g.Results = append(g.Results, GradePredictions(l, map[string]string{progress.QuestionID: first}, nil)...)
	}
	for _, r := range g.Results {
		g.Points += r.Points
	}
	return g, nil
}

func unmetIn(verdict *stage.Verdict) string {
	var unmet []string
	for _, t := range verdict.Ticks {
		if !t.Held {
			unmet = append(unmet, "“"+t.Text+"”")
		}
	}
	return "fails " + text.Join(unmet, "and")
}

// hasOpenQuestion reports whether a puzzle is solved, and its question not answered.
func (g *Summary) hasOpenQuestion() bool {
	isAnswer := func(r Result) bool { return r.Kind == Question }
	return isPuzzle(g.Lesson) && g.Passed && !slices.ContainsFunc(g.Results, isAnswer)
}

// whyUnsolved is whyNot for a puzzle that was graded.
func (g *Summary) whyUnsolved() string {
	switch {
	case g.Passed || len(g.Results) == 0:
		return ""
	case len(g.Address) > longestShown:
		return g.Results[0].Feedback + " (the replay link is too long to show; see the CSV)"
	}
	return g.Results[0].Feedback + " at #stage=" + g.Address
}
