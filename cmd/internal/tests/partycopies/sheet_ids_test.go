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

func TestTheSenderLearnsOfEachIDInASheet(t *testing.T) {
	sent := 0
	for seed := range uint64(30) {
		r := rand.New(rand.NewPCG(seed, 5))
		title := func() string { return oneOf(r, "Zone", "zone", "Offer", "North", "South") }
		src := fmt.Sprintf(fourTitles, title(), title(), title(), title())
		s, err := scenarios.Parse("s.yaml", []byte(src))
		if err != nil {
			t.Fatal(err)
		}
		x, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: "csv", Reader: "south"})
		if err != nil {
			t.Fatal(err)
		}
		list := strings.Join(x.Texts, "\n")
		for _, id := range []string{"qza", "qzb", "qzc", "qzd"} {
			isSent := strings.Contains(x.Content, id)
			if isSent {
				sent++
			}
			if isSent != strings.Contains(list, id) {
				t.Errorf("seed %d: want %s in both or in neither:\n%s\n%s", seed, id, x.Content, list)
			}
		}
	}
	if sent == 0 {
		t.Error("no sheet has needed an id")
	}
}
