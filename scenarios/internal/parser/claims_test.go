package parser_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

// formFile completes a part of a file. A part that begins with a brace is a step.
func formFile(part string) string {
	if strings.HasPrefix(part, "{") {
		part = "script: [" + part + "]"
	}
	more := ""
	if strings.HasPrefix(part, "more:") {
		part, more = "", ", "+part
	}
	return "format: 2\ncapitals: {north: {}, south: {}, isle: {}, un: {role: observer}}\n" +
		"groups: {world: [north, south, isle, un], far: [south, isle, un], guests: [un]}\n" +
		"procedure: {rule: unanimous, window: 9d}\n" +
		"plans: {truce: {terms: {line: river}}, aid: {terms: {line: hills}}" + more + "}\n" + part + "\n"
}

// formTable has the places in which a kind of value stands, and each short form of it with its long form.
var formTable = []struct {
	places []string
	forms  map[string]string
}{
	{
		[]string{"{at: 1d, crash: X}", "{at: 1d, wipe: X}", "{at: 1d, isolate: X}", "{at: 1d, restart: [X]}",
			"{at: 1d, cut: [north, X]}", "{at: 1d, cut: {from: X, to: north}}", "{at: 1d, heal: [north, X]}",
			"{at: 1d, hold: X}", "{at: 1d, release: X}", "{at: 1d, slow: X, by: 9ms}", "{at: 1d, drop: X, rate: 9%}",
			"{at: 1d, partition: [leader, X]}", "expect: [{plan: truce, is: open, node: X}]"},
		map[string]string{"everything": "world", "Everything": "world"},
	},
	{
		[]string{"expect: [{leader: X}]", "expect: [{leader: X, not: true, at: 1d}]", "{when: {leader: X}, crash: un}"},
		map[string]string{"far": "[south, isle]", "everyone": "[north, south, isle]", "everything": "[north, south, isle]"},
	},
	{
		[]string{"expect: [{X}]", "expect: [{X, at: 2d, node: un}]", "{when: {X}, crash: un}",
			"{at: 1d, consent: aid, by: isle, if: {X}}", "more: {requires: {X}}", "more: {lasts: {X}}"},
		map[string]string{
			"plan: [truce, aid], is: adopted":     "all: [{plan: truce, is: adopted}, {plan: aid, is: adopted}]",
			"plan: [truce, aid], outcome: [open]": "all: [{plan: truce, outcome: [open]}, {plan: aid, outcome: [open]}]",
			"consented: north, to: [truce, aid]":  "all: [{consented: north, to: truce}, {consented: north, to: aid}]",
			"bound: north, plan: [truce, aid]":    "all: [{bound: north, to: truce}, {bound: north, to: aid}]",
			"line: river, in: [truce, aid]":       "all: [{line: river, in: truce}, {line: river, in: aid}]",
			"violated: [truce, aid], by: south":   "all: [{violated: truce, by: south}, {violated: aid, by: south}]",
		},
	},
	{
		[]string{"expect: [{X}]", "{when: {X}, crash: un}"},
		map[string]string{"recorded: veto, plan: [truce, aid]": "all: [{recorded: veto, plan: truce}, {recorded: veto, plan: aid}]"},
	},
	{
		[]string{"expect: [{plan: truce, X}]", "{at: 1d, consent: aid, by: isle, if: {plan: truce, X}}",
			"more: {requires: {plan: truce, X}}", "more: {lasts: {plan: truce, X}}"},
		map[string]string{"outcome: failed": "is: failed", "agreement: [in-force, expired]": "is: [in-force, expired]"},
	},
	{
		[]string{"{at: day 2, crash: un, X}", "{at: day 2, wipe: un, X}", "{at: day 2, isolate: un, X}", "{at: day 2, hold: un, X}",
			"{at: day 2, cut: [un, isle], X}", "{at: day 2, partition: [north, far], X}", "{at: day 2, slow: un, by: 9ms, X}",
			"{at: day 2, drop: un, rate: 9%, X}"},
		map[string]string{"until: day 5": "for: 4d", "until: 4d": "for: 3d", "until: 2025-01-05": "for: 4d", "for: day 5": "for: 4d",
			"until: day 90 12:00": "for: 88d12h", "for: forever": ""},
	},
	{
		[]string{"{at: day 2, extend: truce, by: isle, X}"},
		map[string]string{"until: day 50": "for: day 50", "until: 50d": "for: day 50"},
	},
	{
		[]string{"{at: X, crash: un}"},
		map[string]string{"2025-01-02..2025-01-05": "day 2..5", "day 2..2025-01-05": "day 2..5"},
	},
}

