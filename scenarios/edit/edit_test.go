package edit_test

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/internal/parser"
)

const originalFile = `# a comment
scenario: made-up
title: &empty
rules: {any}
capitals:
  a: {policy: {replies_in: 1h, otherwise: abstain}} # said by A
  b:
    policy: &calm
      replies_in: 2h # or three

      otherwise: object
  "c": {policy: *calm}
terms: {air: {flag: true, title: "In, the {air}"}}
procedures:
  p:
    stages:
    - name: s
      members: [a, b]
      rule: unanimous
      window: 3d
plans: {x: {terms: {air: true}}}
script:
  - {at: 0h, propose: x, by: a} # first
  - at: 1h
    consent: x
    by: b
  - {at: 2h, say: "it's, done", by: a}
`

// TestEdited makes one edit at a time. It checks some lines of the new text.
func TestEdited(t *testing.T) {
	tests := map[string]struct {
		path   string // "+" at the end: a new key is added after the others
		values string // separated by |
		want   string // lines of the new text, separated by |; "-" before a line: must be missing
	}{
		"value on a line":        {"capitals/b/policy/replies_in", "4h", "      replies_in: 4h # or three|      otherwise: object"},
		"value in braces":        {"capitals/a/policy/replies_in", "4h", "  a: {policy: {replies_in: 4h, otherwise: abstain}} # said by A"},
		"last value in braces":   {"capitals/a/policy/otherwise", "object", "  a: {policy: {replies_in: 1h, otherwise: object}} # said by A"},
		"value of several lines": {"capitals/b/policy", "silence", "    policy: &calm silence|-      otherwise: object|  \"c\": {policy: *calm}"},
		"quoted key":             {"capitals/c/policy", "silence", "  \"c\": {policy: silence}"},
		"quoted value":           {"terms/air/title", "Air", "terms: {air: {flag: true, title: Air}}"},
		"value after an anchor":  {"title", "Talks", "title: &empty Talks|rules: {any}"},
		"key without a colon":    {"rules/any", "consensus", "rules: {any: consensus}"},
		"new key on a line":      {"procedures/p/on_amendment", "stay", "    on_amendment: stay|    stages:"},
		"new key after a dash":   {"procedures/p/stages/0/silence", "consent", "    - silence: consent|      name: s"},
		"new key in braces":      {"plans/x/lasts", "3d", "plans: {x: {lasts: 3d, terms: {air: true}}}"},
		"new part of the file":   {"deals/count", "3", "  - {at: 2h, say: \"it's, done\", by: a}|deals: {count: 3}"},
		"new key and its parent": {"capitals/a/scores/air", "3", "  a: {scores: {air: 3}, policy: {replies_in: 1h, otherwise: abstain}} # said by A"},
		"new last key":           {"capitals/d+", "{role: mediator}", "  \"c\": {policy: *calm}|  d: {role: mediator}|terms: {air: {flag: true, title: \"In, the {air}\"}}"},
		"new last key in a list": {"procedures/p/stages/0/silence+", "consent", "      window: 3d|      silence: consent"},
		"new last key in braces": {"plans/x/lasts+", "3d", "plans: {x: {terms: {air: true}, lasts: 3d}}"},
		"removed key on a line":  {"procedures/p/stages/0/window", "", "-      window: 3d|      rule: unanimous|plans: {x: {terms: {air: true}}}"},
		"removed first key":      {"capitals/a/policy/replies_in", "", "  a: {policy: {otherwise: abstain}} # said by A"},
		"removed last key":       {"capitals/a/policy/otherwise", "", "  a: {policy: {replies_in: 1h}} # said by A"},
		"removed only key":       {"plans/x/terms/air", "", "plans: {x: {terms: {}}}"},
		"step":                   {"script/0", "{at: 5h, propose: x, by: b}", "  - {at: 5h, propose: x, by: b} # first|  - at: 1h"},
		"step of several lines":  {"script/1", "{at: 5h, call: x, by: a}|{at: 6h, call: x, by: b}", "  - {at: 5h, call: x, by: a}|  - {at: 6h, call: x, by: b}|-    consent: x"},
		"removed step":           {"script/1", "", "-    consent: x|  - {at: 0h, propose: x, by: a} # first|  - {at: 2h, say: \"it's, done\", by: a}"},
		"removed last step":      {"script/2", "", "-  - {at: 2h, say: \"it's, done\", by: a}|    by: b"},
		"step at the end":        {"script/3", "{at: 5h, call: x, by: a}", "  - {at: 2h, say: \"it's, done\", by: a}|  - {at: 5h, call: x, by: a}"},
	}
	for name, test := range tests {
		path, last := strings.CutSuffix(test.path, "+")
		e := edit.Edit{Path: strings.Split(path, "/"), Last: last}
		if test.values != "" {
			e.Values = strings.Split(test.values, "|")
		}
		text, err := edit.Locate("-", []byte(originalFile)).Edited(e)
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if _, err := parser.ReadDocument("-", []byte(text)); err != nil {
			t.Errorf("%s: the new text cannot be read: %v\n%s", name, err, text)
		}
		for _, want := range strings.Split(test.want, "|") {
			line, removed := strings.CutPrefix(want, "-")
			if strings.Contains("\n"+text, "\n"+line+"\n") == removed {
				t.Errorf("%s: does the new text have the line %q? got %t, want %t:\n%s", name, line, removed, !removed, text)
			}
		}
	}
}

