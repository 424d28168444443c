package why_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
)

func TestAPlanDependsOnlyOnPlansThatAConditionNames(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 4d}
plans: {truce: {terms: {buffer: 20 km}}, aid: {terms: {convoys: daily}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 1, propose: aid, by: isle}
  - {when: CONDITION, consent: truce, by: north}
`
	for condition, want := range map[string]bool{"{recorded: veto}": false, "{plan: aid, is: adopted, node: north}": true} {
		a := explain(t, testPlayer{t: t}, strings.Replace(file, "CONDITION", condition, 1), why.Options{Plan: "truce"})
		if got := hasCause(a, "aid: LAPSED on day 5. truce depends on this outcome."); got != want {
			t.Errorf("with %s, the truce depends on the aid: %t", condition, got)
		}
	}
}
