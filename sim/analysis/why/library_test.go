package why_test

import (
	"bytes"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

// openScenario returns a scenario of the library, and the text of its file.
func openScenario(t *testing.T, id string) (*model.Scenario, []byte) {
	t.Helper()
	file, src, err := scenarios.Open(id)
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse(file, edit.WithEarlierFormat(src))
	if err != nil {
		t.Fatal(err)
	}
	return s, src
}

func hasFaults(s *model.Scenario) bool {
	return slices.ContainsFunc(s.Script, func(s model.Step) bool { return s.Fault != nil })
}

// newPlayer returns a player for a scenario. With many capitals, real Raft is slow. So such a
// scenario is played without machines, unless it has faults.
func newPlayer(t *testing.T, s *model.Scenario) testPlayer {
	if len(s.Charter.Capitals) > 15 && !hasFaults(s) {
		return testPlayer{t, sim.Direct}
	}
	return testPlayer{t: t}
}

// explainPlans explains the same plans as the command parley why.
func explainPlans(t *testing.T, s *model.Scenario, src []byte, o why.Options) []*why.Answer {
	t.Helper()
	player := newPlayer(t, s)
	base, err := why.PlayUnchanged(t.Context(), s, s.Seed, player.play)
	if err != nil {
		t.Fatal(err)
	}
	o.Seed, o.Places = s.Seed, edit.Locate(s.File, src)
	var all []*why.Answer
	for _, id := range why.PlansToExplain(base) {
		o.Plan = id
		a, err := why.Explain(t.Context(), s, base, player.play, o)
		if err != nil {
			t.Fatal(err)
		}
		all = append(all, a)
	}
	return all
}

// TestLibrary compares the explanations of the library's scenarios with the texts in testdata, and
// makes the changes that they propose: see checkFlips.
func TestLibrary(t *testing.T) {
	entries := append(append(scenarios.Library(), scenarios.Ceasefires()...), "the-strait-exercise")
	checked := 0
	for _, id := range entries {
		if testing.Short() && id != "moscow-red-line" {
			continue
		}
		t.Run(id, func(t *testing.T) {
			s, src := openScenario(t, id)
			if s.Bargains() {
				t.Skip("the capitals bargain, so each of some hundred runs has dozens of versions")
			}
			all := explainPlans(t, s, src, why.Options{})
			var b bytes.Buffer
			if err := why.WriteVerbose(&b, s, all, report.Options{}); err != nil {
				t.Fatal(err)
			}
			for _, line := range strings.Split(b.String(), "\n") {
				isOfFile := strings.HasPrefix(line, "      -") || strings.HasPrefix(line, "      +")
				if n := len([]rune(line)); n > 80 && !isOfFile {
					t.Errorf("a line has %d columns, want at most 80: %s", n, line)
				}
			}
			golden.Check(t, filepath.Join("testdata", id+".txt"), b.Bytes())
			for _, a := range all {
				checkFlips(t, newPlayer(t, s), string(src), a)
			}
			checked++
		})
	}
	if checked == 0 {
		t.Error("no scenario was checked")
	}
}

// TestAgreements explains how agreements ended. For each plan, it checks the first change that
// leads to another outcome. It also makes all changes that the answer lists: see checkFlips.
func TestAgreements(t *testing.T) {
	for file, want := range map[string]map[string]string{
		"example": {"truce": "it had been agreed with no end date", "mission": "silence had counted as consent", "peace": "North had proposed it (day 1)"},
		"length": {"truce": "A and B had agreed to extend it", "dated": "A and B had agreed to extend it",
			"longer": "A and B had agreed to extend it"},
		"mandate": {"mission": "it had been set to last a week longer",
			"observers": "A, B and C had agreed to extend it again (enough to pass the rule; this is one such group)"},
		"package":  {"arms": "B had consented to police (day 1)", "police": "B had consented to it (day 1)"},
		"parties":  {"truce": "Rebels had not denounced it (day 31)"},
		"patience": {"truce": "A had not accused B (day 25)"},
		"phases":   {"phase-1": "A and B had agreed to extend it", "phase-2": "it had been agreed with no end date"},
		"renewal": {"silent": "it had been set to last a week longer", "asked": "Government and Rebels had agreed to extend it again",
			"ratified": "Rebels had agreed to extend it"},
		"snapback": {"relief": "it had been agreed with no end date", "goes-on": "Washington had not vetoed it (day 27)"},
	} {
		t.Run(file, func(t *testing.T) {
			src, err := os.ReadFile("../../testdata/agreement-" + file + ".yaml")
			if err != nil {
				t.Fatal(err)
			}
			got := map[string]string{}
			for _, a := range explainPlans(t, parse(t, string(src)), src, why.Options{}) {
				if len(a.Flips) == 0 {
					t.Fatalf("plan %s: got no change that leads to another outcome, want at least one", a.Plan)
				}
				got[a.Plan] = a.Flips[0].Changes[0].Text
				checkFlips(t, testPlayer{t, sim.Direct}, string(src), a)
			}
			if !maps.Equal(got, want) {
				t.Errorf("the first change that leads to another outcome, for each plan: got %q, want %q", got, want)
			}
		})
	}
}
