package sim_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// An expectation is unknown exactly if it passes in 30 days, and fails with the horizon that Parley advises or a much later one.
func TestNoExpectationPassesBecauseTheRunEnds(t *testing.T) {
	advised, unknown := regexp.MustCompile(`"(horizon: \d+d)"`), 0
	for seed := range uint64(60) {
		r := rand.New(rand.NewPCG(seed, 0))
		pick := func(all ...string) string { return all[r.IntN(len(all))] }
		file := fmt.Sprintf(`format: %s
capitals: [north, south]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {title: Truce, %s steps: {pullback: {by: south, %s: %dd}}}}
script: [{at: 0s, propose: truce, by: north}, {at: 1h, consent: truce, by: south}%s]
expect: [{violated: truce, by: south, not: true}, {violated: truce, by: north, not: true}, {step: pullback, is: late, not: true},
  {plan: truce, outcome: adopted}, {violated: truce, not: true, at: 2d}, {plan: truce, is: collapsed, not: true}]
`, pick("1", "2"), pick("", "lasts: 50d,", "starts: 35d,", "collapses_after: 1,"), pick("within", "after: 20d, within", "every"), 10+r.IntN(60),
			pick("", "", ", {at: 3d, do: pullback, by: south}"))
		findings := func(horizon string) []sim.Finding {
			return play(t, parseText(t, file+horizon), sim.Options{On: sim.Direct}).Findings
		}
		fixed, long := findings("horizon: 30d"), findings("horizon: 300d")
		for i, f := range findings("") {
			isAccident := fixed[i].Held && !long[i].Held
			if fixed[i].Unjudged || f.Unjudged != isAccident || f.Held != (fixed[i].Held && !isAccident) {
				t.Fatalf("seed %d: got %+v in\n%s", seed, f, file)
			}
			if !f.Unjudged {
				continue
			}
			unknown++
			if longer := findings(advised.FindStringSubmatch(f.Found)[1])[i]; longer.Held || longer.Unjudged {
				t.Errorf("seed %d: the advice %q gives %+v", seed, f.Found, longer)
			}
		}
	}
	if unknown == 0 {
		t.Error("no expectation was unknown")
	}
}

func TestWhichEndOfARunLeavesAnExpectationUnknown(t *testing.T) {
	const file = `format: 2
capitals: [north, south]
plans: {truce: {steps: {pullback: {by: south, within: 45d}}}, aid: {lasts: 40d}}
script: [{propose: truce, by: everyone}, {propose: aid, by: everyone}]
`
	const kept = "expect: [{violated: truce, by: south, not: true}]"
	for _, c := range []struct {
		rest   string
		origin model.Origin
		want   sim.Status
	}{
		{kept, model.OwnFile, sim.StatusUnknown},
		{kept + "\nhorizon: auto", model.OwnFile, sim.StatusUnknown},
		{strings.Replace(kept, "by: south", "node: everyone", 1), model.OwnFile, sim.StatusUnknown},
		{kept + "\nhorizon: 30d", model.OwnFile, sim.StatusHeld},
		{kept, model.StoredUpTo20, sim.StatusHeld},
		{"expect: [{plan: aid, is: in-force}]", model.OwnFile, sim.StatusHeld},
	} {
		s, err := scenarios.ParseFrom(c.origin, "-", []byte(file+c.rest))
		if err != nil {
			t.Fatal(err)
		}
		if got := play(t, s, sim.Options{}).Status(); got != c.want {
			t.Errorf("%+v: got the status %d", c, got)
		}
	}
}
