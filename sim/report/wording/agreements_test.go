package wording_test

import (
	"fmt"
	"math/rand/v2"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/simtest/golden"
	"github.com/parley-sim/parley/sim/simtest/reporttest"
)

// TestAgreements compares reports about agreements with golden files.
func TestAgreements(t *testing.T) {
	for _, name := range []string{"korea-1953", "gaza-phases-2025", "council-mandate", "../testdata/agreements.yaml", "testdata/titles.yaml"} {
		id := strings.TrimSuffix(path.Base(name), ".yaml")
		t.Run(id, func(t *testing.T) {
			golden.Check(t, "testdata/"+id+".txt", reporttest.Story(t, reporttest.PlayDirect(t, name), report.Options{}))
		})
	}
}

func TestManyBoundCapitalsAreKnown(t *testing.T) {
	capitals := "  last: {policy: {red_lines: [{jets: true}]}}\n"
	for i := range 14 {
		capitals += fmt.Sprintf("  c%d: {policy: consent}\n", i)
	}
	run := reporttest.Play(t, reporttest.Parse(t, "scenario: many\ncapitals:\n"+capitals+"terms: {jets: {flag: true}}\n"+
		"procedures: {p: {stages: [{rule: {yes: 9}, decides: at-close, window: 1d}]}}\nplans: {pact: {terms: {jets: true}}}\nscript: [{at: 0h, propose: pact, by: c0}]\n"))
	reporttest.CheckText(t, reporttest.Text(t, run, report.Options{}), "all but Last", "red line: jets: yes")
}

func TestALateStartIsNotGivenAsTheReasonForTheEnd(t *testing.T) {
	dated := strings.Replace(reporttest.ProposedTruce, "20 km}", "20 km}, starts: day 2, lasts: day 9", 1) +
		"  - {at: day 3, consent: truce, by: [north, south]}\n"
	got := reporttest.Text(t, reporttest.PlayOnMachines(t, dated), report.Options{Width: 300})
	if !strings.Contains(got, "The agreement entered into force on day 3, after its agreed start date, day 2.") {
		t.Errorf("the report does not say what the late start explains:\n%s", got)
	}
}

const truceThenPeace = `format: 2
capitals: [north, south, isle]
procedure: {members: [north, south], rule: unanimous, window: 5d}
plans:
  truce: {title: The Pause, terms: {buffer: 10 km}, lasts: 10d, steps: {guns: {by: north, within: 20d}}}
  peace: {replaces: truce, terms: {buffer: 30 km}, starts: 2d}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: south}
  - {at: day 3, propose: peace, by: north}
  - {at: day 7, consent: peace, by: south}
`

func checkReplacement(t *testing.T, run *report.Run, wanted ...string) {
	t.Helper()
	got := reporttest.Text(t, run, report.Options{Width: 120})
	for _, want := range wanted {
		if !strings.Contains(got, want) {
			t.Fatalf("the report lacks %q:\n%s", want, got)
		}
	}
}

func TestAReplacedAgreementStaysReplaced(t *testing.T) {
	run := reporttest.PlayOnMachines(t, truceThenPeace+`  - {at: day 8, extend: truce, for: 30d, by: [north, south]}
  - {at: day 12, denounce: peace, by: south}
expect:
  - {at: day 8, plan: truce, is: in-force}
  - {at: day 25, plan: truce, is: expired}
  - {plan: truce, is: replaced}
  - {violated: truce, not: true}
  - {plan: peace, is: collapsed}
`)
	checkReplacement(t, run, "§ Replaces truce.", "truce is REPLACED by peace", "5 of 5 expectations met",
		"was ADOPTED, and REPLACED by peace on day 9", "still due when the agreement ended")
	var b strings.Builder
	if err := reporttest.WriteJSON(&b, []report.Run{*run}); err != nil || !strings.Contains(b.String(), `"replaced_by"`) {
		t.Errorf("the JSON lacks the successor (%v):\n%s", err, &b)
	}
}

