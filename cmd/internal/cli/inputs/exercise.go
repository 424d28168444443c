package inputs

import (
	"os"
	"path/filepath"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
)

// fitWarningsToExercise drops the warnings that advise against the task of a file's exercise.
func fitWarningsToExercise(s *model.Scenario) {
	if s.Machines.TrailingLogs != nil { // other files have no such warning
		s.Warnings = lesson.Warnings(exerciseOf(s.File), s)
	}
}

// exerciseOf returns the exercise in whose directory a file is, or nil. That can be a student's directory or the
// author's, and the file can be one level below it, as a solution is.
func exerciseOf(file string) *exercises.Lesson {
	file, err := filepath.Abs(file)
	if err != nil {
		return nil
	}
	parent := filepath.Dir(filepath.Dir(file))
	for _, dir := range []string{filepath.Dir(file), parent} {
		if f, err := lesson.Open(dir); err == nil {
			return f.Lesson
		}
	}
	name := filepath.Base(parent)
	if exercises.IsBuiltIn(name) { // the file is in its source
		l, _ := lesson.Find(name) // nil with an error
		return l
	}
	if l, err := exercises.Load(name, os.DirFS(parent)); err == nil {
		return l
	}
	return nil
}

// isGraded reports whether a file is the one that an exercise grades. Grading reads it as stored text, so a run must, too.
func isGraded(file string) bool {
	l := exerciseOf(file)
	return l != nil && l.Edit == filepath.Base(file)
}
