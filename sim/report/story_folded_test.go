package report_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// nodeStaysDown has 4 plans that pass, 8 that lapse because of a crash, and 8 that lapse because B does not answer.
const nodeStaysDown = `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 1min}
script:
  - {at: 0s, propose: talk, by: [a, c], repeat: 8, every: 1s}
  - {at: 10min, propose: aid, by: everyone, repeat: 12, every: 10s}
  - {at: 10min35s, crash: c}
`

func TestManyFailedPlansHaveAShortResult(t *testing.T) {
	var separate []string
	for i := range 12 {
		separate = append(separate, fmt.Sprintf("{plan: aid-%d, outcome: adopted}", i+1))
	}
	for expect, want := range map[string]string{
		"{plan: aid, outcome: adopted}":                 "and 7 more plans (lapsed): aid-6 to aid-12",
		"{plan: aid, outcome: adopted, node: everyone}": "on every node, aid-1 is adopted, and the same for aid-2 to aid-12",
		strings.Join(separate, ", "):                    "The same expectation is not met for 7 more plans: aid-6 to aid-12.",
	} {
		run := reporttest.PlayOnMachines(t, nodeStaysDown+"expect: ["+expect+"]\n")
		_, result, _ := strings.Cut(reporttest.Text(t, run, report.Options{Width: 200}), "\nResult ")
		reporttest.WantOnce(t, result, want, "aid-5: CHANGED THE OUTCOME", "7 more plans LAPSED: aid-6 to aid-12",
			"talk-1 lapsed; 7 more plans lapsed; aid-1 in force;",
			"aid-5 lapsed, because the crash of C's node kept its consent from counting; "+
				"a fault also changed the outcome of 7 more plans (lapsed)")
		var summary strings.Builder
		if err := report.Summary(&summary, run, report.Options{Width: 200}); err != nil {
			t.Fatal(err)
		}
		reporttest.WantOnce(t, summary.String(), want, "Faults also affected aid-6 to aid-12.")
		if both := result + summary.String(); strings.Contains(both, "aid-9") {
			t.Errorf("a plan in the middle of a range is named:\n%s", both)
		}
		run.Verbose = true
		whole := reporttest.Text(t, run, report.Options{Width: 200})
		reporttest.WantOnce(t, whole, "Result aid-9 v1 LAPSED", "aid-9 lapsed, because")
	}
}

func TestAnExpectationKeepsTechnicalAndPoliticalFailuresApart(t *testing.T) {
	var plans []string
	for i := range 8 {
		plans = append(plans, fmt.Sprint("talk-", i+1), fmt.Sprint("aid-", i+5))
	}
	run := reporttest.PlayOnMachines(t, nodeStaysDown+"expect: [{plan: ["+strings.Join(plans, ", ")+"], outcome: adopted}]\n")
	reporttest.WantOnce(t, reporttest.Text(t, run, report.Options{Width: 200}),
		"7 more plans (lapsed): talk-2 to talk-8 · aid-5: LAPSED", "7 more plans (lapsed): aid-6 to aid-12")
}

func TestAWarningAboutManyPlansIsGivenOnce(t *testing.T) {
	const file = `format: 2
capitals: [a, b, c]
horizon: 10d
procedure: {rule: unanimous, window: 20d}
script:
  - {at: 0s, propose: aid, by: a, repeat: 9, every: 1d}
`
	run := reporttest.Play(t, reporttest.Parse(t, file))
	all, _ := report.Warnings(run, []byte(file))
	if len(all) != 1 {
		t.Fatalf("want one warning, got %v", all)
	}
	reporttest.WantOnce(t, all[0].Text, "aid-1 stays open", "(likewise for 8 more plans: aid-2 to aid-9)")
	run.Verbose = true
	whole, _ := report.Warnings(run, []byte(file))
	if len(whole) != 9 || whole[8].Cure != all[0].Cure {
		t.Errorf("want 9 warnings, the last with the cure %q; got %v", all[0].Cure, whole)
	}
}

func TestManyAgreementsWithOneValueShareARow(t *testing.T) {
	run := reporttest.Play(t, reporttest.Parse(t, `format: 2
capitals: [a, b]
script:
  - {at: 0s, propose: aid, terms: {food: rice}, by: everyone, repeat: 8, every: 1s}
`))
	_, table, _ := strings.Cut(reporttest.Text(t, run, report.Options{}), "Terms in force")
	reporttest.WantOnce(t, table, "rice aid-1 v1", " v1 ", "7 more agreements set food to rice: aid-2 to aid-8.")
}

func TestTheLastLineCountsAllPlansInForce(t *testing.T) {
	const stream = reporttest.Consenting + "  - {at: 0s, repeat: 12, every: 5s, propose: w, by: b}\n"
	for crash, want := range map[string]string{
		"52s": "12 plans in force in total; w-12 in force with C bound",
		"42s": "12 plans in force in total; w-10, w-11 and w-12 in force with C bound",
	} {
		run := reporttest.PlayOnMachines(t, stream+"  - {at: "+crash+", crash: a, for: 30s}\n")
		reporttest.WantOnce(t, reporttest.Text(t, run, report.Options{Width: 300}), want)
	}
}

func TestLostProposalsAreToldByTheirPlans(t *testing.T) {
	got := reporttest.Text(t, reporttest.PlayOnMachines(t, reporttest.Consenting+`  - {at: 0s, repeat: 8, every: 5s, propose: w, by: a, retry: false}
  - {at: 12s, cut: {from: b, to: [a]}, for: 10s}
  - {at: 12s, cut: {from: c, to: [a]}, for: 10s}
expect: [{plan: w, outcome: adopted}]
`), report.Options{Width: 300})
	reporttest.WantOnce(t, got, "the proposal of w-4 was not committed · the proposal of w-5 was not committed")
}

func TestAPlanThatOneCopyLacksWasStillProposed(t *testing.T) {
	run := reporttest.PlayOnMachines(t, nodeStaysDown+"expect: [{plan: aid-12, outcome: lapsed, node: everyone}]\n")
	reporttest.WantOnce(t, reporttest.Text(t, run, report.Options{Width: 300}), "on C's node, aid-12 is not in the record")
}
