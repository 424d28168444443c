package report_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// talks returns a scenario in which North and South vote on a truce that Isle proposes at 1h.
func talks(south, stage, script, expect string) string {
	return `scenario: blame
horizon: 20d
capitals: {north: {}, south: {` + south + `}, isle: {}}
terms: {watch: {choice: [un, none]}}
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 5d` + stage + `}]}}
plans: {truce: {terms: {watch: un}, steps: {meet: {by: south, within: 2d, verified_by: isle}, free: {by: north, verified_by: isle}}}}
script: [{at: 1h, propose: truce, by: isle}, {at: 2h, consent: truce, by: north}, ` + script + `]
expect: [` + expect + `]
`
}

func played(answer string) string {
	return `policy: {replies_in: 1d, program: [sh, -c, '` + strings.ReplaceAll(greets+answer, "'", "''") + `']}`
}

// TestNobodyIsBlamedWrongly checks, in every output, for what happened and against what did not.
func TestNobodyIsBlamedWrongly(t *testing.T) {
	const (
		silence = ", silence: consent"
		signs   = "{at: 3h, consent: truce, by: south}, "
		adopted = "{plan: truce, outcome: adopted}"
		lapsed  = "{plan: truce, outcome: lapsed}"
	)
	objects := played(`while :; do case $l in *'"asked":true'*) m='{"object":"truce"}' ;; *) m= ;; esac; echo '{"moves":['$m']}'; read -r l || exit; done`)
	for _, c := range []struct {
		name, src string
		want, not []string
	}{
		{"a crash turns a no into a deal", talks(objects, silence, "{at: 3h, crash: south}", adopted),
			[]string{"South had no chance to vote", "South's node crashes"}, []string{"consent of North and South"}},
		{"a program hears too late", talks(objects, silence, "{at: 0h, isolate: south}, {at: 4d12h, heal: everything}", adopted),
			[]string{"caused it to hear about the vote late", "South's node is isolated"}, []string{"consent of North and South"}},
		{"a program never hears", talks(objects, "", "{at: 0h, isolate: south}", adopted),
			[]string{"its node had not received the text"}, []string{"has not consented"}},
		{"a policy never hears", talks("policy: consent", "", "{at: 0h, isolate: south}", lapsed),
			[]string{"about the vote"}, []string{"has not consented"}},
		{"a capital hears and says nothing", talks("", "", "{at: 3h, isolate: south}", adopted),
			[]string{"South has not consented"}, []string{"about the vote"}},
		{"silence", talks("", silence, "", lapsed),
			[]string{"with the consent of North;", "Silence counted as consent: no vote from South has been recorded."}, []string{"because of a fault", "no chance"}},
		{"an author is not silent", talks("", silence, "{at: 3h, amend: truce, set: {watch: none}, by: south}", lapsed),
			[]string{"with the consent of South;", "Silence counted as consent for North; it had consented to version 1, but"}, nil},
		{"an amendment undoes a consent", talks("", "", "{at: 3h, amend: truce, set: {watch: none}, by: south}", adopted),
			[]string{"Consent from North was recorded for version 1, but not for version 2: South amended the plan on day 1, 03:00."}, []string{"has not consented"}},
		{"a collapse before the time", talks("", "", signs+"{at: 1d, denounce: truce, by: north}", "{plan: truce, agreement: in-force, at: 9d}"),
			[]string{"North quit"}, nil},
		{"lost moves on steps", talks("", "", signs+"{at: 4h, crash: isle}, {at: 5h, do: meet, by: south}, {at: 5h, do: free, by: north}, "+
			"{at: 6h, confirm: meet, by: isle}, {at: 7h, confirm: free, by: isle}", "{step: free, is: done}"),
			[]string{"confirmation of “meet”, made on day 1, 06:00, was never", "confirmation of “free”, made on day 1, 07:00, was never"},
			[]string{"confirmation of truce", "would be the same"}},
		{"a fault makes a violation", talks("", "", signs+"{at: 4h, isolate: south}, {at: 5h, do: meet, by: south}, {at: 4d, heal: everything}", "{violated: truce, not: true}"),
			[]string{"“meet” is done was recorded after a delay"}, []string{"truce is done", "would be the same"}},
	} {
		run := reporttest.PlayOnMachines(t, c.src)
		all, _ := outputs(t, run)
		all["the full report"] = reporttest.Unwrapped(t, run)
		for form, got := range all {
			for _, want := range c.want {
				if !strings.Contains(got, want) {
					t.Errorf("%s: %s lacks %q:\n%s", c.name, form, want, got)
				}
			}
			for _, not := range c.not {
				if strings.Contains(got, not) {
					t.Errorf("%s: %s has %q:\n%s", c.name, form, not, got)
				}
			}
		}
	}
}

func TestCausesOfAnEarlierTime(t *testing.T) {
	for _, c := range []struct{ script, expect, want, not string }{
		{"{at: 4d, veto: truce, by: south}", "{plan: truce, outcome: adopted, at: 2d}", "South has not consented", "vetoes"},
		{"{at: 3h, consent: truce, by: south}, {at: 1d, denounce: truce, by: north}, {at: 2d, do: meet, by: south}",
			"{plan: truce, agreement: in-force, at: 9d}", "North quit", "REFUSED"},
	} {
		all, _ := outputs(t, reporttest.PlayOnMachines(t, talks("", "", c.script, c.expect)))
		for form, got := range all {
			if !strings.Contains(got, c.want) || strings.Contains(got, c.not) {
				t.Errorf("got in %s\n%s\nwant %q, and not %q", form, got, c.want, c.not)
			}
		}
	}
}

