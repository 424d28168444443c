package faultfile

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/policy"
)

const day = terms.Day

const talks = `scenario: x
start: 2025-03-01
horizon: 60d
capitals: [a, b, c, d]
terms: {troops: {quantity: 0..9}, guards: {set: [a, b, c]}, "on": {flag: true}, line: {choice: [river, "null"]}}
procedures: {p: {stages: [{rule: unanimous}]}}
plans: {deal: {}, pact: {}}
`

// scripted returns a file with some steps, which are given without their braces and with "; " between them.
func scripted(steps string) string {
	if steps == "" {
		return talks + "script: []\n"
	}
	return talks + "script:\n  - {" + strings.ReplaceAll(steps, "; ", "}\n  - {") + "}\n"
}

func stepsOf(t *testing.T, text string) Steps {
	t.Helper()
	f, err := Read(text)
	if err != nil {
		t.Fatal(err)
	}
	return Steps{f, edit.Locate("", []byte(text))}
}

// applied makes a gesture, and checks the whole text that comes out.
func applied(t *testing.T, text string, g Gesture, want string) *Changed {
	t.Helper()
	c, err := stepsOf(t, text).Apply(g)
	if err != nil {
		t.Fatalf("%+v: %v", g, err)
	}
	if c.Text != want {
		t.Errorf("%+v: got\n%swant\n%s", g, strings.TrimPrefix(c.Text, talks), strings.TrimPrefix(want, talks))
	}
	return c
}

// change is a gesture, and the steps before and after it.
type change struct {
	before string
	g      Gesture
	after  string
}

func checkChanges(t *testing.T, changes []change) {
	for _, c := range changes {
		t.Run(c.before, func(t *testing.T) { applied(t, scripted(c.before), c.g, scripted(c.after)) })
	}
}

const (
	consent   = "at: 2d, consent: deal, by: a"
	endless   = "at: 2d, crash: a"
	timed     = "at: 2d, crash: a, for: 48h"
	restarted = "at: 2d, crash: a; at: 4d, restart: a"
	shared    = "; at: 1d, crash: b; at: 6d, restart: everything" // a repair that also ends another fault
)

func TestADragChangesTextAndScenarioAlike(t *testing.T) {
	for _, c := range []change{
		{consent, Gesture{Do: Move, At: 3 * day}, "at: 3d, consent: deal, by: a"},
		{consent, Gesture{Do: Move, At: 60 * day}, "at: 60d, consent: deal, by: a"},
		{"at: 48h, crash: a", Gesture{Do: Move, At: 2 * day}, "at: 48h, crash: a"},
		{endless, Gesture{Do: Start, At: day}, "at: 1d, crash: a"},
		{endless, Gesture{Do: End, At: 5 * day}, "at: 2d, crash: a, for: 3d"},

		{timed, Gesture{Do: Move, At: 5 * day}, "at: 5d, crash: a, for: 48h"},
		{timed, Gesture{Do: Start, At: day}, "at: 1d, crash: a, for: 3d"},
		{timed, Gesture{Do: End, At: 3 * day}, "at: 2d, crash: a, for: 1d"},
		{timed, Gesture{Do: End, At: 4 * day}, timed},
		{"at: 2d, crash: a, for: 1 month", Gesture{Do: Move, At: 3 * day}, "at: 3d, crash: a, for: 1 month"},

		{restarted, Gesture{Do: Move, At: 3 * day}, "at: 3d, crash: a; at: 5d, restart: a"},
		{restarted, Gesture{Do: Start, At: 3 * day}, "at: 3d, crash: a; at: 4d, restart: a"},
		{restarted, Gesture{Do: End, At: 3 * day}, "at: 2d, crash: a; at: 3d, restart: a"},
		{timed + "; at: 3d, restart: a", Gesture{Do: End, At: 5 * day}, "at: 2d, crash: a; at: 5d, restart: a"},

		{endless + shared, Gesture{Do: Start, At: 3 * day}, "at: 3d, crash: a" + shared},
		{endless + shared, Gesture{Do: Move, At: day}, "at: 1d, crash: a, for: 4d" + shared},
		{endless + shared, Gesture{Do: Move, At: 7 * day}, "at: 7d, crash: a, for: 4d" + shared},
		{timed + shared, Gesture{Do: End, At: 6 * day}, "at: 2d, crash: a, for: 4d" + shared},
		{"at: 6d, restart: everything; at: 1d, crash: b; at: 2d, crash: a", Gesture{Do: Move, Step: 2, At: 6 * day},
			"at: 6d, restart: everything; at: 1d, crash: b; at: 6d, crash: a, for: 4d"},

		{"at: 2025-03-02, crash: a", Gesture{Do: Move, At: 2 * day}, "at: 2025-03-03, crash: a"},
		{"at: 2025-03-02, crash: a", Gesture{Do: Move, At: 61 * terms.Minute}, "at: 2025-03-01 01:01, crash: a"},
		{"at: 2025-03-02, crash: a", Gesture{Do: Move, At: 1}, "at: 2025-03-01 00:00:01, crash: a"},
	} {
		t.Run(c.before, func(t *testing.T) {
			want := applied(t, scripted(c.before), c.g, scripted(c.after)).Scenario
			if got := must(stepsOf(t, scripted(c.before)).Dragged(c.g)); !slices.EqualFunc(got.Script, want.Script, sameStep) {
				t.Errorf("%+v: the dragged script is not that of the text", c.g)
			}
		})
	}
}