func TestAnExpiryIsNoReplacement(t *testing.T) {
	file := strings.Replace(truceThenPeace, "10d", "2d", 1) + "expect: [{plan: truce, is: replaced}]\n"
	checkReplacement(t, reporttest.PlayOnMachines(t, file), "EXPIRED on day 4", "expected truce to be replaced")
}

func TestReplacementUnderFaults(t *testing.T) {
	for fault, wanted := range map[string][]string{
		"{at: 12h, isolate: south, for: 3d}":   {"REPLACED by peace on day 9", "did not change the outcome"},
		"{at: 12h, isolate: south, for: 9d}":   {"LAPSED", "REFUSED: cannot replace truce: it has not been adopted"},
		"{at: day 6, isolate: south, for: 9d}": {"EXPIRED on day 12", "expired without being replaced"},
	} {
		checkReplacement(t, reporttest.PlayOnMachines(t, truceThenPeace+"  - "+fault+"\n"), wanted...)
	}
}

func TestReplacementInAPartysCopy(t *testing.T) {
	copied, err := reporttest.PlayOnMachines(t, truceThenPeace).For("south")
	if err != nil {
		t.Fatal(err)
	}
	checkReplacement(t, copied, "REPLACED by peace", "Replaces ")
	if got := reporttest.Text(t, copied, report.Options{}); strings.Contains(got, "truce") {
		t.Errorf("the copy has the id of the old plan:\n%s", got)
	}
	for _, plan := range []string{"truce: {", "peace: {"} {
		_, err := reporttest.PlayOnMachines(t, strings.Replace(truceThenPeace, plan, plan+"working: true, ", 1)).For("south")
		if err == nil || !strings.Contains(err.Error(), "private draft") {
			t.Errorf("%sworking: true}: got %v", plan, err)
		}
	}
}

func TestReplacementWaitsForEveryCapital(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority}
plans:
  coast: {terms: {ports: open}}
  hills: {terms: {buffer: 10 km}}
  peace: {replaces: [coast, hills], terms: {buffer: 30 km}}
script:
  - {at: day 1, propose: coast, by: north}
  - {at: day 1, consent: coast, by: south}
  - {at: day 2, propose: hills, by: north}
  - {at: day 2, consent: hills, by: isle}
  - {at: day 8, propose: peace, by: north}
  - {at: day 9, consent: peace, by: south}
`
	checkReplacement(t, reporttest.PlayOnMachines(t, file), "coast v1 was ADOPTED, and REPLACED by peace on day 9",
		"hills stays in force: peace does not bind Isle.")
	checkReplacement(t, reporttest.PlayOnMachines(t, file+"  - {at: day 15, consent: peace, by: isle}\n"),
		"hills v1 was ADOPTED, and REPLACED by peace on day 15")
}

const majorityTruce = `format: 2
capitals: [north, south, isle]
procedure: {rule: majority}
plans:
  truce: {terms: {zone: 10}, lasts: 30d}
  peace: {terms: {zone: 20}, replaces: truce, lasts: 5d}
script:
  - {at: day 1, propose: truce, by: north}
  - {at: day 2, consent: truce, by: south}
`

const majorityPeace = `  - {at: day 4, propose: peace, by: north}
  - {at: day 5, consent: peace, by: south}
