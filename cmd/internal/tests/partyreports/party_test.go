// Package partyreports_test checks that no output for a party has the secrets of others. It needs the pages and the editor.
package partyreports_test

import (
	"testing"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

const reportData = "../../../../sim/report/testdata/"

func TestVersionForAParty(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: all outputs for five readers")
	}
	run := reporttest.PlayDirect(t, reportData+"sentences/secrets-shown-to-parties.yaml")
	north := []string{"walk-away of 7", "4 points for “observers: un”"}
	south := []string{"more than 2,000", "SECRETBRIEF"}
	for party, own := range map[string][]string{"north": north, "south": south, "isle": nil, model.Everyone: nil} {
		parts := append([]string{"REJECTED", "North objects", "South vetoes", "troops"}, own...)
		if party != "north" {
			parts = append(parts, "!worth 4", "!walk-away of", `!"walk_away": "7"`)
		}
		if party != "south" {
			parts = append(parts, "!2,000", "!than 2000", "!SECRETBRIEF")
		}
		reporttest.CheckText(t, everythingFor(t, run, party), parts...)
	}
	if _, err := run.For(""); err == nil {
		t.Error("For accepts an empty id")
	}
	reporttest.CheckText(t, everythingFor(t, run, model.Everyone), "!Offers are public")
	reporttest.CheckText(t, everythingFor(t, reporttest.PlayDirect(t, reportData+"bargained.yaml"), model.Everyone), "Offers are public")
}
