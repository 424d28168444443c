package sim_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

func TestAMoveWithoutRetryGivesUp(t *testing.T) {
	for fault, want := range map[string]int{
		"crash: lake": 0, "crash: south": 1, "isolate: south": 1, "crash: [isle, lake]": 1, "drop: south, rate: 100%": 1,
	} {
		s, err := scenarios.Parse("dam.yaml", []byte(`capitals: [isle, lake, south]
procedure: {members: [south], rule: unanimous, window: 5d, silence: consent}
plans: {dam: {}}
script:
  - {at: 0h, propose: dam, by: isle}
  - {at: 1d, `+fault+`, for: 1d}
  - {at: 1d, veto: dam, by: south, retry: false}
  - {at: 1d, say: this one waits, by: south}`))
		if err != nil {
			t.Fatal(err)
		}
		r, err := sim.Play(t.Context(), s, sim.Options{})
		if err != nil {
			t.Fatal(err)
		}
		if isAdopted := r.Plans[0].Agreement != nil; r.Moves.Unknown != want || r.Moves.Recorded != 3-want || isAdopted != (want == 1) {
			t.Errorf("%s: %+v, and the plan is %s; want %d lost", fault, r.Moves, r.Plans[0].Outcome, want)
		}
		p, _ := sim.Compile(s)
		if fast, err := p.PlayFaults(1); err == nil && fast.Moves != r.Moves {
			t.Errorf("%s: the fast model has %+v, and Raft %+v", fault, fast.Moves, r.Moves)
		}
	}
}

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
