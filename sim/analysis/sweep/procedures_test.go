package sweep_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

// slow has two plans with one procedure. Under "both", they pass only if the window lets South
// answer, which takes 12 days.
const slow = `
scenario: slow
horizon: 10d
capitals:
  north:
  south: {policy: {replies_in: 12d}}
procedures:
  both: {stages: [{rule: unanimous, window: 5d}]}
  one: {stages: [{rule: {yes: 1}, window: 5d}]}
plans:
  first: {procedure: both}
  second: {procedure: both}
script:
  - {at: 0h, propose: first, by: north}
  - {at: 0h, propose: second, by: north}
`

func sweepOf(t *testing.T, text string, vary ...string) (*sweep.Sweep, error) {
	t.Helper()
	s, err := scenarios.Parse("slow.yaml", edit.WithEarlierFormat([]byte(text)))
	if err != nil {
		t.Fatal(err)
	}
	return sweep.New(sweep.Config{Text: string(edit.WithEarlierFormat([]byte(text))), Vary: vary, Seed: 1, Runs: 60, Direct: true}, s)
}

func TestProcedureAndWindow(t *testing.T) {
	w, err := sweepOf(t, slow, "first.window=10d..13d", "first.procedure=both,one") // the window is that of the procedure drawn
	if err != nil {
		t.Fatal(err)
	}
	sum := w.NewSum(sweep.Shard{})
	for run := 1; run <= w.Runs; run++ {
		s := w.Variant(run)
		r, err := sim.Play(t.Context(), s, sim.Options{On: sim.Direct})
		if err != nil {
			t.Fatal(err)
		}
		result := w.ResultOf(run, r)
		if p := result.Plans["first"]; p.WithoutFaults != "" || p.Outcome == terms.Open {
			t.Errorf("%s: first is %s, and %q in the sweep's own run; want the same outcome, before the horizon", result.Inputs, p.Outcome, p.WithoutFaults)
		}
		if p := result.Plans["second"]; p.Outcome != terms.Lapsed || *p.After != 5*terms.Day {
			t.Errorf("%s: second is %s after %s, want its own window of 5d", result.Inputs, p.Outcome, p.After)
		}
		sum.Add(result)
	}
	var got []string
	for _, p := range sum.Summary().Plans[0].Procedures {
		for _, x := range p.Windows {
			if x.Of == 0 || x.Runs != 0 && x.Runs != x.Of {
				t.Errorf("%s, %s: adopted in %d of %d runs, want none or all", p.Procedure, x.Window, x.Runs, x.Of)
			} else if x.Runs > 0 {
				got = append(got, p.Procedure+" "+x.Window)
			}
		}
	}
	if got, want := strings.Join(got, ", "), "both 12d, both 13d, one 10d, one 11d, one 12d, one 13d"; got != want {
		t.Errorf("adopted with %s, want %s", got, want)
	}
	if w.Base.Horizon != 10*terms.Day || w.Base.Charter.Procedures[0].Stages[0].Window != 5*terms.Day {
		t.Error("a run has changed the scenario of the file")
	}
}

func TestProcedureErrors(t *testing.T) {
	for spec, want := range map[string]string{
		"first.window=0h..5d":      "greater than 0",
		"first.window=5d,0h":       "greater than 0",
		"first.procedure=both,two": "both, one",
		"first.procedure":          "first.procedure=both,one",
	} {
		if _, err := sweepOf(t, slow, spec); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("--vary %s: got the error %v, want one with %q", spec, err, want)
		}
	}
}

func TestTermNamedWindowKeepsItsKey(t *testing.T) {
	w, err := sweepOf(t, slow+"terms: {window: {duration: any}}\n", "first.window=1d,2d")
	if err != nil {
		t.Fatal(err)
	}
	if s := w.Variant(1); len(s.Plans[0].Draft.Terms) != 1 || s.Plans[0].Draft.Procedure != "both" {
		t.Errorf("got the draft %+v, want the term set and the procedure unchanged", s.Plans[0].Draft)
	}
}
