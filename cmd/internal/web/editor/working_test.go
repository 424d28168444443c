package editor_test

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// objects returns a list of an answer.
func objects(list any) (all []object) {
	items, _ := list.([]any)
	for _, item := range items {
		all = append(all, item.(object))
	}
	return all
}

// linesOf returns the articles of a board at its end.
func linesOf(board object) []object {
	versions := board["versions"].([]any)
	return objects(versions[len(versions)-1])
}

// papers returns what the page shows under the title of each tab that is no working text.
func papers(t *testing.T, e *editor.Engine, text string) map[string]string {
	all := map[string]string{}
	for _, tab := range objects(ask(t, e, "board", object{"text": text})["tabs"]) {
		if title := tab["title"].(string); tab["working"] == nil && tab["proposed"] == true && !strings.HasPrefix(title, "Simulated version") {
			all[title] = ""
			for _, l := range linesOf(ask(t, e, "board", object{"text": text, "plan": tab["plan"]})) {
				if l["now"] != "" {
					all[title] += fmt.Sprint(l["term"], "=", l["now"], " ")
				}
			}
		}
	}
	return all
}

// TestPaperNeverChanges does what the page offers, in a random order. A paper keeps its values.
func TestPaperNeverChanges(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it plays many runs")
	}
	seeds, done := max(12, depth.Cases(uint64(80))), map[string]int{}
	for seed := range seeds {
		r, e := rand.New(rand.NewPCG(seed, 1)), newEngine()
		text := randomTalks(r)
		tabled := papers(t, e, text)
		for range 8 {
			tabs := objects(ask(t, e, "board", object{"text": text})["tabs"])
			tab := tabs[r.IntN(len(tabs))]
			name, change := "edit", object{"plan": tab["plan"]}
			what := []string{"press", "press", "leave out", "bargain", "draft", "table", "discard"}[r.IntN(7)]
			switch what {
			case "press":
				change["set"] = []object{{"a": "y"}, {"a": "z", "c": "12"}, {"b": "false"}}[r.IntN(3)]
			case "leave out":
				change["set"] = object{"b": ""}
			case "bargain":
				name = "bargain"
			default:
				change[what] = true
			}
			got := ask(t, e, name, object{"text": text, "plan": tab["plan"], "change": change})
			if got["error"] != nil {
				if what == "press" {
					t.Fatalf("seed %d, %v: %v\n%s", seed, change, got["error"], text)
				}
				continue
			}
			text = got["text"].(string)
			done[fmt.Sprint(what, got["plan"] != nil)]++
			now := papers(t, e, text)
			for title, values := range tabled {
				if now[title] != values {
					t.Fatalf("seed %d, after %s of %v: %q had %s, and has %s\n%s", seed, what, change, title, values, now[title], text)
				}
			}
			tabled = now
		}
	}
	for _, what := range []string{"presstrue", "pressfalse", "leave outtrue", "bargaintrue", "drafttrue", "tablefalse", "discardtrue"} {
		if done[what] == 0 {
			t.Errorf("%s was never done: %v", what, done)
		}
	}
}

func TestWorkingText(t *testing.T) {
	e, paper := newEngine(), strait(t)
	change := func(text string, change object) (string, any) {
		t.Helper()
		got := ask(t, e, "edit", object{"text": text, "change": change})
		if got["error"] != nil {
			t.Fatal(got["error"])
		}
		return got["text"].(string), got["plan"]
	}
	text, plan := change(paper, object{"plan": "strait", "set": object{"patrols": "0"}})
	if got, want := strings.Join(linesOnlyIn(text, paper), "\n"),
		"  draft-2: {title: Draft 2, based_on: strait, working: true, terms: {patrols: 0}}\n  - {at: 0h, propose: draft-2, by: north, consents: false}"; got != want || plan != "draft-2" {
		t.Errorf("a press adds\n%s\nand opens %v, want\n%s", got, plan, want)
	}
	if got := shown(t, text, "draft-2"); strings.Contains(got, "have a deal") || strings.Contains(got, "own paper") {
		t.Errorf("nobody has tabled or accepted the working text, but the page says\n%s", got)
	}
	if back, base := change(text, object{"plan": plan, "discard": true}); back != paper || base != "strait" {
		t.Errorf("without the working text, the page opens %v in\n%s", base, back)
	}
	if tabled, _ := change(text, object{"plan": plan, "table": true}); tabled != strings.Replace(text, " working: true,", "", 1) {
		t.Errorf("after “Propose”, the file is\n%s", tabled)
	}
}

