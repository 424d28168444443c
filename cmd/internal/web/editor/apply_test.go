package editor_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// scriptedConsent has a vote that a copy of the plan would lack.
const scriptedConsent = `format: 2
capitals: {north: {}, south: {policy: {red_lines: [{buffer: wide}]}}, isle: {}}
terms: {buffer: {choice: [wide, narrow]}}
procedure: {rule: unanimous, window: 5d}
plans:
  truce: {terms: {buffer: wide}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, consent: truce, by: north}
`

// drawTruce mixes limits, scripted votes, amendments, a second plan, and faults with their repairs.
func drawTruce(r *rand.Rand) string {
	policy := func() string {
		return pick(r, "{}", "{policy: consent}", "{policy: {red_lines: [{zone: wide}]}}", "{policy: {replies_in: 1h..2d, needs: [{guards: true}]}}")
	}
	text := fmt.Sprintf("format: 2\ncapitals: {north: {}, south: %s, isle: %s}\n", policy(), policy()) +
		"terms: {zone: {choice: [thin, middle, wide]}, guards: {flag: true}}\n" +
		"procedure: {rule: " + pick(r, "unanimous", "unanimous", "majority, veto: [south]") + ", window: 5d}\n" +
		"plans:\n  truce: {terms: {zone: " + pick(r, "wide", "thin") + ", guards: false}" + pick(r, "", "", ", lasts: 9d", ", requires: aid") + "}\n" +
		"  aid: {" + pick(r, "", "based_on: truce, requires: []") + "}\n" +
		"script:\n  - {at: day 1, propose: truce, by: " + pick(r, "north", "isle") + "}\n"
	for _, step := range []string{
		"{at: day 1, propose: aid, by: [north, isle]}",
		"{at: day 2, consent: truce, by: [north, isle]}",
		"{at: day 2 12:00, " + pick(r, "consent", "object", "veto") + ": truce, by: south}",
		"{at: day 3, amend: truce, set: {" + pick(r, "zone: wide", "guards: true") + "}, by: north}",
		"{at: day 4..day 5, consent: truce, by: " + pick(r, "isle", "everyone") + "}",
		pick(r, "{at: day 1 06:00, crash: south}\n  - {at: day 8, restart: south}", "{at: day 2, isolate: isle}\n  - {at: day 9, heal: everything}"),
	} {
		if r.IntN(2) == 0 {
			text += "  - " + step + "\n"
		}
	}
	return text
}

// endOf plays a file on nodes without the engine, and returns how a plan ends.
func endOf(t *testing.T, text, plan string) terms.PlanView {
	t.Helper()
	run, err := editor.LocalPlayer()(t.Context(), parsed(t, []byte(text)), []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	if i := slices.IndexFunc(run.Report.Plans, func(v terms.PlanView) bool { return v.ID == plan }); i >= 0 {
		return run.Report.Plans[i]
	}
	return terms.PlanView{}
}

// isAsAdvised reports whether a plan now ends as the heading of some advice says.
func isAsAdvised(heading string, before, now terms.PlanView) bool {
	says := func(words string) bool { return strings.Contains(heading, words) }
	a := now.Agreement
	switch {
	case a == nil:
		return says("failed") && now.Outcome != terms.Adopted && (now.Outcome != terms.Open || now.Version == 0)
	case says("been adopted"):
		return now.Outcome == terms.Adopted
	case a.Since == 0:
		return says("stayed out of force")
	case says("entered into force"):
		return true
	case says("lasted longer"), says("not have collapsed"):
		return a.Status != terms.Collapsed && (a.Until == 0 || a.Until > before.Agreement.Until)
	}
	return says("collapsed") && a.Status == terms.Collapsed
}

// applyAll applies each piece of advice about a plan, as the page does. It returns their heading and their number.
func applyAll(t *testing.T, text, plan string) (heading string, applied int) {
	t.Helper()
	e := newEngine()
	advice, err := try(t, e, "why", object{"text": text, "plan": plan})
	if err != nil {
		t.Fatalf("%v:\n%s", err, text)
	}
	heading, before := advice["title"].(string), endOf(t, text, plan)
	for _, way := range objects(advice["ways"]) {
		if way["text"] == "" { // it has no button
			continue
		}
		said := fmt.Sprint(heading, way["sentence"])
		answer, err := try(t, e, "edit", object{"text": text, "change": object{"plan": plan, "file": way["text"]}})
		if err != nil {
			t.Fatalf("%s: %v:\n%s", said, err, text)
		}
		after := answer["text"].(string)
		if after != way["text"] || answer["plan"] != nil {
			t.Errorf("%s: Apply opens the plan %v in\n%s\nbut this was tested:\n%s", said, answer["plan"], after, way["text"])
		}
		if board := ask(t, e, "board", object{"text": after, "plan": plan}); board["plan"] != plan {
			t.Errorf("%s: the page cannot show the plan (%v) in\n%s", said, board["problems"], after)
		}
		if now := endOf(t, after, plan); !isAsAdvised(heading, before, now) {
			t.Errorf("%s: the plan is %s, with the agreement %+v, in\n%s", said, now.Outcome, now.Agreement, after)
		}
		applied++
	}
	return heading, applied
}

func TestApplyGivesTheOutcomeThatItsAdviceNames(t *testing.T) {
	for _, text := range list(scriptedConsent, testdata(t, "apply-advice.yaml")) {
		if _, applied := applyAll(t, text, "truce"); applied == 0 {
			t.Errorf("there is no advice for\n%s", text)
		}
	}
	applied := map[string]int{}
	for seed := range max(16, depth.Cases(uint64(40))) {
		r := rand.New(rand.NewPCG(seed, 3))
		text, plan := drawTruce(r), "truce"
		if seed%4 == 3 {
			text, plan = randomTalks(r), pick(r, "one", "two")
		}
		heading, n := applyAll(t, text, plan)
		if applied[heading] += n; t.Failed() {
			t.Fatalf("seed %d", seed)
		}
	}
	if t.Log(applied); len(applied) < 2 || applied["The plan would have been adopted if …"] < 8 {
		t.Errorf("too little advice was applied: %v", applied)
	}
}

// Without North's consent, its refused veto would decide how the plan fails, and Parley refuses such a file.
func TestApplyIsNotOfferedForAFileThatWouldNotRun(t *testing.T) {
	const text = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: 5d}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 1 06:00, object: truce, by: south}
  - {at: day 1 12:00, veto: truce, by: north}
  - {at: day 2, consent: truce, by: north}
expect: [{plan: truce, outcome: adopted}]
`
	advice := ask(t, newEngine(), "why", object{"text": text, "plan": "truce"})
	if _, applied := applyAll(t, text, "truce"); applied == 0 || applied == len(objects(advice["ways"])) {
		t.Errorf("%d changes can be applied, want some but not all of %v", applied, advice)
	}
}
