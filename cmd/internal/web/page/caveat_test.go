package page

import (
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/tabled"
	"github.com/parley-sim/parley/sim/trace"
)

// The caveat depends on words in the title and in "about", so rewording them could remove it.
func TestEveryBuiltInScenarioShowsThatMovesAreInvented(t *testing.T) {
	for _, id := range scenarios.All() {
		file, source, err := scenarios.Open(id)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Parse(file, source)
		if err != nil {
			t.Fatal(err)
		}
		shown := filmOf(&Run{Run: &trace.Run{Scenario: s}})
		summarySaysSo := tabled.Caveat(&model.Scenario{About: shown.Summary}) != ""
		if shown.Caveat == "" && !summarySaysSo {
			t.Errorf("%s has no caveat; its summary is %q", id, shown.Summary)
		}
	}
}
