package play

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/policy"
)

// A kept file loses its expectations. If they stood above the script, each step gets another line.
func TestAStepThatMovesKeepsItsDelay(t *testing.T) {
	const seed, fallback = 1, 5
	text := fmt.Appendf(nil, talks, "expect:\n  - {at: 9d, plan: truce, outcome: adopted}", 2, "")
	own := must(scenarios.Parse("talks.yaml", text))
	s := must(NewScript(own, text, seed, "kept.yaml"))
	s = must(s.with(own.Start+5, Step{Keys: "say: hi, by: north"}))

	kept := must(scenarios.Parse(s.Keep, []byte(s.Kept)))
	before, after := &own.Script[fallback], &kept.Script[fallback]
	if before.Pos.Line == after.Pos.Line {
		t.Fatalf("the fallback has not moved:\n%s", s.Kept)
	}
	_, want := policy.DrawStep(seed, before, fallback)
	if _, got := policy.DrawStep(seed, after, fallback); got != want {
		t.Errorf("the fallback waits %s, want %s:\n%s", got, want, s.Kept)
	}
}
