package wording_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestHowARivalHasWon(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle, lake, hill]
procedure: {rule: majority, window: 5d, decides: at-close}
plans: {freeze: {rival_of: cede}, cede: {}}
script:
  - {at: day 1, propose: freeze, by: [north, isle, lake]}
  - {at: day 1, propose: cede, by: [south, isle, lake]}
`
	for step, want := range map[string]string{
		"": "Its rival freeze was adopted. Both plans would have passed, with 3 consents each, and freeze was proposed first.",
		"  - {at: day 2, consent: cede, by: hill}": "Its rival cede was adopted. Both plans would have passed, but cede had 1 more consent (4 to 3).",
		"  - {at: day 2, call: cede, by: south}":   "Its rival cede was adopted.",
	} {
		got := reporttest.Unwrapped(t, reporttest.RunOfText(t, file+step, sim.Direct))
		if !strings.Contains(got, want) || strings.Contains(got, "Both plans") != strings.Contains(want, "Both plans") {
			t.Errorf("want %q in: %s", want, got)
		}
	}
}

func TestWhomARequestForTimeNeeds(t *testing.T) {
	for procedure, want := range map[string]string{
		"rule: unanimous":                        "South, Isle and Lake.",
		"rule: majority":                         "more support, which South, Isle and Lake can give.",
		"rule: majority, veto: south":            "South, and more support, which Isle and Lake can give.",
		"rule: {yes: 2}, veto: south":            "South.",
		"rule: majority, callers: [north, lake]": "Lake.",
	} {
		run := reporttest.RunOfText(t, `format: 2
horizon: 3d
capitals: [north, south, isle, lake]
procedure: {window: 5d, `+procedure+`}
script:
  - {at: day 1, propose: truce, terms: {zone: wide}, by: north}
  - {at: day 2, extend: truce, for: 3d, by: north}
`, sim.Direct)
		want = "North wants to extend the vote by 3 days. The request still needs " + want
		if got := reporttest.Unwrapped(t, run); !strings.Contains(got, want) {
			t.Errorf("want %q in: %s", want, got)
		}
		if got := reporttest.JSONText(t, run); !strings.Contains(got, `"more_time"`) {
			t.Errorf("the request is missing from %s", got)
		}
	}
}

func TestAnAmendmentSaysThatItClearsARequestForTime(t *testing.T) {
	const cleared = "the request for a longer vote is cleared"
	for askers, want := range map[string]bool{"north": true, "[north, south]": false} { // two are enough to move the deadline
		_, got := reporttest.ReportOf(t, `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: 5d}
script:
  - {at: day 1, propose: truce, terms: {zone: wide}, by: north}
  - {at: day 2, extend: truce, for: 3d, by: `+askers+`}
  - {at: day 3, amend: truce, set: {zone: narrow}, by: isle}
`)
		if strings.Contains(got, cleared) != want {
			t.Errorf("after a request by %s: %s", askers, got)
		}
	}
}
