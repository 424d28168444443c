package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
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
	got := unwrapped(t, play(t, parse(t, coast)))
	for _, want := range []string{"Patrols: 1 ship\n", "by consent of South and the government", "the move is “report”"} {
		if !strings.Contains(got, want) {
			t.Errorf("%q is missing in\n%s", want, got)
		}
	}
}

func TestVersionHasNoWorkingText(t *testing.T) {
	version := func(src string) string {
		v, err := play(t, parse(t, src)).For("north")
		if err != nil {
			t.Fatal(err)
		}
		return unwrapped(t, v) + text(t, v, report.Options{})
	}
	with := strings.Replace(coast, "script:\n", "  trial: {working: true, terms: {ships: 7}}\nscript:\n  - {at: 0h, propose: trial, by: un}\n", 1)
	if difference := firstDifference(version(coast), version(with)); difference != "" {
		t.Errorf("a working text changes a party's version:\n%s", difference)
	}
}

func TestAVersionsRowsHoldNoSecret(t *testing.T) {
	src := "about: South would settle for zinc.\n" + strings.Replace(coast, "needs: [{ships: 1}]", `red_lines: [{ships: "< 7"}]`, 1)
	src += "  - {at: 3d, isolate: south}\n  - {at: 4d, say: quartz, by: south}\n"
	run := playOnMachines(t, src)
	version, err := run.For("north")
	if err != nil {
		t.Fatal(err)
	}
	whole, got := text(t, run, report.Options{Width: 200}), text(t, version, report.Options{Width: 200})
	for _, secret := range []string{"zinc", "7 ships", "INDEX", "node", "statement"} {
		if !strings.Contains(whole, secret) || strings.Contains(got, secret) {
			t.Errorf("want %q only in the first:\n%s\n%s", secret, whole, got)
		}
	}
}