func TestTypedTimes(t *testing.T) {
	checkChanges(t, []change{
		{timed, Gesture{Do: TypeAt, Typed: "72h"}, "at: 72h, crash: a, for: 48h"},
		{timed, Gesture{Do: TypeAt, Typed: "2d"}, timed},
		{timed, Gesture{Do: TypeFor, Typed: "72h"}, "at: 2d, crash: a, for: 72h"},
		{timed, Gesture{Do: TypeFor}, endless},
		{restarted, Gesture{Do: TypeFor}, endless},
		{restarted, Gesture{Do: TypeAt, Typed: "3d"}, "at: 3d, crash: a; at: 5d, restart: a"},
		{restarted, Gesture{Do: TypeAt, Typed: "1d..3d"}, "at: 1d..3d, crash: a; at: 4d, restart: a"},
		{restarted, Gesture{Do: TypeFor, Typed: "3d"}, "at: 2d, crash: a; at: 5d, restart: a"},
		{"at: 4d, restart: a; " + endless, Gesture{Do: TypeFor, Step: 1, Typed: "3d"}, "at: 5d, restart: a; " + endless},
	})
}

func TestGesturesTreatAShortFileAsItsLongForm(t *testing.T) {
	const short = `capitals: [a, b, c]
script:
  - {propose: deal, set: {line: river}, by: a}
  - {crash: c, for: 1d}
  - {consent: deal, by: b}
expect: adopted
`
	const long = `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 5d}
plans: {deal: {terms: {line: river}}}
script:
  - {at: day 1, propose: deal, by: a}
  - {at: day 1 00:01, crash: c, for: 1d}
  - {at: day 1 00:02, consent: deal, by: b}
`
	after := func(text string, g Gesture) []any {
		c, err := stepsOf(t, text).Apply(g)
		if err != nil {
			t.Fatalf("%+v: %v in\n%s", g, err, text)
		}
		facts := []any{c.Scenario.Charter, c.Scenario.Plans[0].Draft}
		for _, step := range c.Scenario.Script {
			facts = append(facts, step.Text)
		}
		return facts
	}
	for _, g := range []Gesture{
		{Do: Remove}, {Do: Remove, Step: 1}, {Do: TypeAt, Step: 1, Typed: "2d"}, {Do: TypeAt, Step: 2, Typed: "9d"},
		{Do: TypeFor, Step: 1, Typed: "10s"}, {Do: Turn, Step: 2, Verb: "veto"}, gesture(Add, "crash", "a"),
		amendment(Add, "line", "hills"), gesture(Turn, "propose", "b"),
		{Do: Window, Plan: "deal", Stage: "1"}, {Do: Rule, Plan: "deal", Stage: "1", Typed: "majority"},
		{Do: Member, Plan: "deal", Stage: "1", Typed: "c"},
	} {
		if got, want := after(short, g), after(long, g); !reflect.DeepEqual(got, want) {
			t.Errorf("%+v: got %v, want %v", g, got, want)
		}
	}
}

func TestRemove(t *testing.T) {
	checkChanges(t, []change{
		{consent, Gesture{Do: Remove}, ""},
		{restarted + "; " + consent, Gesture{Do: Remove}, consent},
		{restarted, Gesture{Do: Remove, Alone: true}, "at: 4d, restart: a"},
		{endless + shared, Gesture{Do: Remove}, "at: 1d, crash: b; at: 6d, restart: everything"},
	})
}

