package sweep_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/sim/analysis/sweep"
	"github.com/parley-sim/parley/sim/report/chart"
)

// reportOf returns the text of a summary, without wrapped lines.
func reportOf(t testingT, s *sweep.Summary) string {
	t.Helper()
	var text strings.Builder
	if err := chart.Text(&text, chart.Options{Width: 500}, s.Title(), s.Report()...); err != nil {
		t.Fatalf("%v", err)
	}
	return text.String()
}

func TestFirstFailedRunsAreNamedInAnyOrder(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		verdicts := rapid.SliceOfN(rapid.SampledFrom([]string{sweep.Held, sweep.NotHeld, sweep.Unjudged, ""}), 2, 40).Draw(t, "verdicts")
		w, err := newSweep(t, len(verdicts), rapid.Int64().Draw(t, "seed"), false, "force=none,un", "seed")
		if err != nil {
			t.Fatalf("%v", err)
		}
		var results []*sweep.Result
		var want []sweep.FailedRun
		for i, verdict := range verdicts {
			results = append(results, &sweep.Result{Run: i + 1, Technical: sweep.Recorded, Expected: verdict})
			if verdict == sweep.NotHeld {
				want = append(want, sweep.FailedRun{Run: i + 1, Seed: w.Variant(i + 1).Seed})
			}
		}
		sum := w.NewSum(sweep.Shard{})
		for _, r := range rapid.Permutation(results).Draw(t, "order") {
			sum.Add(r)
		}
		if s := sum.Summary(); s.Failed() != len(want) || !slices.Equal(s.FailedRuns, want[:min(5, len(want))]) {
			t.Fatalf("got %d failed runs, beginning with %v; want %v", s.Failed(), s.FailedRuns, want)
		}
	})
}

func TestResultsOfFormat1ClaimOnlyWhatTheyStored(t *testing.T) {
	var files []file
	for _, name := range []string{"faults-1.jsonl", "faults-2.jsonl"} {
		text, err := os.ReadFile("testdata/format1/" + name)
		if err != nil {
			t.Fatal(err)
		}
		files = append(files, file{name, text})
	}
	_, sum, err := merge("all.jsonl", files...)
	if err != nil {
		t.Fatal(err)
	}
	report := reportOf(t, sum.Summary())
	for part, want := range map[string]bool{"- run 3 (moscow.red_lines off)\n": true, "cannot be replayed": true, "--shard": false, "Raft time": false} {
		if strings.Contains(report, part) != want {
			t.Errorf("the report has %q: want %v\n%s", part, want, report)
		}
	}
}
