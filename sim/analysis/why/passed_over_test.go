package why_test

import (
	"fmt"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
)

func TestTheAnswerOpensWithAVetoHolderThatWasPassedOver(t *testing.T) {
	const file = `format: 2
capitals: [oslo, rome, bern]
procedure: {rule: majority, veto: [rome], window: 5d%s}
script:
  - {propose: truce, terms: {zone: 10 km}, by: oslo}
  - {veto: truce, citing: zone, by: rome}
  - {amend: truce, set: {zone: 5 km}, by: oslo}
  - {consent: truce, by: bern}
`
	for silence, want := range map[string]string{
		"":                   "Rome has a veto, but v2 was adopted without its vote.",
		", silence: consent": "Silence counted as consent for Rome",
	} {
		details := explain(t, testPlayer{t, sim.Direct}, fmt.Sprintf(file, silence), why.Options{}).Details
		wantInOrder(t, details, "was adopted on", want)
		wantInOrder(t, details, "Rome vetoed truce v1.")
	}
}
