package sim_test

import (
	"fmt"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

func TestANoAfterTheAdoptionCountsOnlyAgainstAnExtension(t *testing.T) {
	const file = `capitals: [a, b, c]
procedure: {members: [a, b], rule: unanimous, window: 2d}
plans: {deal: {lasts: 9d, extended_by: %s}}
script:
  - {at: 0h, propose: deal, by: c}
  - {at: 1h, consent: deal, by: [a, b]}
  - {at: 3d, %s, by: a}
  - {at: 4d, object: deal, by: b}
`
	const bySilence = "{members: [a, b], rule: consensus, silence: consent}"
	isNo := func(it sim.Item) bool { return it.Move != nil && it.Move.Verb == terms.VerbObject }
	for _, c := range []struct {
		name, extendedBy, move string
		want                   sim.FateKind
	}{
		{"nobody asks", "[a, b]", "say: hello", sim.FateVoid},
		{"somebody asks", "[a, b]", "extend: deal, for: 9d", sim.FateCounted},
		{"silence renews", bySilence, "say: hello", sim.FateCounted},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := playForm(t, fmt.Sprintf(file, c.extendedBy, c.move))
			i := slices.IndexFunc(r.Timeline, isNo)
			if i < 0 {
				t.Fatal("nobody objects")
			}
			if got := r.Timeline[i].Move.Fate; got.Is != c.want || got.Code != "" {
				t.Errorf("got %+v, want %s and no refusal", got, c.want)
			}
		})
	}
}
