package sweep_test

import (
	"bytes"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

// luck is what chance gives a run.
type luck struct {
	seed   int64
	faults map[model.FaultKind][]model.Step
}

// luckByCase returns the luck of each case's runs, in their order.
func luckByCase(t testingT, w *sweep.Sweep) map[string][]luck {
	all := map[string][]luck{}
	for run := 1; run <= w.Runs; run++ {
		var inputs map[string]any
		if err := json.Unmarshal(w.Unfinished(run).Inputs, &inputs); err != nil {
			t.Fatalf("%v", err)
		}
		for _, chance := range []string{"seed", "crashes", "cuts", "partitions"} {
			delete(inputs, chance)
		}
		s := w.Variant(run)
		l := luck{s.Seed, map[model.FaultKind][]model.Step{}}
		for _, x := range s.Script[len(w.Base.Script):] {
			l.faults[x.Fault.Kind] = append(l.faults[x.Fault.Kind], x)
		}
		all[fmt.Sprint(inputs)] = append(all[fmt.Sprint(inputs)], l)
	}
	return all
}

// isPairedWith reports whether two runs have the same seed, and the same faults for as long as both last.
func (l luck) isPairedWith(other luck) bool {
	for _, kind := range []model.FaultKind{model.FaultCrash, model.FaultCut, model.FaultPartition} {
		short, long := l.faults[kind], other.faults[kind]
		if len(short) > len(long) {
			short, long = long, short
		}
		for i, x := range long {
			if i < len(short) && !reflect.DeepEqual(x, short[i]) || i >= len(short) && x.At.Min <= shortestRun {
				return false
			}
		}
	}
	return l.seed == other.seed
}

const shortestRun = 10 * 24 * 60 * 60 // the horizon of TestCasesAreBalancedAndPaired

func TestCasesAreBalancedAndPaired(t *testing.T) {
	values := map[string]int{"window=4d,24d": 2, "south.replies_in=1h,2d,3d": 3, "rule=majority,unanimous": 2, "south.otherwise=object": 1}
	specs := []string{"window=4d,24d", "south.replies_in=1h,2d,3d", "rule=majority,unanimous", "south.otherwise=object"}
	chances := []string{"seed", "crashes=0.3/d", "cuts=0.2/d for 1h", "partitions=0.1/d"}
	rapid.Check(t, func(r *rapid.T) {
		vary := rapid.SliceOfNDistinct(rapid.SampledFrom(specs), 0, 4, rapid.ID).Draw(r, "conditions")
		cases := 1
		for _, spec := range vary {
			cases *= values[spec]
		}
		vary = append(vary, rapid.SliceOfNDistinct(rapid.SampledFrom(chances), 1, 4, rapid.ID).Draw(r, "chance")...)
		runs := rapid.IntRange(max(2, cases), 3*cases+1).Draw(r, "runs")
		w := sweepWith(t, sweep.Config{Text: slowSouth + "horizon: 10d\n", Runs: runs, Seed: rapid.Int64().Draw(r, "seed"),
			Vary: rapid.Permutation(vary).Draw(r, "order")})

		all := luckByCase(r, w)
		if len(all) != cases {
			r.Fatalf("%d of %d cases are played", len(all), cases)
		}
		names := slices.Sorted(maps.Keys(all))
		for _, name := range names {
			own := all[name]
			if len(own) != runs/cases {
				r.Fatalf("%s has %d of %d runs, want %d", name, len(own), runs, runs/cases)
			}
			if slices.Contains(vary, "seed") && len(own) > 1 && own[0].seed == own[1].seed {
				r.Fatalf("%s has the seed %d twice", name, own[0].seed)
			}
			for _, otherName := range names {
				if !slices.EqualFunc(own, all[otherName], luck.isPairedWith) {
					r.Fatalf("%s and %s differ in their seeds or faults", name, otherName)
				}
			}
		}

		want, sum := playShard(r, w, "all.jsonl", sweep.Shard{})
		var parts []file
		for i, of := 1, rapid.IntRange(1, 5).Draw(r, "shards"); i <= of; i++ {
			text, _ := playShard(r, w, "part.jsonl", sweep.Shard{Index: i, Of: of})
			parts = append(parts, file{fmt.Sprint(i, ".jsonl"), text})
		}
		got, merged, err := merge("all.jsonl", parts...)
		if err != nil || !bytes.Equal(got, want) || asJSON(r, merged.Summary()) != asJSON(r, sum.Summary()) {
			r.Fatalf("the merged shards differ from the whole sweep (%v):\n%s\nwant\n%s", err, got, want)
		}
	})
}

func TestTheAnswerCountsTheRuns(t *testing.T) {
	wantParts(t, textOf(t, summaryOf(t, randomSouth, nil, "window=1d,2d,5d").Answer()), "Runs 399: 133 for each of the 3 cases, with the same seeds")
	wantParts(t, textOf(t, summaryOf(t, randomSouth, nil, "window=25h..5d").Answer()), "Runs 400, of cases drawn at random")
}

func TestPairedCasesHaveNoCommonInterval(t *testing.T) {
	for windows, want := range map[string]bool{"window=1d..40d": false, "window=25h..40d": true} {
		s := summaryOf(t, randomSouth, nil, windows)
		if got := textOf(t, s.Page()); strings.Contains(got, "Wilson interval") != want {
			t.Errorf("with %s, want intervals: %t, but got: %s", windows, want, got)
		}
	}
}

// Release 0.22.0 wrote these files. No flag rewrites them.
func TestResultsOfFormat4KeepTheirDraws(t *testing.T) {
	stored := func(name string) file {
		text, err := os.ReadFile("testdata/format4/" + name)
		check(t, err)
		return file{name, text}
	}
	var want any
	check(t, json.Unmarshal(stored("summary.json").text, &want))
	got, merged, err := mergeStored(stored("2.jsonl"), stored("1.jsonl"))
	if err != nil || !includes(got, want) {
		t.Fatalf("%v\n got %v\nwant %v", err, got, want)
	}
	_, sum, err := merge("again.jsonl", file{"merged.jsonl", merged})
	check(t, err)
	if answer := textOf(t, sum.Summary().Answer()); strings.Contains(answer, "--shard") || !strings.Contains(answer, "FAILED") {
		t.Errorf("a new sweep would give the failed run other inputs, but: %s", answer)
	}
}

func TestACSVFileHasSeconds(t *testing.T) {
	w := sweepWith(t, sweep.Config{Text: slowSouth, Runs: 2, Direct: true, Vary: []string{"window=36h,1mo", "rule=unanimous"}})
	text, _ := playShard(t, w, "all.csv", sweep.Shard{})
	rows, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
	check(t, err)
	for i, want := range []string{"truce.window_seconds truce.after_seconds", "129600 129600", "2592000 216000"} {
		if got := strings.Join(rows[i][10:], " "); got != want {
			t.Errorf("row %d ends with %q, want %q", i, got, want)
		}
	}
}
