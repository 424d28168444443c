package lesson

import (
	"slices"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/lessons"
)

// Warnings returns the warnings of a scenario that a student sees. An exercise that sets trailing_logs, or asks
// for it, gets no advice to remove the key. If l is nil, the result has all warnings.
func Warnings(l *lessons.Lesson, s *scenarios.Scenario) []scenarios.Problem {
	return slices.DeleteFunc(slices.Clone(s.Warnings), func(w scenarios.Problem) bool {
		return l != nil && w.Path == "machines.trailing_logs" && needsTrailingLogs(l)
	})
}

func needsTrailingLogs(l *lessons.Lesson) bool {
	if slices.Contains(l.Parts, "machines/trailing_logs") {
		return true
	}
	start, err := scenarios.Parse(l.Edit, l.Files[l.Edit])
	return err == nil && start.Machines.TrailingLogs != nil
}
