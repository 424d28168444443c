package why_test

import (
	"testing"

	"github.com/parley-sim/parley/sim/analysis/why"
)

func TestVersionsAreThoseOfTheChangedRun(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 5d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: isle}
  - {at: day 2, consent: truce, by: north}
  - {at: day 3, amend: truce, set: {buffer: 10 km}, by: isle}
  - {at: day 4, object: truce, by: south}
`
	wantFlips(t, explain(t, testPlayer{t: t}, file, why.Options{Limit: 50}),
		"South had consented to version 1 instead of objecting (day 4) + Isle had not amended it (day 3)",
		"South had consented to version 2 instead of objecting (day 4) + North had consented to version 2 (day 3)")
}
