package raftlogs_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// eachRaftScenario calls test with the text of each built-in scenario about Raft.
func eachRaftScenario(t *testing.T, test func(t *testing.T, text string)) {
	shelves := scenarios.Shelves()
	i := slices.IndexFunc(shelves, func(s scenarios.Shelf) bool { return s.Name == "raft" })
	if i < 0 || len(shelves[i].IDs) == 0 {
		t.Fatal("the library has no scenarios about Raft")
	}
	for _, id := range shelves[i].IDs {
		_, text, err := scenarios.Open(id)
		if err != nil {
			t.Fatal(err)
		}
		t.Run(id, func(t *testing.T) { test(t, string(text)) })
	}
}

func TestTheRaftScenariosHoldOn20Seeds(t *testing.T) {
	eachRaftScenario(t, func(t *testing.T, text string) {
		for seed := int64(1); seed <= 20; seed++ {
			for _, f := range playText(t, text, sim.Options{Seed: &seed}).Findings {
				if !f.Held {
					t.Errorf("seed %d: %s: found %s", seed, f.Text, f.Found)
				}
			}
		}
	})
}

func TestTheRaftScenariosNeedEachFault(t *testing.T) {
	hasFailed := func(f sim.Finding) bool { return !f.Held && !f.Unjudged }
	eachRaftScenario(t, func(t *testing.T, text string) {
		for _, step := range playText(t, text, sim.Options{}).Scenario.Script {
			if step.Fault == nil || step.Fault.Kind == model.FaultTimeout { // its node can also win by chance
				continue
			}
			lines := slices.Delete(strings.Split(text, "\n"), step.Pos.Line-1, step.Pos.Line)
			if r := playText(t, strings.Join(lines, "\n"), sim.Options{}); !slices.ContainsFunc(r.Findings, hasFailed) {
				t.Errorf("no expectation fails without line %d", step.Pos.Line)
			}
		}
	})
}
