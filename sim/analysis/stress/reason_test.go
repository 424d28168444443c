package stress_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/analysis/stress"
)

func TestAFaultThatCancelsAnotherIsMarked(t *testing.T) {
	r, got := stressed(t, `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 3d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, crash: leader, for: 7d}
  - {at: day 3, consent: truce, by: [north, south]}
`, onRaft)
	const sentence = "only cancels the effect of the faults in the script"
	wantText(t, got, sentence)
	for _, f := range r.Findings {
		if want := f.Changes[0].Vote == terms.Adopted; f.UndoesFaults != want {
			t.Errorf("%s: UndoesFaults is %t", f.Name, f.UndoesFaults)
		}
	}
	r, got = stressed(t, talks, quickly)
	if r.Findings[0].UndoesFaults || strings.Contains(got, sentence) {
		t.Errorf("the script has no fault to cancel:\n%s", got)
	}
}

// A lost quorum makes two steps late, in either order. Only one of them decides the vote.
func TestOnlyAMoveThatMattersIsBlamed(t *testing.T) {
	const file = `format: 2
capitals: [arna, belo, cusk, dorn, elva]
procedure: {%s, window: 5d}
plans: {truce: {terms: {line: river}}}
script:
  - {at: day 1, propose: truce, by: arna}
`
	for seed, x := range []struct{ rule, idle, deciding string }{
		{"rule: majority", "object", "consent"},
		{"rule: majority", "abstain", "consent"},
		{"rule: {consent_of: [belo, cusk, dorn]}", "consent", "consent"},
		{"rule: unanimous, silence: consent", "consent", "object"},
		{"rule: unanimous, silence: consent", "consent", "veto"},
		{"rule: majority, silence: consent", "consent", "abstain"},
	} {
		hour := 1 + rand.New(rand.NewPCG(uint64(seed), 5)).IntN(100)
		idle := fmt.Sprintf("  - {at: %dh, %s: truce, by: elva}\n", hour, x.idle)
		deciding := fmt.Sprintf("  - {at: %dh, %s: truce, by: [belo, cusk, dorn]}\n", hour, x.deciding)
		for _, steps := range []string{idle + deciding, deciding + idle} {
			story := fmt.Sprintf(file, x.rule) + steps
			reasons := ""
			for _, f := range surviving(t, story, terms.Week).Findings {
				if f.Kind == stress.Quorum {
					reasons += f.Reason + "\n"
				}
			}
			if !strings.Contains(reasons, "Belo") || strings.Contains(reasons, "Elva") {
				t.Errorf("seed %d: got %q for:\n%s", seed, reasons, story)
			}
		}
	}
}