func gesture(do Action, verb string, nodes ...string) Gesture {
	return Gesture{Do: do, Verb: verb, Nodes: nodes, At: 3 * day}
}

func amendment(do Action, term, value string) Gesture {
	g := gesture(do, "amend", "a")
	g.Plan, g.Term, g.Value = "deal", term, value
	return g
}

func TestAdd(t *testing.T) {
	for want, g := range map[string]Gesture{
		"at: 3d, crash: [a, b]":               gesture(Add, "crash", "a", "b"),
		"at: 3d, wipe: a":                     gesture(Add, "wipe", "a"),
		"at: 3d, cut: [a, b]":                 gesture(Add, "cut", "a", "b"),
		"at: 3d, partition: [[a, c, d], [b]]": gesture(Add, "partition", "b"),
		"at: 3d, isolate: a, for: 1d":         {Do: Add, Verb: "isolate", Nodes: []string{"a"}, At: 3 * day, For: day},
		"at: 72h, isolate: a, for: 24h":       {Do: Add, Verb: "isolate", Nodes: []string{"a"}, Typed: "72h", TypedFor: "24h"},
		"at: 3d, veto: pact, by: b":           {Do: Add, Verb: "veto", Nodes: []string{"b"}, At: 3 * day, Plan: "pact"},

		"at: 3d, amend: deal, set: {troops: 5}, by: a":      amendment(Add, "troops", "5"),
		"at: 3d, amend: deal, set: {guards: [a, b]}, by: a": amendment(Add, "guards", "a b"),
		`at: 3d, amend: deal, set: {"on": true}, by: a`:     amendment(Add, "on", "true"),
		`at: 3d, amend: deal, set: {line: "null"}, by: a`:   amendment(Add, "line", "null"),
	} {
		t.Run(want, func(t *testing.T) { applied(t, scripted(consent), g, scripted(consent+"; "+want)) })
	}
}

func TestTurnAMove(t *testing.T) {
	const amend = "at: 2d, amend: deal, set: {troops: 1, line: river}, by: a"
	checkChanges(t, []change{
		{consent, gesture(Turn, "veto"), "at: 2d, veto: deal, by: a"},
		{consent, gesture(Turn, "consent", "b", "c"), "at: 2d, consent: deal, by: [b, c]"},
		{consent, Gesture{Do: Turn, Verb: "consent", Plan: "pact"}, "at: 2d, consent: pact, by: a"},
		{consent, amendment(Turn, "troops", "5"), "at: 2d, amend: deal, by: a, set: {troops: 5}"},
		{amend, gesture(Turn, "consent"), consent},
		{amend, amendment(Turn, "troops", "5"), "at: 2d, amend: deal, set: {troops: 5, line: river}, by: a"},
		{amend, amendment(Turn, "troops", ""), "at: 2d, amend: deal, set: {line: river}, by: a"},
		{amend, amendment(Turn, "on", ""), amend},
		{`at: 2d, amend: deal, set: {"on": true}, by: a`, amendment(Turn, "on", "false"), `at: 2d, amend: deal, set: {"on": false}, by: a`},
	})
}

func TestATurnedFaultKeepsItsEnd(t *testing.T) {
	const healed = "at: 2d, isolate: a; at: 4d, heal: a"
	checkChanges(t, []change{
		{"at: 2d, crash: [a]", gesture(Turn, "crash"), "at: 2d, crash: [a]"},
		{timed, gesture(Turn, "isolate"), "at: 2d, isolate: a, for: 48h"},
		{"at: 2d, slow: [a, b], by: 10ms", gesture(Turn, "cut"), "at: 2d, cut: [a, b]"},
		{"at: 2d, cut: {from: a, to: b}", gesture(Turn, "cut", "b", "c", "d"), "at: 2d, cut: {from: b, to: [c, d]}"},
		{restarted, gesture(Turn, "crash", "b"), "at: 2d, crash: b; at: 4d, restart: b"},
		{restarted, gesture(Turn, "isolate"), healed},
		{healed, gesture(Turn, "crash"), restarted},
		{restarted, gesture(Turn, "partition"), "at: 2d, partition: [[b, c, d], [a]]; at: 4d, heal: everything"},
		{restarted, Gesture{Do: Turn, Verb: "isolate", Alone: true}, "at: 2d, isolate: a; at: 4d, restart: a"},
		{endless + shared, gesture(Turn, "crash", "c"), "at: 2d, crash: c" + shared},
		{endless + shared, gesture(Turn, "isolate"), "at: 2d, isolate: a, for: 4d" + shared},
	})
}

