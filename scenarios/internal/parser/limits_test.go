package parser_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
)

// TestBounds checks that Parse rejects files that are very long, deeply nested or complex, and that
// the error is short. If Parse is too slow, the test exceeds the time limit of go test.
func TestBounds(t *testing.T) {
	size := syntax.MaxSize / 8
	if testing.Short() {
		size = syntax.MaxSize / 64
	}
	fill := func(unit string) string { return strings.Repeat(unit, size/len(unit)) }
	tooMany := func(unit string) string { return strings.Repeat(unit, syntax.MaxEntries+9) }
	var levels, aliases, rules, groups, keys strings.Builder
	for i := range 700 {
		levels.WriteString(strings.Repeat(" ", i) + "a:\n")
	}
	aliases.WriteString("a0: &a0 [x, x]\n")
	rules.WriteString("scenario: x\ncapitals: {a: }\nrules:\n  r0: {yes: 1}\n")
	for i := 1; i < 40; i++ {
		fmt.Fprintf(&aliases, "a%d: &a%d [%s]\n", i, i, strings.TrimSuffix(strings.Repeat(fmt.Sprintf("*a%d,", i-1), 10), ","))
		fmt.Fprintf(&rules, "  r%d: {all: [r%d, r%d]}\n", i, i-1, i-1)
	}
	rules.WriteString("procedures: {p: {stages: [{rule: r39}]}}\n")
	groups.WriteString("scenario: x\ncapitals: {")
	for i := range 1000 {
		fmt.Fprintf(&groups, "c%d: , ", i)
	}
	groups.WriteString("}\nscript:\n")
	groups.WriteString(strings.Repeat("- {at: 0h, cut: [everyone, everyone]}\n- {at: 0h, say: x, by: everyone}\n", 10_000))
	for i := range 20_000 {
		fmt.Fprintf(&keys, "%x: b\n", i)
	}
	for _, c := range []struct{ name, src, want string }{
		{"brackets", fill("["), "nested more than 48 levels deep"},
		{"braces", fill("{a: "), "nested more than 48 levels deep"},
		{"closing brackets", fill("]"), ""},
		{"dashes", fill("- "), "nested more than 48 levels deep"},
		{"question marks", fill("? "), "nested more than 48 levels deep"},
		{"levels", levels.String(), "nested more than 48 levels deep"},
		{"keys", keys.String(), "too many keys in one mapping (limit: 5000)"},
		{"same keys", tooMany("a: b\n"), "too many keys in one mapping (limit: 5000)"},
		{"flow keys", "{" + tooMany("a: b, ") + "}", "too many keys in one mapping (limit: 5000)"},
		{"long mappings", "a:\n" + fill("- a: b\n"+strings.Repeat("  a: b\n", 4900)), ""},
		{"open flow", fill("a: {b: c, "), ""},
		{"complex keys", tooMany("? a\n"), "too many keys in one mapping (limit: 5000)"},
		{"lists as keys", tooMany("[a]: b\n"), "too many keys in one mapping (limit: 5000)"},
		{"literals", tooMany("a: |\n  b\n"), "too many keys in one mapping (limit: 5000)"},
		{"entries", "a:\n" + fill("- b\n"), ""},
		{"flow mappings", "scenario: x\ncapitals: {a: }\nscript:\n" + fill("- {at: 0h, say: x}\n"), "script[0]"},
		{"bad steps", "scenario: x\ncapitals: {a: }\nscript:\n" + strings.Repeat("- {at: 0h, prpose: x}\n", 19_000), "too many errors"},
		{"block mappings", "script:\n" + fill("- at: 0h\n  say: x\n"), ""},
		{"anchors", fill("&a "), "invalid YAML"},
		{"keys with anchors", tooMany("&a b: c\n"), "too many keys in one mapping (limit: 5000)"},
		{"aliases", fill("*a "), ""},
		{"tags", fill("!!a "), "invalid YAML"},
		{"one word", fill("a"), ""},
		{"words", fill("a b "), ""},
		{"lines", fill("abc\n"), ""},
		{"quoted text", "\"" + fill("a\\n") + "\"", ""},
		{"open quote", "\"" + fill("a\n"), ""},
		{"commas", "[" + fill("a,") + "]", ""},
		{"comments", fill("# a\n"), ""},
		{"colons", fill("a:"), ""},
		{"documents", fill("---\n"), ""},
		{"pipes", fill("|\n"), ""},
		{"percent signs", fill("%"), ""},
		{"directives", fill("%a\n"), ""},
		{"spaces", fill(" "), ""},
		{"tabs", fill("\t"), ""},
		{"newlines", fill("\n"), ""},
		{"carriage returns", fill("\r"), ""},
		{"zero bytes", fill("\x00"), ""},
		{"accents", fill("é"), ""},
		{"merge keys", "a: &a {b: c}\nd:\n" + fill("  - {<<: *a}\n"), ""},
		{"nested aliases", aliases.String(), "the file is too complex to read"},
		{"nested rules", rules.String(), "the file is too complex to read"},
		{"large groups", groups.String(), "the file is too complex to read"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, err := parser.Parse("x.yaml", []byte(c.src))
			if err == nil || s != nil {
				t.Errorf("got the error %v (and a scenario: %t), want an error and no scenario", err, s != nil)
			} else if text := err.Error(); strings.Contains(text, "please report") || len(text) > 1<<17 || !strings.Contains(text, c.want) {
				t.Errorf("got an error of %d bytes: %.300s\nwant a short one with %q, and without \"please report\"", len(text), text, c.want)
			}
		})
	}
}

// TestLongCycle checks that there is only one warning about 20,000 steps that wait for each other.
func TestLongCycle(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it parses a large file")
	}
	const plans, steps = 20, 1000
	var b strings.Builder
	b.WriteString("scenario: x\ncapitals: {a: , b: }\nprocedures: {p: {stages: [{rule: unanimous}]}}\nplans:\n")
	for i := range plans {
		fmt.Fprintf(&b, "  p%d:\n    title: x\n    steps:\n", i)
		for j := range steps {
			n := i*steps + j
			fmt.Fprintf(&b, "      s%d: {by: a, requires: s%d}\n", n, (n+1)%(plans*steps))
		}
	}
	s, err := parser.Parse("x.yaml", []byte(b.String()))
	if err != nil {
		t.Fatal(err)
	}
	warnings := 0
	for _, w := range s.Warnings {
		if strings.Contains(w.Text, "circular dependency") {
			warnings++
		}
	}
	if warnings != 1 {
		t.Errorf("got %d warnings about one cycle, want 1", warnings)
	}
}

// TestTooManySteps checks that Parse rejects a plan with more than 1,000 steps.
func TestTooManySteps(t *testing.T) {
	var b strings.Builder
	b.WriteString("scenario: x\ncapitals: {a: }\nprocedures: {p: {stages: [{rule: unanimous}]}}\nplans:\n  truce:\n    steps:\n")
	for i := range 1001 {
		fmt.Fprintf(&b, "      s%d: {by: a}\n", i)
	}
	if _, err := parser.Parse("x.yaml", []byte(b.String())); err == nil || !strings.Contains(err.Error(), "the plan has 1001 obligations; at most 1000 are allowed") {
		t.Errorf("a plan with 1001 steps: got the error %v, want one that says that at most 1000 are allowed", err)
	}
}
