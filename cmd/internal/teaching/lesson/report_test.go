package lesson

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// TestAdvice checks that Text asks the student to correct the predictions if only these are wrong.
func TestAdvice(t *testing.T) {
	const advice = "Fix the predictions marked ✗"
	for _, held := range []bool{true, false} {
		g := &Grade{Lesson: &exercises.Lesson{Number: 1}, Results: []Result{{ID: "stored", Kind: Question}, {Kind: Check, Text: "It is adopted", Held: held}}}
		if written := Text(g, text.Options{Width: 120}); strings.Contains(written, advice) != held {
			t.Errorf("with held = %t for the check: want %q in the text only if held is true; got\n%s", held, advice, written)
		}
	}
}

// TestCorrectedPrediction checks that a right first answer gets all points, and that a right answer
// after a wrong first answer gets half of them.
func TestCorrectedPrediction(t *testing.T) {
	l := &exercises.Lesson{Questions: []exercises.Question{{ID: "stored", Answer: "5", Points: 6}}}
	right, wrong := map[string]string{"stored": "5"}, map[string]string{"stored": "3"}
	for _, c := range []struct {
		answers, first map[string]string
		points         int
	}{{right, nil, 6}, {right, right, 6}, {right, wrong, 3}, {wrong, nil, 0}, {wrong, right, 0}} {
		if r := GradePredictions(l, c.answers, c.first)[0]; r.Points != c.points {
			t.Errorf("the answer %v after the first answer %v gets %d points, want %d", c.answers, c.first, r.Points, c.points)
		}
	}
}

// TestPlanWithoutReasons checks the feedback on an open plan if the report does not say why the
// plan is open. The feedback must say that nobody has proposed the plan, or that the vote has not
// ended.
func TestPlanWithoutReasons(t *testing.T) {
	s := &submission{lesson: &exercises.Lesson{Feedback: map[string]string{"open": "{because}"}}}
	for version, want := range []string{"The plan was never proposed.", "The vote has not ended yet."} {
		r := &run{Report: &sim.Report{Scenario: &model.Scenario{}, Plans: []terms.PlanView{{ID: "tower", Version: version, Outcome: terms.Open}}}}
		if got := s.wrongOutcome("open", r, "tower").text; got != want {
			t.Errorf("an open plan with version %d: feedback = %q, want %q", version, got, want)
		}
	}
}

// TestBecauseOfSilence checks that feedback does not say of a silent capital that it consented.
func TestBecauseOfSilence(t *testing.T) {
	scenario, err := scenarios.Parse("quiet.yaml", []byte(`scenario: quiet
capitals: {north: {name: North}, south: {name: South}}
terms: {truce: {flag: true}}
procedures: {p: {stages: [{rule: consensus, silence: consent, window: 3d}]}}
plans: {deal: {terms: {truce: true}}}
script: [{at: 0h, propose: deal, by: north}]
`))
	if err != nil {
		t.Fatal(err)
	}
	program, err := sim.Compile(scenario)
	if err != nil {
		t.Fatal(err)
	}
	s := &submission{mine: scenario, lesson: &exercises.Lesson{Feedback: map[string]string{"passed": "{because}"}}}
	got := s.wrongOutcome("passed", &run{Report: program.Play(1)}, "deal").text
	for _, want := range []string{"with the consent of North;", "Silence counted as consent: no vote from South has been recorded."} {
		if !strings.Contains(got, want) {
			t.Errorf("feedback = %q, want %q in it", got, want)
		}
	}
}
