package briefing

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/mediation/matrix"
)

// TestEachArticleWithALimitIsShown checks the mediator's briefing, which says that it holds every party's limits.
func TestEachArticleWithALimitIsShown(t *testing.T) {
	eachScenario(t, func(t *testing.T, s *model.Scenario) {
		talks, err := Play(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		shown := ""
		for _, section := range strings.Split(markdown(t, s, Options{}), "\n#") {
			if heading, _, _ := strings.Cut(section, "\n"); strings.Contains(heading, "assumed positions") || strings.Contains(heading, "assumed limits") {
				shown += section
			}
		}
		for _, p := range terse.Filter(talks.assumed.Parties, func(p model.Party) bool { return p.Policy != nil }) {
			for _, x := range slices.Concat(slices.Concat(p.Policy.RedLines, p.Policy.Needs)...) {
				if _, name := matrix.Split(s.Charter.Term(x.Term)); !strings.Contains(shown, name) {
					t.Errorf("%s has a limit on %s, but the briefing has only:\n%s", p.Capital, name, shown)
				}
			}
		}
	})
}
