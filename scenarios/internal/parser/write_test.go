package parser_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/spelling"
)

// oddText joins pieces that mean something in YAML, or to the parser.
func oddText(r *rand.Rand) string {
	pieces := []string{"UN", "then NATO", ", ", ",", ": ", ":", " #", "#", "-", "- ", "[", "]", "{", "}", "'", `"`, `\`, "&a", "*a", "!", "|", ">", "> 5", "!= ", "≥",
		"%", "@", "`", "?", "~", "null", "No", "true", "010", "1.10", "500", "5.000", "2025-03-01", "...", "---", "<<", " ", "é", "सीमा", "الهدنة", "–", "’", "/", "30d", "any"}
	s := ""
	for range 1 + r.IntN(3) {
		s += pieces[r.IntN(len(pieces))]
	}
	if s = strings.TrimSpace(s); s == "" {
		return "x"
	}
	return s
}

func TestWhatIsWrittenIsReadBack(t *testing.T) {
	runs := 3000
	if testing.Short() {
		runs = 400
	}
	for seed := range runs {
		r := rand.New(rand.NewPCG(uint64(seed), 1))
		title, option := oddText(r), oddText(r)
		lengths := []terms.Duration{terms.Duration(r.IntN(200)) * terms.Minute, terms.Duration(r.IntN(900)) * terms.Hour, terms.Months(1 + r.IntN(30))}
		text := []terms.Setting{
			{Term: "a", Value: terms.Choice(option)},
			{Term: "b", Value: terms.Quantity(terms.Number(r.IntN(40000)-20000) * (terms.One / 1000))},
			{Term: "c", Value: terms.Span(lengths[r.IntN(3)])},
			{Term: "d", Value: terms.Set([]string{"no", "1.10", "null"}[:r.IntN(4)]...)},
			{Term: "on", Value: terms.Flag(r.IntN(2) == 0)},
		}
		var limit []terms.Test
		var values []string
		for i, x := range text {
			ops := []terms.Op{terms.OpIn, terms.OpIn, terms.OpSet, terms.OpUnset, terms.OpNot, terms.OpLess, terms.OpAtMost, terms.OpMore, terms.OpAtLeast}
			test := terms.Test{Term: x.Term, Op: ops[r.IntN([]int{5, 9, 9, 4, 5}[i])]}
			if test.Op != terms.OpSet && test.Op != terms.OpUnset {
				test.Values = []terms.Value{x.Value}
			}
			if test.Op == terms.OpIn && r.IntN(3) == 0 {
				test.Values = append(test.Values, x.Value)
			}
			limit, values = append(limit, test), append(values, spelling.WriteText(x.Term)+": "+spelling.WriteValue(x.Value))
		}
		src := fmt.Sprintf(`scenario: x
title: %s
capitals: {"no": {policy: {red_lines: [%s]}}, "1.10": {}, "null": {}}
terms: {a: {choice: [%s, other]}, b: {quantity: -50000..50000}, c: {duration: any}, d: {set: any}, on: {flag: true}}
procedures: {p: {stages: [{rule: unanimous}]}}
plans: {p: {lasts: forever, terms: {%s}}}
script: [{at: 0h, propose: p, by: "no"}]
`, spelling.WriteText(title), spelling.WriteTests(limit), spelling.WriteText(option), strings.Join(values, ", "))
		s, err := parser.Parse("-", []byte(src))
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, src)
		}
		if got, want := fmt.Sprintf("%q", []any{s.Title, s.Plans[0].Draft.Terms, s.Parties[0].Policy.RedLines[0]}), fmt.Sprintf("%q", []any{title, text, limit}); got != want || len(s.Warnings) > 0 {
			t.Fatalf("seed %d: read %s\nwant %s\nwarnings: %v\n%s", seed, got, want, s.Warnings, src)
		}
	}
}

