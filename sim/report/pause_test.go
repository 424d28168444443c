package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func printedOnRaft(t *testing.T, file string, verbose bool) string {
	t.Helper()
	r := reporttest.PlayWritten(t, file, true)
	return reporttest.Text(t, &report.Run{Scenario: r.Scenario, Report: r, Source: file, Verbose: verbose}, report.Options{Width: 80})
}

func TestAPausedNodeIsNeverCalledDown(t *testing.T) {
	const head = "format: 2\ncapitals: {a: {}, b: {policy: {replies_in: 1d}}, c: {}}\n"
	const script = `script:
  - {at: day 1, propose: truce, terms: {buffer: 20 km}, by: [a, c]}
  - {at: day 1 06:00, pause: b, for: 5d}
expect:
  - {at: day 5, plan: truce, outcome: adopted, node: b}
`
	for _, c := range []struct{ procedure, want string }{
		{"{rule: unanimous, window: 3d}", "its node is paused"},
		{"{rule: unanimous, window: 12h, silence: consent}", "node was paused"},
	} {
		for _, verbose := range []bool{false, true} {
			out := printedOnRaft(t, head+"procedure: "+c.procedure+"\n"+script, verbose)
			out = strings.Join(strings.Fields(strings.ReplaceAll(out, "~", "")), " ")
			if verbose && !strings.Contains(out, c.want) {
				t.Errorf("%s: want %q in %s", c.procedure, c.want, out)
			}
			for _, word := range []string{"down", "crash", "restart"} {
				if strings.Contains(out, word) {
					t.Errorf("%s: found %q in %s", c.procedure, word, out)
				}
			}
		}
	}
}

func TestRepeatedReadsShareARow(t *testing.T) {
	out := printedOnRaft(t, `format: 2
capitals: [a, b, c]
procedure: {rule: majority, window: 10s}
script:
  - {at: 0s, propose: op, by: [a, b], repeat: 20, every: 2s}
  - {at: 1s, read: c, local: true, repeat: 20, every: 2s}
  - {at: 20s, isolate: c}
`, false)
	out = strings.Join(strings.Fields(strings.ReplaceAll(out, "─", "")), " ")
	for part, want := range map[string]int{"local read": 3, "first of 10 fresh reads": 1, "first of 9 stale reads": 1, "are proposed and adopted": 2} {
		if got := strings.Count(out, part); got != want {
			t.Errorf("found %q %d times, want %d, in %s", part, got, want, out)
		}
	}
}
