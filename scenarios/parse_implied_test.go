package scenarios

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"strings"
	"testing"
)

var layoutInJSON = regexp.MustCompile(`"Pos":\{[^}]*\}|"Notation":\d,`)

// meaningOf returns all that a run depends on.
func meaningOf(t *testing.T, text string) string {
	t.Helper()
	s, err := Parse("-", []byte(text))
	if err != nil {
		t.Fatalf("%v\nin\n%s", err, text)
	}
	s.Warnings = nil
	b, err := json.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	return layoutInJSON.ReplaceAllString(string(b), "")
}

// shortAndLong returns one random story of five steps in two forms.
func shortAndLong(seed uint64) (short, long string) {
	r := rand.New(rand.NewPCG(seed, 0))
	pick := func(all ...string) string { return all[r.IntN(len(all))] }
	write := func(s, l string) { short, long = short+s, long+l }
	write("capitals: [a, b, c]\n", "capitals: [a, b, c]\n")
	vote := pick("", "procedure: {window: 5d}\n", "procedure:\n  window: 5d\n", "procedure: {rule: unanimous, window: 5d}\n")
	write(vote, "procedure: {rule: unanimous, window: 5d}\n")
	name, text := pick("p-1", "P 1"), pick("{x: 20 km}", `{x: 20 km, z: "1.10"}`)
	plans, proposal := "plans: {"+name+": {terms: "+text+", lasts: 9d}}\n", "propose: "+name+"; by: a"
	definition := pick("", "; terms: ", "; set: ")
	if long += plans; definition == "" {
		short += plans
	} else {
		definition += text + "; lasts: 9d"
	}
	write("script:\n", "script:\n")
	isNew, minute, step := vote == "" || definition != "", 0, proposal
	for i := range 5 {
		keys := step + definition
		if r.IntN(4) == 0 {
			minute += 200
			keys += fmt.Sprintf("; %s: %dmin", pick("at", "At"), minute)
		} else if i == 0 {
			isNew = true
		}
		block, flow := strings.ReplaceAll(keys, "; ", " # note\n    "), "{"+strings.ReplaceAll(keys, ";", ",")+"} # note"
		write("  - "+pick(block, flow)+"\n", fmt.Sprintf("  - {at: %dmin, %s}\n", minute, strings.ReplaceAll(step, ";", ",")))
		if !strings.HasSuffix(step, "false") {
			minute++
		}
		step, definition = pick("consent: p-1; by: b", "amend: p-1; set: {x: 9 km}; by: c", "crash: c; for: 9d",
			"say: Hi; by: a; settle: false", "isolate: b; settle: 5s"), ""
	}
	expect := pick("adopted", "{"+name+": adopted}", "[{outcome: adopted}]")
	write("expect: "+expect+"\n", "expect: {plan: p-1, outcome: adopted}\n")
	if isNew {
		long += "format: 2\n"
	}
	return strings.ReplaceAll(short, "\n", pick("\n", "\r\n")), long
}

// twinFile writes a file on one line. Its parts are separated by " | ".
func twinFile(parts string) string {
	return "capitals: [a, b, c]\n" + strings.ReplaceAll(parts, " | ", "\n") + "\n"
}

const (
	upsVote     = "format: 2 | procedure: {rule: unanimous, window: 5d} | "
	twoPlans    = "plans: {p: {terms: {x: 1}}, q: {terms: {x: 2}}} | "
	olderScript = "procedure: {rule: majority} | plans: {p: {}} | script: [{at: 0h, propose: p, by: a}, "
)

// impliedForms has short files with their long forms.
var impliedForms = [][2]string{
	{"script: [{propose: p, by: a}]", upsVote + "plans: {p: {}} | script: [{at: day 1, propose: p, by: a}]"},
	{"procedures: {way: {members: [a, b]}}", "procedures: {way: {members: [a, b], rule: unanimous}}"},
	{"terms: {x: {flag: true}}", "format: 1 | terms: {x: {flag: true}} | procedures: {}"},
	{olderScript + "{propose: p, by: b}]", olderScript + "{at: 1min, propose: p, by: b}] | format: 1"},
	{"script: [{at: 1d, crash: a}, {crash: b}, {at: 1d, crash: c}]",
		"script: [{at: 1d, crash: a}, {at: 1d, crash: b}, {at: 1d, crash: c}]"},
	{"script: [{at: 30s, crash: a}, {crash: b}]", "script: [{at: 30s, crash: a}, {at: 90s, crash: b}]"},
	{"start: 2025-03-01 15:00 | script: [{crash: a}, {crash: b}]",
		"start: 2025-03-01 15:00 | script: [{at: 0h, crash: a}, {at: 1min, crash: b}]"},
	{"script: [{propose: p, by: a}, {propose: q, set: {x: 1}, replaces: p, title: Q, by: a}] | expect: {p: replaced}",
		upsVote + "plans: {p: {}, q: {terms: {x: 1}, replaces: p, title: Q}} | expect: {plan: p, is: replaced} | " +
			"script: [{at: 0h, propose: p, by: a}, {at: 1min, propose: q, by: a}]"},
	{twoPlans + "expect: {p: adopted, q: failed}",
		upsVote + twoPlans + "expect: {all: [{plan: p, is: adopted}, {plan: q, is: failed}]}"},
	{twoPlans + "expect: {any: [{p: open, node: a}, {recorded: proposal}, {refused: objection}]}",
		upsVote + twoPlans + "expect: {any: [{plan: p, is: open, node: a}, {recorded: propose}, {refused: object}]}"},
	{"plans: {p: {terms: {p: adopted}}} | expect: {p: adopted}",
		upsVote + "plans: {p: {terms: {p: adopted}}} | expect: {term: {p: adopted}}"},
	{"plans: {role: {}} | expect: {role: leader, node: a}", upsVote + "plans: {role: {}} | expect: {role: leader, node: a}"},
}

func TestAShortFileMeansItsLongForm(t *testing.T) {
	for _, x := range impliedForms {
		checkEqual(t, x[0], meaningOf(t, twinFile(x[0])), meaningOf(t, twinFile(x[1])))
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
		{twoPlans + "script: [{propose: r, by: b}]", `unknown plan "r"`},
		{twoPlans + "expect: adopted", "{p: adopted}"},
		{"procedure: {veto: b}", "rule: majority"},
	} {
		text := twinFile(x[0])
		_, err := Parse("-", []byte(text))
		wrong, _ := err.(*Errors)
		isOnLastLine := wrong != nil && len(wrong.Problems) == 1 && wrong.Problems[0].Pos.Line == strings.Count(text, "\n")
		if !isOnLastLine || !strings.Contains(err.Error(), x[1]) {
			t.Errorf("%s: want one error with %q on the last line, got %v", x[0], x[1], err)
		}
	}
}
