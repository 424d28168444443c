package power

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

// odd has unusual stages: for example, every coalition wins, or one capital has all votes.
const odd = `scenario: odd
start: 2025-03-02T15:00:00Z
horizon: 5d
capitals: {a: {weights: {votes: 3}}, b: {weights: {votes: 0}}, c: {}, d: {}, holder: {}}
terms:
  line: {choice: [here, there], reserved_to: [holder]}
  tolls: {flag: true, reserved_to: [a]}
procedures:
  open: {stages: [{name: vote, members: [a, b], rule: {all_but: 9}}]}
  alone: {stages: [{name: vote, members: [a, b, c], rule: {share: "> 50%", of: votes}}]}
  long:
    stages:
      - {name: first, members: [a, b, c], rule: {yes: 2}}
      - {name: second, members: [c, d], rule: {any: [{consent_of: c}, {unanimous: true}]}}
plans:
  nothing: {procedure: open}
  something: {procedure: alone}
  more: {procedure: long}
  most: {procedure: long, terms: {line: here}}
  priced: {procedure: long, terms: {tolls: true}}
`

// TestGolden analyses all scenarios of the library, and compares some reports with golden files.
func TestGolden(t *testing.T) {
	for _, id := range append(scenarios.Library(), "odd") {
		text := []byte(odd)
		if id != "odd" {
			_, b, err := scenarios.Open(id)
			if err != nil {
				t.Fatal(err)
			}
			text = b
		}
		s, err := scenarios.Parse(id+".yaml", text)
		if err != nil {
			t.Fatal(err)
		}
		r, err := Scenario(context.Background(), s, Choice{}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		report := reportText(t, r)
		if slices.Contains([]string{"security-council-vote", "eu-council-vote", "lancaster-house", "moscow-red-line", "odd"}, id) {
			golden.Check(t, "testdata/"+id+".txt", report)
		}
		if id == "odd" {
			b, err := json.MarshalIndent(r.JSON(), "", "  ")
			if err != nil {
				t.Fatal(err)
			}
			golden.Check(t, "testdata/"+id+".json", string(b)+"\n")
		}
	}
}

// TestEstimateReport checks the text and the JSON of a report with estimated figures. The figures
// of a small scenario are exact, so the test replaces them with an estimate.
func TestEstimateReport(t *testing.T) {
	s, err := scenarios.Parse("odd.yaml", []byte(odd))
	if err != nil {
		t.Fatal(err)
	}
	r, err := Scenario(context.Background(), s, Choice{Plan: "more"}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	g := weighted(t, 20, 9, 8, 7, 6, 5)
	g.players = []string{"a", "b", "c", "d", "holder"}
	est := &Result{Players: make([]Player, 5), Groups: g.groups}
	for i, id := range g.players {
		est.Players[i].ID = id
	}
	est.estimate(context.Background(), g, Options{Seed: 7, Samples: 5000})
	est.Blocking = g.blocking().smallestCoalitions(t.Context(), nil, func(float64) {})
	r.Stages, r.Procedures = r.Stages[:1], nil
	r.Stages[0].Result = est
	golden.Check(t, "testdata/estimate.txt", reportText(t, r))
	b, err := json.Marshal(r.JSON())
	if err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{`"exact":false`, `"shapley_shubik":null`, `"shapley_shubik_interval":[`, `"winning":null`, `"sample_seed":7`} {
		if !strings.Contains(string(b), want) {
			t.Errorf("the JSON has no %s: %s", want, b)
		}
	}
}

// TestManyCapitals checks the reports on rules of 40 capitals by which one coalition wins, or all.
func TestManyCapitals(t *testing.T) {
	capitals := ""
	for i := range 40 {
		capitals += fmt.Sprintf("  c%d: {weights: {votes: %d, people: %d}}\n", i, i+1, 50-i)
	}
	for rule, wants := range map[string][]string{
		"{share: 100%, of: votes}": {"- Who can block alone: all 40 capitals", "Winning coalitions: 1 of 1,099,511,627,776"},
		"{any: [{all_but: 40}, {share: '> 50%', of: votes}, {share: '> 50%', of: people}]}": {"- The rule is met even if everybody objects, so nobody has any power."},
	} {
		s, err := scenarios.Parse("-", []byte("scenario: x\ncapitals:\n"+capitals+"procedures: {p: {stages: [{rule: "+rule+"}]}}\n"))
		if err != nil {
			t.Fatal(err)
		}
		r, err := Scenario(context.Background(), s, Choice{}, Options{})
		if err != nil {
			t.Fatal(err)
		}
		if r.Stages[0].Result != r.Procedures[0].Result {
			t.Error("the only stage and the procedure were analysed separately, although they are the same game")
		}
		for _, want := range wants {
			if text := reportText(t, r); !strings.Contains(text, want) {
				t.Errorf("rule %s: the text has no %q:\n%s", rule, want, text)
			}
		}
	}
}

func reportText(t *testing.T, r *Report) string {
	t.Helper()
	var b bytes.Buffer
	answers, figures := r.Sections()
	if err := chart.Text(&b, chart.Options{}, "", append(answers, figures...)...); err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(b.String()) {
		if ansi.StringWidth(line) > chart.DefaultWidth {
			t.Errorf("this line is wider than %d columns: %s", chart.DefaultWidth, line)
		}
	}
	return b.String()
}