// TestPositions chooses random items in the menus of the parties' cells. Each cell then has its
// item, and no other value or party is refused otherwise than before.
func TestPositions(t *testing.T) {
	values := map[string][]string{"a": {"x", "y", "z"}, "b": {"true", "false"}, "c": {"5", "10", "15", "17"}}
	seeds := depth.Cases(uint64(150))
	for seed := range seeds {
		r, e := rand.New(rand.NewPCG(seed, 2)), newEngine()
		one := func(all ...string) string { return all[r.IntN(len(all))] }
		text := "scenario: s\ncapitals:\n  q: {policy: &same {red_lines: [{a: z}]}}\n  p:\n    policy: " + one("consent", "{}", "*same", "scripted", "{red_lines: {a: [x, y]}}", `{needs: [{c: ">= 10"}, {a: [y, z]}]}`,
			`{red_lines: [{c: "< 12"}, {a: "!= y"}], unsure: {needs: [{b: true}]}}`, "\n      accepts:\n        a: x\n      unsure:\n        red_lines:\n          - {c: '> 10'}") +
			"\nterms: {a: {choice: [x, y, z]}, b: {flag: true}, c: {quantity: 0..20}}\nprocedures: {v: {stages: [{rule: unanimous}]}}\nplans: {one: {terms: {a: x, b: true, c: 5}}}\n"
		for range 8 {
			term, position := one("a", "a", "b", "c"), one("unknown", "accepts", "refuses", "needs", "unsure")
			value := one(values[term]...)
			got := ask(t, e, "edit", object{"text": text, "change": object{"plan": "one", "party": "p", "term": term, "value": value, "position": position}})
			if got["error"] != nil {
				t.Fatalf("seed %d, %s %s: %s: %v\n%s", seed, position, term, value, got["error"], text)
			}
			before, _ := scenarios.Parse("-", edit.WithEarlierFormat([]byte(text)))
			after, _ := scenarios.Parse("-", edit.WithEarlierFormat([]byte(got["text"].(string))))
			for _, party := range []string{"p", "q"} {
				for other, all := range values {
					for _, v := range all {
						was, wasRefused := editor.Position(before, party, other, v)
						is, refused := editor.Position(after, party, other, v)
						switch chosen := party == "p" && other == term; {
						case chosen && v == value && is == position:
						case chosen && v != value && (refused == wasRefused || term == "c" || position == "needs"):
						case !chosen && is == was:
						default:
							t.Fatalf("seed %d, %s %s: %s: for %s, %s: %s was %s, and is %s\n%s\n%s", seed, position, term, value, party, other, v, was, is, text, got["text"])
						}
					}
				}
			}
			text = got["text"].(string)
		}
	}
}

// TestVerdictComesFirst checks that the verdict which a press in a long file gives at once is that of
// the changed file.
func TestVerdictComesFirst(t *testing.T) {
	for seed := range uint64(40) {
		e, r := newEngine(), rand.New(rand.NewPCG(seed, 3))
		plan := []string{"one", "two"}[r.IntN(2)]
		change := object{"plan": plan, "set": object{"a": "z"}}
		data, _ := json.Marshal(object{"text": randomTalks(r) + strings.Repeat("# a long file\n", 1200), "change": change})
		var first struct{ Frame object }
		edited, err := e.Ask(t.Context(), "edit", data, func(part any) {
			b, _ := json.Marshal(part)
			_ = json.Unmarshal(b, &first)
		})
		if err != nil {
			t.Fatal(err)
		}
		now := edited.(map[string]string)
		frames := objects(ask(t, e, "board", object{"text": now["text"], "plan": cmp.Or(now["plan"], plan)})["frames"])
		if got, want := each([]any{first.Frame}, "headline", "heads"), each([]any{frames[len(frames)-1]}, "headline", "heads"); got != want {
			t.Errorf("seed %d: the press first says\n%s\nand then\n%s", seed, got, want)
		}
	}
}