func TestWhereTheStepOfAGestureEndsUp(t *testing.T) {
	for _, c := range []struct {
		before string
		g      Gesture
		after  string
		step   int
	}{
		{restarted, gesture(Add, "crash", "b"), "at: 2d, crash: a; at: 3d, crash: b; at: 4d, restart: a", 1},
		{consent + "; " + endless, Gesture{Do: Remove, Step: 1}, consent, 1},
		// To heal a would also end the cut, so the restart goes.
		{"at: 4d, restart: a; at: 2d, crash: a; at: 1d, cut: [a, b]", Gesture{Do: Turn, Step: 1, Verb: "isolate"},
			"at: 2d, isolate: a, for: 2d; at: 1d, cut: [a, b]", 0},
	} {
		if got := applied(t, scripted(c.before), c.g, scripted(c.after)).Step; got != c.step {
			t.Errorf("%s: got step %d, want %d", c.after, got, c.step)
		}
	}
}

func TestRefusedGestures(t *testing.T) {
	for _, c := range []struct {
		steps string
		g     Gesture
		want  string
	}{
		{timed, Gesture{Do: Move, Step: 1}, "has no step 2"},
		{timed, Gesture{Do: Move, Step: -1}, "has no step 0"},
		{timed, Gesture{Do: "spin"}, `unknown gesture "spin"`},
		{timed, Gesture{Do: End, At: 2 * day}, "must end after it starts"},
		{timed, Gesture{Do: Start, At: 4 * day}, "must end after it starts"},
		{timed + shared, Gesture{Do: End, At: 7 * day}, "would be cut short"},
		{consent, Gesture{Do: End, At: 3 * day}, "has no duration"},
		{restarted, Gesture{Do: TypeAt, Typed: "soon"}, "cannot parse"},
		{timed, gesture(Add, "heal", "a"), `cannot add "heal"`},
		{timed, gesture(Add, "crash", "nobody"), "cannot parse"},
		{timed, gesture(Add, "cut", "a"), "exactly two capitals"},
		{timed, gesture(Add, "partition", "a", "b", "c", "d"), "one capital on each side"},
		{timed, gesture(Turn, "veto"), `cannot change this step to "veto"`},
		{"at: 2d, cut: {from: a, to: b}", gesture(Turn, "cut", "a"), "exactly two capitals"},
	} {
		s := stepsOf(t, scripted(c.steps))
		if _, err := s.Apply(c.g); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s, %+v: got %v, want %q", c.steps, c.g, err, c.want)
		}
		if _, err := s.Dragged(c.g); err == nil {
			t.Errorf("%s, %+v: the step was dragged", c.steps, c.g)
		}
	}
	if _, err := stepsOf(t, scripted(timed)).Dragged(Gesture{Do: Move, At: 60*day + 1}); fmt.Sprint(err) != "that time is after the end of the run" {
		t.Errorf("beyond the horizon: got %v", err)
	}
}

func TestAnEditThatReachesAnotherStepIsAnError(t *testing.T) {
	s := stepsOf(t, scripted(restarted))
	for _, steps := range []string{endless, endless + "; at: 5d, restart: a"} {
		if err := must(s.changed(0)).read(scripted(steps), []bool{true, false}); !errors.Is(err, errOtherScript) {
			t.Errorf("%s: got %v, want %v", steps, err, errOtherScript)
		}
	}
}

func TestKeepTimesReplacesOnlyTheRangesThatHaveMoved(t *testing.T) {
	const first, last = "at: 0h..9h, propose: deal, by: a", "at: %s, consent: deal, by: b; when: {consented: b, to: deal}, after: %s, crash: c"
	s := stepsOf(t, scripted(first+"; "+consent+"; "+fmt.Sprintf(last, "3d..9d", "1h..9d")))
	at, _ := policy.DrawStep(7, &s.Scenario.Script[2], 2)
	_, after := policy.DrawStep(7, &s.Scenario.Script[3], 3)
	got := must(must(s.Apply(Gesture{Do: Remove, Step: 1})).KeepTimes(7)).Text
	if want := scripted(first + "; " + fmt.Sprintf(last, at.YAML(), after.YAML())); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
}
