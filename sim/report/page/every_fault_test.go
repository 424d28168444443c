package page

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
	"github.com/parley-sim/parley/sim/report"
)

// TestEveryKindOfFault finds the kinds in the source of package scenarios, and plays the first example of
// each in the reference. So a new kind fails here until all that a user meets knows it.
func TestEveryKindOfFault(t *testing.T) {
	read := func(path string) string {
		b, err := os.ReadFile("../../../" + path)
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}
	kinds := regexp.MustCompile(`FaultKind += "([^"]+)"`).FindAllStringSubmatch(read("scenarios/scenario.go"), -1)
	if len(kinds) == 0 {
		t.Fatal("scenarios/scenario.go has no kind of fault")
	}
	reference := read("docs/scenarios/faults.md")
	for _, match := range kinds {
		kind := scenarios.FaultKind(match[1])
		t.Run(string(kind), func(t *testing.T) {
			name := "step." + string(kind)
			if !bytes.Contains(scenarios.Schema(), []byte(`"`+name+`": {`)) || !bytes.Contains(scenarios.Schema(), []byte(`"#/$defs/`+name+`"`)) {
				t.Errorf("schema.json does not define %s, or does not list it among the steps", name)
			}
			example := regexp.MustCompile("\\| `(- \\{at: day \\d+, " + string(kind) + ": .*\\})` \\|").FindStringSubmatch(reference)
			if example == nil {
				t.Fatal("no table of faults.md has an example of it")
			}
			script := "  " + example[1] + "\n"
			if kind.Repairs() { // it needs something to end
				script = "  - {at: 0h, crash: north}\n  - {at: 0h, hold: [north, south]}\n" + script
			}
			run := play(t, "every.yaml", []byte("scenario: every\nhorizon: 5d\ncapitals: [hill, north, south, lake, isle]\nscript:\n"+script))
			last := len(run.Scenario.Script) - 1
			fault := run.Scenario.Script[last].Fault
			if fault == nil || fault.Kind != kind || len(fault.Capitals)+len(fault.Links)+len(fault.Sides) == 0 && !kind.Repairs() {
				t.Fatalf("the parser reads %s as %+v", example[1], fault)
			}
			film := filmOf(run)
			checkFaultHasWords(t, &film, run.Scenario, fault)
			checkFaultHasRow(t, run)
			if !isDrawn(film.Course, last) {
				t.Errorf("the timeline has no span or mark for it, and none that it ends: %+v", film.Course)
			}
		})
	}
}

// checkFaultHasWords checks the words of a fault as an event, and as a cause.
func checkFaultHasWords(t *testing.T, film *filmRun, s *scenarios.Scenario, f *scenarios.Fault) {
	t.Helper()
	isTold := func(x filmStep) bool {
		return x.Kind == string(sim.ItemFault) && x.Verb == string(f.Kind) && regexp.MustCompile(`^\pL`).MatchString(x.Text)
	}
	if !slices.ContainsFunc(film.Steps, isTold) {
		t.Errorf("the report has no words for it: %+v", film.Steps)
	}
	if f.Kind.Repairs() {
		return
	}
	if noun := report.WordsIn(s).Failures([]*account.Failure{{Fault: f}}); len(strings.Fields(noun)) < 2 {
		t.Errorf("as a cause, it is called %q", noun)
	}
}

// isDrawn reports whether a step of the script begins or ends a labelled span, or has a mark.
func isDrawn(c *course, index int) bool {
	is := func(step *scriptStep) bool { return step != nil && step.Index == index }
	hasSpan := slices.ContainsFunc(c.Spans, func(s span) bool {
		hasLabel := len(s.Words) > 0 && regexp.MustCompile(`^\pL{2}`).MatchString(s.Words[0])
		return (is(s.Step) || is(s.EndStep)) && hasLabel && (s.Open || s.To > s.From)
	})
	return hasSpan || slices.ContainsFunc(c.Marks, func(m mark) bool { return m.Kind == markFault && is(m.Step) })
}

// checkFaultHasRow checks that each row of a fault or repair says more than whom it strikes.
func checkFaultHasRow(t *testing.T, run *Run) {
	t.Helper()
	var out strings.Builder
	if err := report.Text(&out, &report.Run{Scenario: run.Scenario, Report: run.Report}, report.Options{}); err != nil {
		t.Fatal(err)
	}
	rows := regexp.MustCompile(`(?:fault|repair): (.*)`).FindAllStringSubmatch(out.String(), -1)
	if len(rows) == 0 {
		t.Errorf("the report has no row for it:\n%s", &out)
	}
	targets := regexp.MustCompile(`[A-Z]\w+('s)?|\b(nodes?|and|from|to|by)\b|\d\S*|\PL`)
	for _, row := range rows {
		if targets.ReplaceAllString(row[1], "") == "" {
			t.Errorf("the row %q does not say what happens: add words to nodesDo or linksDo in package report", row[0])
		}
	}
}
