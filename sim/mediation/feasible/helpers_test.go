package feasible_test

import (
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// none stands for a number of changes or limits if no number is enough.
const none = 99

func parse(t testing.TB, src string) *model.Scenario {
	t.Helper()
	s, err := scenarios.Parse("-", []byte(src))
	if err != nil {
		t.Fatalf("%v\n%s", err, src)
	}
	return s
}

// seeds returns how many random files a test tries.
func seeds(short, all uint64) uint64 {
	if testing.Short() {
		return short
	}
	return depth.Cases(all)
}
