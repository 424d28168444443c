package stress_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/analysis/stress"
)

func TestTheShortestFindingIsToldBeforeTheEnd(t *testing.T) {
	var told []string
	var isLate atomic.Bool
	o := stress.Options{Seed: 1, Play: quickly}
	o.Progress = func(done, all int) { isLate.Store(done > all/2) }
	o.Shortest = func(finding string) {
		if told == nil && isLate.Load() {
			t.Errorf("%q is told only in the second half of the search", finding)
		}
		told = append(told, finding)
	}
	text := fmt.Sprintf(fiveVote, "{rule: unanimous, window: 3d}", "")
	must(stress.Test(t.Context(), edit.WithEarlierFormat([]byte(text)), stress.OnCores(o, 1)))
	const want = " for 2 days and 1 minute from day 2: lapsed"
	if told == nil || !strings.HasSuffix(told[len(told)-1], want) {
		t.Errorf("got %q, want the last to end with %q", told, want)
	}
}
