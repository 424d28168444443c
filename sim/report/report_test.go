package report_test

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"errors"
	"io"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/mattn/go-runewidth"
	"pgregory.net/rapid"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/golden"
	"github.com/parley-sim/parley/sim/report"
)

func text(t testing.TB, run *report.Run, o report.Options) string {
	t.Helper()
	var b bytes.Buffer
	if err := report.Text(&b, run, o); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// story returns the text of a run in sentences.
func story(t testing.TB, run *report.Run, o report.Options) string {
	t.Helper()
	verbose := *run
	verbose.Verbose = true
	return text(t, &verbose, o)
}

func writeJSON(w io.Writer, runs []report.Run) error {
	enc := json.NewEncoder(w)
	enc.SetEscapeHTML(false)
	enc.SetIndent("", "  ")
	return enc.Encode(report.JSON(runs))
}

func TestGolden(t *testing.T) {
	for name, run := range cases() {
		t.Run(name, func(t *testing.T) {
			golden.Check(t, "testdata/"+name+".txt", story(t, run, report.Options{}))
			var q, j, x bytes.Buffer
			if err := report.Summary(&q, run, report.Options{}); err != nil {
				t.Fatal(err)
			}
			golden.Check(t, "testdata/"+name+".quiet.txt", q.String())
			if err := writeJSON(&j, []report.Run{*run}); err != nil {
				t.Fatal(err)
			}
			if err := report.JUnit(&x, []report.Run{*run}); err != nil {
				t.Fatal(err)
			}
			if name != "assembly" { // its JSON is long and would test nothing new
				golden.Check(t, "testdata/"+name+".json", j.String())
			}
			golden.Check(t, "testdata/"+name+".xml", x.String())
		})
	}
}

func TestLinesFitTheWidth(t *testing.T) {
	all := cases()
	rapid.Check(t, func(rt *rapid.T) {
		width := rapid.IntRange(40, 120).Draw(rt, "width")
		run := all[rapid.SampledFrom([]string{"adopted", "vetoed", "no-quorum", "relayed", "assembly", "wide", "broken"}).Draw(rt, "case")]
		comment := rapid.String().Draw(rt, "comment")
		if r := run.Report; r != nil {
			r.Timeline[len(r.Timeline)-1].Text = comment
			if m := r.Timeline[len(r.Timeline)-1].Move; m != nil {
				m.Text = comment
			}
			r.Scenario.About = comment
		}
		for _, line := range strings.Split(text(t, run, report.Options{Width: width})+story(t, run, report.Options{Width: width}), "\n") {
			if n := ansi.StringWidth(line); n > width {
				rt.Fatalf("a line has %d columns, want at most %d: %q", n, width, line)
			}
			if strings.ContainsFunc(line, func(r rune) bool { return r < ' ' || r == 0x7f || r == 0x202e }) {
				rt.Fatalf("a line has a control character: %q", line)
			}
		}
	})
}

// TestWidthByRunewidth measures lines with another library than the one that wraps them.
func TestWidthByRunewidth(t *testing.T) {
	measure := runewidth.Condition{}
	for name, run := range cases() {
		for _, line := range strings.Split(text(t, run, report.Options{}), "\n") {
			if n := measure.StringWidth(line); n > 80 {
				t.Errorf("%s: a line has %d columns, want at most 80: %s", name, n, line)
			}
		}
	}
}

func TestColourOnlyAddsCodes(t *testing.T) {
	for name, run := range cases() {
		dull, bright := text(t, run, report.Options{}), text(t, run, report.Options{Colour: true})
		if strings.Contains(dull, "\x1b") || !strings.Contains(bright, "\x1b") || ansi.Strip(bright) != dull {
			t.Errorf("%s: want the report with colours to be the report without colours plus escape codes; got with colours\n%q\nand without\n%q", name, bright, dull)
		}
	}
}

func TestOnlyMachineLinesBeginWithTilde(t *testing.T) {
	for name, run := range cases() {
		body, _, _ := strings.Cut(story(t, run, report.Options{}), "\nExpectations and checks")
		body = body[:strings.LastIndex("\n\n"+body, "\n\n")] // without the last line, which can be wrapped
		for _, line := range strings.Split(body, "\n") {
			marked := strings.HasPrefix(line, "~ ")
			for _, word := range []string{"quorum", "machine", "leader", "elected"} {
				if strings.Contains(line, word) && !marked && strings.HasPrefix(line, "  ") {
					t.Errorf("%s: the line %q is about nodes, but does not begin with ~", name, line)
				}
			}
			if marked && strings.Contains(line, "VETOED") {
				t.Errorf("%s: the line %q is about politics, but begins with ~", name, line)
			}
		}
	}
}

func TestJSONHasNoNullList(t *testing.T) {
	empty := newRun(&sim.Report{Scenario: truce(), On: "virtual"})
	runs := []report.Run{*empty}
	for _, r := range cases() {
		runs = append(runs, *r)
	}
	var b bytes.Buffer
	if err := writeJSON(&b, runs); err != nil {
		t.Fatal(err)
	}
	var all []any
	if err := json.Unmarshal(b.Bytes(), &all); err != nil || len(all) != len(runs) {
		t.Fatalf("read %d objects from the JSON of %d runs, with the error %v; want one object for each run", len(all), len(runs), err)
	}
	nullable := map[string]bool{"decided_at": true, "agreement": true, "until": true, "since": true, "value": true}
	var walk func(key string, v any)
	walk = func(key string, v any) {
		switch v := v.(type) {
		case nil:
			if !nullable[key] {
				t.Errorf("the value of %q is null, want a value or an empty list", key)
			}
		case []any:
			for _, x := range v {
				walk(key, x)
			}
		case map[string]any:
			for k, x := range v {
				walk(k, x)
			}
		}
	}
	walk("", all)
}

func TestJSONKeyOrder(t *testing.T) {
	var b bytes.Buffer
	if err := writeJSON(&b, []report.Run{*adopted()}); err != nil {
		t.Fatal(err)
	}
	at := 0
	for _, key := range strings.Fields(`scenario seed on ended_at plans id version outcome stage decided_at tally consent object
		abstain absent because kind capitals terms text agreement status until expectations text held found checks name held
		looked_at raft voters elections commits messages leader moves recorded refused unknown record_hash trace_hash
		scenario_seconds raft_seconds wall_seconds`) {
		i := strings.Index(b.String()[at:], `"`+key+`":`)
		if i < 0 {
			t.Fatalf("in the JSON of the report, the key %q is missing or in the wrong place", key)
		}
		at += i + 1
	}
}

func TestJUnitCounts(t *testing.T) {
	var b bytes.Buffer
	if err := report.JUnit(&b, []report.Run{*adopted(), *vetoed(), *noQuorum(), *broken(), *wide()}); err != nil {
		t.Fatal(err)
	}
	var got struct {
		Tests    int `xml:"tests,attr"`
		Failures int `xml:"failures,attr"`
		Errors   int `xml:"errors,attr"`
		Suites   []struct {
			Name  string `xml:"name,attr"`
			Cases []struct {
				Name string `xml:"name,attr"`
			} `xml:"testcase"`
		} `xml:"testsuite"`
	}
	if err := xml.Unmarshal(b.Bytes(), &got); err != nil {
		t.Fatal(err)
	}
	if got.Tests != 4*7+1 || got.Failures != 2 || got.Errors != 2 || len(got.Suites) != 5 {
		t.Errorf("got %+v, want 29 tests, 2 failures, 2 errors and 5 suites", got)
	}
}

func TestStatus(t *testing.T) {
	for name, want := range map[string]sim.Status{"adopted": 0, "vetoed": 1, "no-quorum": 3, "relayed": 0, "broken": 3} {
		if got := cases()[name].Status(); got != want {
			t.Errorf("%s: got the status %d, want %d", name, got, want)
		}
	}
	different := relayed()
	different.Replays.RecordHashes = 2
	if got := different.Status(); got != sim.StatusFailed {
		t.Errorf("replays with different records: got the status %d, want %d", got, sim.StatusFailed)
	}
	for _, c := range [][3]sim.Status{{0, 0, 0}, {0, 3, 3}, {3, 1, 1}, {1, 2, 2}, {3, 2, 2}} {
		if got := report.Worse(c[0], c[1]); got != c[2] || report.Worse(c[1], c[0]) != c[2] {
			t.Errorf("Worse(%d, %d) = %d, and %d in the other order; want %d in both", c[0], c[1], got, report.Worse(c[1], c[0]), c[2])
		}
	}
}

// TestStuckRun checks that a report has only the first line of a long error.
func TestStuckRun(t *testing.T) {
	run := broken()
	run.Err = errors.New("no progress for 1m0s of real time. Perhaps this computer is too busy: close other programs, and try again\n\n" + strings.Repeat("goroutine 7 [running]:\n", 20_000))
	got := text(t, run, report.Options{})
	if oneLine := strings.Join(strings.Fields(got), " "); !strings.Contains(oneLine, "no progress for 1m0s") || strings.Contains(oneLine, "goroutine 7") {
		t.Errorf("want a report with only the first line of the error, got\n%.400s", got)
	}
	why := report.WhyUnfinished(run)
	if n := strings.Count(why, "\n"); n > 50 || !strings.Contains(why, "goroutine 7") {
		t.Errorf("WhyUnfinished returns %d lines, want at most 50, with the first stacks; got\n%.400s", n, why)
	}
}
