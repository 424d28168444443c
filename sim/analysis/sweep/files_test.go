package sweep_test

import (
	"bytes"
	"context"
	"encoding/csv"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

// playShard plays a shard with two workers. It returns the results file and the sum of the results.
func playShard(t testingT, w *sweep.Sweep, name string, s sweep.Shard) ([]byte, *sweep.Sum) {
	t.Helper()
	var b bytes.Buffer
	write, err := w.NewWriter(name, s, &b)
	if err != nil {
		t.Fatalf("%v", err)
	}
	sum := w.NewSum(s)
	err = w.PlayAll(context.Background(), s, 2, w.OnStateMachine, func(r *sweep.Result) error {
		sum.Add(r)
		return write(r)
	})
	if err != nil {
		t.Fatalf("%v", err)
	}
	return b.Bytes(), sum
}

// merge merges results files. It returns the new file and the sum of the results. If the name ends
// with .csv, the new file is a CSV file.
func merge(name string, files ...file) ([]byte, *sweep.Sum, error) {
	var readers []*sweep.Reader
	for _, f := range files {
		r, err := sweep.NewReader(f.name, bytes.NewReader(f.text))
		if err != nil {
			return nil, nil, err
		}
		readers = append(readers, r)
	}
	var b bytes.Buffer
	w := readers[0].Sweep
	write, err := w.NewWriter(name, sweep.Shard{}, &b)
	if err != nil {
		return nil, nil, err
	}
	sum := w.NewSum(sweep.Shard{})
	err = sweep.Merge(readers, func(r *sweep.Result) error {
		sum.Add(r)
		return write(r)
	})
	return b.Bytes(), sum, err
}

type file struct {
	name string
	text []byte
}

var directSpecs = someSpecs[:9] // the values of --vary that also work without Raft

func asJSON(t testingT, v any) string {
	t.Helper()
	b, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		t.Fatalf("%v", err)
	}
	return string(b)
}

// TestMergedShards checks that merged shards give the same file and the same summary as the whole
// sweep.
func TestMergedShards(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		runs, of := rapid.IntRange(2, 30).Draw(t, "runs"), rapid.IntRange(1, 9).Draw(t, "shards")
		name := rapid.SampledFrom([]string{"all.jsonl", "all.csv"}).Draw(t, "name")
		specs := append([]string{"seed"}, rapid.SliceOfNDistinct(rapid.SampledFrom(directSpecs[1:]), 0, 4, rapid.ID).Draw(t, "specs")...)
		w, err := newSweep(t, runs, rapid.Int64().Draw(t, "seed"), true, specs...)
		if err != nil {
			t.Fatalf("%v", err)
		}
		want, sum := playShard(t, w, name, sweep.Shard{})
		var parts []file
		for i := 1; i <= of; i++ {
			if s := (sweep.Shard{Index: i, Of: of}); s.Count(runs) > 0 {
				text, _ := playShard(t, w, "part.jsonl", s)
				parts = append(parts, file{fmt.Sprintf("part%d.jsonl", i), text})
			}
		}
		got, merged, err := merge(name, rapid.Permutation(parts).Draw(t, "order")...)
		if err != nil {
			t.Fatalf("%v", err)
		}
		if !bytes.Equal(got, want) {
			t.Fatalf("the merged file of %d shards differs from the file of all %d runs; got\n%s\nwant\n%s", of, runs, got, want)
		}
		if got, want := asJSON(t, merged.Summary()), asJSON(t, sum.Summary()); got != want {
			t.Fatalf("the summary of the merged shards differs from that of the whole sweep; got\n%s\nwant\n%s", got, want)
		}
	})
}

