package parser_test

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/model"
)

var update = flag.Bool("update", false, "rewrite the golden files; look at the difference before you keep it")

// defaultSections has the sections that withDefaults adds to a source if they are missing.
var defaultSections = map[string]string{
	"scenario": "scenario: case",
	"capitals": `capitals:
  london: {weights: {votes: 2}}
  paris: {weights: {votes: 1}}
  kyiv: {role: belligerent}
  moscow: {role: belligerent}
  ankara: {role: observer}`,
	"groups": "groups: {parties: [kyiv, moscow]}",
	"terms": `terms:
  truce: {flag: true}
  force: {choice: [none, un, coalition]}
  troops: {quantity: 0..30000, step: 1000}
  length: {duration: [14d, 30d]}
  guards: {set: [london, paris]}`,
	"procedures": "procedures: {way: {stages: [{name: drafting, members: [london, paris, kyiv, moscow], rule: {yes: 2}}]}}",
	"plans":      "plans: {peace: {terms: {truce: true, force: un, troops: 1000, length: 14d, guards: [london]}, lasts: forever}}",
}

// readCases reads a file of testdata. Lines of "---" separate its cases.
func readCases(t *testing.T, file string) []string {
	t.Helper()
	b, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	all := strings.Split(string(b), "\n---\n")
	for i, c := range all {
		all[i] = withDefaults(c)
	}
	return all
}

func withDefaults(c string) string {
	c = strings.TrimRight(c, "\n")
	for _, key := range []string{"scenario", "capitals", "groups", "terms", "procedures", "plans"} {
		if !strings.HasPrefix(c, key+":") && !strings.Contains(c, "\n"+key+":") {
			c += "\n" + defaultSections[key]
		}
	}
	return c + "\n"
}

// TestErrors checks that the files in testdata/errors have exactly the problems that their comments
// announce. The comment "# error: a … b" announces a problem on the same line. The message of this
// problem must contain "a" and, later, "b". If a line has two problems, " & " separates them.
func TestErrors(t *testing.T) {
	files, err := filepath.Glob("testdata/errors/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("found no files in testdata/errors (error: %v)", err)
	}
	for _, file := range files {
		for _, src := range readCases(t, file) {
			checkProblems(t, file, src, "# error: ", func() []model.Problem {
				_, err := parser.Parse("case.yaml", []byte(src))
				var all *model.Errors
				errors.As(err, &all)
				if all == nil {
					return nil
				}
				return all.Problems
			}())
		}
	}
}

// TestWarnings checks testdata/warnings in the same way. There, the comments begin with
// "# warning: ".
func TestWarnings(t *testing.T) {
	files, err := filepath.Glob("testdata/warnings/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("found no files in testdata/warnings (error: %v)", err)
	}
	for _, file := range files {
		for _, src := range readCases(t, file) {
			s, err := parser.Parse("case.yaml", []byte(src))
			if err != nil {
				t.Errorf("%s: got an error, want only warnings:\n%v\n%s", file, err, src)
				continue
			}
			checkProblems(t, file, src, "# warning: ", besidesWeights(s.Warnings))
		}
	}
}

// containsInOrder reports whether a text contains certain parts in a certain order. The parameter
// "want" lists these parts, with "…" between them.
func containsInOrder(text, want string) bool {
	for part := range strings.SplitSeq(want, "…") {
		_, rest, ok := strings.Cut(text, strings.TrimSpace(part))
		if !ok {
			return false
		}
		text = rest
	}
	return true
}

func checkProblems(t *testing.T, file, src, mark string, problems []model.Problem) {
	t.Helper()
	want := map[int]string{}
	for i, line := range strings.Split(src, "\n") {
		if _, w, ok := strings.Cut(line, mark); ok {
			want[i+1] = w
		}
	}
	for _, p := range problems {
		got := p.Path + ": " + p.Text + "; " + p.Hint
		parts := strings.Split(want[p.Pos.Line], " & ")
		found := false
		for i, w := range parts {
			if w != "" && containsInOrder(got, w) {
				parts[i], found = "", true
				break
			}
		}
		if !found {
			t.Errorf("%s: no comment with %q announces this problem:\n%s", file, mark, p)
			continue
		}
		want[p.Pos.Line] = strings.Join(parts, " & ")
	}
	for n, w := range want {
		if strings.Trim(w, " &") != "" {
			t.Errorf("%s: got no problem with %q for this line, want one:\n%s", file, w, strings.Split(src, "\n")[n-1])
		}
	}
}

