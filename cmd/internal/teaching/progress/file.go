package progress

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/node/support/textfile"
)

const (
	// MaxSize bounds a file, in bytes. It has room for the longest address in every puzzle.
	MaxSize = 512 << 10

	// QuestionID is the key of the answer to a puzzle's question.
	QuestionID = "why"

	format, version = "parley-lesson", 1
)

// file has the format in which the workbench saves exercises, so package lesson reads it as it reads those.
type file struct {
	Student   string  `json:"student"`
	Exercises []*work `json:"exercises"`
}

// work has the keys of a lesson.Work that a puzzle needs.
type work struct {
	Format       string            `json:"format"`
	Version      int               `json:"version"`
	Lesson       string            `json:"lesson"`
	Started      time.Time         `json:"started"`
	Checks       int               `json:"checks"` // 1 once it is solved
	Hints        int               `json:"hints"`
	SolutionUsed bool              `json:"solution_used"`
	PassedAt     time.Time         `json:"passed_at,omitzero"`
	PassedAlone  bool              `json:"passed_before_solution,omitempty"`
	FirstAnswers map[string]string `json:"first_answers,omitempty"`
	Text         string            `json:"text"` // the address that first solved it, or else the last attempt

	isSolved bool // by a replay of Text
}

var errNoPuzzles = errors.New("not a puzzle progress file; create one with “Save for your teacher” in the puzzle list")

func parse(text string) (f file, err error) {
	if len(text) > MaxSize {
		return f, fmt.Errorf("the file is too large to be a puzzle progress file (limit: %d bytes)", MaxSize)
	}
	data, err := textfile.JSON([]byte(text))
	if err != nil {
		return f, err
	}
	var head struct{ Exercises []struct{ Version int } }
	_ = json.Unmarshal(data, &head) // a newer version can have other types; the next call reports a mistake
	for _, w := range head.Exercises {
		if w.Version > version {
			return f, errors.New("the file contains a teacher's own exercise, or was saved by a newer version of Parley")
		}
	}
	if json.Unmarshal(data, &f) != nil || f.Exercises == nil {
		return file{}, errNoPuzzles
	}
	return f, nil
}

func (w *work) puzzle() (*stage.Puzzle, error) {
	if w == nil || w.Format != format {
		return nil, errNoPuzzles
	}
	if p := stage.PuzzleNamed(w.Lesson); p != nil {
		return p, nil
	}
	return nil, fmt.Errorf("the file contains %.60q, which is not a puzzle in this version of Parley", w.Lesson)
}

// add takes in other work on the same puzzle. Of two attempts, that of w stays unless the other is later.
func (w *work) add(other *work, isLater bool) {
	w.Hints = max(w.Hints, other.Hints)
	if w.FirstAnswers[QuestionID] == "" {
		w.FirstAnswers = other.FirstAnswers
	}
	switch {
	case w.isSolved:
	case other.isSolved:
		w.isSolved, w.Text, w.Checks = true, other.Text, 1
		w.PassedAt = cmp.Or(other.PassedAt, time.Now().UTC().Truncate(time.Second))
		w.PassedAlone = other.PassedAlone || !other.SolutionUsed && !w.SolutionUsed
	case other.Text == other.Lesson: // no attempt
	case isLater || w.Text == w.Lesson:
		w.Text = other.Text
	}
	w.SolutionUsed = w.SolutionUsed || other.SolutionUsed
}