// TestShards checks that each run is in exactly one shard, and that ParseShard refuses wrong texts.
func TestShards(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		runs, of := rapid.IntRange(1, 500).Draw(t, "runs"), rapid.IntRange(1, 40).Draw(t, "of")
		seen := make([]int, runs+1)
		for i := 1; i <= of; i++ {
			s, n := sweep.Shard{Index: i, Of: of}, 0
			for run := s.First(); run <= runs; run += max(s.Of, 1) {
				seen[run]++
				n++
			}
			if n != s.Count(runs) {
				t.Fatalf("shard %d/%d of a sweep with %d runs has %d runs, but Count returns %d", i, of, runs, n, s.Count(runs))
			}
			if parsed, err := sweep.ParseShard(s.String()); of > 1 && (err != nil || parsed != s) {
				t.Fatalf("ParseShard(%q): got the shard %q and the error %v, want the same shard and no error", s, parsed, err)
			}
		}
		for run := 1; run <= runs; run++ {
			if seen[run] != 1 {
				t.Fatalf("run %d of %d is in %d of the %d shards, want it in exactly one", run, runs, seen[run], of)
			}
		}
	})
	for text, want := range map[string]string{"": "invalid shard", "3": "invalid shard", "1/x": "invalid shard", "0/4": "out of range", "5/4": "out of range",
		"-1/4": "out of range", "1/0": "invalid shard", "1/99999999": "at most 10,000,000 shards, not 99,999,999", "1/2/3": "invalid shard", strings.Repeat("1", 1000): "invalid shard"} {
		if _, err := sweep.ParseShard(text); err == nil || !strings.Contains(err.Error(), want) || len(err.Error()) > 300 {
			t.Errorf("ParseShard(%.20q): got the error %v, want %q in it, and at most 300 bytes", text, err, want)
		}
	}
}

// TestCSV checks the header and the number of lines of a CSV file, and that NewReader refuses it.
func TestCSV(t *testing.T) {
	w, err := newSweep(t, 20, 1, true, "seed", "length=14d,30d")
	if err != nil {
		t.Fatal(err)
	}
	text, _ := playShard(t, w, "all.csv", sweep.Shard{})
	rows, err := csv.NewReader(bytes.NewReader(text)).ReadAll()
	if err != nil || len(rows) != 21 || strings.Join(rows[0][:6], " ") != "run seed length technical expected peace.outcome" || rows[20][0] != "20" {
		t.Errorf("the CSV file: got %d rows and the error %v, want 20 runs below a header that begins with run,seed,length,technical,expected,peace.outcome:\n%s", len(rows), err, text)
	}
	if _, err := sweep.NewReader("all.csv", bytes.NewReader(text)); err == nil || !strings.Contains(err.Error(), "--out FILE.jsonl") {
		t.Errorf("NewReader of a CSV file: got the error %v, want \"--out FILE.jsonl\" in it", err)
	}
}

// TestDamagedResults checks the errors for damaged results files.
func TestDamagedResults(t *testing.T) {
	w, err := newSweep(t, 30, 1, true, "seed", "london.walk_away=3..12")
	if err != nil {
		t.Fatal(err)
	}
	text, _ := playShard(t, w, "results.jsonl", sweep.Shard{})
	lines := slices.Collect(bytes.Lines(text))
	replace := func(i int, old, new string) func([][]byte) [][]byte {
		return func(l [][]byte) [][]byte {
			if !bytes.Contains(l[i], []byte(old)) {
				t.Fatalf("line %d of the results file must have %q, which this test changes; got %s", i+1, old, l[i])
			}
			l[i] = bytes.Replace(l[i], []byte(old), []byte(new), 1)
			return l
		}
	}
	for name, c := range map[string]struct {
		edit func([][]byte) [][]byte
		want string
	}{
		"another header":             {func(l [][]byte) [][]byte { l[0] = []byte("{\"a\": 1}\n"); return l }, "not a sweep results file"},
		"an empty file":              {func([][]byte) [][]byte { return nil }, "not a sweep results file"},
		"format version 7":           {replace(0, `"parley_sweep":5`, `"parley_sweep":7`), "use a newer version"},
		"0 runs in the header":       {replace(0, `"runs":30`, `"runs":0`), "a sweep must have 2 to"},
		"another seed in the header": {replace(0, `"seed":1`, `"seed":2`), "run 1 is missing or damaged"},
		"a changed outcome":          {replace(4, `"outcome":"`, `"outcome":"x`), "run 4 is missing or damaged"},
		"a changed input":            {replace(4, `"seed":`, `"seed":1`), "run 4 is missing or damaged"},
		"a deleted line":             {func(l [][]byte) [][]byte { return slices.Delete(l, 4, 5) }, "run 4 is missing or damaged"},
		"a repeated line":            {func(l [][]byte) [][]byte { return slices.Insert(l, 4, l[4]) }, "run 5 is missing or damaged"},
		"half a line":                {func(l [][]byte) [][]byte { l[6] = append(l[6][:len(l[6])/2:len(l[6])/2], '\n'); return l }, "run 6 is missing or damaged"},
		"a line of zeros":            {func(l [][]byte) [][]byte { l[6] = append(make([]byte, 80), '\n'); return l }, "run 6 is missing or damaged"},
		"the last line cut off":      {func(l [][]byte) [][]byte { l[30] = l[30][:len(l[30])-5]; return l }, "run 30 is missing or damaged"},
		"the last lines deleted":     {func(l [][]byte) [][]byte { return l[:29] }, "the file ends before run 29"},
	} {
		_, _, err := merge("m.jsonl", file{"results.jsonl", bytes.Join(c.edit(slices.Clone(lines)), nil)})
		if err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got the error %v, want %q in it", name, err, c.want)
		}
	}
	if _, _, err := merge("m.jsonl", file{"results.jsonl", text}); err != nil {
		t.Errorf("the file without damage: got the error %v, want none", err)
	}
}

