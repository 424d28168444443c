package parser_test

import (
	"encoding/json"
	"errors"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

const (
	repeatTop = "format: 2\ncapitals: [a, b, c]\nscript:\n" // the first step is on line 4
	aidStream = "  - {at: 0s, propose: aid, by: everyone, repeat: 30, every: 1s}\n"
	namedOnly = "  - {at: 0s, propose: aid, by: a, repeat: 30, every: 1s}\nplans:\n"
)

func TestAMistakeInARepeatedStepIsRefusedOnce(t *testing.T) {
	const crashes = "  - {at: 0s, crash: a, for: 1s, repeat: 1000, every: 5s}\n"
	for _, c := range []struct {
		rest string
		line int
		want string
	}{
		{"  - {at: 0s, crash: a, repeat: 20}", 4, `needs "at", "repeat" and "every"`},
		{"  - {at: 0s, crash: a, every: 5s}", 4, `needs "at", "repeat" and "every"`},
		{"  - {crash: a, repeat: 20, every: 5s}", 4, `needs "at", "repeat" and "every"`},
		{"  - {at: 0s, crash: a, until: 1h, repeat: 20, every: 5s}", 4, `use "for" instead of "until"`},
		{"  - {when: {recorded: veto}, crash: a, repeat: 20, every: 5s}", 4, "cannot wait for a condition"},
		{"  - {at: 0s, crash: a, repeat: forever, every: 5s}", 4, "from 1 to 1000"},
		{"  - {at: 0s, crash: a, repeat: 0, every: 5s}", 4, "from 1 to 1000"},
		{"  - {at: 0s, crash: a, repeat: 1001, every: 5s}", 4, "from 1 to 1000"},
		{"  - {at: 0s, crash: a, repeat: 3, every: 1mo}", 4, "cannot be months"},
		{"  - {at: 0s, crash: a, repeat: 3, every: 0s}", 4, "positive duration"},
		{"  - {at: 0s, crash: nowhere, repeat: 30, every: 5s}", 4, "nowhere"},
		{"  - {at: 0s, propose: aid, lasts: long, by: a, repeat: 30, every: 5s}", 4, "long"},
		{namedOnly + "  aid: {lasts: long}", 6, "long"},
		{namedOnly + "  aid: {}\n  aid-3: {}", 7, "also round 3"},
		{aidStream + "  - {crash: a}", 5, "the step above repeats"},
		{aidStream + "  - {at: 1h, veto: aid, by: a}", 5, `give this step "repeat"`},
		{aidStream + "  - {at: 1h, object: aid, by: a}", 5, "name one, such as aid-1"},
		{aidStream + "  - {at: 1h, report: aid, against: b, by: a}", 5, "name one, such as aid-1"},
		{aidStream + "  - {at: 1h, propose: aid, by: a}", 5, "name one, such as aid-1"},
		{aidStream + "  - {when: {plan: aid, is: adopted}, crash: a}", 5, "name one, such as aid-1"},
		{aidStream + "  - {at: 1s, veto: aid, by: a, repeat: 31, every: 1s}", 5, "round 31 has no plan"},
		{aidStream + "expect: [{plan: aid, outcome: adopted, not: true}]", 5, `"none of them" or "not all of them"`},
		{aidStream + "expect: [{plan: aid, outcome: splendid}]", 5, "splendid"},
		{aidStream + "  - {at: 1h, crash: a, for: 1min}\n  - {crash: b}", 6, "script[2]: the step needs a time"},
		{"  - {at: 0s, crash: a, for: 1s, repeat: 20, every: 1d}\nhorizon: 10d", 4, `round 12 is 11d after the start`},
		{strings.Repeat(crashes, 2000), 22, "20981 steps; at most 20000"},
		{aidStream + "  - {at: 0s, propose: truce, by: a, repeat: 971, every: 1s}", 5, "1001 plans; at most 1000"},
		{"  - {at: 0s, freeze: a}", 4, `did you mean "pause"`},
	} {
		_, err := parser.Parse("s.yaml", []byte(repeatTop+c.rest+"\n"))
		wrong, isRefused := errors.AsType[*model.Errors](err)
		if !isRefused || len(wrong.Problems) != 1 || wrong.Problems[0].Pos.Line != c.line || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%.200s\ngot %.900v\nwant one error on line %d with %q", c.rest, err, c.line, c.want)
		}
	}
}

