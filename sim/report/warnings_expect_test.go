package report_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

func TestAConditionThatMissesAVetoGetsOneWarning(t *testing.T) {
	// South's veto gets the truce rejected on day 6. The other plan is adopted on day 8, or on day 1 if it is early.
	const file = `format: 2
capitals:
  north:
  south:
  isle: {%s}
terms: {troops: {flag: true}}
procedure: {rule: unanimous, window: 5d}
plans:
  truce: {}
  pause: {%s}
script:
  - {%s}
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, veto: truce, by: south}
  - {at: day %[4]d, propose: pause, by: north}
  - {at: day %[4]d, consent: pause, by: [south, isle]}
`
	const (
		vetoed    = "{plan: truce, is: vetoed}"
		notVetoed = "{plan: truce, is: vetoed, not: true}"
		hello     = ", say: Hello, by: isle"
	)
	for _, c := range []struct {
		name, policy, plan, step string
		isEarly                  bool
		line                     int // of the warning; 0 if there is none
	}{
		{name: "a step runs because it misses the veto", step: "at: day 7, when: " + notVetoed + hello, line: 12},
		{name: "failed but not vetoed", step: "when: [{plan: truce, is: failed}, " + notVetoed + "]" + hello, line: 12},
		{name: "another part sets it off later", step: "when: {any: [" + vetoed + ", {recorded: propose, plan: pause}]}" + hello, line: 12},
		{name: "it ran before the veto", step: "when: " + notVetoed + hello},
		{name: "it was set off before the veto", step: "after: 9d, when: " + notVetoed + hello},
		{name: "rejected will do", step: "when: {plan: truce, is: [vetoed, rejected]}" + hello},
		{name: "failed", step: "when: {plan: truce, is: failed}" + hello},
		{name: "a pledge", step: "at: day 3, pledge: troops, by: isle, if: " + vetoed, line: 12},
		{name: "a consent", step: "at: day 9, consent: pause, by: north, if: " + vetoed},
		{name: "an agreement", plan: "requires: " + vetoed, line: 10},
		{name: "an agreement that is over", plan: "lasts: 1d, requires: " + notVetoed, isEarly: true},
		{name: "a lifetime", plan: "lasts: " + notVetoed, isEarly: true, line: 10},
		{name: "an obligation", plan: "steps: {retreat: {by: north, requires: " + vetoed + "}}", line: 10},
		{name: "a policy", policy: "policy: {otherwise: silence, joins: {troops: {requires: " + vetoed + "}}}", line: 5},
	} {
		day, step := 8, c.step
		if c.isEarly {
			day = 1
		}
		if step == "" {
			step = "at: day 1" + hello
		}
		text := fmt.Sprintf(file, c.policy, c.plan, step, day)
		s, err := scenarios.ParseFrom(model.StoredUpTo20, "missed.yaml", []byte(text))
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
		if err != nil {
			t.Fatal(err)
		}
		warnings, others := report.Warnings(&report.Run{Scenario: s, Report: r}, []byte(text))
		line := 0
		for _, w := range warnings {
			if strings.Contains(w.Text, "this condition treats") {
				line += w.Line
			}
		}
		if line != c.line || line > 0 && strings.Contains(fmt.Sprint(others), "can never end as vetoed") {
			t.Errorf("%s: want a warning in line %d alone, got %v and %v", c.name, c.line, warnings, others)
		}
	}
}

func TestExpectationThatPassesOnlyBecauseTheRunEnds(t *testing.T) {
	const file = `capitals: [north, south]
procedure: {rule: unanimous, window: 40d}
plans: {truce: {terms: {buffer: 20 km}, %s}, pause: {terms: {buffer: 5 km}}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 0h, consent: truce, by: south}
expect: [{%s}]
`
	const inForce, step = "plan: truce, is: in-force", "steps: {pullback: {by: north, within: 45d}}"
	for _, c := range []struct{ plan, expect, rest, event string }{
		{"collapses_after: 1, " + step, inForce, "", ""}, // it is unknown, and says so itself
		{"collapses_after: 1, " + step, inForce, "horizon: 10d", "the deadline for obligation pullback"},
		{"collapses_after: 1, " + step, inForce + ", at: 20d", "", ""},
		{"collapses_after: 2, " + step, inForce, "", ""},
		{"collapses_after: 1, " + step, "plan: truce, is: adopted", "", ""},
		{step, "step: pullback, is: due", "horizon: 30d", "the deadline for obligation pullback"},
		{"starts: 45d", "plan: truce, is: awaiting", "", "truce can enter into force"},
		{"lasts: 45d", inForce, "", "truce expires"},
		{"lasts: 45d", inForce, "horizon: 10d", ""},
	} {
		_, got := toldOf(t, fmt.Sprintf(file, c.plan, c.expect)+c.rest)
		isTold := strings.Contains(got, "passes only") && strings.Contains(got, c.event+`; set "horizon: 46d"`)
		if c.event == "" && got != "" || c.event != "" && !isTold {
			t.Errorf("%+v: got the warnings %q", c, got)
		}
	}
}
