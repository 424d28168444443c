package sim_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

func TestARunWaitsOnlyOnceForALineThatIsTooSlow(t *testing.T) {
	text := `scenario: slow
capitals: [london, kyiv, moscow]
script:
  - {at: 0h, chair: london}
  - {at: 1h, slow: [moscow, everyone], by: 1s}
  - {at: 2h, say: Hello, by: moscow}
` + strings.Repeat("  - {at: 3h, say: Hello, by: kyiv}\n", 40) + "  - {at: 4h, heal: everything}\n"
	s, err := scenarios.Parse("slow.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Play(t.Context(), s, sim.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if r.Unsettled != 1 || r.Moves.Recorded != 41 || !r.ChecksHeld() {
		t.Errorf("waited in vain %d times, and recorded %d moves; want once, and all 41. Checks: %+v", r.Unsettled, r.Moves.Recorded, r.Checks)
	}
}
