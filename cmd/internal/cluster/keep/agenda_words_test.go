package keep

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cluster/agenda"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

func TestCommandsReadValuesAsFilesDo(t *testing.T) {
	values := []string{"10 km", "10km", "10 KM", "11 km", "1 0 km", "Київ", "КИЇВ", "caf\u00e9", "cafe\u0301", "cafe", "UN", "un", "1 week", "7 days"}
	const file = "format: 2\ncapitals: [a, b]\nplans: {p: {terms: {zone: %q}}, q: {terms: {zone: %q}}}\n"
	draw := rand.New(rand.NewPCG(1, 2))
	for range 150 {
		first, second := values[draw.IntN(len(values))], values[draw.IntN(len(values))]
		s, err := scenarios.Parse("-", fmt.Appendf(nil, file, first, second))
		if err != nil {
			t.Fatal(err)
		}
		isSameInFile := terms.SameSettings(s.Plans[0].Draft.Terms, s.Plans[1].Draft.Terms)
		live := &terms.Charter{Edition: terms.EditionOpenAgenda, Terms: []terms.Term{{ID: "zone", Kind: terms.KindChoice, Options: []string{first}}}}
		want := second
		if isSameInFile {
			want = first
		}
		if got := agenda.Words(live, "zone", second).Choice; got != want {
			t.Errorf("after %q, a command reads %q as %q, and a file as %q", first, second, got, want)
		}
	}
}

func TestSpellingOutTheDefaultChangesNoProcedure(t *testing.T) {
	with := func(decides terms.DecisionTime) []terms.Procedure {
		return []terms.Procedure{{Stages: []terms.Stage{{Decides: decides}}}}
	}
	if !agenda.SameProcedures(with(""), with(terms.WhenWon)) || agenda.SameProcedures(with(""), with(terms.AtClose)) {
		t.Error(`only "when-won" must match a stage without "decides"`)
	}
}
