package page

import (
	"reflect"
	"testing"

	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// TestSettledPlansDoNotChange compares each move's changes with those of a replay that skips no plan.
func TestSettledPlansDoNotChange(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it rebuilds every plan after every move")
	}
	var files []string
	for _, l := range []grown.Long{{Plans: 15}, {Plans: 15, Replaces: true}, {Plans: 15, LosesQuorum: true}} {
		files = append(files, string(l.Scenario()))
	}
	for _, seed := range depth.Seeds(uint64(40)) {
		files = append(files, talksWithStakes(seed), overlappingAgreements(seed), grown.Overlapping(5*seed))
	}
	skipped := 0
	for _, file := range files {
		run := play(t, "talks.yaml", []byte(file))
		known := account.RunOf(run.Scenario, run.Report)
		quick, whole := newPolitics(run.Scenario), newPolitics(run.Scenario)
		quick.book().Know(known)
		whole.book().Know(known)
		for i := range run.Report.Record {
			clear(whole.settled)
			for _, p := range whole.stakes {
				p.isDecided = false
				if quick.settled[p.id] {
					skipped++
				}
			}
			var got, want happenings
			quick.take(&run.Report.Record[i], &got)
			whole.take(&run.Report.Record[i], &want)
			if !reflect.DeepEqual(got, want) || !reflect.DeepEqual(quick.stakes, whole.stakes) {
				t.Fatalf("move %d changes a settled plan: got\n%+v\nwant\n%+v\nin\n%s", i+1, got.Plans, want.Plans, file)
			}
		}
	}
	if skipped == 0 {
		t.Error("no plan was settled")
	}
}
