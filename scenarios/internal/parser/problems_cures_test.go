package parser_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

// readDraft returns one of twenty model-written first drafts. Its first line says what it means.
func readDraft(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile("testdata/drafts/" + name + ".yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// cures has, for each draft that is refused, pairs of a part of it and what the messages put there.
var cures = map[string][]string{
	"d04": {"veto_holders: [arden, belmar]", "veto: [arden, belmar]"},
	"d05": {"duration: 45d\n    buffer_km: 5\n    monitors: freeport", "terms: {duration: 45d, buffer_km: 5, monitors: freeport}"},
	"d09": {"silence: reject", "silence: absent"},
	"d12": {"length: 7d, buffer: 3km", "terms: {length: 7d, buffer: 3km}"},
	"d15": {"description: Stops", "# description: Stops", "reject: strait", "object: strait", "changes:", "set:"},
	"d16": {"vetoes: [ironhold], window", "veto: [ironhold], window"},
	"d17": {"deadline: 6d", "window: 6d", "events:", "script:",
		"plans:\n  - id: border-truce\n    title: Border truce\n    terms:\n      length: 30d\n      buffer_km: 12",
		"plans: {border-truce: {title: Border truce, terms: {length: 30d, buffer_km: 12}}}"},
	"d18": {"silence: veto", "silence: absent", "amends", "based_on", "down: haven", "crash: haven"},
	"d19": {"recover: larch", "restart: larch",
		"terms:\n      length: 6 months\n      buffer_km: 7.5\n      monitors:\n        count: 60\n        armed: false",
		"terms: {length: 6 months, buffer_km: 7.5, monitors_count: 60, monitors_armed: false}"},
}

// CuredDraft is for the test that plays the drafts.
func CuredDraft(t *testing.T, name string) (s *model.Scenario, means []string) {
	text := readDraft(t, name)
	return testutil.ParseAfterHints(t, text, cures[name]...), strings.Fields(text)[2:4]
}

func TestEachHintLeadsOut(t *testing.T) {
	const text, limit = "terms: {buffer: 20 km, monitors: UN}", "[{north: {policy: {needs: %s}}},"
	for _, x := range [][]string{ // a part of shortFile, the mistake in its place, and the cures
		{testutil.ShortProcedure, "procedure: 2/3\n", "procedure: 2/3", "procedure: {rule: 2/3, window: 10d}"},
		{"procedure:", "procedures:", "procedures: {rule", "procedure: {rule"},
		{testutil.ShortProcedure, "procedure: {a: {rule: 2/3}}\n", "procedure: {a", "procedures: {a"},
		{testutil.ShortProcedure, "procedure: [{rule: 2/3}]\n", "[{rule: 2/3}]", "{stages: [{rule: 2/3}]}"},
		{"majority", "3", "rule: 3", "rule: {yes: 3}"},
		{"majority", "1", "rule: 1", "rule: {yes: 1}"},
		{"majority", "majorty", "rule: majorty", "rule: majority"},
		{"majority", "qualified majority", "rule: qualified majority", "rule: 2/3"},
		{"majority", "majority, quorum: 2", "rule: majority, quorum: 2", "rule: {all: [majority, {quorum: 2}]}"},
		{"majority", "majority, veto: true", "veto: true", "veto: [north, south, isle]"},
		{"majority", "{yes: 1, quorum: 2}, silence: abstain", "silence: abstain", "silence: absent"},
		{"majority", "{share: 50%, of: present}, silence: abstain", "silence: abstain", "silence: absent"},
		{"majority", "majority, members: [north, south], veto: isle", "members: [north, south]", "members: [north, south, isle]"},
		{"window: 5d", "deadline: 5d", "deadline", "window"},
		{text, "terms: [buffer: 20 km]", "terms: [buffer: 20 km]", "terms: {buffer: 20 km}"},
		{text, "terms: Stop firing", "terms: Stop firing", "terms: [Stop firing]"},
		{text, "terms: {swap: }", "swap: ", "swap: true"},
		{text, "description: Peace", "description: Peace", "title: Peace"},
		{text, text + ", duration: 5d", "duration: 5d", "lasts: 5d"},
		{"set: {buffer: 10 km}", "set: [No drones]", "set: [No drones]", "set: {No drones: true}"},
		{"propose: truce", "action: propose, plan: truce", "action: propose, plan: truce", "propose: truce"},
		{"script:", "script:\n  - {at: 1d, crash: isle, through: 4d}", "through: 4d", "until: 4d"},
		{"at: 9d", "at: 40d", "", "horizon: 71d\n"},
		{"script:\n  - {at: 0h, propose: truce, by: isle}", "events:\n  - {at: 0h, propse: truce, by: ilse}",
			"events:", "script:", "propse: truce, by: ilse", "propose: truce, by: isle", "", ""},
		{"[north,", fmt.Sprintf(limit, "{monitors: OSCE, buffer: 30, aid: yes}"), "", "", "", "", "",
			"terms: {buffer: {quantity: 10..30, unit: km}, monitors: {choice: [UN, None, OSCE]}, aid: {flag: true}}\n"},
	} {
		t.Run(x[1], func(t *testing.T) {
			testutil.ParseAfterHints(t, strings.Replace(testutil.ShortFile, x[0], x[1], 1)+testutil.Format1, x[2:]...)
		})
	}
}

func TestAProcedureInAPlanMovesUpInOneRound(t *testing.T) {
	_, err := parser.Parse("-", []byte(testutil.FileWithPlans("[A]", "[B], procedure: {rule: 2/3}")))
	const top = "procedures: {talks: {rule: majority, window: 5d}, for-p1: {rule: 2/3, window: 5d}}"
	if !containsInOrder(fmt.Sprint(err), "procedure: talks in p0 and procedure: for-p1 in p1 … "+top) {
		t.Errorf("got %v", err)
	}
	testutil.ParseAfterHints(t, strings.Replace(testutil.FileWithPlans("[A], procedure: talks", "[B], procedure: for-p1"), testutil.ShortProcedure, top+"\n", 1))
}

func TestAHintFitsWhatIsWritten(t *testing.T) {
	withRule := func(rule string) string { return strings.Replace(testutil.ShortFile, "majority", rule, 1) }
	withNeeds := func(file, needs string) string {
		return strings.Replace(file, "[north,", "[{north: {policy: {needs: "+needs+"}}},", 1)
	}
	const outsider = ", members: [north, south], veto: isle"
	for _, x := range [][2]string{
		{withRule("majorty"), `did you mean "majority"?`},
		{withRule("4"), `use "rule: majority" for more than half`},
		{withRule("0"), `use "rule: majority" for more than half`},
		{withRule("unanimous" + outsider), "also use rule: {consent_of: [north, south]}"},
		{withRule("2/3" + outsider), "also use rule: {share: 2/3, among: [north, south]}"},
		{testutil.FileWithPlans("{x: {}}"), "missing value"},
		{testutil.FileWithPlans("{x: {a: 1, b: 2}}"), "for each part: terms: {x_a: 1, x_b: 2}"},
		{withNeeds(testutil.FileWithPlans("[A b]"), "{aid: yes}"), "add to the scenario: terms: … and under plans.p0: terms: {a-b: true}"},
	} {
		if _, err := parser.Parse("-", []byte(x[0])); !containsInOrder(fmt.Sprint(err), x[1]) {
			t.Errorf("%s: got %v, want %q", x[0], err, x[1])
		}
	}
}

func TestWhatAPersonMustChange(t *testing.T) {
	for _, x := range [][4]string{ // a file, a path, its new value, and the edits
		{testutil.ShortFile, "plans truce terms buffer", "15", "[plans truce terms buffer] [15 km]"},
		{testutil.ShortFile, "terms", "{}", "[terms] [{}]"},
		{testutil.FileWithPlans("{x: yes}"), "terms x title", "X", "[terms] [{x: {flag: true}}][terms x title] [X]"},
		{testutil.FileWithPlans("[A b, C d]"), "plans p0 terms a-b", "false", "[plans p0 terms] [{A b: false, C d: true}]"},
	} {
		got := ""
		for _, e := range edit.Locate("", []byte(x[0]+testutil.Format1)).AsWritten(edit.Edit{Path: strings.Fields(x[1]), Values: []string{x[2]}}) {
			got += fmt.Sprint(e.Path, e.Values)
		}
		if got != x[3] {
			t.Errorf("%s: got %s, want %s", x[1], got, x[3])
		}
	}
}

func TestAValueInAnotherUnitIsToldTheUnitOfItsTerm(t *testing.T) {
	const file = `format: 2
capitals: {north: {}, south: {policy: {red_lines: [{zone: "> %s"}]}}}
script:
  - {at: day 1, propose: truce, terms: {zone: 15 km}, by: north}
  - {at: day 2, amend: truce, set: {zone: %s}, by: north}
`
	for _, declared := range []string{"", "terms: {zone: {quantity: 0..20000, unit: km}}\n"} {
		for _, value := range []string{"9000 m", "9000m", "9000 metres"} {
			for _, text := range []string{fmt.Sprintf(file, "10 km", value), fmt.Sprintf(file, value, "10 km")} {
				_, err := parser.Parse("-", []byte(text+declared))
				got := fmt.Sprint(err)
				if !strings.Contains(got, `"`+value+`" is not in the term's unit; convert it to km`) || strings.Contains(got, "use 9000") {
					t.Errorf("%s%s: got %s", text, declared, got)
				}
				testutil.ParseAfterHints(t, strings.Replace(text, value, "9 km", 1)+declared)
			}
		}
	}
}

func TestTheHintToAddPlansListsEveryPlan(t *testing.T) {
	const file = `capitals: [a, b]
script:
  - {propose: truce, terms: {zone: 5 km}, notice: 2d, by: a}
  - {propose: aid, lasts: 9d, by: a}
  - {propose: talks, by: b}
  - {consent: aid, by: b}
expect: {plan: aid, outcome: adopted}
`
	const plans = "plans: {truce: {terms: {zone: 5 km}, notice: 2d}, aid: {lasts: 9d}, talks: {}}"
	if _, err := parser.Parse("-", []byte(file)); !containsInOrder(fmt.Sprint(err), "Every plan must then be listed … "+plans) {
		t.Fatalf("got %v", err)
	}
	moved := strings.NewReplacer("terms: {zone: 5 km}, notice: 2d, ", "", "lasts: 9d, ", "").Replace(file)
	s := testutil.ParseAfterHints(t, moved+plans)
	if len(s.Plans) != 3 || s.Plan("truce").Draft.Notice == 0 || s.Plan("aid").Draft.Lasts == 0 || !s.AnswersKeepText {
		t.Errorf("after the hint, the file means something else: %+v", s)
	}
}

func TestTheHintToDeclareTermsListsAPlanWithoutTerms(t *testing.T) {
	const file = "format: 2\ncapitals: [{a: {policy: {needs: {aid: yes}}}}, b]\nscript: [{propose: truce, by: b}]\n"
	const terms, plans = "terms: {aid: {flag: true}}", "plans: {truce: {}}"
	if _, err := parser.Parse("-", []byte(file)); !containsInOrder(fmt.Sprint(err), terms+" … "+plans) {
		t.Fatalf("got %v", err)
	}
	testutil.ParseAfterHints(t, file+terms+"\n"+plans)
}

func TestWordsOfOtherToolsLeadToOurs(t *testing.T) {
	for _, x := range [][3]string{ // the end of a file, a part of it, and what the message puts there
		{"expect: [{binds: north, to: truce}]", "binds", "bound"},
		{"expect: [{plan: truce, binds: [north, south]}]", "binds", "bound"},
		{"  - {at: 1d, freeze: leader, for: 2h}", "freeze: leader", "pause: leader"},
	} {
		t.Run(x[0], func(t *testing.T) { testutil.ParseAfterHints(t, testutil.ShortFile+x[0], x[1], x[2]) })
	}
}
