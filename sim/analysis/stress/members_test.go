package stress_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
)

// Kyiv never votes on the plan, but the admission needs it. So its fault gives the plan other voters.
func TestAFaultCanDelayAnAdmission(t *testing.T) {
	const file = `format: 2
capitals: [london, kyiv, moscow, {ankara: {founder: false}}]
procedure: {members: [london, moscow, ankara], rule: unanimous, window: 7d}
script:
  - {at: day 2, admit: ankara, by: everyone}
  - {at: day 3, propose: truce, terms: {zone: wide}, by: london}
  - {at: day 5, veto: truce, by: ankara}
  - {at: day 6, consent: truce, by: moscow}
`
	if failure := surviving(t, file, 12*terms.Hour).Failure(); failure != "" {
		t.Errorf("a fault that ends before the proposal does harm: %s", failure)
	}
	r := surviving(t, file, 2*terms.Day)
	if text := shortText(r); r.Failure() == "" || !strings.Contains(text, "Kyiv") {
		t.Errorf("want a fault of Kyiv's node that gets the plan adopted:\n%s", text)
	}
}
