package parser_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

// impliedForms has short files with their long forms.
var impliedForms = [][2]string{
	{"script: [{propose: p, by: a}]", testutil.UnanimousVote + "plans: {p: {}} | script: [{at: day 1, propose: p, by: a}]"},
	{"procedures: {way: {members: [a, b]}}", "procedures: {way: {members: [a, b], rule: unanimous}}"},
	{"terms: {x: {flag: true}}", "format: 2 | terms: {x: {flag: true}} | procedures: {}"},
	{testutil.OlderScript + "{propose: p, by: b}]", testutil.OlderScript + "{at: 1min, propose: p, by: b}] | format: 2"},
	{"script: [{at: 1d, crash: a}, {crash: b}, {at: 1d, crash: c}]",
		"script: [{at: 1d, crash: a}, {at: 1d, crash: b}, {at: 1d, crash: c}]"},
	{"script: [{at: 30s, crash: a}, {crash: b}]", "script: [{at: 30s, crash: a}, {at: 90s, crash: b}]"},
	{"start: 2025-03-01 15:00 | script: [{crash: a}, {crash: b}]",
		"start: 2025-03-01 15:00 | script: [{at: 0h, crash: a}, {at: 1min, crash: b}]"},
	{"script: [{propose: p, by: a}, {propose: q, set: {x: 1}, replaces: p, title: Q, by: a}] | expect: {p: replaced}",
		testutil.UnanimousVote + "plans: {p: {}, q: {terms: {x: 1}, replaces: p, title: Q}} | expect: {plan: p, is: replaced} | " +
			"script: [{at: 0h, propose: p, by: a}, {at: 1min, propose: q, by: a}]"},
	{testutil.TwoPlans + "expect: {p: adopted, q: failed}",
		testutil.UnanimousVote + testutil.TwoPlans + "expect: {all: [{plan: p, is: adopted}, {plan: q, is: failed}]}"},
	{testutil.TwoPlans + "expect: {any: [{p: open, node: a}, {recorded: proposal}, {refused: objection}]}",
		testutil.UnanimousVote + testutil.TwoPlans + "expect: {any: [{plan: p, is: open, node: a}, {recorded: propose}, {refused: object}]}"},
	{"plans: {p: {terms: {p: adopted}}} | expect: {p: adopted}",
		testutil.UnanimousVote + "plans: {p: {terms: {p: adopted}}} | expect: {term: {p: adopted}}"},
	{"plans: {role: {}} | expect: {role: leader, node: a}", testutil.UnanimousVote + "plans: {role: {}} | expect: {role: leader, node: a}"},
}

func TestAShortFileMeansItsLongForm(t *testing.T) {
	for _, x := range impliedForms {
		testutil.CheckEqual(t, x[0], testutil.MeaningOf(t, testutil.FileOfParts(x[0])), testutil.MeaningOf(t, testutil.FileOfParts(x[1])))
	}
}

func TestWhatIsNotObviousIsRefusedOnItsLine(t *testing.T) {
	const proposal, vote = "script: | - {propose: p, set: {x: 1}, by: a} | ", "- {consent: p, by: b}"
	for _, x := range [][2]string{ // a file with a mistake on its last line, and a part of the message
		{proposal + "- {when: p, crash: a} | " + vote, "repeat the condition: when: p"},
		{proposal + "- {at: 1d..2d, crash: a} | " + vote, "add at: 2d1m"},
		{proposal + "- {crash: a, for: 20s} | " + vote, `add "at: day 1 00:01"`},
		{"procedure: {window: 30s} | " + proposal + vote, `add "at: day 1"`},
		{proposal + "- {at: day 5 23:59, crash: c} | " + vote, "ends at day 6"},
		{proposal + "- {after: 1d, consent: p, by: b}", `"after" requires "when"`},
		{proposal + "- {propose: p, set: {x: 2}, by: b}", "{amend: p, set: {x: 2}, by: b}"},
		{proposal + "- {propose: q, lasts: [], by: b}", "lasts"},
		{proposal + "- {propose: q, term: {x: 2}, by: b}", `did you mean "terms"`},
		{proposal + "- {consent: q, by: b}", `unknown plan "q"`},
		{proposal + "expect: adoptd", `did you mean "adopted"`},
		{testutil.TwoPlans + "script: [{propose: r, by: b}]", `unknown plan "r"`},
		{testutil.TwoPlans + "expect: adopted", "{p: adopted}"},
		{"procedure: {veto: b}", "rule: majority"},
	} {
		text := testutil.FileOfParts(x[0])
		_, err := parser.Parse("-", []byte(text))
		wrong, _ := err.(*model.Errors)
		isOnLastLine := wrong != nil && len(wrong.Problems) == 1 && wrong.Problems[0].Pos.Line == strings.Count(text, "\n")
		if !isOnLastLine || !strings.Contains(err.Error(), x[1]) {
			t.Errorf("%s: want one error with %q on the last line, got %v", x[0], x[1], err)
		}
	}
}
