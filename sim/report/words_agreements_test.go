package report_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/internal/golden"
	"github.com/parley-sim/parley/sim/report"
)

// TestAgreements compares reports about agreements with golden files.
func TestAgreements(t *testing.T) {
	for _, id := range []string{"korea-1953", "gaza-phases-2025", "council-mandate", "agreements", "titles"} {
		t.Run(id, func(t *testing.T) {
			golden.Check(t, "testdata/"+id+".txt", story(t, playDirect(t, id), report.Options{}))
		})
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

func TestALateStartIsNotGivenAsTheReasonForTheEnd(t *testing.T) {
	dated := strings.Replace(proposedTruce, "20 km}", "20 km}, starts: day 2, lasts: day 9", 1) +
		"  - {at: day 3, consent: truce, by: [north, south]}\n"
	got := text(t, playOnMachines(t, dated), report.Options{Width: 300})
	if !strings.Contains(got, "The agreement entered into force on day 3, after its agreed start date, day 2.") {
		t.Errorf("the report does not say what the late start explains:\n%s", got)
	}
}
