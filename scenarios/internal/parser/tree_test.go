package parser_test

import (
	"encoding/json"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/parser"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/internal/testutil"
	"github.com/parley-sim/parley/scenarios/model"
	"go.yaml.in/yaml/v4"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

// river is a scenario that the tests spell and save in many ways.
const river = `scenario: river
title: "Talks: on the river"
about: |
  Two states talk.
  – Note:this line is prose, “with: quotes”, > 5, and a` + "\u00a0" + `no-break space.
start: 2025-03-01
horizon: 120d
capitals:
  north: {role: belligerent, weights: {population: 12}}
  south:
    role: belligerent
    weights: {population: 7}
    policy: {replies_in: 1d..2d, red_lines: [{observers: isle}, {troops: "> 6000"}]}
  isle: {name: Côte d’Isle, weights: {population: 2.5}}
groups:
  parties: [north, south]
terms:
  observers: {choice: [none, un, isle], title: Who watches the border}
  troops: {quantity: 0..10000}
  prisoners: {flag: true}
  length:
    duration: [14d, 30d, 90d]
procedures:
  signing:
    stages:
      - rule: {all: [{consent_of: parties}, {share: 65%, of: population}, {share: 2/3}, {yes: 2}]}
        window: 14d
plans:
  truce:
    title: Nobody shoots
    terms: {observers: isle, troops: 5000, prisoners: true, length: 30d}
    lasts: length
script:
  - {at: 0h, propose: truce, by: isle}
  - {at: 2025-03-02T15:00:00Z, say: "Yes, we are ready to talk", by: north}
  - {at: 3d, amend: truce, set: {observers: un}, by: isle}
  - at: 4d
    when: {plan: truce, is: open}
    consent: truce
    by: north
expect:
  - {plan: truce, outcome: adopted}
`

var positionInJSON = regexp.MustCompile(`"Pos":\{[^}]*\}`)

// meaning returns what a file says, without where it says it.
func meaning(t *testing.T, src string) string {
	t.Helper()
	s, err := parser.Parse("-", []byte(src))
	if err != nil {
		return err.Error()
	}
	s.Warnings = nil
	for i := range s.Script {
		s.Script[i].Text = "" // repeats some words as they are written
	}
	b, err := json.Marshal(s)
	if err != nil {
		t.Fatal(err)
	}
	return positionInJSON.ReplaceAllString(string(b), "")
}

// checkSpellings checks that river keeps its meaning if a part is written otherwise. Each case has
// the part, and then its other spellings.
func checkSpellings(t *testing.T, cases [][]string) {
	t.Helper()
	want := meaning(t, river)
	for _, c := range cases {
		if !strings.Contains(river, c[0]) {
			t.Errorf("the scenario has no %q", c[0])
		}
		for _, other := range c[1:] {
			if got := meaning(t, strings.Replace(river, c[0], other, 1)); got != want {
				t.Errorf("%q for %q: got %.400s", other, c[0], got)
			}
		}
	}
}

func TestDamagedYAML(t *testing.T) {
	checkSpellings(t, [][]string{
		{"  - {at: 3d", "  – {at: 3d", "  • {at: 3d", "  -{at: 3d", "  -\t{at: 3d", "\u200e  - {at: 3d", "  - {at:3d"},
		{"  - at: 4d", "  — at: 4d", "  - at:4d"},
		{"horizon: 120d", "horizon:\u00a0120d", "horizon:120d", "horizon：120d", "horizon:\t120d", "horizon: 120d\u00a0# days", "horizon: 120d\n\u00a0\n\t\n\t# note", "\ufeffhorizon: 120d"},
		{"troops: 5000", "troops:\u00a05000", "\u00a0troops: 5000", "troops:5000"},
		{"    lasts: length", "\u00a0 \u00a0 lasts: length"},
		{"    terms: {", "    terms:\t{", "    terms: \u00a0{"},
		{`"Talks: on the river"`, "“Talks: on the river”"},
		{`"Yes, we are ready to talk"`, "“Yes, we are ready to talk”", "„Yes, we are ready to talk“", "\"Yes, we are\n    ready to talk\""},
		{"Who watches the", "Who\n  watches\tthe"},
		{"scenario: river", "---\n# notes\n---\nscenario: river", "%YAML 1.2\n---\nscenario: river", "sources:\n-\nbrief: |\n\n# note\nscenario: river"},
		{"{flag: true}", "{flag: true}#note"},
		{"7}\n", "&сім 7}\n"},
	})
}

// TestTextsStay checks texts that the YAML library would refuse or change.
func TestTextsStay(t *testing.T) {
	for written, want := range map[string]string{
		`"\ud83d\udd4a"`: "🕊", "a\u2028b\u0085c": "a\u2028b\u0085c", "\u200fשלום": "\u200fשלום", "-": "-", "%x": "%x", "Note\u00a0:\u00a0x": "Note\u00a0:\u00a0x",
		"“Yes, we do”": "“Yes, we do”", "\n  — Nous refusons": "— Nous refusons",
	} {
		if d, err := parser.ReadDocument("-", []byte("title: "+written)); err != nil || d.Items[0].Text != want {
			t.Errorf("%q: got %v, want the text %q", written, err, want)
		}
	}
}

// TestColonInBraces checks texts that are not YAML, but that the first releases have read.
func TestColonInBraces(t *testing.T) {
	d, err := parser.ReadDocument("-", []byte("{say: Our answer: yes, title: We ask:, at: 15:00, text: a: b}"))
	if err != nil || !slices.Equal(syntax.NamesOf(d.Items, func(x **model.Document) string { return (*x).Text }), []string{"Our answer: yes", "We ask:", "15:00", "a: b"}) {
		t.Errorf("got %+v, %v; want four texts with their colons", d, err)
	}
}

func TestSavedAgain(t *testing.T) {
	windows := strings.ReplaceAll(river, "\n", "\r\n")
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(windows)
	western, _ := charmap.Windows1252.NewEncoder().String(windows)
	indented := func(with string) string {
		return regexp.MustCompile(`(?m)^ +`).ReplaceAllStringFunc(river, func(s string) string { return strings.Repeat(with, len(s)/2) })
	}
	for name, src := range map[string]string{
		"UTF-16": utf16, "tabs": indented("\t"), "no-break spaces": indented("\u00a0\u00a0"), "Markdown": "```yaml\n" + river + "```\n",
	} {
		if got := meaning(t, src); got != meaning(t, river) {
			t.Errorf("%s: got %.400s", name, got)
		}
	}
	if _, err := parser.Parse("-", []byte(western)); err == nil || !strings.Contains(err.Error(), "the file is not UTF-8") {
		t.Errorf("Windows-1252: got %v, want an error", err)
	}
}

// TestDumped loads each scenario of the library, and dumps it with all brackets or with none.
func TestDumped(t *testing.T) {
	for _, id := range scenarios.All() {
		_, src, _ := scenarios.Open(id)
		want, _ := parser.ReadDocument(id, src)
		for _, style := range []yaml.Style{0, yaml.FlowStyle} {
			var root yaml.Node
			if err := yaml.Load(src, &root); err != nil {
				t.Fatal(err)
			}
			var restyle func(*yaml.Node)
			restyle = func(n *yaml.Node) {
				if n.HeadComment, n.LineComment, n.FootComment = "", "", ""; n.Kind != yaml.ScalarNode {
					n.Style = style
				} else if n.Tag == "!!null" {
					n.Value = "null"
				}
				for _, x := range n.Content {
					restyle(x)
				}
			}
			restyle(&root)
			dumped, err := yaml.Dump(&root, yaml.WithLineWidth(40))
			if got, wrong := parser.ReadDocument(id, dumped); err != nil || !reflect.DeepEqual(got, want) {
				t.Errorf("%s, style %d: the dump is read otherwise: %v %v", id, style, err, wrong)
			}
		}
	}
}

// TestEditsKeepTheFile checks the whole text after an edit of a file that is written unusually.
func TestEditsKeepTheFile(t *testing.T) {
	for _, c := range []struct{ src, path, value, want string }{
		{"a: 1\r\nb:\r\n  c: 2 # two\r\n", "b/d", "3", "a: 1\r\nb:\r\n  c: 2 # two\r\n  d: 3\r\n"},
		{"a:\t{b: 5000,\tc: un}\n", "a/b", "4", "a:\t{b: 4,\tc: un}\n"},
		{"a:\n\tb:\n\t\tc: 1\n", "a/b/d", "2", "a:\n\tb:\n\t\tc: 1\n\t\td: 2\n"},
		{"a:\u00a01\nl:\n  – x\n  – y\n", "l/0", "", "a:\u00a01\nl:\n  – y\n"},
		{"a: 1\n# end\n...\n# after\n", "b", "2", "a: 1\n# end\nb: 2\n...\n# after\n"},
		{"```yaml\na: 1\n```\n", "b", "2", "```yaml\na: 1\nb: 2\n```\n"},
		{"a: |\n  x # y\n\n# b\nb: 1\n", "a", "z", "a: z\n\n# b\nb: 1\n"},
		{"a: {Troops: é, b: 1}\n", "a/troops", "2", "a: {Troops: 2, b: 1}\n"},
		// Aliases.
		{"a: &t {x: 1, y: 2}\nb: {<<: *t, y: 3}\n", "b/x", "4", "a: &t {x: 1, y: 2}\nb: {<<: *t, y: 3, x: 4}\n"},
		{"a: &t {x: 1}\nb: {<<: *t}\n", "b/x", "4", "a: &t {x: 1}\nb: {x: 4, <<: *t}\n"},
		{"a: &t {x: 1}\nb:\n  <<: *t\n", "b/y", "4", "a: &t {x: 1}\nb:\n  y: 4\n  <<: *t\n"},
		{"a: &t {x: 1, y: 2}\nb: {<<: *t, y: 3}\n", "b/y", "", "a: &t {x: 1, y: 2}\nb: {x: 1}\n"},
		{"a: &t {x: 1, y: \"> 2\"}\nb: *t # b\n", "b/x", "4", "a: &t {x: 1, y: \"> 2\"}\nb: {x: 4, y: \"> 2\"} # b\n"},
		{"a: &t {x: 1}\nb: {<<: *t, y: 3}\nc: [*t]\n", "a/x", "4", "a: &t {x: 4}\nb: {<<: {x: 1}, y: 3}\nc: [{x: 1}]\n"},
		{"a: {x: &n 1}\nb: *n\n", "a", "", "b: 1\n"},
		{"a: &n 1\nb: *n\n", "b", "2", "a: &n 1\nb: 2\n"},
	} {
		e := edit.Edit{Path: strings.Split(c.path, "/"), Values: strings.Fields(c.value), Last: true, Alone: true}
		if got, err := edit.Locate("-", []byte(c.src)).Edited(e); got != c.want {
			t.Errorf("%s in %q: got %q, %v; want %q", c.path, c.src, got, err, c.want)
		}
	}
}

// TestYAML checks YAML's anchors, aliases, merge keys, tags, complex keys and quoted words.
func TestYAML(t *testing.T) {
	s := mustParse(t, `%YAML 1.2
---
scenario: x
capitals:
  london: &drafter
    role: guarantor
    weights: &w {votes: 2}
  paris: *drafter
  kyiv: {<<: *drafter, role: belligerent}
  moscow:
    <<: [{name: M, weights: *w}, *drafter]
    role: !!str belligerent
  "ankara": {'role': "observer"}
  ? rome
  : {name: "R\u00f3ma"}
plans: {peace: {terms: &all {truce: true, force: un}}, other: {terms: {<<: *all, force: none}}}
`)
	c := s.Charter.Capitals
	votes := []terms.Weight{{Name: "votes", Value: terms.Int(2)}}
	testutil.CheckEqual(t, "capitals", c, []terms.Capital{
		{ID: "london", Name: "London", Role: terms.Guarantor, Weights: votes},
		{ID: "paris", Name: "Paris", Role: terms.Guarantor, Weights: votes},
		{ID: "kyiv", Name: "Kyiv", Role: terms.Belligerent, Weights: votes},
		{ID: "moscow", Name: "M", Role: terms.Belligerent, Weights: votes},
		{ID: "ankara", Name: "Ankara", Role: terms.Observer},
		{ID: "rome", Name: "Róma", Role: terms.Mediator},
	})
	testutil.CheckEqual(t, "terms of plan other, partly from plan peace", s.Plan("other").Draft.Terms, []terms.Setting{
		{Term: "force", Value: terms.Choice("none")}, {Term: "truce", Value: terms.Flag(true)}})
}
