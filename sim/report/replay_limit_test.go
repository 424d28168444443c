package report_test

import (
	"context"
	"testing"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/simtest/grown"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestALongRunReplaysEachFaultButFewGroups(t *testing.T) {
	r := reporttest.PlayWritten(t, string(grown.EachEnough().Scenario()), true)
	runs := 0
	err := account.Prepare(t.Context(), r, func(context.Context, *model.Scenario) (*sim.Report, error) {
		runs++
		return r, nil // no group makes a difference
	})
	if err != nil || runs < 8 || runs > 12 {
		t.Errorf("got %d replays on Raft and the error %v, want 8 to 12 replays", runs, err)
	}
}