func TestWhatAFaultDecided(t *testing.T) {
	const (
		cut   = "{at: 2h, isolate: south}, {at: 2d, heal: everything}"
		quits = "{at: 3h, consent: truce, by: south}, {at: 1d, denounce: truce, by: north}, "
		dark  = "{at: 9d, crash: [north, south]}"
	)
	for _, c := range []struct {
		south, script, expect, want, not string
		status                           sim.Status
	}{
		{"policy: {replies_in: 3h}", cut, "{plan: truce, outcome: lapsed, at: 1d}", "South's node is isolated", "has not consented", sim.StatusFailed},
		{"", quits + dark, "{plan: truce, agreement: in-force, at: 2d}", "North quit", "unknown because", sim.StatusFailed},
		{"", quits + dark, "{plan: truce, agreement: in-force, at: 12d}", "North quit", "unknown because", sim.StatusFailed},
		{"", "{at: 3h, crash: [north, isle]}, {at: 4h, consent: truce, by: south}", "{plan: truce, outcome: adopted, at: 2d}", "ended without a quorum", "has not consented", sim.StatusUnknown},
		{"", quits + "{at: 2d, do: meet, by: south}", "{step: meet, is: done}", "South says that “meet” is done → REFUSED", "A fault", sim.StatusFailed},
		{"policy: scripted", "{at: 3h, crash: south}", "{plan: truce, outcome: adopted}", "South had no chance to vote", "would pass", sim.StatusFailed},
	} {
		run := reporttest.PlayOnMachines(t, talks(c.south, "", c.script, c.expect))
		all, _ := outputs(t, run)
		for form, got := range all {
			if !strings.Contains(got, c.want) || strings.Contains(got, c.not) || run.Status() != c.status {
				t.Errorf("%s: got the status %d and in %s\n%s\nwant %d and %q, and not %q", c.expect, run.Status(), form, got, c.status, c.want, c.not)
			}
		}
	}
}

func TestAConsentThatWaitsSignsNothing(t *testing.T) {
	const script = "{at: 3h, crash: isle}, {at: 4h, consent: truce, by: south}, {at: 5h, consent: truce, by: isle}"
	got := reporttest.Story(t, reporttest.PlayOnMachines(t, talks("", "", script, "")), report.Options{})
	if !strings.Contains(got, "consent to v1 is queued") || strings.Contains(got, "joins") {
		t.Errorf("got\n%s\nwant that Isle consents, and not that it signs", got)
	}
}

func TestNothingHoldsOfATimeThatWasNotPlayed(t *testing.T) {
	run := reporttest.PlayOnMachines(t, talks(played("exit 1"), "", "",
		"{plan: truce, outcome: open, at: 3h}, {plan: truce, outcome: open, at: 3d}, {plan: truce, outcome: adopted, not: true}"))
	for i, f := range run.Report.Findings {
		if reached := i == 0; f.Held != reached || f.Unjudged == reached {
			t.Errorf("%s: got %+v; the run reached its time: %v", f.Text, f, reached)
		}
	}
	if run.Status() != sim.StatusUnknown {
		t.Errorf("got the status %d", run.Status())
	}
}

func TestAFaultThatDecidedNoOutcomeIsNotInTheLastLine(t *testing.T) {
	const cut = "{at: 1h, isolate: south}, {at: 2d, heal: everything}"
	run := reporttest.PlayOnMachines(t, talks("policy: {replies_in: 3h}", "", cut, "{plan: truce, outcome: open, at: 1d}"))
	all, _ := outputs(t, run)
	if got, want := all["--quiet"], "held  blame: 1 of 1 expectations; truce in force\n"; got != want {
		t.Errorf("got  %swant %s", got, want)
	}
	for _, form := range []string{"JSON", "JUnit"} {
		if !strings.Contains(all[form], "Passed only because of the partition") {
			t.Errorf("%s does not name the expectation:\n%s", form, all[form])
		}
	}
}

func TestAVoteThatOpensAfterItsDateGetsNoOtherDeadline(t *testing.T) {
	got := reporttest.Unwrapped(t, reporttest.PlayOnMachines(t, `scenario: dated
start: 2025-03-01
capitals: [isle, north, south]
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 2025-03-04}]}}
plans: {truce: {}}
script: [{at: 15d, propose: truce, by: isle}]
`))
	if want := "→ no time is left to vote"; !strings.Contains(got, want) || strings.Contains(got, "until") {
		t.Errorf("want %q, and no deadline, in:\n%s", want, got)
	}
}

func TestSeveralLiftsHaveAPlural(t *testing.T) {
	const src = `scenario: lifts
capitals: [lake, north, south, isle, coast]
terms: {watch: {choice: [un, none]}}
procedures: {talks: {stages: [{members: [north, south], rule: unanimous, window: 3d}]}}
plans: {truce: {terms: {watch: un}}}
script:
  - {at: 0h, propose: truce, by: lake}
  - {at: 1h, partition: [[north, south], [lake, isle, coast]], for: 5d}
  - {at: 2h, lift: truce, by: [north, south]}
expect: [{plan: truce, outcome: adopted}]
`
	got := reporttest.Story(t, reporttest.PlayOnMachines(t, src), report.Options{Width: 1000})
	if !strings.Contains(got, "their veto or objection withdrawals") {
		t.Errorf("got\n%s\nwant the two lifts in the plural", got)
	}
}
