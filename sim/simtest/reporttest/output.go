package reporttest

import (
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
)

// WideRows are options with which no row of a report is wrapped.
var WideRows = report.Options{Width: 900}

// Text returns the text of a run.
func Text(t testing.TB, run *report.Run, o report.Options) string {
	t.Helper()
	var b bytes.Buffer
	if err := report.Text(&b, run, o); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// Story returns the text of a run with nothing folded.
func Story(t testing.TB, run *report.Run, o report.Options) string {
	t.Helper()
	verbose := *run
	verbose.Verbose = true
	return Text(t, &verbose, o)
}

// Unwrapped returns the text of a report with one sentence on each line.
func Unwrapped(t *testing.T, run *report.Run) string {
	return Story(t, run, report.Options{Width: 1000})
}

// Printed returns the report of a run, and its last line.
func Printed(t *testing.T, run *report.Run) (whole, last string) {
	t.Helper()
	var b strings.Builder
	run.Verbose = true
	if err := report.Text(&b, run, report.Options{Width: 1000}); err != nil {
		t.Fatal(err)
	}
	whole = strings.TrimSpace(b.String())
	return whole, whole[strings.LastIndex(whole, "\n")+1:]
}

// ReportOf plays a file, and returns the run and its report without line breaks.
func ReportOf(t *testing.T, file string) (*report.Run, string) {
	r := PlayWritten(t, file, false)
	run := &report.Run{Scenario: r.Scenario, Report: r}
	return run, strings.Join(strings.Fields(Text(t, run, report.Options{})), " ")
}

// WriteJSON writes runs as indented JSON.
func WriteJSON(w io.Writer, runs []report.Run) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(report.JSON(runs))
}

// CheckText checks that a text has each wanted part, and none that begins with "!". It ignores
// indentation and the width of columns.
func CheckText(t *testing.T, got string, parts ...string) {
	t.Helper()
	plain := ""
	for line := range strings.Lines(got) {
		plain += strings.Join(strings.Fields(line), " ") + "\n"
	}
	for _, part := range parts {
		if part, not := strings.CutPrefix(part, "!"); strings.Contains(plain, part) == not {
			t.Errorf("the report has %q: %t, want %t:\n%s", part, not, !not, got)
		}
	}
}

// WantOnce checks that an output has each wanted part exactly once. It ignores line breaks and indentation.
func WantOnce(t *testing.T, output string, wanted ...string) {
	t.Helper()
	oneLine := strings.Join(strings.Fields(output), " ")
	for _, want := range wanted {
		if strings.Count(oneLine, want) != 1 {
			t.Errorf("want %q once in:\n%s", want, output)
		}
	}
}

// FirstDifference returns the first line in which two texts differ, or "".
func FirstDifference(a, b string) string {
	x, y := strings.Split(a+"\n(the end)", "\n"), strings.Split(b+"\n(the end)", "\n")
	for i := range min(len(x), len(y)) {
		if x[i] != y[i] {
			return fmt.Sprintf("%.600s\n%.600s", x[i], y[i])
		}
	}
	return ""
}

// JSONText returns the JSON of a run on one line.
func JSONText(t *testing.T, run *report.Run) string {
	t.Helper()
	b, err := json.Marshal(report.JSON([]report.Run{*run}))
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}
