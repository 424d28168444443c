// Package testutil has what the tests of the parser, the linter and the editor share.
package testutil

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

func CheckEqual(t *testing.T, what string, got, want any) {
	t.Helper()
	if !reflect.DeepEqual(got, want) {
		g, _ := json.Marshal(got) // JSON shows the values behind pointers, but %+v does not
		w, _ := json.Marshal(want)
		t.Errorf("%s:\ngot  %s\nwant %s", what, g, w)
	}
}

// FileWithPlans returns a short file with a plan for each text.
func FileWithPlans(texts ...string) string {
	file := "capitals: [north, south, isle]\n" + ShortProcedure + "plans:\n"
	for i, text := range texts {
		file += fmt.Sprintf("  p%d: {terms: %s}\n", i, text)
	}
	return file
}

const Format1, Format2 = "format: 1\n", "format: 2\n"

var layoutInJSON = regexp.MustCompile(`"Pos":\{[^}]*\}|"Notation":\d,`)

// MeaningOf returns all that a run depends on.
func MeaningOf(t *testing.T, text string) string {
	t.Helper()
	s, err := parser.Parse("-", []byte(text))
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

// ShortAndLong returns one random story of five steps in two forms.
func ShortAndLong(seed uint64) (short, long string) {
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

// FileOfParts writes a file on one line. Its parts are separated by " | ".
func FileOfParts(parts string) string {
	return "capitals: [a, b, c]\n" + strings.ReplaceAll(parts, " | ", "\n") + "\n"
}

const (
	UnanimousVote = "format: 2 | procedure: {rule: unanimous, window: 5d} | "
	TwoPlans      = "plans: {p: {terms: {x: 1}}, q: {terms: {x: 2}}} | "
	OlderScript   = "procedure: {rule: majority} | plans: {p: {}} | script: [{at: 0h, propose: p, by: a}, "
)

// ProblemsOfTruce returns the errors or the warnings of a file with one plan.
func ProblemsOfTruce(head, window, proposal, rest string) string {
	const file = `%s
capitals: [north, south]
procedure: {rule: unanimous, window: %s}
plans: {truce: {terms: {buffer: 10 km}, lasts: 2027-12-31}}
script:
  - {at: %s, propose: truce, by: north}
%s`
	s, err := parser.Parse("truce.yaml", fmt.Appendf(nil, file, head, window, proposal, rest))
	if err != nil {
		return err.Error()
	}
	return strings.Join(syntax.NamesOf(s.Warnings, func(p *model.Problem) string { return p.Text }), "\n")
}

// ParseAfterHints follows the messages about a text once, and returns the result.
func ParseAfterHints(t *testing.T, text string, pairs ...string) *model.Scenario {
	t.Helper()
	_, err := parser.Parse("-", []byte(text))
	if wrong, _ := errors.AsType[*model.Errors](err); wrong != nil && len(wrong.Problems) != len(pairs)/2 {
		t.Errorf("want %d messages, got:\n%v", len(pairs)/2, err)
	}
	for i := 0; i < len(pairs); i += 2 {
		if !strings.Contains(fmt.Sprint(err), strings.TrimSpace(pairs[i+1])) {
			t.Errorf("no message has %q:\n%v", pairs[i+1], err)
		}
		text = strings.Replace(text, pairs[i], pairs[i+1], 1)
	}
	s, err := parser.Parse("-", []byte(text))
	if err != nil {
		t.Fatalf("after one round:\n%v", err)
	}
	return s
}

const (
	ShortProcedure = "procedure: {rule: majority, window: 5d}\n"
	ShortFile      = "capitals: [north, south, isle]\n" + ShortProcedure + `plans:
  truce: {terms: {buffer: 20 km, monitors: UN}}
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 9d, amend: truce, set: {buffer: 10 km}, by: isle}
`
)
