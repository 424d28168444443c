package parser_test

import (
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

// FuzzParse checks that Parse returns either a consistent scenario or an error with positions.
func FuzzParse(f *testing.F) {
	for _, pattern := range []string{"../../*.yaml", "../../*/*.yaml", "testdata/*.yaml", "testdata/*/*.yaml"} {
		files, err := filepath.Glob(pattern)
		if err != nil {
			f.Fatal(err)
		}
		for _, file := range files {
			b, err := os.ReadFile(file)
			if err != nil {
				f.Fatal(err)
			}
			f.Add(b)
			for c := range strings.SplitSeq(string(b), "\n---\n") {
				f.Add([]byte(withDefaults(c)))
			}
		}
	}
	for _, c := range append(moreValidFiles, agreementFile) {
		f.Add([]byte(withDefaults(c)))
	}
	f.Fuzz(func(t *testing.T, src []byte) {
		s, err := parser.Parse("fuzz.yaml", src)
		if (s == nil) == (err == nil) {
			t.Fatalf("got the scenario %v and the error %v, want exactly one of them", s, err)
		}
		if err != nil {
			checkErrors(t, err)
			return
		}
		checkScenario(t, s)
	})
}

func checkErrors(t *testing.T, err error) {
	var all *model.Errors
	if !errors.As(err, &all) || len(all.Problems) == 0 {
		t.Fatalf("got the error %v, want an *Errors with problems", err)
	}
	last := model.Position{}
	for _, p := range all.Problems {
		if p.Pos.Line < 1 || p.Pos.Column < 1 || p.Text == "" || p.File == "" {
			t.Fatalf("a problem must have a position, a file and a text, but got %+v", p)
		}
		if p.Pos.Line < last.Line || p.Pos.Line == last.Line && p.Pos.Column < last.Column {
			t.Fatalf("the problems are not in the order of the file: %v", err)
		}
		last = p.Pos
		if strings.Contains(p.Text, "please report") {
			t.Fatal("Parse panicked: ", p)
		}
	}
	if text := err.Error(); !utf8.ValidString(text) || strings.ContainsAny(text, "\x00\x1b\x07") {
		t.Fatalf("the error has control characters or is not UTF-8: %q", text)
	}
}

// checkScenario checks that the parts of a scenario are complete and fit together.
func checkScenario(t *testing.T, s *model.Scenario) {
	c := &s.Charter
	if _, err := json.Marshal(s); err != nil {
		t.Fatal(err)
	}
	for i := range c.Procedures {
		for j := range c.Procedures[i].Stages {
			if _, err := c.StageBallot(&c.Procedures[i], j, nil); err != nil {
				t.Fatal(err)
			}
		}
	}
	for i := range s.Plans {
		d := &s.Plans[i].Draft
		if c.Procedure(d.Procedure) == nil {
			t.Fatalf("the plan %s has an unknown procedure: %q", s.Plans[i].ID, d.Procedure)
		}
		checkSettings(t, c, d.Terms)
		for _, x := range d.Steps {
			if c.Capital(x.By) == nil || s.PlanOfStep(x.ID) != s.Plans[i].ID {
				t.Fatalf("a step of a plan has an unknown capital, or the same id as a step of another plan: %+v", x)
			}
		}
	}
	for i := range s.Script {
		x := &s.Script[i]
		if x.At == nil && x.When == nil || (x.Move == nil) == (x.Fault == nil) || x.Text == "" {
			t.Fatalf("a step of the script must have a time or a condition, either a move or a fault, and a text, but got %+v", x)
		}
		if x.At != nil && (x.At.Min < 0 || x.At.Min > x.At.Max || x.At.Min > s.Horizon) {
			t.Fatalf("the step %q of the script has the time %+v, want 0 <= Min <= Max, and Min <= %v (the horizon)", x.Text, *x.At, s.Horizon)
		}
		if x.Move != nil {
			if len(x.By) == 0 {
				t.Fatalf("no capital makes this move: %s", x.Text)
			}
			checkSettings(t, c, x.Move.Set)
			if x.Move.Plan != "" && s.Plan(x.Move.Plan) == nil {
				t.Fatalf("this move names an unknown plan: %s", x.Text)
			}
		}
		for _, id := range x.By {
			if c.Capital(id) == nil {
				t.Fatalf("an unknown capital makes this move: %s", x.Text)
			}
		}
	}
	for i := range s.Expect {
		if s.Expect[i].Text == "" {
			t.Fatalf("this expectation has no text: %+v", s.Expect[i])
		}
	}
}

func checkSettings(t *testing.T, c *terms.Charter, all []terms.Setting) {
	for i, x := range all {
		term := c.Term(x.Term)
		if term == nil || term.Fault(x.Value) != "" || i > 0 && all[i-1].Term >= x.Term {
			t.Fatalf("the setting of %q has an unknown term or a wrong value, or the settings are not sorted by term, or have a term twice: %+v", x.Term, all)
		}
	}
}
