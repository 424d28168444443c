package sim_test

import (
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

func TestMarchTruce(t *testing.T) {
	scenario, err := scenarios.Parse("march-truce.yaml", scenarios.BuiltIn("march-truce"))
	if err != nil {
		t.Fatal(err)
	}
	run, err := sim.Play(t.Context(), scenario, sim.Options{})
	if err != nil || run.Status() != sim.StatusHeld { // checks the expectations
		t.Fatalf("the scenario failed (error: %v)", err)
	}
}

func TestTheREADMEShowsATestOfThisFile(t *testing.T) {
	read := func(name string) string {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	_, shown, found := strings.Cut(read("../README.md"), "```go\n")
	shown, _, _ = strings.Cut(shown, "```")
	if !found || !strings.Contains(read("readme_test.go"), shown) {
		t.Errorf("README.md shows Go code that this file does not run:\n%s", shown)
	}
}