func TestMergeErrors(t *testing.T) {
	part := func(seed int64, index, of int, vary ...string) file {
		w, err := newSweep(t, 20, seed, true, append([]string{"seed"}, vary...)...)
		if err != nil {
			t.Fatal(err)
		}
		text, _ := playShard(t, w, "part.jsonl", sweep.Shard{Index: index, Of: of})
		return file{fmt.Sprintf("%d-of-%d.jsonl", index, of), text}
	}
	one, two, three := part(1, 1, 3), part(1, 2, 3), part(1, 3, 3)
	short := file{two.name, two.text[:bytes.LastIndexByte(two.text[:len(two.text)-1], '\n')+1]}
	for name, c := range map[string]struct {
		files []file
		want  string
	}{
		"a shard is missing":         {[]file{one, three}, "shard 2/3 is missing"},
		"a shard is there twice":     {[]file{one, two, one, three}, "overlap: both contain shard 1/3"},
		"another number of shards":   {[]file{one, part(1, 2, 4)}, "are not from the same sweep: they differ in the number of shards"},
		"another seed":               {[]file{one, part(2, 2, 3)}, "are not from the same sweep: they differ in --seed"},
		"another --vary":             {[]file{one, part(1, 2, 3, "length=14d,30d")}, "are not from the same sweep: they differ in --vary"},
		"a shard that was cut short": {[]file{one, short, three}, "2-of-3.jsonl: the file ends before run 20"},
	} {
		if _, _, err := merge("m.jsonl", c.files...); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got the error %v, want %q in it", name, err, c.want)
		}
	}
	if _, _, err := merge("m.jsonl", three, one, two); err != nil {
		t.Errorf("all shards, in the order 3, 1, 2: got the error %v, want none", err)
	}
}

// FuzzReader checks that no results file causes a panic.
func FuzzReader(f *testing.F) {
	w, err := newSweep(f, 20, 1, true, "seed", "london.walk_away=3..12")
	if err != nil {
		f.Fatal(err)
	}
	b, _ := playShard(f, w, "f.jsonl", sweep.Shard{})
	f.Add(b)
	f.Add(b[:len(b)-9])
	f.Add([]byte(`{"parley_sweep":2,"text":"a: [","vary":["x=1"],"runs":2}` + "\n"))
	f.Fuzz(func(t *testing.T, b []byte) {
		r, err := sweep.NewReader("f.jsonl", bytes.NewReader(b))
		if err != nil {
			return
		}
		sum := r.Sweep.NewSum(r.Shard)
		for {
			result, err := r.Next()
			if err != nil {
				return
			}
			sum.Add(result)
		}
	})
}

