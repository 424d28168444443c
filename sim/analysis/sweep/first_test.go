package sweep_test

import (
	"bytes"
	"encoding/json"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/sweep"
)

// mergeStored merges files, and returns the summary as JSON and the results as one .jsonl file.
func mergeStored(files ...file) (summary any, merged []byte, err error) {
	var readers []*sweep.Reader
	for _, f := range files {
		r, err := sweep.NewReader(f.name, bytes.NewReader(f.text))
		if err != nil {
			return nil, nil, err
		}
		readers = append(readers, r)
	}
	var out bytes.Buffer
	sum := readers[0].Sweep.NewSum(sweep.Shard{})
	write, err := readers[0].Sweep.NewWriter("merged.jsonl", sweep.Shard{}, &out)
	if err == nil {
		err = sweep.Merge(readers, func(r *sweep.Result) error { sum.Add(r); return write(r) })
	}
	if err != nil {
		return nil, nil, err
	}
	text, _ := json.Marshal(sum.Summary())
	err = json.Unmarshal(text, &summary)
	return summary, out.Bytes(), err
}

// statistics are the keys of a summary that the first release computed by other methods.
var statistics = []string{"permutations", "depends_on", "technical_depends_on", "resolution",
	"least", "p10", "p25", "median", "p75", "p90", "most", "histogram"}

// includes reports whether a JSON value has all that another one has, apart from the statistics.
func includes(all, part any) bool {
	switch part := part.(type) {
	case map[string]any:
		all, _ := all.(map[string]any)
		for key, v := range part {
			if !slices.Contains(statistics, key) && !includes(all[key], v) {
				return false
			}
		}
		return true
	case []any:
		all, _ := all.([]any)
		for i, v := range part {
			if len(all) != len(part) || !includes(all[i], v) {
				return false
			}
		}
		return len(all) == len(part)
	}
	return all == part
}

// The first release wrote these files and their summaries. No flag rewrites them.
func TestResultsOfFormat1GiveTheCountsOfTheirRelease(t *testing.T) {
	stored := func(name string) file {
		text, err := os.ReadFile("testdata/format1/" + name)
		if err != nil {
			t.Fatal(err)
		}
		return file{name, text}
	}
	for summary, files := range map[string][]file{"rules.json": {stored("rules.csv")}, "faults.json": {stored("faults-2.jsonl"), stored("faults-1.jsonl")}} {
		var want any
		if err := json.Unmarshal(stored(summary).text, &want); err != nil {
			t.Fatal(err)
		}
		got, merged, err := mergeStored(files...)
		if err != nil || !includes(got, want) {
			t.Fatalf("%s: %v\n got %v\nwant %v", summary, err, got, want)
		}
		if again, _, err := mergeStored(file{"merged.jsonl", merged}); err != nil || !reflect.DeepEqual(again, got) {
			t.Errorf("%s: the merged file gives another summary: %v", summary, err)
		}
		files[0].text[len(files[0].text)-5] ^= 1 // in the last checksum
		if _, _, err := mergeStored(files...); err == nil || !strings.Contains(err.Error(), "or damaged") {
			t.Errorf("%s: a changed line gives the error %v", summary, err)
		}
	}
}