// TestRemove checks that Edited removes a value together with its comment, and that one call can
// remove two values that stand next to each other.
func TestRemove(t *testing.T) {
	const text = "script:\n  - {a: 1, b: 2, c: 3}\n  - two\n  - three\n  - four\n"
	const commented = "x:\n  a: 1 # one\n  # above b\n  b: 2 # two\ny:\n  - 1 # one\n  # above 2\n  - 2 # two\n"
	for path, want := range map[string]string{
		"x/b": "x:\n  a: 1 # one\ny:",
		"y/1": "\ny:\n  - 1 # one\n",
		"x/a": "x:\n  # above b\n  b: 2 # two\ny:",
		"y/0": "\ny:\n  # above 2\n  - 2 # two\n",
	} {
		if got, err := edit.Locate("-", []byte(commented)).Edited(edit.Edit{Path: strings.Split(path, "/")}); err != nil || !strings.Contains(got, want) {
			t.Errorf("remove %s: got the error %v and the text\n%s\nwant a text with\n%s", path, err, got, want)
		}
	}
	for paths, want := range map[string]string{
		"script/0 script/1":     "script:\n  - three\n  - four\n",
		"script/1 script/2":     "script:\n  - {a: 1, b: 2, c: 3}\n  - four\n",
		"script/3 script/2":     "script:\n  - {a: 1, b: 2, c: 3}\n  - two\n",
		"script/0/a script/0/b": "script:\n  - {c: 3}\n  - two\n  - three\n  - four\n",
		"script/0/b script/0/c": "script:\n  - {a: 1}\n  - two\n  - three\n  - four\n",
	} {
		var edits []edit.Edit
		for _, path := range strings.Fields(paths) {
			edits = append(edits, edit.Edit{Path: strings.Split(path, "/")})
		}
		if got, err := edit.Locate("-", []byte(text)).Edited(edits...); err != nil || got != want {
			t.Errorf("remove %s: got the error %v and the text\n%s\nwant\n%s", paths, err, got, want)
		}
	}
}

func TestInvalidEdits(t *testing.T) {
	places := edit.Locate("-", []byte(originalFile))
	for _, path := range []string{"procedures/p/stages/0/rule/yes", "capitals/a/weights", "plans/y", "plans/y/terms", "title/x"} {
		if text, err := places.Edited(edit.Edit{Path: strings.Split(path, "/")}); err == nil {
			t.Errorf("remove %s, which does not exist: want an error, got the text\n%s", path, text)
		}
	}
	whole := edit.Edit{Path: []string{"capitals", "b", "policy"}, Values: []string{"silence"}}
	part := edit.Edit{Path: []string{"capitals", "b", "policy", "otherwise"}, Values: []string{"object"}}
	if _, err := places.Edited(whole, part); err == nil {
		t.Error("two edits that overlap: got no error, want one")
	}
}

// TestEditedBefore adds items before others, in lists with and without brackets.
func TestEditedBefore(t *testing.T) {
	got, err := edit.Locate("-", []byte(originalFile)).Edited(
		edit.Edit{Path: []string{"script", "1"}, Values: []string{"{at: 1h, say: wait, by: c}"}, Before: true},
		edit.Edit{Path: []string{"procedures", "p", "stages", "0", "members", "1"}, Values: []string{"c"}, Before: true})
	want := strings.NewReplacer("  - at: 1h\n", "  - {at: 1h, say: wait, by: c}\n  - at: 1h\n", "[a, b]", "[a, c, b]").Replace(originalFile)
	if err != nil || got != want {
		t.Errorf("got the error %v and the text\n%s\nwant\n%s", err, got, want)
	}
}
