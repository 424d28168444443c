package sim

import (
	"errors"
	"testing"

	"github.com/parley-sim/parley/sim/simtest/every"
)

// A fault that the direct world neither plays nor refuses would give a result as if the link worked.
func TestDirectRefusesEveryLinkFaultButACut(t *testing.T) {
	for name, faults := range every.LinkFault(t) {
		var w direct
		w.SetLine("north", "south", faults)
		if needsRaft := errors.Is(w.failed, ErrNeedsRaft); needsRaft == faults.Cut {
			t.Errorf("%s: SetLine ends the run with %v; want ErrNeedsRaft for every fault but a cut", name, w.failed)
		}
	}
}
