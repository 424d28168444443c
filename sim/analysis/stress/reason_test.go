package stress_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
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
