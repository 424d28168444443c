package lesson_test

import (
	"testing"

	"github.com/parley-sim/parley/scenarios/exercises"
)

func TestStepsTakeTheTimesOfScenarios(t *testing.T) {
	for at, allowsSolution := range map[string]bool{
		"1d": true, "day 2": true, "24 hours": true, "2025-03-02": true, "[2025-03-09, 2 March 2025]": true,
		"2d": false, "day 1": false, "day 2 12:00": false, "2025-03-03": false,
	} {
		l := exercise(exercises.Template(), "steps: [{do:", "steps: [{at: "+at+", do:", "\ncapitals:", "\nstart: 2025-03-01\ncapitals:")
		wrong := firstWrong(grade(t, l, must(l.Solution()), 1))
		if (wrong == nil) != allowsSolution {
			t.Errorf("at: %s: the solution, which consents on day 2, gets %+v", at, wrong)
		}
	}
}
