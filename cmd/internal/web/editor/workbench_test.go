package editor_test

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/simtest/golden"
)

// object is a JSON object.
type object = map[string]any

// ask sends a question to an engine. It returns the answer as the page receives it or, after an
// error, an object with the key "error".
func ask(t testing.TB, e *editor.Engine, name string, data any) object {
	t.Helper()
	q, err := json.Marshal(data)
	if err != nil {
		t.Fatal(err)
	}
	a, err := e.Ask(context.Background(), name, q, nil)
	if err != nil {
		return object{"error": err.Error()}
	}
	b, err := json.Marshal(a)
	if err != nil {
		t.Fatalf("the answer to the question %q cannot be written as JSON: %v", name, err)
	}
	var answer object
	if err := json.Unmarshal(b, &answer); err != nil {
		t.Fatalf("the answer to the question %q is not a JSON object: %v", name, err)
	}
	return answer
}

func newEngine() *editor.Engine { return editor.New(editor.LocalPlayer(), page.Film) }

// strait returns a scenario with score sheets, in which one change leads to an agreement.
func strait(t *testing.T) string {
	t.Helper()
	b, err := os.ReadFile("testdata/strait-rejected.yaml")
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

// TestStrait compares the answers about the first example with golden files.
func TestStrait(t *testing.T) {
	e, text := newEngine(), strait(t)
	for _, name := range []string{"quick", "tries", "why", "analyze"} {
		t.Run(name, func(t *testing.T) {
			answer := ask(t, e, name, object{"text": text, "plan": "strait"})
			if ways, ok := answer["ways"].([]any); ok { // keep only the changed lines of each file
				for _, way := range ways {
					way := way.(object)
					way["text"] = strings.Join(linesOnlyIn(way["text"].(string), text), "\n")
				}
			}
			var b bytes.Buffer
			enc := json.NewEncoder(&b)
			enc.SetEscapeHTML(false)
			enc.SetIndent("", " ")
			if err := enc.Encode(answer); err != nil {
				t.Fatal(err)
			}
			file := filepath.Join("testdata", "strait-"+name+".json")
			golden.Check(t, file, b.Bytes())
		})
	}
}

// lastMoment returns the last moment of an answer, or nil if the answer has no moments.
func lastMoment(answer object) object {
	moments, _ := answer["moments"].([]any)
	if len(moments) == 0 {
		return nil
	}
	return moments[len(moments)-1].(object)
}

// TestMachines checks how the first example ends on real Raft: with all machines, and with too few.
func TestMachines(t *testing.T) {
	e, text := newEngine(), strait(t)
	complete := ask(t, e, "run", object{"text": text, "seed": 1})
	if film, _ := complete["film"].(object); film == nil || complete["moments"] != nil {
		t.Errorf("with all nodes: got the error %v and the different moments %v, want no error and the same end as without nodes", complete["error"], complete["moments"])
	}
	if html, _ := ask(t, e, "page", object{"text": text})["html"].(string); !strings.Contains(html, "<title>An exercise with made-up capitals") || !strings.Contains(html, `"headline":"South `) {
		t.Errorf("the page of the run begins with %.200s\nwant the title “An exercise with made-up capitals …” and a headline about South", html)
	}
	for _, id := range []string{"south", "harbour"} {
		edited := ask(t, e, "edit", object{"text": text, "change": object{"fault": "crash", "capitals": []string{id}, "at": 3600}})
		if edited["error"] != nil {
			t.Fatal(edited["error"])
		}
		text = edited["text"].(string)
	}
	few := lastMoment(ask(t, e, "run", object{"text": text}))
	if few["headline"] != "Too few nodes are connected." || few["badge"] != "UNKNOWN" || !strings.Contains(few["reason"].(string), "Restart enough of these nodes: South and Harbour.") {
		t.Errorf("with too few nodes: got %v, want the badge UNKNOWN, the headline “Too few nodes are connected.” and a reason that says to start South and Harbour", few)
	}
	for _, party := range few["parties"].([]any) {
		if p := party.(object); p["id"] != "north" && p["word"] != "not counted due to a fault" {
			t.Errorf("with too few nodes, the answer of %v is %q, want \"not counted due to a fault\"", p["name"], p["word"])
		}
	}
}

// TestOtherStatus checks a run in which an agreement stays in force, since the machine of the
// capital that reports a violation has crashed. Without machines, the agreement collapses.
func TestOtherStatus(t *testing.T) {
	text := strings.Replace(talks, "size: 500}", "size: 500}, collapses_after: 1", 1) + "  - {at: 2d, crash: b}\n  - {at: 3d, report: shots, of: x, against: a, by: b}\n"
	got := ask(t, newEngine(), "run", object{"text": text})
	if end := lastMoment(got); end["headline"] != "Adopted. The crash of B's node held up its accusation." || end["badge"] != "ADOPTED" {
		t.Errorf("got the error %v and the end %v, want the badge ADOPTED and a headline that names the fault", got["error"], end)
	}
}

func TestTheFormTellsAnEndTimeFromALength(t *testing.T) {
	const file = `format: 2
capitals: [north, south, isle]
procedure: {rule: unanimous, window: 7d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, propose: truce, by: north}
  - {crash: isle, `
	for times, want := range map[string]bool{
		"when: {recorded: propose}, until: day 5": true,
		"when: {recorded: propose}, for: 2d":      false,
		"at: day 2, until: day 5":                 false, // the form shows its length
	} {
		step := ask(t, newEngine(), "play", object{"text": file + times + "}"})["steps"].([]any)[1].(object)
		if got := step["isUntil"] == true; got != want {
			t.Errorf("with %s, %q is labelled as an end time: %t", times, step["forWord"], got)
		}
	}
}

// TestExamples checks that no example has a mistake, and that all headlines have at most ten words.
func TestExamples(t *testing.T) {
	e := newEngine()
	examples := ask(t, e, "list", nil)["examples"].([]any)
	var ids []string
	for _, x := range examples {
		ids = append(ids, x.(object)["id"].(string))
	}
	if lead := scenarios.All()[0]; ids[0] != lead || slices.Contains(ids[1:], lead) {
		t.Errorf("got the examples %v, want %s first and only once", ids, lead)
	}
	if second := examples[1].(object); second["id"] != "valley" || second["status"] != "WOULD BE REJECTED" || len(examples) < 15 {
		t.Errorf("got %d examples, want at least 15; the second is %v with the status %v, want valley with WOULD BE REJECTED", len(examples), second["id"], second["status"])
	}
	for _, x := range examples {
		text := x.(object)["text"]
		answer := ask(t, e, "quick", object{"text": text})
		if problems := answer["problems"].([]any); len(problems) > 0 {
			t.Errorf("the example %v has the problems %v, want none", x.(object)["id"], problems)
		}
		for _, m := range answer["moments"].([]any) {
			m := m.(object)
			if words := strings.Fields(m["headline"].(string)); len(words) == 0 || len(words) > 10 {
				t.Errorf("the example %v has the headline %q, want 1 to 10 words", x.(object)["id"], m["headline"])
			}
		}
	}
}
