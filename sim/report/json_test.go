package report_test

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestJSONHasNoNullList(t *testing.T) {
	empty := reporttest.NewRun(&sim.Report{Scenario: truce(), On: "virtual"})
	runs := []report.Run{*empty}
	for _, r := range cases() {
		runs = append(runs, *r)
	}
	var b bytes.Buffer
	if err := reporttest.WriteJSON(&b, runs); err != nil {
		t.Fatal(err)
	}
	var all []any
	if err := json.Unmarshal(b.Bytes(), &all); err != nil || len(all) != len(runs) {
		t.Fatalf("read %d objects from the JSON of %d runs, with the error %v; want one object for each run", len(all), len(runs), err)
	}
	nullable := map[string]bool{"decided_at": true, "agreement": true, "until": true, "since": true, "value": true}
	var walk func(key string, v any)
	walk = func(key string, v any) {
		switch v := v.(type) {
		case nil:
			if !nullable[key] {
				t.Errorf("the value of %q is null, want a value or an empty list", key)
			}
		case []any:
			for _, x := range v {
				walk(key, x)
			}
		case map[string]any:
			for k, x := range v {
				walk(k, x)
			}
		}
	}
	walk("", all)
}

func TestJSONKeyOrder(t *testing.T) {
	var b bytes.Buffer
	if err := reporttest.WriteJSON(&b, []report.Run{*adopted()}); err != nil {
		t.Fatal(err)
	}
	at := 0
	for _, key := range strings.Fields(`scenario seed on ended_at plans id version outcome stage decided_at tally consent object
		abstain absent because kind capitals terms text agreement status until expectations text held found checks name held
		looked_at raft voters elections commits messages leader moves recorded refused unknown record_hash trace_hash
		scenario_seconds raft_seconds wall_seconds`) {
		i := strings.Index(b.String()[at:], `"`+key+`":`)
		if i < 0 {
			t.Fatalf("in the JSON of the report, the key %q is missing or in the wrong place", key)
		}
		at += i + 1
	}
}

// TestStageInPlanJSON checks that a plan's JSON names a stage that has only a number.
func TestStageInPlanJSON(t *testing.T) {
	charter := &terms.Charter{Procedures: []terms.Procedure{{Name: "signing", Stages: make([]terms.Stage, 2)}}}
	plan := terms.PlanView{ID: "truce", Version: 1, Outcome: terms.Open, Procedure: "signing", Stage: "1"}
	got, err := json.Marshal(report.PlanJSONOfCharter(charter, &plan))
	if err != nil {
		t.Fatal(err)
	}
	if want := `"state":"OPEN in stage 1"`; !strings.Contains(string(got), want) {
		t.Errorf("got %s, want %s in it", got, want)
	}
}
