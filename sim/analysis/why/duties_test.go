package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
)

// withDuty returns a scenario whose truce has a step, and more keys.
func withDuty(step, more string) string {
	return `scenario: made-up
horizon: 20d
capitals: {north: , south: }
procedures: {signing: {stages: [{rule: unanimous}]}}
plans:
  truce: {steps: {duty: {title: The duty, ` + step + `}}, ` + more + `}
  peace: {requires: duty}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 0h, consent: truce, by: south}
  - {at: 0h, propose: peace, by: north}
  - {at: 0h, consent: peace, by: south}
`
}

func TestDuties(t *testing.T) {
	for _, tt := range []struct{ plan, step, more, flip string }{
		{"peace", "by: [north, south], within: 17d", "", "North and South had fulfilled “The duty” in time"},
		{"truce", "by: [north, south], within: 17d", "collapses_after: 2", "South had fulfilled “The duty” in time (day 18)"},
		{"truce", "by: [north, south], within: 17d", "collapses_after: 1", "North and South had extended the deadline for “The duty” by a week (day 18)"},
		{"truce", "by: south, every: 1w", "collapses_after: 2", "South had fulfilled “The duty” in 2 more periods"},
	} {
		if a := explained(t, withDuty(tt.step, tt.more), why.Options{Plan: tt.plan}); !hasFlip(a, tt.flip) {
			t.Errorf("%s, %s: got the changes %q, want %q among them", tt.step, tt.more, flipsOf(a), tt.flip)
		}
	}
}

func TestCausesHaveTheDenial(t *testing.T) {
	file := withDuty("by: north", "") + `  - {at: 1d, report: shelling, of: truce, against: south, by: north}
  - {at: 2d, object: shelling, by: south}
`
	for plan, want := range map[string]bool{"truce": true, "peace": false} {
		a := explained(t, file, why.Options{Plan: plan})
		if got := slices.ContainsFunc(a.Causes, func(c why.Cause) bool { return strings.Contains(c.Text, "South denies") }); got != want {
			t.Errorf("%s: the causes have the denial: %t, want %t", plan, got, want)
		}
	}
}
