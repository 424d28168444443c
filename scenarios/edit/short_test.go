package edit_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
)

func TestAnEditWritesNoMoreThanItMust(t *testing.T) {
	withVeto := strings.Replace(testutil.ShortFile, "majority", "majority, veto: [north, south]", 1)
	withLimit := strings.Replace(testutil.ShortFile, "[north,", "[{north: {policy: {red_lines: {monitors: UN}}}},", 1)
	const rule = "procedures talks stages 0 rule"
	for _, x := range [][4]string{
		{testutil.ShortFile, "plans truce terms buffer", "15", "{buffer: 15 km, monitors: UN}"},
		{testutil.ShortFile, "procedures second", "{rule: 2/3}", "procedures: {talks: {rule: majority, window: 5d}, second: {rule: 2/3}}"},
		{withVeto, rule, `{all: [{share: "> 50%"}, {no_objection_from: north}]}`, "rule: majority, veto: [north], window"},
		{withVeto, rule, "{all: [{share: 40%}, {no_objection_from: [north, south]}]}", "rule: {share: 40%}, veto: [north, south]"},
		{testutil.ShortFile, "capitals lake", "{}", "capitals: [north, south, isle, lake]"},
		{withLimit, "capitals south name", "S", "{monitors: UN}}}, south: {name: S}, isle: {}}"},
		{withVeto, rule, "{yes: 2}", "rule: {yes: 2}, decides: at-close, window"},
		{withLimit, "plans truce terms monitors", "None", "\nterms: {buffer: {quantity: 10..20, unit: km}, monitors: {choice: [UN, None]}}"},
		{testutil.FileWithPlans("[A b, A b!]", "[C d]"), "plans p1 terms a-b-2", "true", `[C d, "A b!"]`},
		{testutil.FileWithPlans("[A b]", "{x: 1 km}"), "plans p0 terms x", "1", "{A b: true, x: 1 km}"},
	} {
		got, err := edit.Locate("", []byte(x[0]+testutil.Format1)).Edited(edit.Edit{Path: strings.Fields(x[1]), Values: []string{x[2]}})
		if err != nil || !strings.Contains(got, x[3]) {
			t.Errorf("%s: want %s, got %v:\n%s", x[1], x[3], err, got)
		}
	}
}

func TestALongPathLeadsToTheShortForm(t *testing.T) {
	places := edit.Locate("", []byte(strings.Replace(testutil.ShortFile, "set: {buffer", "reason: Why, terms: {Buffer", 1)+"name: A\ndescription: B\n"))
	for long, want := range map[string]string{
		"title": "name", "about": "description", "script 1": "script 1", "script 1 saying": "script 1 reason",
		"script 1 set buffer": "script 1 terms Buffer", "capitals": "capitals", "procedures": "procedures",
		"procedures talks stages": "procedure stages", "procedures talks stages 0 window": "procedure window",
	} {
		if got := strings.Join(places.WrittenPath(strings.Fields(long)), " "); got != want {
			t.Errorf("%s: got %s, want %s", long, got, want)
		}
	}
}

func TestAVetoIsOneMoreKeyOfItsRule(t *testing.T) {
	for rule, want := range map[string]int{"{yes: 1, quorum: 2}": 3, "{all: [{yes: 1}, {quorum: 2}]}": 2} {
		s := testutil.ParseAfterHints(t, strings.Replace(testutil.ShortFile, "majority", rule+", veto: north", 1))
		if got := s.Charter.Procedures[0].Stages[0].Rule; len(got.Rules) != want {
			t.Errorf("%s: got %s, want %d clauses", rule, got, want)
		}
	}
}