// TestErrorText checks the text of an error, with positions, lines, carets and hints.
func TestErrorText(t *testing.T) {
	src, err := os.ReadFile("testdata/report.yaml")
	if err != nil {
		t.Fatal(err)
	}
	_, err = parser.Parse("report.yaml", src)
	if err == nil {
		t.Fatal("testdata/report.yaml: Parse returned no error, want one")
	}
	got := err.Error() + "\n"
	if *update {
		if err := os.WriteFile("testdata/report.txt", []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile("testdata/report.txt")
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("the error for testdata/report.yaml: got\n%s\nwant\n%s", got, want)
	}
}

// TestErrorPositions checks that the position of a problem is that of the word WRONG.
func TestErrorPositions(t *testing.T) {
	for _, src := range []string{
		"capitals: {london: {role: WRONG}}",
		"capitals:\n  london:\n    role:   WRONG",
		"capitals:\n  \"london\": {name: Löndon — ∆, role: WRONG}",
		"capitals:\n  london: {name: 'a''b', role: 'WRONG'}",
		"capitals: {london: {name: \"\\u00e9\\n\", role: \"WRONG\"}}",
		"capitals:\r\n  london:\r\n    role: WRONG\r\n",
		"about: |\n  two\n\n  lines\n\ncapitals: {london: {role: WRONG}}",
		"about: >-\n  two\n  lines\ncapitals: # comment\n  # comment\n  london: {role: WRONG} # comment",
		"about: two\n  lines of\n  text\ncapitals: {london: {role: WRONG}}",
		"about: \"two\n  lines of\n  text\"\ncapitals: {london: {role: WRONG}}",
		"capitals:\n  london: &x {role: &y WRONG}",
		"capitals:\n  london: {role: !!str WRONG}",
		"capitals:\n  london: {role: mediator}\nscript:\n- at: 0h\n  WRONG: x\n",
		"capitals:\n  london: {role: mediator}\nscript:\n  - {at: 0h, say: x, by: [london, WRONG]}",
	} {
		_, err := parser.Parse("-", []byte("scenario: x\n"+src))
		var all *model.Errors
		if !errors.As(err, &all) || len(all.Problems) != 1 {
			t.Errorf("%q: got %v, want one problem", src, err)
			continue
		}
		p := all.Problems[0]
		lines := strings.Split(strings.ReplaceAll(strings.TrimPrefix("scenario: x\n"+src, "\ufeff"), "\r", ""), "\n")
		line := []rune(lines[p.Pos.Line-1])
		rest := strings.TrimLeft(string(line[min(len(line), p.Pos.Column-1):]), "\"'&y! str")
		if !strings.HasPrefix(rest, "WRONG") {
			t.Errorf("%q: got the position %d:%d, which is before %q, not before WRONG", src, p.Pos.Line, p.Pos.Column, rest)
		}
	}
}

// besidesWeights is for cases that share their capitals, whose weights only a few of them read.
func besidesWeights(all []model.Problem) []model.Problem {
	return slices.DeleteFunc(all, func(p model.Problem) bool { return strings.HasPrefix(p.Text, "no rule uses the weight") })
}

func TestEachFixHasItsOwnLine(t *testing.T) {
	const file = `capitals: {north: {policy: %s}, south: {}}
terms: {buffer: {flag: true}, truce: {flag: true}}
procedure: {rule: unanimous, window: 5d}
plans: {peace: {terms: {truce: true}}, wide: {terms: {buffer: true}}}
script: [{at: 0h, propose: peace, by: south}, {at: 1h, propose: wide, by: south}]
`
	for policy, want := range map[string]struct{ problem, fixes, text string }{
		"{needs: [{buffer: true}]}": {"so north will never consent to it\n",
			"^\n    add the term to the plan,\n    or remove the need and",
			"consent to it; add the term to the plan, or remove the need and"},
		"{unsure: {scores: {buffer: 1}}}": {"to mark as unsure\n", "^\n    set the points in", "to mark as unsure; set the points in"},
	} {
		s, err := parser.Parse("-", fmt.Appendf(nil, file, policy))
		var all []model.Problem
		if wrong, isWrong := errors.AsType[*model.Errors](err); isWrong {
			all = wrong.Problems
		} else {
			all = s.Warnings
		}
		if len(all) != 1 {
			t.Fatalf("%s: got %v, want one problem", policy, all)
		}
		if got := all[0].String(); !strings.Contains(got, want.problem) || !strings.Contains(got, want.fixes) {
			t.Errorf("%s: got %q, want %q and %q", policy, got, want.problem, want.fixes)
		}
		if got := all[0].Text; !strings.Contains(got, want.text) {
			t.Errorf("%s: got the text %q, want %q", policy, got, want.text)
		}
	}
}
