package parser_test

import (
	"errors"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
)

func TestAPledgeGivesATerm(t *testing.T) {
	const file = "capitals: [a, b]\nprocedure: {rule: unanimous, window: 5d}\nplans: {p: {terms: {buffer: 20 km}}}\nscript: [{at: 0h, by: a, pledge: %s}]\n"
	for pledge, want := range map[string]string{
		"troops, value: 500":  "troops choice",
		"{troops: 500}":       "troops choice",
		"troops":              "troops flag",
		"buffer, value: 5 km": "buffer quantity",
		"bufer, value: 5 km":  `is read as a new term, separate from "buffer"`,
	} {
		s, err := parser.Parse("-", fmt.Appendf(nil, "format: 2\n"+file, pledge))
		if err != nil {
			t.Fatal(err)
		}
		term := s.Charter.Term(s.Script[0].Move.Term)
		if got := fmt.Sprintln(term.ID, term.Kind, s.Warnings); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", pledge, got, want)
		}
		if _, err := parser.Parse("-", fmt.Appendf(nil, testutil.Format1+file, pledge)); err == nil {
			t.Errorf("format 1 takes %s", pledge)
		}
	}
}

func TestSlipsInInferredNames(t *testing.T) {
	for texts, want := range map[string]bool{
		"{buffer: 1}|{bufer: 2}": true, "{buffer: 1}|{bufefr: 2}": true, "{zone: 1}|{zine: 2}": true,
		"{phase1: 1}|{phase2: 2}": false, "{zone_a: 1, zone_b: 2}": false, "{aid: 1}|{air: 2}": false, "{east: 1}|{seat: 2}": false,
	} {
		warned := false
		for _, w := range testutil.ParseAfterHints(t, testutil.FileWithPlans(strings.Split(texts, "|")...)).Warnings {
			warned = warned || w.Misread
		}
		if warned != want {
			t.Errorf("%s: warned is %v", texts, warned)
		}
	}
}

func TestWordsSayHowToDeclareAValue(t *testing.T) {
	file := testutil.FileWithPlans("{length: 14d, guards: [isle]}", "[No drones!]") + testutil.Format1
	s := testutil.ParseAfterHints(t, file)
	words := parser.NewWords(&s.Charter, s.Plans)
	words.File = func() []byte { return []byte(file) }
	_, err := words.Move("amend", "isle", "{amend: p0, set: {length: 9d, guards: [north]}}")
	const want = `terms: {length: {duration: [14d, 9d]}, guards: {set: [isle, north]}, no-drones: {flag: true, title: "No drones!"}}, ` +
		"and under plans.p1: terms: {no-drones: true}"
	if !errors.Is(err, parser.ErrUndeclared) || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("got %v", err)
	}
	if m, err := words.Move("veto", "isle", "{veto: p1, citing: No drones!}"); err != nil || m.Citing[0] != "no-drones" {
		t.Errorf("got %v, %v", m, err)
	}
}

func TestSentencesWithOneIDAreNumbered(t *testing.T) {
	all := testutil.ParseAfterHints(t, testutil.FileWithPlans("[A b, A b!, A b!!]")).Charter.Terms
	if got := fmt.Sprint(syntax.NamesOf(all, func(x *terms.Term) string { return x.ID })); got != "[a-b a-b-2 a-b-3]" {
		t.Errorf("got %s", got)
	}
}

func TestATermIsWordsUnlessTheFileComputesWithIt(t *testing.T) {
	limit := func(test string) string { return "policy: {red_lines: {x: " + test + "}}" }
	const km = "quantity: 10..20, unit: km"
	for _, x := range []struct{ a, b, south, old, now string }{ // the declaration or the mistake, without and with the line
		{"20 km", "10 km", "", km, "choice: [20 km, 10 km]"},
		{`"20 km"`, "10 km", "", "choice: [20 km, 10 km]", "choice: [20 km, 10 km]"},
		{"0600 hours", "1800 hours", "", "[0600 hours, 1800 hours]", "[0600 hours, 1800 hours]"},
		{"01.03", "01.03", "", "[01.03, None]", "[01.03]"},
		{"0.5", "0", "", "0..0.5", "[0.5, 0]"},
		{`"5,000 Men"`, "5000men", "", `["5,000 Men", 5000men]`, `["5,000 Men"]`},
		{`"1,5"`, "15", "", `["1,5", 15]`, `["1,5", 15]`},
		{"true", "no", "", "flag", "flag"},
		{"on", "off", "", "flag", `["on", "off"]`},
		{"[north, isle]", "[isle]", "", "set:", `["north, isle", isle]`},
		{"[north, isle]", "[isle]", limit("[isle]"), "set:", "set:"},
		{"20 km", "10 km", limit("20 KM"), km, "choice"},
		{`"20 km"`, "10 km", limit("15"), km, km},
		{`"20 km"`, "10 km", limit("more than 15 km"), km, km},
		{"60", `"50"`, limit(`"< 55"`), "50..60", "50..60"},
		{"48 hours", "1w", limit(`"> 3d"`), "duration", "duration"},
		{`"20 km"`, "10 km", "scores: {x: {10 km: 3}}", km, km},
		{"none", "10 km", "scores: {x: {10 km: 3}}", "choice", "choice"},
		{"20", "10", "policy: {joins: {x: {value: 10}}}", "10..20", "10..20"},
		{"under UN command", "up to 5", limit("up to 5"), "choice", "choice"},
		{`"5,000"`, "10", limit("more than 1000"), ":3:28:", "is ambiguous"},
		{"20 km", "none", limit(`"> 5 km"`), ":6:37:", `"none" is not a number`},
		{"500m", "300m", limit(`"> 400"`), "spell it out", "spell it out"},
		{"0600 hours", "1800 hours", limit(`"> 700 hours"`), "duration", "time of day"},
		{"20 km", "10 km", "policy: {needs: {y: more than 7}}", "y: {quantity: 7..7}", "y: {quantity: 7..7}"},
	} {
		for line, want := range map[string]string{testutil.Format1: x.old, testutil.Format2: x.now} {
			text := withValues(x.a, x.b, x.south) + line
			s, err := parser.Parse("-", []byte(text))
			got := fmt.Sprint(err)
			if err == nil {
				got = spelling.WriteDeclaration(s.Charter.Terms)
				checkDeclared(t, text, s)
			}
			if !strings.Contains(got, want) {
				t.Errorf("%sgot %s, want %s", text, got, want)
			}
		}
	}
}

// checkDeclared checks that a file has the same values once its terms are written out.
func checkDeclared(t *testing.T, text string, s *model.Scenario) {
	t.Helper()
	long, err := edit.Locate("", []byte(text)).Declared()
	if err != nil {
		t.Fatal(err)
	}
	again, err := parser.Parse("-", []byte(long))
	if err != nil || !reflect.DeepEqual(again.Charter, s.Charter) || !reflect.DeepEqual(again.Script[1].Move, s.Script[1].Move) {
		t.Errorf("this is read otherwise than its source: %v\n%s", err, long)
	}
}
