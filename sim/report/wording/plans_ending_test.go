package wording_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestAgreementThatCannotStartDoesNotWait(t *testing.T) {
	const file = `format: 2
capitals: [north, south]
procedure: {rule: unanimous, window: 2d}
plans:
  lost: {terms: {a: 1}, steps: {retreat: {by: north}}}
  brief: {terms: {b: 1}, lasts: 1d}
  later: {terms: {c: 1}}
  stuck: {terms: {d: 1}, requires: {plan: lost, is: adopted}}
  last: {terms: {e: 1}, requires: %s}
script:
  - {at: 0h, propose: lost, by: north}
  - {at: 0h, propose: brief, by: [north, south]}
  - {at: 0h, propose: stuck, by: [north, south]}
  - {at: 5d, propose: last, by: [north, south]}
`
	const lost, later = "{plan: lost, is: adopted}", "{plan: later, is: adopted}"
	for requires, because := range map[string]string{ // "": it can still start
		lost:                                    "lost has lapsed",
		"{plan: brief, is: in-force}":           "brief has expired",
		"{plan: stuck, is: in-force}":           "lost has lapsed",
		"{step: retreat, is: done}":             "lost has lapsed",
		"{plan: brief, is: adopted, not: true}": "brief is adopted",
		"{all: [" + later + ", " + lost + "]}":  "lost has lapsed",
		"{any: [" + later + ", " + lost + "]}":  "",
		later:                                   "",
	} {
		_, got := reporttest.ReportOf(t, fmt.Sprintf(file, requires))
		_, got, _ = strings.Cut(got, "Result last")
		wanted := []string{"ADOPTED, but CANNOT START", "cannot enter into force because " + because, "last waits"}
		if because == "" {
			wanted = []string{"ADOPTED, and WAITS", "last waits"}
		}
		for _, want := range wanted {
			if !strings.Contains(got, want) {
				t.Errorf("%s: got %s\nwant %s", requires, got, want)
			}
		}
	}
}