// refusedForms has the combinations that do not work, each with a part of its only error.
var refusedForms = map[string]string{
	"{at: 1d, chair: everything}":                                   "only one node can be leader",
	"{at: 1d, timeout: everything}":                                 "un is a Raft non-voter",
	"{at: 1d, cut: north}":                                          `use "isolate: north"`,
	"{at: 1d, cut: [north, south, isle]}":                           "a link needs two ends",
	"{at: 1d, cut: {north: south}}":                                 "{from: a, to: b}",
	"{at: 1d, cut: [north, south], oneway: true}":                   "{from: a, to: b}",
	"{at: 1d, slow: north, by: 6h}":                                 `"slow" with "hold", and "by" with "for: 6h"`,
	"{at: 1d, consent: truce, by: everything}":                      "unknown capital or group",
	"{at: 1d, report: truce, against: far, by: north}":              "expected a single capital",
	"{at: 1d, consent: [truce, aid], by: north}":                    "consent: truce and consent: aid",
	"{at: 4, crash: un}":                                            `use "day 4", or a time since the start such as 4h or 4d (4d falls on day 5)`,
	"{at: day 3, crash: un, until: day 2}":                          "must end after it starts",
	"{at: day 3, crash: un, until: day 5, for: 1d}":                 "remove one",
	"{at: 1d, veto: truce, by: north, if: aid}":                     "when: aid",
	"{at: 1d, consent: aid, by: isle, if: {recorded: say, by: un}}": "when: {recorded: say, by: un}",
	"{when: {consented: south, to: aid, within: 2d}, crash: un}":    "\"within\" cannot be used with this condition",
	"expect: [{violated: aid, within: 2d}]":                         "at: 2d",
	"more: {requires: {consented: north, within: 2d}}":              "at: 2d",
	"expect: [{leader: guests}]":                                    "un is a Raft non-voter",
	"expect: [{plan: [], is: open}]":                                "at least one plan",
	"expect: [{plan: [truce, aid], is: open, not: true}]":           "{any: [{plan: truce, is: open}, {plan: aid, is: open}], not: true}",
	"more: {requires: {violated: [truce, aid], not: true}}":         "{all: [{violated: truce}, {violated: aid}], not: true}",
	"more: {procedure: {rule: majority}}":                           "procedures: {",
}

// playedParts returns what a run uses of a file, without its wording and positions.
func playedParts(t *testing.T, part string) string {
	t.Helper()
	s, err := parser.Parse("s.yaml", []byte(formFile(part)))
	if err != nil {
		t.Errorf("%s: %v", part, err)
		return ""
	}
	for i := range s.Script {
		step := &s.Script[i]
		if step.Text = ""; step.Until != nil {
			step.For, step.Until = new(*step.Until-step.At.Min), nil
		}
	}
	all, err := json.Marshal([]any{s.Horizon, s.Plans, s.Script, s.Expect})
	if err != nil {
		t.Fatal(err)
	}
	return regexp.MustCompile(`"Column":\d+`).ReplaceAllString(string(all), "")
}

func eachForm(do func(short, long string)) {
	for _, row := range formTable {
		for _, place := range row.places {
			for short, long := range row.forms {
				do(strings.Replace(place, "X", short, 1), strings.Replace(place, "X", long, 1))
			}
		}
	}
}

func TestEachFormInEachPlace(t *testing.T) {
	eachForm(func(short, long string) {
		if playedParts(t, short) != playedParts(t, long) {
			t.Errorf("%s does not mean %s", short, long)
		}
	})
	for part, want := range refusedForms {
		_, err := parser.Parse("s.yaml", []byte(formFile(part)))
		wrong, _ := err.(*model.Errors)
		if wrong == nil || len(wrong.Problems) != 1 || !strings.Contains(wrong.Problems[0].Text+wrong.Problems[0].Hint, want) {
			t.Errorf("%s: got %v, want one error with %q", part, err, want)
		}
	}
}

func TestNamesOfTheFileWinOverForms(t *testing.T) {
	for _, capitals := range []string{"[Everything, b, c]", "{a: {name: Everything}, b: {}, c: {}}"} {
		s, err := parser.Parse("s.yaml", []byte("capitals: "+capitals+"\nscript: [{at: 1d, crash: everything}]"))
		if err != nil || len(s.Script[0].Fault.Capitals) != 1 {
			t.Errorf("%s: want a crash of one node (error: %v)", capitals, err)
		}
	}
	const plan = "more: {terms: {outcome: good}, requires: {plan: truce, is: adopted, %s}}"
	if playedParts(t, fmt.Sprintf(plan, "outcome: good")) != playedParts(t, fmt.Sprintf(plan, "term: {outcome: good}")) {
		t.Error("outcome does not mean the term of that name")
	}
	if playedParts(t, "{at: 1d, crash: everyone}") != playedParts(t, "{at: 1d, crash: [north, south, isle]}") {
		t.Error("everyone includes an observer")
	}
}

func TestLinesThatDoLessThanTheySay(t *testing.T) {
	for _, c := range []struct{ place, doubtful, plain, want string }{
		{"{at: 1d, amend: truce, set: {X: 8d}, by: isle}", "window", "pause", "cannot change the procedure"},
		{"expect: [{plan: aid, is: X, within: 2d}]", "open", "adopted", "has no effect"},
		{"{when: {plan: aid, is: open, within: 2d, not: X}, crash: un}", "false", "true", "has no effect"},
	} {
		for _, form := range []string{c.doubtful, c.plain} {
			part := strings.Replace(c.place, "X", form, 1)
			s, err := parser.Parse("s.yaml", []byte(formFile(part)))
			if err != nil {
				t.Fatal(err)
			}
			if strings.Contains(fmt.Sprint(s.Warnings), c.want) != (form == c.doubtful) {
				t.Errorf("%s: got the warnings %v", part, s.Warnings)
			}
		}
	}
}
