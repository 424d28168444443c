package lesson

import (
	"slices"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
)

// Warnings returns the warnings of a scenario that a student sees. An exercise that sets trailing_logs, or asks
// for it, gets no advice to remove the key. If l is nil, the result has all warnings.
func Warnings(l *exercises.Lesson, s *model.Scenario) []model.Problem {
	return slices.DeleteFunc(slices.Clone(s.Warnings), func(w model.Problem) bool {
		return l != nil && w.Path == "machines.trailing_logs" && needsTrailingLogs(l)
	})
}

func needsTrailingLogs(l *exercises.Lesson) bool {
	if slices.Contains(l.Parts, "machines/trailing_logs") {
		return true
	}
	start, err := scenarios.ParseFrom(model.StoredUpTo20, l.Edit, l.Files[l.Edit])
	return err == nil && start.Machines.TrailingLogs != nil
}
