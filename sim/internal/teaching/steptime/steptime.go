// Package steptime reads the times at which an exercise allows steps, for both the grader and the editor.
// It knows nothing about students or their work.
package steptime

import (
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// Read returns the time since the start of a scenario, for a word such as "1d12h", "day 2" or a date.
func Read(s *scenarios.Scenario, word string) (terms.Duration, error) {
	if since, err := terms.ParseDuration(word); err == nil { // stored exercises depend on this reading
		return since, nil
	}
	at, err := scenarios.NewWords(&s.Charter, s.Plans).Time(word)
	return at.Sub(s.Start), err
}
