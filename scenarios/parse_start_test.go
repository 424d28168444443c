package scenarios

import (
	"fmt"
	"strings"
	"testing"
)

// problemsOfTruce returns the errors or the warnings of a file with one plan.
func problemsOfTruce(head, window, proposal, rest string) string {
	const file = `%s
capitals: [north, south]
procedure: {rule: unanimous, window: %s}
plans: {truce: {terms: {buffer: 10 km}, lasts: 2027-12-31}}
script:
  - {at: %s, propose: truce, by: north}
%s`
	s, err := Parse("truce.yaml", fmt.Appendf(nil, file, head, window, proposal, rest))
	if err != nil {
		return err.Error()
	}
	return strings.Join(namesOf(s.Warnings, func(p *Problem) string { return p.Text }), "\n")
}

func TestDatesWithoutStart(t *testing.T) {
	const crash = "  - {at: day 2, crash: south, for: 7d}"
	for _, c := range []struct{ head, window, proposal, rest, want string }{
		{"", "5d", "2026-03-01", "", `"start: 2026-03-01"`},
		{"", "5d", "2025-02-15", "", `"start: 2025-02-15"`},
		{"format: 2", "5d", "2025-03-01", "", `"start: 2025-03-01"`},
		{"format: 2", "5d", "2040-03-01", "", `"start: 2040-03-01"`},
		{"format: 2", "5d", "2025-06-01", crash, `"start: 2025-06-01"`},
		{"format: 2", "2025-06-01", "day 1", "", `"start: DATE"`},
		{"format: 2\nstart: 2025-01-01", "5d", "2025-06-01", "", ""},
		{"format: 2", "5d", "2025-01-20", "  - {at: 2025-06-01, say: Hello, by: south}", ""},
		{"format: 2", "5d", "2015-02-12", "", ""},
		{"format: 2", "5d", "day 100", "", ""},
	} {
		got := problemsOfTruce(c.head, c.window, c.proposal, c.rest)
		if !strings.Contains(got, c.want) || c.want == "" && got != "" || strings.Contains(got, "longer horizon") {
			t.Errorf("%+v: got %q", c, got)
		}
	}
}
