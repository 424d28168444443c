package admincmd

import (
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/scenarios"
)

// TestIDsOfBuiltInScenariosSayNoMore is for edited copies, which init checks like any other file.
func TestIDsOfBuiltInScenariosSayNoMore(t *testing.T) {
	for _, id := range scenarios.All() {
		src := scenarios.BuiltIn(id)
		s, err := scenarios.Parse(id+".yaml", src)
		if err != nil {
			t.Fatal(err)
		}
		if lines := longIDsText(agenda.Found(s, src)); lines != "" {
			t.Errorf("%s:\n%s", id, lines)
		}
	}
}
