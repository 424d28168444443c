package report_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

const coast = `scenario: coast
horizon: 30d
capitals: {north: {name: The government}, south: {policy: {needs: [{ships: 1}]}}, un: {role: mediator}}
terms: {ships: {title: Patrols, quantity: 0..9, unit: ships}}
procedures: {signing: {stages: [{members: [north, south], rule: unanimous, window: 5d}]}}
plans:
  truce: {terms: {ships: 1}, steps: {leave: {by: north, within: 9d, verified_by: un}}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1d, extend: leave, for: 2d, by: [south, north]}
  - {at: 2d, do: leave, by: north}
  - {at: 2d, object: leave, by: south}
`

func TestSentencesAboutAStep(t *testing.T) {
	got := reporttest.Unwrapped(t, reporttest.Play(t, reporttest.Parse(t, coast)))
	for _, want := range []string{"Patrols: 1 ship\n", "by consent of South and the government", "South is not a verifier"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing in\n%s", want, got)
		}
	}
}

func TestVersionHasNoWorkingText(t *testing.T) {
	version := func(src string) string {
		v, err := reporttest.Play(t, reporttest.Parse(t, src)).For("north")
		if err != nil {
			t.Fatal(err)
		}
		return reporttest.Unwrapped(t, v) + reporttest.Text(t, v, report.Options{})
	}
	with := strings.Replace(coast, "script:\n", "  trial: {working: true, terms: {ships: 7}}\nscript:\n  - {at: 0h, propose: trial, by: un}\n", 1)
	if difference := reporttest.FirstDifference(version(coast), version(with)); difference != "" {
		t.Errorf("a working text changes a party's version:\n%s", difference)
	}
}

func TestAVersionsRowsHoldNoSecret(t *testing.T) {
	src := "about: South would settle for zinc.\n" + strings.Replace(coast, "needs: [{ships: 1}]", `red_lines: [{ships: "< 7"}]`, 1)
	src += "  - {at: 3d, isolate: south}\n  - {at: 4d, say: quartz, by: south}\n"
	run := reporttest.PlayOnMachines(t, src)
	version, err := run.For("north")
	if err != nil {
		t.Fatal(err)
	}
	whole, got := reporttest.Text(t, run, report.Options{Width: 200}), reporttest.Text(t, version, report.Options{Width: 200})
	for _, secret := range []string{"zinc", "7 ships", "INDEX", "node", "statement"} {
		if !strings.Contains(whole, secret) || strings.Contains(got, secret) {
			t.Errorf("want %q only in the first:\n%s\n%s", secret, whole, got)
		}
	}
}

const lateStatement = `format: 2
capitals: {north: {}, isle: {}, south: {policy: {needs: [{zzq-term: ">= 900"}], replies_in: 1d}}}
terms: {zzq-term: {title: Buffer, quantity: 0..1000}}
procedure: {members: [north, south], rule: unanimous, window: 10d}
plans: {zzq-plan: {title: The truce, terms: {zzq-term: 1}}}
script:
  - {at: day 1, propose: zzq-plan, by: isle}
  - {at: day 1 06:00, isolate: south, for: 4d}
`

func TestAPolicysCommentIsDecodedOrDropped(t *testing.T) {
	src := lateStatement
	for n := 2; n < 20; n++ {
		src += fmt.Sprintf("  - {at: day 3, amend: zzq-plan, set: {zzq-term: %d}, by: isle}\n", n)
	}
	run := reporttest.PlayOnMachines(t, src)
	comments := func() (all string) {
		version, err := run.For("south")
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range report.WithoutIDs(version)[0].Report.Record {
			all += e.Move.Text
		}
		return all
	}
	if got := comments(); !strings.Contains(got, "version 1 of") || strings.Contains(got, "zzq") {
		t.Errorf("want the late statement without the file's ids, got %q", got)
	}
	for i := range run.Report.Record {
		if m := &run.Report.Record[i].Move; m.Text != "" {
			m.Text += " in another format"
		}
	}
	if got := comments(); got != "" {
		t.Errorf("the copy keeps comments that cannot be decoded: %q", got)
	}
}

// TestVersionForAPartyBlamesNoMachine checks that a veto which was never recorded stays secret, and
// that its capital is not said to have been silent.
func TestVersionForAPartyBlamesNoMachine(t *testing.T) {
	s := reporttest.Parse(t, reporttest.Ceasefire+"  - {at: 2d, isolate: isle}\n")
	r, err := sim.Play(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	version, err := (&report.Run{Scenario: s, Report: r}).For("south")
	if err != nil {
		t.Fatal(err)
	}
	reporttest.CheckText(t, reporttest.Unwrapped(t, version), "A fault kept Isle's move from counting.", "!veto", "!did not vote", "!~")
}
