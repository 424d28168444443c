package editor_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
)

func TestBadInput(t *testing.T) {
	e, text := newEngine(), strait(t)
	change := func(keys object) object { return object{"text": text, "change": keys} }
	for _, c := range []struct {
		name string
		data any
		want string
	}{
		{"nothing", nil, "unknown request"},
		{"list", []int{1}, "invalid request data"},
		{"quick", object{"text": 7}, "invalid request data"},
		{"quick", object{"text": strings.Repeat(" ", editor.MaxQuestion)}, "the file is too large"},
		{"tries", object{"text": "x"}, "the scenario file has an error"},
		{"tries", object{"text": text, "plan": "no"}, `unknown plan "no"`},
		{"run", object{"text": "x"}, "the scenario file has an error"},
		{"why", object{"text": ""}, "the scenario file has an error"},
		{"why", object{"text": "scenario: x\ncapitals: {a: {}, b: {}}"}, "no plan is proposed"},
		{"analyze", object{"text": "x"}, "the scenario file has an error"},
		{"edit", object{"text": text}, "missing key"},
		{"edit", object{"text": "x", "change": object{}}, "the scenario file has an error"},
		{"edit", change(object{"plan": "no"}), "unknown plan"},
		{"edit", change(object{"plan": "strait", "term": "no", "value": "x"}), `"no"`},
		{"edit", change(object{"plan": "strait", "term": "ports", "value": "open}, x: {a: b"}), "this value: "},
		{"edit", change(object{"fault": "burn", "capitals": []string{"north"}}), "would cause an error on line"},
		{"edit", change(object{"fault": "cut", "capitals": []string{"north"}}), "would cause an error on line"},
		{"edit", change(object{"fault": "crash", "capitals": []string{"north, by: south"}}), "would cause an error on line"},
		{"edit", change(object{"fault": "crash", "capitals": []string{"north"}, "at": -1}), "would cause an error on line"},
		{"edit", change(object{"fault": "cut", "capitals": []string{"north", "north"}}), "would cause an error on line"},
	} {
		if got, _ := ask(t, e, c.name, c.data)["error"].(string); !strings.Contains(got, c.want) {
			t.Errorf("the question %q with %.70s: got the error %q, want %q in it", c.name, fmt.Sprint(c.data), got, c.want)
		}
	}
}

// TestMistakes checks the place of a mistake, in UTF-16 units, and its cure: the suggested word.
func TestMistakes(t *testing.T) {
	text := strings.Replace(strait(t), "terms: {observers: un,", "terms: {observers: ünn,", 1)
	text = strings.Replace(text, "title: The text of the North\n    procedure: signatures", "title: 😀\n    procedure: signaturs", 1)
	problems, _ := ask(t, newEngine(), "quick", object{"text": text})["problems"].([]any)
	if len(problems) != 2 {
		t.Fatalf("got the problems %v, want 2", problems)
	}
	p := problems[0].(object)
	if p["line"] != 62.0 || p["column"] != 16.0 || p["length"] != 9.0 || p["cure"] != "signatures" {
		t.Errorf("got the problem %v, want line 62, column 16, length 9 and the cure “signatures”", p)
	}
}

// TestLongStory checks a scenario with very many moves. The answer must have a limited number of
// moments (states of the plan after a move), and the last moment must be the end of the scenario.
func TestLongStory(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: 5,000 moves of 100 capitals")
	}
	var capitals, script strings.Builder
	for i := range 100 {
		fmt.Fprintf(&capitals, "  c%d: {}\n", i)
	}
	for range 5000 {
		script.WriteString("  - {at: 2h, say: no, by: c1}\n")
	}
	text := strings.Replace(talks, "  c: {role: mediator}\n", "  c: {role: mediator}\n"+capitals.String(), 1) + script.String()
	text = strings.Replace(text, "members: [a, b]", "members: everyone", 1)
	moments, _ := ask(t, newEngine(), "quick", object{"text": text})["moments"].([]any)
	if len(moments) < 100 || len(moments) > 2000 {
		t.Fatalf("got %d moments, want 100 to 2000", len(moments))
	}
	if at := moments[len(moments)-1].(object)["at"]; at != 864000.0 {
		t.Errorf("the last moment is %v seconds after the start, want 864000 (10 days)", at)
	}
}

// TestProgramsAreNotRun checks that no question runs the programs that a file names.
func TestProgramsAreNotRun(t *testing.T) {
	newFile := filepath.Join(t.TempDir(), "was-here") // the program would create this file
	text := strings.Replace(strait(t), "policy: {replies_in: 6h..24h}", "policy: {program: [touch, "+newFile+"]}", 1)
	e := newEngine()
	for _, name := range []string{"quick", "tries", "run", "why", "analyze"} {
		if got := ask(t, e, name, object{"text": text, "plan": "strait"})["error"]; got != nil {
			t.Errorf("the question %q: got the error %v, want none", name, got)
		}
	}
	if problems := ask(t, e, "quick", object{"text": text})["problems"].([]any); len(problems) != 1 || problems[0].(object)["message"] != "This page does not run programs, so North makes only its scripted moves. To run its program, use \"parley run --allow-programs\"" {
		t.Errorf("got the problems %v, want one warning that North's program is not run", problems)
	}
	if _, err := os.Stat(newFile); err == nil {
		t.Error("a question has run the program that the file names")
	}
}

// TestStop checks that the question "stop" ends a question that is not yet answered.
func TestStop(t *testing.T) {
	e := newEngine()
	q, err := json.Marshal(object{"text": strait(t), "plan": "strait"})
	if err != nil {
		t.Fatal(err)
	}
	parts := 0
	_, err = e.Ask(context.Background(), "tries", q, func(any) {
		parts++
		_, _ = e.Ask(context.Background(), "stop", nil, nil) // never fails
	})
	if err != editor.ErrStopped || parts != 1 {
		t.Errorf("got the error %v after %d parts of the answer, want ErrStopped after 1", err, parts)
	}
}

func FuzzAsk(f *testing.F) {
	for _, text := range []string{"", talks, "scenario: x\ncapitals: {a: {}, b: {}}"} {
		for _, name := range []string{"quick", "tries", "edit", "form", "analyze"} {
			f.Add(name, text, "x", "zone", "none")
		}
	}
	e := newEngine()
	f.Fuzz(func(t *testing.T, name, text, plan, term, value string) {
		if name == "run" || name == "why" || len(text) > 4000 {
			return // these take too long
		}
		answer := ask(t, e, name, object{"text": text, "plan": plan, "change": object{"plan": plan, "term": term, "value": value}})
		if name == "form" && answer["error"] == nil { // also fill the values into all sheets of the form
			for _, s := range sheets(answer) {
				if _, err := fill(t, text, s["id"].(string), object{"name": list(value), "title": list(term), "values": list(value)}); strings.Contains(err, "internal error") {
					t.Errorf("the sheet %s of the form: %s", s["id"], err)
				}
			}
		}
		if err, _ := answer["error"].(string); strings.Contains(err, "internal error") {
			t.Error(err)
		}
	})
}
