package parser_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/internal/parser"
)

func truceWords(t *testing.T) *parser.Words {
	t.Helper()
	file, src, err := scenarios.Open("one-month-truce")
	if err != nil {
		t.Fatal(err)
	}
	s, err := parser.Parse(file, src)
	if err != nil {
		t.Fatal(err)
	}
	return parser.NewWords(&s.Charter, s.Plans)
}

func TestWordsValue(t *testing.T) {
	w := truceWords(t)
	duration, flag := "", ""
	for _, x := range w.Charter.Terms {
		switch x.Kind {
		case "duration":
			duration = x.ID
		case "flag":
			flag = x.ID
		}
	}
	if v, err := w.Value("--set", duration, "30d"); err != nil || v.String() != "30d" {
		t.Errorf("duration 30d: got %v, %v; want 30d", v, err)
	}
	if v, err := w.Value("--set", flag, "true"); err != nil || !v.Flag {
		t.Errorf("flag true: got %v, %v; want true", v, err)
	}
	for text, want := range map[string]string{
		"[lodnon]": "got a list",
		"{30d: ":   "invalid YAML",
		"thirty":   "thirty",
		"":         "missing value",
		"[[[[":     "",
		"5 weeks":  "not 35d",
	} {
		if _, err := w.Value("--set", duration, text); err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "--set:") {
			t.Errorf("%q: got %v, want an error with \"--set:\" and %q", text, err, want)
		}
	}
	if _, err := w.Value("--set", "nothing", "1"); err == nil || !strings.Contains(err.Error(), "unknown term") {
		t.Errorf("unknown term: got %v, want an error with \"unknown term\"", err)
	}
	if _, err := w.Value("--set", flag, "maybe"); err == nil || !strings.Contains(err.Error(), "true or false") {
		t.Errorf("flag maybe: got %v, want an error with \"true or false\"", err)
	}
}

func testWords(t testing.TB) *parser.Words {
	s, err := parser.Parse("w.yaml", []byte(`scenario: w
capitals: {a: , b: }
terms: {force: {choice: [none, un]}, length: {duration: [30d, 60d]}}
procedures: {p: {stages: [{name: s, rule: {unanimous: true}, window: 5d}]}}
plans: {truce: {terms: {force: un}}}
script: [{at: 0h, propose: truce, by: a}]
`))
	if err != nil {
		t.Fatal(err)
	}
	return parser.NewWords(&s.Charter, s.Plans)
}

func TestWordsMove(t *testing.T) {
	w := testWords(t)
	m, err := w.Move("m", "a", `{"amend": "truce", "set": {"force": "none", "length": "60d"}, "saying": "halfway"}`)
	if err != nil || m.Verb != terms.VerbAmend || m.Plan != "truce" || len(m.Set) != 2 || m.Text != "halfway" || m.Capital != "a" {
		t.Errorf("amend: got %+v, %v; want an amendment of the plan truce by the capital a, with two terms and the text \"halfway\"", m, err)
	}
	if m, err = w.Move("m", "a", `{"consent": "truce", "if": {"consented": "b"}, "version": 2}`); err != nil || m.If == nil || m.Version != 2 {
		t.Errorf("consent: got %+v, %v; want a consent to version 2, with a condition", m, err)
	}
	if m, err = w.Move("m", "a", `{"leave": true}`); err != nil || m.Verb != terms.VerbLeave {
		t.Errorf("leave: got %+v, %v; want a move with the verb leave", m, err)
	}
	for text, want := range map[string]string{
		`{"consent": "truse"}`:                         `did you mean "truce"`,
		`{"crash": "b"}`:                               "is a fault",
		`{"consent": "truce", "by": "b"}`:              "unknown key",
		`{"leave": "b"}`:                               "use {leave: true}",
		`{"consent": "truce", "object": "truce"}`:      "only one action",
		`{"amend": "truce", "set": {"force": "nato"}}`: "nato",
		`[]`:              "mapping",
		`{"at": "1h"}`:    "missing or unknown move",
		``:                "m: ",
		`{"say": "x"`:     "YAML",
		`{"charter": {}}`: "missing or unknown move",
	} {
		if m, err := w.Move("m", "a", text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%#q: got %+v, %v; want an error with %q", text, m, err, want)
		}
	}
}

func FuzzMove(f *testing.F) {
	f.Add(`{"amend": "truce", "set": {"force": "none"}}`)
	f.Add(`{"leave": "b"}`)
	w := testWords(f)
	f.Fuzz(func(t *testing.T, text string) {
		if m, err := w.Move("m", "a", text); err == nil && (m.Capital != "a" || m.Verb == "") {
			t.Errorf("%q: got %+v, want a move of the capital a, with a verb", text, m)
		}
	})
}
