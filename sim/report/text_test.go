package report_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"
	"github.com/mattn/go-runewidth"
	"pgregory.net/rapid"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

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
		for _, line := range strings.Split(reporttest.Text(t, run, report.Options{Width: width})+reporttest.Story(t, run, report.Options{Width: width}), "\n") {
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
		for _, line := range strings.Split(reporttest.Text(t, run, report.Options{}), "\n") {
			if n := measure.StringWidth(line); n > 80 {
				t.Errorf("%s: a line has %d columns, want at most 80: %s", name, n, line)
			}
		}
	}
}

func TestColourOnlyAddsCodes(t *testing.T) {
	for name, run := range cases() {
		dull, bright := reporttest.Text(t, run, report.Options{}), reporttest.Text(t, run, report.Options{Colour: true})
		if strings.Contains(dull, "\x1b") || !strings.Contains(bright, "\x1b") || ansi.Strip(bright) != dull {
			t.Errorf("%s: want the report with colours to be the report without colours plus escape codes; got with colours\n%q\nand without\n%q", name, bright, dull)
		}
	}
}

func TestSentencesAreTrueAndWhole(t *testing.T) {
	for name, parts := range map[string][]string{
		"articles-scrambled": {"\n1. Ceasefire\n2. Withdrawal\n3. Amnesty\n"},
		"half-confirmed": {"reported as done day 3; no response recorded from South and Un", "not due when the agreement ended; reported as done day 3",
			"late since day 5; reported as done day 3, disputed by Un; North agrees", "!confirmed by"},
		"ids-in-sentences": {"1 of 4 possible consents; it needed 3",
			"Austria consents only if y is adopted.", "Iceland consents only if Austria and Norway consent.", "!not voted"},
		"local-time-lost":        {"in force since 2015-02-14 22:00"},
		"only-first-red-line":    {"crosses its red lines “jets: yes” and “assets: frozen”, and does not meet its need “territory: ceded”", "!is true"},
		"page-blames-one-of-two": {"→ “guns-north” is late", "→ “guns-south” is late", "North was late with “guns-north”", "South was late with “guns-south”"},
		"same-instant": {"At the same moment, South missed the deadline for “guns”.", "guns (South): late since day 14; not counted", "!still due",
			"North and South were excluded for their recorded violations, and only West was left.", "!completed without this capital",
			"North and South quit, and only West was left.", "“guns” is due by day 13"},
		"past-start-moves-the-end": {"start date, 2025-03-18, had already passed. The duration is counted from 2025-03-25"},
		"quitter-was-never-bound":  {"Bound North; South until day 21: it quit"},
		"step-table-hides": {"reported as done 2025-01-20, disputed by Monitor", "border (South): not due until “guns” is done",
			"bank (North): to be done first"},
		"all-who-refuse": {"troops: 25,000 → 10,000", "North vetoes the plan: the plan crosses its red line “line: old”.\n",
			"South and East hold back their consent: the plan does not meet their need “line: new”.", "West objects: the plan is worth 1 point, below its walk-away of 2.",
			"Isle closed the vote.", "consent held back (2): South and East"},
		"accusation": {"counts as a violation without confirmation",
			"no verifiers to check this accusation.", "!was violated", "!violation by North is on record",
			"expected: on 2", "Got truce: COLLAPSED on 2025-01-03", "!19d", "!20d"},
	} {
		t.Run(name, func(t *testing.T) {
			reporttest.CheckText(t, reporttest.Unwrapped(t, reporttest.PlayDirect(t, "testdata/sentences/"+name+".yaml")), parts...)
		})
	}
}

func TestShortAndVerbose(t *testing.T) {
	run := reporttest.PlayDirect(t, "one-month-truce")
	r, err := sim.PlayVariant(t.Context(), run.Scenario, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run.Report, run.On, run.NoMachines = r, r.On, false
	if got := reporttest.Text(t, run, report.Options{}); strings.Count(got, "\n") > 61 {
		t.Errorf("the report has %d lines, want at most 61:\n%s", strings.Count(got, "\n"), got)
	}
	if got := reporttest.Text(t, run, report.Options{Width: 1000}); strings.Count(got, "The truce of London and Paris") != 1 {
		t.Errorf("want the title of the plan once:\n%s", got)
	}
	run.Verbose = true
	reporttest.CheckText(t, reporttest.Unwrapped(t, run), "No attacks along the front line\n", "VETOES v1 (automatic)", "has expired", "election-safety", "is the Raft leader")
}

func TestWhereARunShowsTheTermsInForce(t *testing.T) {
	run := reporttest.Play(t, reporttest.Parse(t, "horizon: 10d\n"+reporttest.TwoBuffers+"  - {at: day 4, consent: border, by: south}\n"))
	run.NoMachines = false // so that it has a last line
	const note = "truce and border give buffer different values. Both bind South."
	for _, got := range []string{reporttest.Text(t, run, reporttest.WideRows), reporttest.Story(t, run, reporttest.WideRows)} {
		lines := strings.Split(strings.TrimSpace(got), "\n")
		if at := slices.Index(lines, "Terms in force"); at < 0 || !strings.Contains(lines[at+5], note) {
			t.Errorf("want three rows and a note in\n%s", got)
		}
		if !strings.HasPrefix(lines[len(lines)-1], "played") {
			t.Errorf("the last line has changed in\n%s", got)
		}
	}
	var quiet strings.Builder
	if err := report.Summary(&quiet, run, reporttest.WideRows); err != nil || strings.Contains(quiet.String(), "buffer") {
		t.Errorf("the summary is %q, error %v", &quiet, err)
	}
	got := reporttest.JSONText(t, run)
	for _, want := range []string{
		`"in_force":{"terms":[{"term":"buffer",`,
		`"contradictions":[{"plans":["truce","border"],"terms":["buffer"],"capitals":["south"]}]`,
	} {
		if !strings.Contains(got, want) {
			t.Errorf("%s is missing in\n%s", want, got)
		}
	}
}