`

func TestALateMoveIsToldWhatBecameOfTheAgreement(t *testing.T) {
	const joins = "  - {at: day 40, consent: truce, by: isle}\n"
	for want, steps := range map[string]string{
		"REFUSED: truce has already expired":        joins,
		"REFUSED: truce has already collapsed":      "  - {at: day 3, denounce: truce, by: south}\n" + joins,
		"REFUSED: truce has been replaced by peace": majorityPeace + joins,
	} {
		got := reporttest.Text(t, reporttest.PlayOnMachines(t, majorityTruce+steps), report.Options{})
		if !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
			t.Errorf("got\n%s\nwant %q", got, want)
		}
	}
}

func TestNoFaultIsBlamedForAnAnswerThatIsLateAnyway(t *testing.T) {
	for _, fault := range []string{"crash: isle", "crash: isle, for: 5d", "isolate: isle, for: 5d"} {
		steps := "  - {at: day 3, " + fault + "}\n" + majorityPeace + "  - {at: day 6, object: peace, by: isle}\n"
		got := reporttest.Story(t, reporttest.PlayOnMachines(t, majorityTruce+steps), report.Options{Width: 1000})
		if strings.Contains(got, "from voting") || strings.Contains(got, "no chance to vote") {
			t.Errorf("%s is blamed:\n%s", fault, got)
		}
	}
}

func TestASuccessorEndsWhileItsReplacementWaits(t *testing.T) {
	file := majorityTruce + "  - {at: day 3, consent: truce, by: isle}\n" + majorityPeace
	for _, later := range []string{"day 20, denounce: truce", "day 20, consent: peace", "day 40, consent: peace"} {
		checkReplacement(t, reporttest.PlayOnMachines(t, file+"  - {at: "+later+", by: isle}\n"),
			"peace ended without replacing truce: at that time, it did not bind Isle.")
	}
}

// The account derives from events who is bound. It must name the capitals for which the rules wait.
func TestWaitingReplacementsAgreeWithTheRules(t *testing.T) {
	waits := 0
	for seed := range uint64(150) {
		r := rand.New(rand.NewPCG(seed, 0))
		pick := func(words ...string) string { return words[r.IntN(len(words))] }
		file := `format: 2
capitals: [a, b, c, d, e]
procedure: {stages: [{rule: {yes: 2}}, {rule: {yes: 1}}]}
plans: {old: {terms: {x: 1}}, new: {terms: {x: 2}, replaces: old}}
script:
  - {at: 0h, propose: old, by: a}
  - {at: 10h, propose: new, by: b}
`
		for hour := range 35 {
			verb := pick("consent", "consent", "consent", "consent", "object", "abstain", "denounce")
			plan, by := pick("old", "new"), pick("a", "b", "c", "d", "e")
			file += fmt.Sprintf("  - {at: %dh, %s: %s, by: %s}\n", hour, verb, plan, by)
		}
		run := reporttest.Play(t, reporttest.Parse(t, file))
		book := account.New(&run.Scenario.Charter)
		for i := range run.Report.Record {
			book.Take(&run.Report.Record[i])
		}
		var got, want []string
		old, successor := run.Report.Plans[0].Agreement, run.Report.Plans[1].Agreement
		if successor != nil && successor.Status == terms.InForce && old.Status == terms.InForce {
			want = old.NotBoundBy(successor)
			waits++
		}
		for _, x := range book.Replacements("old") {
			if !x.IsMissed {
				got = append(got, x.Missing...)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("seed %d: waits for %v, want %v", seed, got, want)
		}
	}
	if waits < 10 {
		t.Errorf("only %d replacements wait", waits)
	}
}

func TestASuccessorIsRefusedForTheAdoptionThatAFaultPrevented(t *testing.T) {
	run := reporttest.PlayOnMachines(t, `capitals: [oslo, rome, bern]
procedure: {rule: majority}
plans: {truce: {terms: {zone: 1}}, peace: {terms: {zone: 2}, replaces: truce}}
script:
  - {at: day 1, crash: oslo, for: 2d}
  - {at: day 1, propose: truce, by: oslo}
  - {at: day 2, consent: truce, by: rome}
  - {at: day 8, propose: peace, by: rome}
`)
	if got := reporttest.Text(t, run, reporttest.WideRows); !strings.Contains(got, "REFUSED: cannot replace truce: it has not been adopted") {
		t.Error(got)
	}
}

func TestAFailedExpiryTellsWhatThePlanIs(t *testing.T) {
	const file = `format: 2
capitals: [north, south]
script: [{propose: truce, terms: {zone: 5 km}, by: north}]
expect: {plan: truce, is: expired}
`
	checkReplacement(t, reporttest.PlayOnMachines(t, file), "expected truce to expire", "truce: LAPSED on day 6")
}
