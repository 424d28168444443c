package wording_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

func TestOpenVoteSaysWhatItWaitsFor(t *testing.T) {
	const north, veto = "at: 1d, consent: truce, by: north", "rule: majority, veto: north"
	const failsLate = veto + ", window: 40d, decides: fails-at-deadline"
	for name, c := range map[string]struct{ procedure, steps, want string }{
		"a capital without a veto": {veto, north, `awaits all votes.* enough consents so far, but the vote is waiting ` +
			`for South. It waits even for capitals without a veto. There is no deadline.*all have voted.*"call" move\.`},
		"too few consents": {veto, "at: 1d, say: Wait, by: north", "The wait ends when all have voted"},
		"a deadline":       {veto + ", window: 40d", north, "waiting for South.*at the deadline"},
		"named callers":    {veto + ", callers: isle", north, "when Isle closes the vote"},
		"consensus":        {"rule: consensus", north, "enough consents so far, but the vote is waiting for South. There"},
		"unanimity":        {"rule: unanimous", north, "Open The vote is waiting for South.*the plan would fail"},
		"a majority": {"rule: majority", "at: 1d, say: Wait, by: north",
			"waiting for more consents, which North and South can give"},
		"a veto": {veto, "at: 1d, veto: truce, by: north", "cannot pass unless it is amended.*also waiting for South"},
		"all have voted": {failsLate, "at: 1d, veto: truce, by: north; at: 2d, consent: truce, by: south",
			"The wait ends when the plan gets the votes that it needs, at the deadline"},
		"the last vote would not end it": {failsLate, "at: 1d, veto: truce, by: north",
			"The wait ends when the plan gets the votes that it needs and all have voted"},
		"a departure": {"rule: unanimous", north + "; at: 2d, leave: true, by: south",
			"waiting for South to return to the talks"},
		"a condition": {veto, north + "; at: 2d, consent: truce, by: south, if: {plan: pause, is: adopted}",
			"waiting for South.* does not count until its condition is met.*ends when each voter has a vote that counts"},
	} {
		if _, got := reporttest.ReportOf(t, reporttest.ScriptedFile(c.procedure, c.steps, "")); !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s: got %s\nwant %s", name, got, c.want)
		}
	}
}

func TestOpenVoteOnAClusterNamesTheCommand(t *testing.T) {
	run, _ := reporttest.ReportOf(t, reporttest.ScriptedFile("rule: majority, veto: north", "at: 1d, consent: truce, by: north", ""))
	words := wording.WordsForCommands(&run.Scenario.Charter)
	for i := range run.Report.Record {
		words.Take(&run.Report.Record[i])
	}
	var out strings.Builder
	if err := report.WriteVotes(words, &out, &run.Report.Plans[0], nil, report.Options{Width: 300}); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"waiting for South", `"parley call truce --as north"`} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("got\n%s\nwant %s", &out, want)
		}
	}
}

func TestPlanLineWaitsOnlyIfThePlanCanPass(t *testing.T) {
	for verb, want := range map[string]string{
		"consent": "; waiting for South",
		"veto":    "; cannot pass as the votes stand; no vote recorded from South",
	} {
		run, _ := reporttest.ReportOf(t, reporttest.ScriptedFile("rule: majority, veto: north", "at: 1d, "+verb+": truce, by: north", ""))
		words := wording.WordsForCommands(&run.Scenario.Charter)
		for i := range run.Report.Record {
			words.Take(&run.Report.Record[i])
		}
		if got := report.PlanLine(words, &run.Report.Plans[0]); !strings.HasSuffix(got, want) {
			t.Errorf("after a %s: got %q, want %q", verb, got, want)
		}
	}
}
