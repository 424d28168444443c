package sim_test

import (
	"encoding/json"
	"testing"

	"github.com/rogpeppe/go-internal/diff"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// eventsOf runs a random file, and returns its events as lines of JSON.
func eventsOf(t *testing.T, seed int, afterEvent func()) (lines []byte) {
	s, _ := drawFile(t, seed)
	watch := func(e sim.Event) {
		line, err := json.Marshal(e)
		if err != nil {
			t.Error(err)
		}
		lines = append(append(lines, line...), '\n')
		afterEvent()
	}
	if _, err := sim.PlayVariant(t.Context(), s, sim.Options{Watch: watch}); err != nil {
		t.Fatalf("seed %d: %v", seed, err)
	}
	return lines
}

// A page is drawn from the events, so their order within an instant must not depend on Go's scheduler.
func TestOneSeedGivesOneOrderOfEvents(t *testing.T) {
	shake(t)
	for _, line := range storedTraces(t)[:depth.Cases(50)] {
		seed := seedOfTrace(t, line)
		first, second := eventsOf(t, seed, func() {}), eventsOf(t, seed, yield)
		if difference := diff.Diff("first run", first, "second run", second); difference != nil {
			t.Errorf("seed %d:\n%.2000s", seed, difference)
		}
	}
}
