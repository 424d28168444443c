package syntax_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
)

// TestBeginnersMistakes checks that the error for a common mistake says what to write instead.
func TestBeginnersMistakes(t *testing.T) {
	const valid = `scenario: river
capitals:
  east: {policy: {red_lines: [{monitor: lake}]}}
  west:
  lake:
terms:
  monitor: {choice: [lake, un]}
procedures:
  signing: {stages: [{rule: unanimous}]}
plans:
  truce: {terms: {monitor: lake}}
script:
  - {at: 0h, propose: truce, by: lake}
expect:
  - {plan: truce, outcome: rejected}
`
	if _, err := parser.Parse("river.yaml", []byte(valid)); err != nil {
		t.Fatal(err)
	}
	for _, x := range []struct{ old, new, advice string }{
		{"  west:", "  west: {name: Bank #2}", "4:21: # starts a comment"},
		{"  west:", "  west: {name: \"C:\\Users\"}", `use \\ or / instead of a backslash`},
		{"scenario: river", "scenario: river\ntitle: [Draft] Peace", `quote the value: title: "[Draft] Peace"`},
		{"scenario: river", "scenario: river\ntitle: \"Nobody\" shoots", `quote the value: title: "\"Nobody\" shoots"`},
		{"scenario: river", "scenario: river\ntitle: *Nobody* shoots", `quote the value: title: "*Nobody* shoots"`},
		{"scenario: river", "Here is your file:\n\n```yaml\nscenario: river", "3:1: unexpected Markdown code fence"},
		{"scenario: river", "scenario: river\ntitle: \"Peace", "2:8: invalid YAML"},
		{"by: lake}", "by: lake, west]}", "add [ at the start of the list"},
		{"  east: {policy: {red_lines: [{monitor: lake}]}}", "  east", "3:3: invalid YAML"},
		{"  west:", "  west", "missing colon after the first word on this line"},
		{"scenario: river", "scenario: the river", "remove the spaces: the-river"},
		{"  west:", "  west: {needs: [{monitor: un}]}", "move it into the policy: policy: {needs: …}"},
		{"  - {plan: truce, outcome: rejected}", "  - {at: 1d, consent: truce, by: west}", `a step with "consent" belongs under "script"`},
	} {
		_, err := parser.Parse("river.yaml", []byte(strings.Replace(valid, x.old, x.new, 1)))
		if err == nil || !strings.Contains(err.Error(), x.advice) {
			t.Errorf("a file with %q: got the error %v, want %q in it", x.new, err, x.advice)
		}
	}
}

// TestIndentationHint checks the hint for a line that begins in the wrong column.
func TestIndentationHint(t *testing.T) {
	for above, spaces := range map[string]string{"- a": "no spaces", " - a": "1 space", "  - a": "2 spaces"} {
		p := parser.NewParser("-")
		p.Lines = []string{"script:", above, "    - b"}
		if got, want := p.LineHint(3), "start the line with "+spaces+" to match line 2"; got != want {
			t.Errorf("a line below %q: got the hint %q, want %q", above, got, want)
		}
	}
}
