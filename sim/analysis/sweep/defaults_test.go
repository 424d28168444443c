package sweep_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

var randomSouth = strings.Replace(slowSouth, "60h", "1d..6d", 1)

func TestRandomTimesVaryTheSeed(t *testing.T) {
	s := summaryOf(t, randomSouth, nil, "window=2d,4d")
	for _, c := range s.Inputs[0].Classes {
		if x := c.Adopted["truce"]; x.Runs == 0 || x.Runs == x.Of {
			t.Errorf("with %s, %d of %d runs adopt the plan", c.Label, x.Runs, x.Of)
		}
	}
	if s = summaryOf(t, randomSouth, nil, "south.replies_in=1d,5d"); slices.Contains(s.Vary, "seed") {
		t.Error("the seed varies, although no random time is left")
	}
}

func TestBothEndsOfARangeArePlayed(t *testing.T) {
	wantParts(t, textOf(t, summaryOf(t, slowSouth, nil, "window=12h..60h").Answer()), " 12h to ", "2d12h ADOPTED")
	w := sweepWith(t, sweep.Config{Text: slowSouth, Runs: 2, Direct: true, Vary: []string{"window=90s..200s", "south.replies_in=1h..9d"}})
	wantParts(t, string(w.Unfinished(1).Inputs)+string(w.Unfinished(2).Inputs), `"1m30s"`, `"3m20s"`, `"1h"`, `"9d"`)
}

// lastFault returns when the last random fault of any run starts.
func lastFault(w *sweep.Sweep) (last terms.Duration) {
	for run := 1; run <= w.Runs; run++ {
		for _, x := range w.Variant(run).Script {
			if x.Fault != nil && x.Pos == (model.Position{}) {
				last = max(last, x.At.Min)
			}
		}
	}
	return last
}

var lateSouth = strings.NewReplacer("60h", "45d", "4d", "60d").Replace(slowSouth)

func TestRandomFaultsStartUntilTheRunEnds(t *testing.T) {
	for _, c := range []struct {
		file, vary string
		end        terms.Duration
	}{
		{lateSouth, "seed", 45 * terms.Day},
		{slowSouth, "seed", 30 * terms.Day},
		{lateSouth, "south.replies_in=1d,55d", 55 * terms.Day},
		{slowSouth + "horizon: 10d\n", "window=4d,24d", 30 * terms.Day},
		{slowSouth + "  - {at: day 11, crash: north, for: 40d}\n", "seed", 50 * terms.Day},
	} {
		w := sweepWith(t, sweep.Config{Text: c.file, Runs: 10, Vary: []string{c.vary, "crashes=3/d for 1h"}})
		if last := lastFault(w); last > c.end || last < c.end-terms.Day {
			t.Errorf("with %s, the last fault starts at %s, want shortly before %s:\n%s", c.vary, last, c.end, c.file)
		}
	}
}

func TestEarlierPartsKeepTheirDrawsAndMergeOnlyWithEachOther(t *testing.T) {
	text := strings.Replace(lateSouth, "45d", "44d..45d", 1)
	c := sweep.Config{Text: text, Runs: 6, Seed: 1, Vary: []string{"window=50d..55d", "crashes=1/d"}}
	s, err := scenarios.ParseFrom(model.StoredUpTo20, "talks.yaml", []byte(text))
	check(t, err)
	earlier, err := sweep.New(c, s)
	check(t, err)
	if slices.Contains(earlier.Vary, "seed") || lastFault(earlier) > 30*terms.Day {
		t.Errorf("it varies %q, with faults until %s", earlier.Vary, lastFault(earlier))
	}
	part := func(w *sweep.Sweep, index int) file {
		var b bytes.Buffer
		shard := sweep.Shard{Index: index, Of: 2}
		write, err := w.NewWriter("part.jsonl", shard, &b)
		check(t, err)
		check(t, w.PlayAll(t.Context(), shard, 1, w.OnStateMachine, write))
		return file{fmt.Sprint(index, ".jsonl"), b.Bytes()}
	}
	_, sum, err := merge("all.jsonl", part(earlier, 1), part(earlier, 2))
	check(t, err)
	wantParts(t, textOf(t, sum.Summary().Answer()), "not drawn")
	_, _, err = merge("all.jsonl", part(earlier, 1), part(sweepWith(t, c), 2))
	wantParts(t, fmt.Sprint(err), "the version of parley")
}

func TestTimesKeepTheSecondsOfTheFile(t *testing.T) {
	file := strings.Replace(slowSouth, "60h", "95s", 1)
	s := summaryOf(t, file, nil, "window=1d,2d")
	wantParts(t, textOf(t, s.Report()), "took 1m35s")
	s = summaryOf(t, strings.Replace(file, "north: ,", "north: {policy: {replies_in: 1s..2s}},", 1), nil)
	wantParts(t, textOf(t, s.Answer()), "to agreement: 1m35s")
}

func TestTheFailedExpectationIsNamed(t *testing.T) {
	file := strings.Replace(slowSouth, "expect: [{plan: truce, is: adopted}]", "expect:\n  - {recorded: propose}\n  - {plan: truce, is: adopted}", 1)
	s := summaryOf(t, file, nil, "window=1d,5d")
	if len(s.FailedExpectations) != 1 {
		t.Errorf("got %+v", s.FailedExpectations)
	}
	wantParts(t, textOf(t, s.Answer()), "Line 6 failed in 1 case: ")
}

func TestARunWithAnUnscriptedVoteCounts(t *testing.T) {
	w := sweepWith(t, sweep.Config{Runs: 2, Text: `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 3d, silence: consent}
script: [{at: day 1, propose: truce, by: [a, b]}, {at: day 2, crash: c}]
`})
	r, err := sim.Play(t.Context(), w.Variant(1), sim.Options{})
	check(t, err)
	sum := w.NewSum(sweep.Shard{})
	sum.Add(w.ResultOf(1, r))
	if p := sum.Summary().Plans[0]; p.Known != 1 || p.MaybeFault != 0 {
		t.Errorf("got %+v", p)
	}

	stored := w.ResultOf(2, r) // as 0.22.0 wrote it
	check(t, json.Unmarshal([]byte(`{"outcome":"unknown","maybe_fault":true,"unscripted":["c"]}`), stored.Plans["truce"]))
	sum.Add(stored)
	if p := sum.Summary().Plans[0]; p.Unknown != 1 || p.MaybeFault != 1 || strings.Join(p.Unscripted, " ") != "c" {
		t.Errorf("with a stored run, got %+v", p)
	}
}
