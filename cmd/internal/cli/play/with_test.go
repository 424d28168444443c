package play

import (
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/policy"
)

func TestKeptFileHasTheStepsOfWith(t *testing.T) {
	text := []byte(`capitals: [a, b, c]
script:
  - {at: 1d, say: One, by: a}
  - {at: 2d..9d, say: Two, by: a}
  - {when: {recorded: say}, after: 1d..9d, say: Three, by: b}
`)
	own, err := scenarios.Parse("s.yaml", text)
	if err != nil {
		t.Fatal(err)
	}
	s, err := NewScript(own, text, own.Seed, "kept.yaml", "{at: 1d, crash: c}")
	if err != nil {
		t.Fatal(err)
	}
	kept, err := scenarios.Parse("kept.yaml", []byte(s.Kept))
	if err != nil || kept.Script[0].Fault == nil || s.Played.Script[0].Fault == nil {
		t.Fatalf("the crash is not the first step (error: %v):\n%s", err, s.Kept)
	}
	for i := range own.Script {
		at, after := policy.DrawStep(own.Seed, &own.Script[i], i)
		if keptAt, keptAfter := policy.DrawStep(own.Seed, &kept.Script[i+1], i+1); keptAt != at || keptAfter != after {
			t.Errorf("step %d has another time in\n%s", i, s.Kept)
		}
	}
}
