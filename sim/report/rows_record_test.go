package report_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// TestRecordOfAdoptedPlan checks the words for moves about a plan. After the plan is adopted, a
// consent needs other words than before.
func TestRecordOfAdoptedPlan(t *testing.T) {
	r := reporttest.PlayDirect(t, "testdata/agreements.yaml").Report
	var b strings.Builder
	write := report.RecordWriterFrom(wording.WordsForCommands(&r.Scenario.Charter), &b, 0, report.Options{})
	for i := range r.Record {
		if err := write(&r.Record[i]); err != nil {
			t.Fatal(err)
		}
	}
	for _, want := range []string{"MOVE AT INDEX WHO WHAT YES", "South consents to ", "Isle joins ", "South objects to "} {
		if !strings.Contains(strings.Join(strings.Fields(b.String()), " "), want) {
			t.Errorf("the record has no line %q:\n%s", want, &b)
		}
	}
}

func TestOnlyANewPartyJoinsLater(t *testing.T) {
	file := reporttest.ScriptedFile("rule: majority, window: 5d", "at: 1d, consent: truce, by: [north, isle, south]", "")
	run, table := reporttest.ReportOf(t, file)
	for _, got := range []string{table, reporttest.Story(t, run, report.Options{})} {
		if strings.Count(got, " join") != 1 || !regexp.MustCompile(`South +joins`).MatchString(got) {
			t.Errorf("want only South to join later:\n%s", got)
		}
	}
}

// afterExpulsion returns the record and the plan after South has consented and has been expelled.
func afterExpulsion(t *testing.T, procedure string) (record, plan string) {
	file := reporttest.ScriptedFile(procedure, "at: 1d, consent: truce, by: south", "")
	s := reporttest.PlayWritten(t, strings.Replace(file, "south, isle]", "south, isle, lake]", 1), false).Scenario
	var rows, votes strings.Builder
	state, words := terms.New(terms.Options{NoHashes: true}), wording.WordsForCommands(&s.Charter)
	write := report.RecordWriterFrom(wording.WordsForCommands(&s.Charter), &rows, 0, report.Options{})
	for _, m := range []terms.Move{
		{Verb: terms.VerbCharter, Charter: &s.Charter},
		{Capital: "isle", Number: 1, Verb: terms.VerbPropose, Plan: "truce", Draft: &s.Plans[0].Draft},
		{Capital: "south", Number: 1, Verb: terms.VerbConsent, Plan: "truce", Version: 1},
		{Capital: "isle", Number: 2, Verb: terms.VerbExpel, Against: "south"},
		{Capital: "north", Number: 1, Verb: terms.VerbExpel, Against: "south"},
		{Capital: "lake", Number: 1, Verb: terms.VerbExpel, Against: "south"},
	} {
		m.Conference, m.Time = s.Charter.Conference, s.Start
		e := terms.Entry{Move: m, Result: state.Apply(&m)}
		words.Take(&e)
		if err := write(&e); err != nil || e.Result.Refused {
			t.Fatal(err, e.Result.Reason)
		}
	}
	v, _ := state.Plan("truce")
	if err := report.WriteVotes(words, &votes, &v, nil, report.Options{}); err != nil {
		t.Fatal(err)
	}
	return strings.Join(strings.Fields(rows.String()), " "), strings.Join(strings.Fields(votes.String()), " ")
}

func TestAnExpulsionCancelsAConsent(t *testing.T) {
	for procedure, canPass := range map[string]bool{
		"rule: unanimous": false,
		"rule: majority":  true,
		"stages: [{rule: majority}, {members: [north, south], rule: unanimous}]": false,
	} {
		record, plan := afterExpulsion(t, procedure)
		if strings.Count(record, "South's consent is cancelled by the expulsion") != 1 {
			t.Errorf("%s: the record does not cancel the consent once: %s", procedure, record)
		}
		isHopeless := strings.Contains(plan, "cannot pass while South is expelled")
		if !strings.Contains(plan, "South none expelled, which cancelled its consent") || isHopeless == canPass {
			t.Errorf("%s: can pass: %t, but the plan says: %s", procedure, canPass, plan)
		}
	}
}