func TestWhatIsAssumed(t *testing.T) {
	src := []byte(`scenario: x
capitals:
  north:
    scores: {line: {river: 1}, buffer: {">= 5": 2}}
    walk_away: 1
    policy:
      unsure: {red_lines: [{line: road}], needs: {buffer: ">= 5"}, walk_away: true, scores: true}
      red_lines: [{line: ridge}]
      accepts: [{line: river, buffer: ">= 8"}]
  south: {policy: consent}
  east: {policy: {}}
  west: {policy: {accepts: any, replies_in: 1d}}
terms: {line: {choice: [river, road, ridge]}, buffer: {quantity: 0..10}}
procedures: {p: {stages: [{rule: unanimous}]}}
plans: {a: {working: true, terms: {line: river, buffer: 5}}, b: {based_on: a}, c: {based_on: a, without: Line}, d: {based_on: c, terms: {buffer: 6}}, e: {based_on: a, without: [line], terms: {line: road}}}
`)
	s, err := parser.Parse("-", src)
	if err != nil {
		t.Fatal(err)
	}
	north, places := s.Parties[0].Policy, edit.Locate("-", src)
	line := func(key string, i int) int {
		at, found := places.At(append([]string{"capitals", "north", "policy"}, north.LimitPath(key, i)...)...)
		if !found {
			t.Errorf("the file has nothing at %v", north.LimitPath(key, i))
		}
		return at.Line
	}
	fewer := *north
	fewer.RedLines = north.RedLines[1:]
	suits := func(party int, term string, v terms.Value) bool {
		return s.Parties[party].Policy.AcceptsValue(terms.Setting{Term: term, Value: v})
	}
	river := terms.Choice("river")
	for name, c := range map[string][2]any{
		"firm limits come first": {spelling.WriteTests(north.RedLines[0]) + spelling.WriteTests(north.RedLines[1]), "{line: ridge}{line: road}"},
		"marks":                  {[]bool{north.IsUnsure("red_lines", 0), north.IsUnsure("red_lines", 1), north.IsUnsure("needs", 0), fewer.IsUnsure("red_lines", 0)}, []bool{false, true, true, true}},
		"lines":                  {[]int{line("red_lines", 0), line("red_lines", 1), line("needs", 0)}, []int{8, 7, 7}},
		"points":                 {[]any{north.Unsure.WalkAway, north.Unsure.Scores}, []any{true, []string{"line", "buffer"}}},
		"listed values":          {[]bool{suits(0, "line", river), suits(0, "buffer", terms.Quantity(9*terms.One)), suits(0, "buffer", terms.Quantity(7*terms.One))}, []bool{true, true, false}},
		"all values, or none":    {[]bool{suits(1, "line", river), suits(2, "line", river), suits(3, "line", river)}, []bool{true, false, true}},
		"terms left out":         {fmt.Sprint(s.Plans[2].Draft.Terms, s.Plans[3].Draft.Terms, s.Plans[4].Draft.Terms), "[{buffer 5}] [{buffer 6}] [{buffer 5} {line road}]"},
		"working texts":          {[]bool{s.Plans[0].Working, s.Plans[1].Working}, []bool{true, false}},
	} {
		if !reflect.DeepEqual(c[0], c[1]) {
			t.Errorf("%s: got %v, want %v", name, c[0], c[1])
		}
	}

	for _, c := range [][3]string{
		{"red_lines: [{line: road}]", "red_lines: [{line: ridge}]", "also listed as firm"},
		{"red_lines: [{line: road}]", "red_lines: [{line: raod}]", `did you mean "road"`},
		{"walk_away: true", "walk_away: 5", `the capital's "walk_away" key`},
		{"    walk_away: 1\n", "", `no "walk_away" to mark as unsure`},
		{"without: Line", "without: lnie", `did you mean "line"`},
		{"c: {based_on: a, ", "c: {", `unless the plan has "based_on"`},
		{"scores: true", "scores: {line: 1}", `the capital's "scores" key`},
		{"scores: true", "score: true", `did you mean "scores"`},
		{"accepts: [{line: river", "accepts: [{line: ridge", "is overridden by"},
		{"line: river, buffer: 5}", "line: river}", `north needs "buffer", but plan "b" never sets`},
	} {
		s, err := parser.Parse("-", []byte(strings.Replace(string(src), c[0], c[1], 1)))
		said := fmt.Sprint(err)
		if err == nil {
			said = fmt.Sprint(s.Warnings)
		}
		if !strings.Contains(said, c[2]) {
			t.Errorf("with %q: got %s, want %q", c[1], said, c[2])
		}
	}
}
