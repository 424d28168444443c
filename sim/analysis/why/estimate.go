package why

import (
	"context"
	"runtime"
	"time"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// Estimate returns about how long [Explain] will take on this computer. It counts the changes to
// try, and measures a few runs without changes.
func Estimate(s *model.Scenario, base *sim.Report, o Options) time.Duration {
	x, err := newSearch(context.Background(), newFinder(s, base, o), nil)
	if err != nil {
		return 0
	}
	fastest := func(t trial) (least time.Duration, r result) {
		for i := 0; i < 3 && least < 100*time.Millisecond; i++ { // the first of several short runs is often slow
			own, began := t, time.Now()
			x.playWithoutMachines(&own)
			if took := time.Since(began); i == 0 || took < least {
				least, r = took, own.result
			}
		}
		return least, r
	}
	each, r := fastest(trial{})
	total := each * time.Duration(x.planned)
	if r == leftOut || r == unpromising {
		total += base.WallTime * time.Duration(min(x.planned, x.budget))
	} else if len(x.idle.plans) > 0 || len(s.Script) > 100 {
		// Each listed change is played whole, twice, and once more after the file was parsed again.
		proof, _ := fastest(trial{onText: true})
		total += 2 * DefaultLimit * proof
	}
	return total / time.Duration(runtime.GOMAXPROCS(0))
}
