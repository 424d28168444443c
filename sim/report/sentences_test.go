package report_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

// checkText checks that a text has each wanted part, and none that begins with "!". It ignores
// indentation and the width of columns.
func checkText(t *testing.T, got string, parts ...string) {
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

func TestSentencesAreTrueAndWhole(t *testing.T) {
	for name, parts := range map[string][]string{
		"articles-scrambled": {"\n1. Ceasefire\n2. Withdrawal\n3. Amnesty\n"},
		"half-confirmed": {"reported as done day 3; no response recorded from South and Un", "not due when the agreement ended; reported as done day 3",
			"day 4 late since day 5; reported as done day 3, disputed by Un; North agrees", "!confirmed by"},
		"ids-in-sentences": {"at least 75% of the members consent, and there is no objection from Germany",
			"Austria consents only if “The annex” is adopted.", "Iceland consents only if Austria and Norway consent.", "!not voted"},
		"local-time-lost":        {"all times in UTC"},
		"only-first-red-line":    {"crosses its red lines “jets: yes” and “assets: frozen”, and does not meet its need “territory: ceded”", "!is true"},
		"page-blames-one-of-two": {"01:00 “guns-north” is late", "01:00 “guns-south” is late", "North was late with “guns-north”", "South was late with “guns-south”"},
		"same-instant": {"At the same moment, South missed the deadline for “guns”.", "guns South day 13 late since day 14; not counted", "!still due",
			"North and South were excluded for their recorded violations, and only West was left.", "!completed without this capital",
			"North and South quit, and only West was left.", "00:00 “guns” is due by day 13"},
		"past-start-moves-the-end": {"start date, 18 March 2025, had already passed. The duration is counted from 25 March 2025"},
		"quitter-was-never-bound":  {"It bound North and South.", "South was bound until day 21, 00:00: it quit."},
		"step-table-hides": {"reported as done 20 January 2025, disputed by Monitor", "border South 10 January 2025 not due until “guns” is done",
			"bank North – to be done first"},
		"all-who-refuse": {"troops: 25,000 → 10,000", "North vetoes the plan: the plan crosses its red line “line: old”.\n",
			"South and East hold back their consent: the plan does not meet their need “line: new”.", "West objects: the plan is worth 1 point, below its walk-away of 2.",
			"Isle closed the vote.", "consent held back (2): South and East"},
		"accusation": {"South accuses North of a violation. The plan has no verifiers",
			"no verifiers to check this accusation.", "!was violated", "!violation by North is on record",
			"want: on 2", "got: “The truce”: COLLAPSED on 3 January 2025", "!19d", "!20d"},
	} {
		t.Run(name, func(t *testing.T) { checkText(t, unwrapped(t, playDirect(t, "sentences/"+name)), parts...) })
	}
}

func TestVersionForAParty(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: all outputs for five readers")
	}
	run := playDirect(t, "sentences/secrets-shown-to-parties")
	north := []string{"walk-away of 7", "4 points for “observers: un”"}
	south := []string{"more than 2,000", "SECRETBRIEF"}
	for party, own := range map[string][]string{"north": north, "south": south, "isle": nil, scenarios.Everyone: nil} {
		parts := append([]string{"REJECTED", "North objects", "South vetoes", "troops"}, own...)
		if party != "north" {
			parts = append(parts, "!worth 4", "!walk-away of", `!"walk_away": "7"`)
		}
		if party != "south" {
			parts = append(parts, "!2,000", "!than 2000", "!SECRETBRIEF")
		}
		checkText(t, everythingFor(t, run, party), parts...)
	}
	if _, err := run.For(""); err == nil {
		t.Error("For accepts an empty id")
	}
	checkText(t, everythingFor(t, run, scenarios.Everyone), "!Offers are public")
	checkText(t, everythingFor(t, playDirect(t, "bargained"), scenarios.Everyone), "Offers are public")
}

// TestVersionForAPartyBlamesNoMachine checks that a veto which was never recorded stays secret, and
// that its capital is not said to have been silent.
func TestVersionForAPartyBlamesNoMachine(t *testing.T) {
	s := parse(t, ceasefire+"  - {at: 2d, isolate: isle}\n")
	r, err := sim.Play(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	version, err := (&report.Run{Scenario: s, Report: r}).For("south")
	if err != nil {
		t.Fatal(err)
	}
	checkText(t, unwrapped(t, version), "Because of a fault, Isle's move on truce was not recorded in time.", "!veto", "!did not vote", "!~")
}

func TestShortAndVerbose(t *testing.T) {
	run := playDirect(t, "one-month-truce")
	r, err := sim.Play(t.Context(), run.Scenario, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run.Report, run.On, run.NoMachines = r, r.On, false
	if got := text(t, run, report.Options{}); strings.Count(got, "\n") > 60 {
		t.Errorf("the report has %d lines, want at most 60:\n%s", strings.Count(got, "\n"), got)
	}
	if got := text(t, run, report.Options{Width: 1000}); strings.Count(got, "The truce of London and Paris") != 1 {
		t.Errorf("want the title of the plan once:\n%s", got)
	}
	run.Verbose = true
	checkText(t, unwrapped(t, run), "No attacks along the front line: yes\n", "consent (3): London, Paris and Kyiv", "has expired", "election-safety", "is the Raft leader")
}

func TestLongTextShowsWhatChanged(t *testing.T) {
	articles, first, second := "", "", ""
	for i := range 28 {
		articles += fmt.Sprintf("  a%d: {flag: true, title: Article %d}\n", i, i+1)
		first, second = first+fmt.Sprintf("a%d: true, ", i), second+fmt.Sprintf("a%d: %t, ", i, i != 6 && i != 20)
	}
	run := play(t, parse(t, "scenario: long\ncapitals: {north: , south: }\nterms:\n"+articles+"procedures: {p: {stages: [{rule: unanimous}]}}\n"+
		"plans: {first: {terms: {"+first+"}}, second: {terms: {"+second+"}}}\n"+
		"script: [{at: 0h, propose: first, by: north}, {at: 1d, propose: second, by: south}]\n"))
	got := text(t, run, report.Options{})
	checkText(t, got, "same as first, except · Article 7: yes → no · Article 21: yes → no\n",
		`and 16 more lines: see "parley log test.yaml"`)
	if run.Verbose = true; strings.Count(got, "Article 28") != 1 || strings.Count(unwrapped(t, run), "Article 28") != 4 {
		t.Errorf("want an unchanged article once, and with Verbose in each proposal and each outcome:\n%s", got)
	}
}

func TestManyBoundCapitalsAreKnown(t *testing.T) {
	capitals := "  last: {policy: {red_lines: [{jets: true}]}}\n"
	for i := range 14 {
		capitals += fmt.Sprintf("  c%d: {policy: consent}\n", i)
	}
	run := play(t, parse(t, "scenario: many\ncapitals:\n"+capitals+"terms: {jets: {flag: true}}\n"+
		"procedures: {p: {stages: [{rule: {yes: 9}, decides: at-close, window: 1d}]}}\nplans: {pact: {terms: {jets: true}}}\nscript: [{at: 0h, propose: pact, by: c0}]\n"))
	checkText(t, text(t, run, report.Options{}), "all but Last", "red line: jets: yes")
}
