package report_test

import (
	"encoding/json"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

func TestRulesAreReadable(t *testing.T) {
	rule := terms.Rule{Kind: terms.RuleAny, Rules: []terms.Rule{
		{Kind: terms.RuleWeight, Number: terms.Int(8), Of: "votes"}, {Kind: terms.RuleAllBut, N: 2}}}
	want := "the consenting members hold 8 or more of the votes, or at most 2 members do not consent"
	if got := report.WordsOf(&terms.Charter{}).Rule(rule); got != want {
		t.Errorf("the rule in words: got %q, want %q", got, want)
	}
	if got := report.WordsOf(&terms.Charter{}).Rule(terms.Rule{Kind: terms.RuleConsensusMinus, N: 1}); got != "at most 1 member objects" {
		t.Errorf("the rule in words: got %q, want “at most 1 member objects”", got)
	}
}

func TestIsPlural(t *testing.T) {
	for name, want := range map[string]bool{
		"Rebels": true, "The rebels": true, "Voters of the North": true, "Republican parties": true, "Monitors": true,
		"Athens": false, "Brussels": false, "Paris": false, "Damascus": false,
		"United Nations Command": false, "United Nations": false, "The United States": false,
		"Government of Colombia": false, "High Negotiations Committee": false, "Commission on Decommissioning": false,
		"Congress": false, "The press": false, "": false,
	} {
		w := report.WordsOf(&terms.Charter{}) // it knows no capital, so an id is its own name
		got := w.Do([]string{name}, "is", "are")
		if strings.HasSuffix(got, " are") != want {
			t.Errorf("got %q for %q; want the plural: %t", got, name, want)
		}
	}
}

// TestPluralNames checks the words after a plural name, such as Rebels, and after several names.
func TestPluralNames(t *testing.T) {
	w := report.WordsOf(&terms.Charter{Capitals: []terms.Capital{
		{ID: "kyiv", Name: "Kyiv"}, {ID: "rebels", Name: "Rebels"}, {ID: "voters", Name: "Voters of the North"},
	}})
	for id, want := range map[string]string{"kyiv": "Kyiv's", "rebels": "Rebels'", "voters": "Voters of the North's"} {
		if got := w.Whose(id); got != want {
			t.Errorf("Whose(%q) = %q, want %q", id, got, want)
		}
	}
	consent := func(id string) sim.Item {
		move := terms.Move{Verb: terms.VerbConsent, Plan: "truce", Capital: id}
		return sim.Item{Kind: sim.ItemMove, Move: &sim.Played{Move: move, Outcome: "recorded", Policy: true}}
	}
	for want, items := range map[string][]sim.Item{
		"Kyiv consents to truce (automatic).":           {consent("kyiv")},
		"Kyiv and Rebels consent to truce (automatic).": {consent("kyiv"), consent("rebels")},
		"Rebels' node is elected leader (Raft term 2).": {{Kind: sim.ItemElection, Capital: "rebels", RaftTerm: 2}},
		"Rebels' program failed, so the run ends here":  {{Kind: sim.ItemProgram, Capital: "rebels", Text: "no answer"}},
	} {
		if got := report.NewTimeline(w).Together(items)[0].Text; !strings.HasPrefix(got, want) {
			t.Errorf("the step of the timeline is %q, want it to begin with %q", got, want)
		}
	}
	quit := &terms.Agreement{Status: terms.InForce, Out: []terms.Exit{{Capital: "rebels", Reason: "denounced"}}}
	lines := w.Ending(&terms.PlanView{Version: 1, Agreement: quit}).Lines
	if !slices.ContainsFunc(lines, func(l report.Line) bool {
		return strings.Contains(l.Text, "Rebels were bound until") && strings.Contains(l.Text, ": they quit")
	}) {
		t.Errorf("got the lines %v, want one with “Rebels were bound until” and “: they quit”", lines)
	}
}

// TestAmendmentOfPlanProposedAgain checks that the values of the first proposal are forgotten.
func TestAmendmentOfPlanProposedAgain(t *testing.T) {
	line := report.NewTimeline(report.WordsOf(&terms.Charter{}))
	force := func(option string) []terms.Setting {
		return []terms.Setting{{Term: "force", Value: terms.Choice(option)}}
	}
	var got []report.Line
	for _, m := range []terms.Move{{Verb: terms.VerbPropose, Draft: &terms.Draft{Terms: force("coalition")}},
		{Verb: terms.VerbPropose, Draft: &terms.Draft{}}, {Verb: terms.VerbAmend, Set: force("un")}} {
		m.Plan = "truce"
		got = line.Steps(&sim.Item{Kind: sim.ItemMove, Move: &sim.Played{Move: m, Outcome: "recorded"}})[0].Lines
	}
	if want := "force: not set → un"; len(got) != 1 || got[0].Text != want {
		t.Errorf("the amendment in words: got %v, want %q", got, want)
	}
}

// TestStageInPlanJSON checks that a plan's JSON names a stage that has only a number.
func TestStageInPlanJSON(t *testing.T) {
	charter := &terms.Charter{Procedures: []terms.Procedure{{Name: "signing", Stages: make([]terms.Stage, 2)}}}
	plan := terms.PlanView{ID: "truce", Version: 1, Outcome: terms.Open, Procedure: "signing", Stage: "1"}
	got, err := json.Marshal(report.PlanJSON(charter, &plan))
	if err != nil {
		t.Fatal(err)
	}
	if want := `"state":"OPEN in stage 1"`; !strings.Contains(string(got), want) {
		t.Errorf("got %s, want %s in it", got, want)
	}
}

// TestDifferentReplays checks that a report does not call different records an error in Parley:
// in real time, a move can be recorded later in a replay.
func TestDifferentReplays(t *testing.T) {
	replays := &report.Replays{Count: 2, RecordHashes: 2, SameRecord: 1}
	lines := report.Machines(&report.Run{Scenario: &scenarios.Scenario{}, Report: &sim.Report{}, Replays: replays})
	if got := lines[len(lines)-1]; !got.Machine || !strings.Contains(got.Text, "The seed does not control") {
		t.Errorf("the last line about the nodes is %+v, want one that says what the seed does not control", got)
	}
}
