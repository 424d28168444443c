package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

const threeWhoConsent = `format: 2
capitals: {a: {policy: consent}, b: {policy: consent}, c: {policy: consent}}
procedure: {rule: majority, window: 20s}
`

func TestAProposalThatIsCommittedAfterItsDeadlineIsTheCause(t *testing.T) {
	run := reporttest.PlayOnMachines(t, threeWhoConsent+`script:
  - {at: 0s, repeat: 5, every: 5s, propose: w, by: a}
  - {at: 12s, cut: {from: a, to: [b, c]}, only: entries, for: 30s}
`)
	got := reporttest.Text(t, run, report.Options{Width: 300})
	reporttest.CheckText(t, got, "delayed A's proposal from day 1 00:00:15 to day 1 00:00:", "B and C had no chance to vote",
		"w-4 lapsed, because cut links delayed A's proposal")
	if strings.Contains(got, "(w-5)") || strings.Contains(got, "prevented B's consent") {
		t.Errorf("got\n%s\nwant neither another plan's move nor B's consent as the cause", got)
	}
}

func TestAnExpectationAboutANodeThatIsDown(t *testing.T) {
	const script = "script: [{at: 0s, repeat: 2, every: 5s, propose: w, by: a}, {at: 2s, crash: c}]\n"
	for expect, isDown := range map[string]bool{
		"{plan: w, is: adopted, node: c}":           true,
		"{plan: w-2, is: adopted, node: [a, c]}":    true,
		"{plan: w-2, is: adopted, node: c, at: 9s}": true,
		"{plan: w-2, is: adopted, node: c, at: 1s}": false,
		"{plan: w-2, is: lapsed, node: a}":          false,
	} {
		all, _ := outputs(t, reporttest.PlayOnMachines(t, threeWhoConsent+script+"expect: ["+expect+"]"))
		for form, got := range all {
			if strings.Contains(got, "node was down when this expectation was checked") != isDown {
				t.Errorf("%s: got in %s\n%s\nwant the node to be called down: %v", expect, form, got, isDown)
			}
		}
		got := all["--quiet"]
		if isDown && (strings.Contains(got, "would be the same") || strings.Contains(got, "for context")) {
			t.Errorf("%s: got\n%s\nwant the crash not to be called harmless", expect, got)
		}
	}
}

func TestALostProposalInAStreamIsNotCalledUnproposed(t *testing.T) {
	all, _ := outputs(t, reporttest.PlayOnMachines(t, threeWhoConsent+`script:
  - {at: 0s, repeat: 3, every: 30s, propose: w, by: a, retry: false}
  - {at: 25s, crash: [b, c], for: 10s}
expect: [{plan: w, outcome: adopted}]
`))
	for form, got := range all {
		if !strings.Contains(got, "the proposal of w-2 was not committed") || strings.Contains(got, "not proposed") {
			t.Errorf("got in %s\n%s\nwant the proposal to be called uncommitted", form, got)
		}
	}
}

func TestTooManyFaultsAreCountedInsteadOfListed(t *testing.T) {
	all, _ := outputs(t, reporttest.PlayOnMachines(t, threeWhoConsent+`script:
  - {at: 1s, repeat: 6, every: 5s, crash: b, for: 1s}
  - {at: 40s, isolate: c}
  - {at: 50s, say: Hello, by: a}
expect: [{logs: equal}]
`))
	for form, got := range all {
		if !strings.Contains(got, "13 faults and repairs") || strings.Contains(got, "crashed: B") {
			t.Errorf("got in %s\n%s\nwant a count, and no harmless crash", form, got)
		}
	}
}
