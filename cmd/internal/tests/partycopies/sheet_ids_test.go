package partycopies_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/scenarios"
)

const fourTitles = `format: 2
capitals: [north, south, isle]
terms:
  qza: {title: %s, choice: [near, far]}
  qzb: {title: %s, choice: [few, many]}
procedure: {members: [north, south], rule: unanimous, window: 5d}
plans:
  qzc: {title: %s, terms: {qza: near, qzb: few}}
  qzd: {title: %s, terms: {qza: far, qzb: many}}
script:
  - {at: day 1, propose: qzc, by: north}
  - {at: day 2, propose: qzd, by: north}
`

func isRepeatedTitle(err error) bool {
	return err != nil && strings.Contains(err.Error(), "change one of the two titles")
}

func TestASheetHasNoIDBesideATitle(t *testing.T) {
	refused := 0
	const seeds = 30
	for seed := range uint64(seeds) {
		r := rand.New(rand.NewPCG(seed, 5))
		title := func() string { return oneOf(r, "Zone", "zone", "Offer", "Truce", "North", "South") }
		s, err := scenarios.Parse("s.yaml", fmt.Appendf(nil, fourTitles, title(), title(), title(), title()))
		if err != nil {
			t.Fatal(err)
		}
		x, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: "csv", Reader: "south"})
		switch {
		case isRepeatedTitle(err):
			refused++
		case err != nil:
			t.Fatal(err)
		case strings.Contains(x.Content, "qz"):
			t.Errorf("seed %d: the sheet has an id:\n%s", seed, x.Content)
		}
	}
	if refused == 0 || refused == seeds {
		t.Errorf("%d of %d sheets were refused", refused, seeds)
	}
}
