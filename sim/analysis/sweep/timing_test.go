package sweep_test

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

// never stands for the time of an unfinished failover.
const never = math.MaxInt

func failoverOf(ms int) map[string]sim.Slowness {
	if ms == never {
		return map[string]sim.Slowness{model.Failover: {}}
	}
	return map[string]sim.Slowness{model.Failover: {Seconds: new(float64(ms) / 1000)}}
}

func TestSlowestCountsAndRanksEveryRun(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		least, spread := rapid.IntRange(0, 3000).Draw(t, "least"), rapid.SampledFrom([]int{0, 9, 300, 90_000}).Draw(t, "spread")
		one := rapid.IntRange(least, least+spread)
		if rapid.Bool().Draw(t, "some are unfinished") {
			one = rapid.OneOf(one, rapid.Just(never))
		}
		n := rapid.SampledFrom([]int{1, 2, 7, 99, 100, 230}).Draw(t, "runs")
		times := rapid.SliceOfN(one, n, n).Draw(t, "milliseconds")
		w, err := newSweep(t, n+1, 1, false, "seed")
		if err != nil {
			t.Fatalf("%v", err)
		}
		results := []*sweep.Result{w.Unfinished(n + 1)}
		for i, ms := range times {
			results = append(results, &sweep.Result{Run: i + 1, Technical: sweep.Recorded, Slowest: failoverOf(ms)})
		}
		sum := w.NewSum(sweep.Shard{})
		for _, r := range rapid.Permutation(results).Draw(t, "order") {
			sum.Add(r)
		}
		got := sum.Summary().Slowest[model.Failover]

		count := func(from, to int) int {
			return len(slices.DeleteFunc(slices.Clone(times), func(ms int) bool { return ms < from || ms > to }))
		}
		milliseconds := func(seconds *float64) int {
			if seconds == nil {
				return never
			}
			return int(math.Round(*seconds * 1000))
		}
		for percent, seconds := range map[int]*float64{50: got.Median, 99: got.P99, 100: got.Worst} {
			ms := milliseconds(seconds)
			isPercentile := 100*count(0, ms) >= percent*n && 100*count(0, ms-1) < percent*n
			if percent == 99 && n < 100 {
				isPercentile = seconds == nil
			}
			if !isPercentile {
				t.Fatalf("percentile %d is %d ms", percent, ms)
			}
		}
		worst := slices.Index(times, slices.Max(times)) + 1
		if got.Runs != n || got.Unfinished != count(never, never) || got.WorstRun != worst || got.WorstSeed != w.Variant(worst).Seed {
			t.Fatalf("got %+v, want %d runs, of which run %d is the worst", got, n, worst)
		}
		counted := got.Unfinished
		for _, bar := range got.Histogram {
			counted += bar.Runs
			if want := count(milliseconds(&bar.From), milliseconds(&bar.To)-1); bar.Runs != want {
				t.Fatalf("the bar %+v should have %d runs", bar, want)
			}
		}
		if counted != n || len(got.Histogram) > 10 {
			t.Fatalf("%d bars count %d of %d runs", len(got.Histogram), counted, n)
		}
		report := reportOf(t, sum.Summary())
		for part, want := range map[string]bool{
			"timeout of 1 s": true, "not a forecast": true, fmt.Sprintf("--seed %d)", got.WorstSeed): true,
			"99th percentile": n-got.Unfinished >= 100, "could not be timed": got.Unfinished > 0,
		} {
			if strings.Contains(report, part) != want {
				t.Fatalf("the report has %q: want %v\n%s", part, want, report)
			}
		}
	})
}

func TestDamagedTimesAreRefused(t *testing.T) {
	w, err := newSweep(t, 2, 1, true, "seed")
	if err != nil {
		t.Fatal(err)
	}
	whole, _ := playShard(t, w, "all.jsonl", sweep.Shard{})
	for slowest, isValid := range map[string]bool{
		`{"failover":{"raft_seconds":1.5}}`: true, `{"commit":{"raft_seconds":null}}`: true,
		`{"failover":{"raft_seconds":-1}}`: false, `{"failover":{"raft_seconds":1e300}}`: false,
	} {
		changed := bytes.Replace(whole, []byte(`{"run":2,`), []byte(`{"run":2,"slowest":`+slowest+`,`), 1)
		if _, _, err := merge("merged.jsonl", file{"all.jsonl", changed}); (err == nil) != isValid {
			t.Errorf("%s gives the error %v", slowest, err)
		}
	}
}
