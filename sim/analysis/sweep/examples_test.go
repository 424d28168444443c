package sweep

import (
	"context"
	"reflect"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

func sweepOf(t *testing.T, text string, runs int, vary ...string) *Sweep {
	t.Helper()
	s, err := scenarios.Parse("", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatal(err)
	}
	w, err := New(Config{Text: string(edit.WithEarlierFormat([]byte(text))), Runs: runs, Vary: vary, Seed: 1}, s)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// TestTheFileOfARunHasItsInputs varies all that can vary, and compares the records.
func TestTheFileOfARunHasItsInputs(t *testing.T) {
	w := sweepOf(t, `scenario: all
capitals:
  - a: {policy: consent}
  - b: &same {scores: {x: {one: 1, two: 9}}, policy: {replies_in: 1h..9h, red_lines: [{x: one}], concession: {boulware: 0.3}, unsure: {red_lines: [{n: "> 7"}], needs: [{n: ">= 2"}]}}}
  - c: *same
terms: {x: {choice: [one, two]}, n: {quantity: 0..9}}
procedures: {p: {stages: [{rule: unanimous, window: 3d, silence: consent}]}}
plans: {copy: {based_on: deal}, deal: {terms: {x: one, n: 5}}}
script: [{at: 0h..2d, propose: deal, by: a}, {when: {plan: deal, is: adopted}, after: 1h..2d, propose: copy, by: a}]
`, 12, "seed", "a.otherwise=consent,silence", "a.replies_in=1h..4d", "b.walk_away=0..9", "b.concession=0.2..5", "c.concession.initial=0..1",
		"b.red_lines.1=on,off", "c.red_lines=on,off", "needs=on,off", "c.bargains=true,false", "deal.x=one,two", "copy.n=0..9", "deal.window=1d..40d")
	for run := 1; run <= w.Runs; run++ {
		file, err := w.fileOf(run)
		if err != nil {
			t.Fatalf("run %d: %v", run, err)
		}
		var hashes [2][32]byte
		for i, s := range []*model.Scenario{file.Scenario, w.Variant(run)} {
			r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
			if err != nil {
				t.Fatal(err)
			}
			hashes[i] = r.RecordHash
		}
		if hashes[0] != hashes[1] || !reflect.DeepEqual(file.Scenario.Charter.Procedures, w.Variant(run).Charter.Procedures) {
			t.Errorf("run %d with %s: the file plays otherwise:\n%s", run, w.inputsText(run), file.Text)
		}
	}
}

func TestAnExampleHasOnlyTheFaultsThatItNeeds(t *testing.T) {
	w := sweepOf(t, `scenario: talks
horizon: 4d
capitals: [london, paris, kyiv, washington, moscow]
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 2d}]}}
plans: {truce: {title: Truce}}
script: [{at: 0h, propose: truce, by: london}, {at: 1d, consent: truce, by: kyiv}, {at: 1d12h, consent: truce, by: moscow}]
`, 12, "crashes=1/d for 1h..2d", "partitions=0.5/d")
	play := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		return sim.Play(ctx, s, sim.Options{})
	}
	played := func(s *model.Scenario) *sim.Report {
		r, err := play(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		return r
	}
	sum := w.NewSum(Shard{})
	for run := 1; run <= w.Runs; run++ {
		sum.Add(w.ResultOf(run, played(w.Variant(run))))
	}
	summary := sum.Summary()
	if got := summary.Plans[0].Depends; len(got) > 0 {
		t.Errorf("the number of faults is measured: %+v", got)
	}
	examples, err := sum.Examples(t.Context(), summary, play)
	if err != nil || len(examples) == 0 {
		t.Fatalf("%d examples: %v", len(examples), err)
	}
	for _, x := range examples {
		s, err := scenarios.Parse(x.Name, edit.WithEarlierFormat([]byte(x.Text)))
		if err != nil || len(s.Warnings) > 0 || !s.AnswersWait || !played(s).Held() {
			t.Fatalf("the example does not play to its outcome: %v\n%s", err, x.Text)
		}
		for i, step := range s.Script {
			if step.Fault == nil {
				continue
			}
			shorter, without := *s, *s
			shorter.Script, without.Script = slices.Clone(s.Script), slices.Delete(slices.Clone(s.Script), i, i+1)
			if shorter.Script[i].For = new(*step.For - terms.Minute); played(&shorter).Held() || played(&without).Held() {
				t.Errorf("the outcome does not need all of %q:\n%s", step.Text, x.Text)
			}
		}
	}
}

func TestAnExampleLacksTheScriptedFaultsThatItDoesNotNeed(t *testing.T) {
	w := sweepOf(t, `format: 2
capitals: [a, b, c]
procedure: {rule: majority, window: 5s}
script:
  - {at: 10s, propose: op, terms: {x: 1}, by: [a, b], repeat: 3, every: 1s}
  - {at: 0s..2s, crash: b, for: 20s}
  - {at: 30s..32s, crash: leader, for: 1s, repeat: 4, every: 5s}
  - {at: 60s, isolate: c}
  - {at: 70s, heal: everything}
`, 2, "seed")
	play := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		return sim.Play(ctx, s, sim.Options{})
	}
	sum := w.NewSum(Shard{})
	for run := 1; run <= w.Runs; run++ {
		r, err := play(t.Context(), w.Variant(run))
		if err != nil {
			t.Fatal(err)
		}
		sum.Add(w.ResultOf(run, r))
	}
	examples, err := sum.Examples(t.Context(), sum.Summary(), play)
	if err != nil || len(examples) != 1 {
		t.Fatalf("%d examples for the rounds of one plan: %v", len(examples), err)
	}
	s, err := scenarios.Parse("", []byte(examples[0].Text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := play(t.Context(), s)
	faults := slices.DeleteFunc(slices.Clone(s.Script), func(x model.Step) bool { return !x.IsFault() })
	if err != nil || !r.Held() || len(faults) != 1 {
		t.Errorf("want one fault, and the outcome: %v\n%s", err, examples[0].Text)
	}
}