func parseRepeats(t *testing.T, rest string) *model.Scenario {
	t.Helper()
	s, err := parser.Parse("s.yaml", []byte(repeatTop+rest+"\n"))
	if err != nil {
		t.Fatalf("%v\nin\n%s", err, rest)
	}
	return s
}

func TestAWarningAboutRoundsComesOnceAndNamesTheFirst(t *testing.T) {
	s := parseRepeats(t, "  - {at: 0d..5d, say: Hello, by: a, repeat: 10, every: 1d}\nhorizon: 10d")
	if len(s.Warnings) != 1 || !strings.Contains(s.Warnings[0].Text, "round 7 ends 11d") {
		t.Errorf("got %+v, want one warning about round 7", s.Warnings)
	}
}

func TestEachRoundHasItsOwnPlanHoweverTheFileSpellsIt(t *testing.T) {
	for _, c := range []struct{ proposed, voted, plans, want string }{
		{"aid", "Aid", "", "aid-2"},
		{"Aid", "aid", "", "Aid-2"},
		{"Aid Convoy", "aid-convoy", "", "aid-convoy-2"},
		{"aid_convoy", "aid-convoy", "plans: {aid-convoy: {}}", "aid-convoy-2"},
		{"aid", "AID", "plans: {Aid: {}}", "Aid-2"},
		{"Aid Convoy", "Aid Convoy", "plans: {Aid Convoy: {}}", "aid-convoy-2"},
	} {
		s := parseRepeats(t, "  - {at: 0s, propose: "+c.proposed+", by: a, Repeat: 2, Every: 1h}\n"+
			"  - {at: day 2, Consent: "+c.voted+", by: B, repeat: 2, every: 36h}\n"+c.plans)
		if last := s.Script[3]; len(s.Plans) != 2 || s.Script[1].Move.Plan != c.want || last.Move.Plan != c.want || last.At.String() != "2d12h" {
			t.Errorf("%+v: got %q and %q", c, s.Script[1].Text, last.Text)
		}
	}
}

func TestAPledgeOfATermWithTheNameOfAStreamKeepsItsTerm(t *testing.T) {
	s := parseRepeats(t, "  - {at: 0s, propose: aid, terms: {aid: true}, by: a, repeat: 2, every: 1h}\n"+
		"  - {at: 1s, pledge: aid, by: b, repeat: 2, every: 1h}")
	if got := s.Script[3].Move.Term; got != "aid" {
		t.Errorf("got the term %q, want aid", got)
	}
}

func TestNumberedPlansDoNotChangeAFileWithoutRepeatedSteps(t *testing.T) {
	const script = "  - {at: 0s, propose: aid-1, by: a}\n"
	for rest, want := range map[string]string{
		"plans: {aid: {}, aid-1: {}}\nexpect: [{plan: AID, outcome: open}]":             "aid",
		"plans: {aid-1: {}, aid-2: {title: Aid}}\nexpect: [{plan: Aid, outcome: open}]": "aid-2",
		"plans: {aid-1: {}, aid-2: {terms: {aid: 5}}}\nexpect: [{aid: 5, in: aid-2}]":   "aid-2",
	} {
		s := parseRepeats(t, script+rest)
		if got := s.Expect[0]; !strings.Contains(got.Text, want) || strings.Contains(got.Text, "aid-1") {
			t.Errorf("%s\ngot %q, want only the plan %s", rest, got.Text, want)
		}
		if data, err := json.Marshal(s); err != nil || strings.Contains(string(data), `"Round"`) {
			t.Errorf("the JSON must have no rounds: %s, %v", data, err)
		}
	}
}