func TestRandomFaults(t *testing.T) {
	for _, spec := range []string{"crashes=0.5/d for 1h..2d", "cuts=1/d for 6h", "partitions=1/d", "crashes=30/d for 3d..9d"} {
		w, err := newSweep(t, 1000, 3, false, spec)
		if err != nil {
			t.Fatal(err)
		}
		faults, runs := 0, 300
		for run := 1; run <= runs; run++ {
			s := w.Variant(run)
			added := s.Script[len(w.Base.Script):]
			until := map[string]int64{}
			for _, x := range added {
				target, at := fmt.Sprint(x.Fault.Capitals, x.Fault.Links), int64(x.At.Min)
				overlaps := at < until[target] && x.Fault.Sides == nil
				if x.For == nil || *x.For <= 0 || at < 0 || x.At.Min > w.Base.Horizon || overlaps {
					t.Fatalf("%s, run %d: got the step %q %v, want a fault that begins during the run on a node or line that works (this one works from second %d on), and ends",
						spec, run, x.Text, *x.Fault, until[target])
				}
				if sides := x.Fault.Sides; sides != nil && (len(sides[0]) == 0 || len(sides[1]) == 0 || len(sides[0])+len(sides[1]) != len(s.Parties)) {
					t.Fatalf("%s, run %d: got the sides %v, want all capitals on two sides", spec, run, sides)
				}
				until[target] = at + int64(*x.For)
			}
			faults += len(added)
		}
		mean := float64(faults) / float64(runs)
		t.Logf("%s: %.2f faults per run", spec, mean)
		switch spec { // in 30 days, the first two rates give 15 and 30 faults
		case "crashes=0.5/d for 1h..2d":
			if mean < 13.5 || mean > 15.5 {
				t.Errorf("%s: got %.2f faults per run, want about 15", spec, mean)
			}
		case "cuts=1/d for 6h", "partitions=1/d":
			if mean < 28.5 || mean > 31.5 {
				t.Errorf("%s: got %.2f faults per run, want about 30", spec, mean)
			}
		default:
			if mean > 50 {
				t.Errorf("%s: got %.2f faults per run, want at most 50: each crash lasts 3 days or more, so each of the five nodes can crash at most 10 times in 30 days", spec, mean)
			}
		}
	}
}

func TestResumeNamesAnotherVersionAsTheCause(t *testing.T) {
	w, err := newSweep(t, 2, 1, true, "seed")
	if err != nil {
		t.Fatal(err)
	}
	file, sum := playShard(t, w, "r.jsonl", sweep.Shard{})
	w.Version = "later"
	_, err = w.Resume("r.jsonl", bytes.NewReader(file), sweep.Shard{}, sum.Add)
	if err == nil || !strings.Contains(err.Error(), "Resume with the version that created it") {
		t.Errorf("got %v, want the advice to take the earlier program", err)
	}
}

func TestResultsOf21KeepTheirRules(t *testing.T) {
	const text = `format: 2\ncapitals: [a, b]\nscript: [{propose: truce, by: a}]\n`
	shard := func(format, n int) file {
		header := fmt.Sprintf(`{"parley_sweep":%d,"scenario":"s","text":"%s","runs":2,"shard":"%d/2","keeps_words":true}`, format, text, n)
		return file{fmt.Sprint(n, ".jsonl"), []byte(header + "\n")}
	}
	for format, want := range map[int]terms.Edition{3: 6, 4: 8, 5: 8} {
		r, err := sweep.NewReader("1.jsonl", bytes.NewReader(shard(format, 1).text))
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Sweep.Base.Charter.Rules(); got != want {
			t.Errorf("format %d is read under rules version %d, want %d", format, got, want)
		}
	}
	if _, _, err := merge("all.jsonl", shard(3, 1), shard(4, 2)); err == nil || !strings.Contains(err.Error(), "the version of parley") {
		t.Errorf("merging both formats returns %v", err)
	}
}
