package partycopies_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/sim/report"
)

func TestNoCopyNamesAPrivateRival(t *testing.T) {
	t.Parallel()
	made, refused := 0, 0
	for seed := range uint64(24) {
		r := rand.New(rand.NewPCG(seed, 11))
		file := fmt.Sprintf(`format: 2
capitals: [north, south, isle]
procedure: {rule: majority, window: 5d}
plans:
  truce: {terms: {buffer: wide}, rival_of: [%s]}
  pause: {terms: {buffer: thin}}
  zzq: {title: Zzq fallback, working: true, terms: {buffer: thin}, rival_of: [%s]}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 1, propose: pause, by: south}
  - {at: day 3, consent: pause, by: isle}
%s`, oneOf(r, "", "pause", "pause", "zzq", "pause, zzq"), oneOf(r, "", "truce"), oneOf(r, "", "  - {at: day 2, propose: zzq, by: [south, isle]}\n"))
		s := scenarioOf(t, file)
		if _, err := (&report.Run{Scenario: s}).For("north"); err != nil {
			wantAll(t, err.Error(), "is a rival of && private draft")
			for _, format := range []string{"md", "html", "csv"} {
				x, err := editor.ExportWithout(t.Context(), s, editor.ExportOptions{Format: format, Reader: "north"})
				if err == nil {
					wantAll(t, strings.ToLower(x.Content), "!zzq")
				}
			}
			refused++
			continue
		}
		outputs, _ := everyOutput(t, s, "north")
		for way, output := range outputs {
			if strings.Contains(strings.ToLower(output), "zzq") {
				t.Errorf("seed %d: %s names the private draft of\n%s", seed, way, file)
			}
		}
		made++
	}
	if made == 0 || refused == 0 {
		t.Errorf("%d copies were made and %d refused, want some of each", made, refused)
	}
}
