package scenariocmd

import (
	"errors"
	"reflect"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

func TestCompareReplays(t *testing.T) {
	newResult := func(record byte, trace uint64) worker.Result {
		return worker.Result{Report: &sim.Report{RecordHash: [32]byte{record}, TraceHash: trace}}
	}
	results := []worker.Result{newResult('a', 1), newResult('a', 2), newResult('b', 2), {Err: errors.New("died")}}
	got := *compareReplays(results)
	want := got
	want.Count, want.Failed, want.RecordHashes, want.TraceHashes, want.SameRecord, want.SameTrace = 3, 1, 2, 2, 2, 2
	if !reflect.DeepEqual(got, want) {
		t.Errorf("compareReplays returned %+v, want %+v", got, want)
	}
	if r := (&report.Run{Report: results[0].Report, Replays: &got}); r.Status() != 1 {
		t.Errorf("a run whose replays have different records: got status %d, want 1", r.Status())
	}
}
