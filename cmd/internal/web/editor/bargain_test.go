package editor_test

import (
	"fmt"
	"maps"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/web/editor"
)

func TestLetThemBargain(t *testing.T) {
	strait, err := os.ReadFile("testdata/strait-rejected.yaml")
	if err != nil {
		t.Fatal(err)
	}
	e := editor.New(nil, nil)
	for name, c := range map[string]struct{ text, plan, badge, note string }{
		"points":          {string(strait), "strait", "WOULD BE ADOPTED", "Nash point"},
		"shared policies": {library(t, "the-council"), "strong", "WOULD BE ADOPTED", "not a forecast"},
		"28 articles":     {library(t, "points-28"), "american", "", "no deal exists: no plan can pass, regardless of its terms on “7. Membership of NATO” and “21. Territory”"},
	} {
		state := func(text string) (board, bargaining object) {
			board = ask(t, e, "board", object{"text": text, "plan": c.plan})
			bargaining, _ = board["bargaining"].(object)
			return board, bargaining
		}
		if _, b := state(c.text); b["possible"] != true || b["talks"] != nil {
			t.Errorf("%s: at first the board says %v, want that bargaining is possible", name, b)
		}
		before, paper := papers(t, e, c.text), c.plan
		answer := ask(t, e, "bargain", object{"text": c.text, "plan": paper})
		text := fmt.Sprint(answer["text"])
		c.plan = fmt.Sprint(answer["plan"])
		board, b := state(text)
		if board["working"] == nil || !maps.Equal(papers(t, e, text), before) {
			t.Errorf("%s: want a working text, and the papers as they were: got %v", name, board["tabs"])
		}
		if tabs := each(board["tabs"], "plan", "badge"); b["possible"] != nil || !strings.Contains(fmt.Sprint(b["talks"]), c.note) || !strings.Contains(tabs, c.plan+" "+c.badge) {
			t.Errorf("%s: got the tabs %s and %v, want %s, and talks with %q", name, tabs, b, c.badge, c.note)
		}
		if marks := each(ask(t, e, "tries", object{"text": text, "plan": c.plan})["marks"], "term"); marks != "" {
			t.Errorf("%s: got marks for %s, want none while they bargain", name, marks)
		}
		stopped := fmt.Sprint(ask(t, e, "bargain", object{"text": text, "stop": true})["text"])
		stopped, c.plan = fmt.Sprint(ask(t, e, "edit", object{"text": stopped, "change": object{"plan": c.plan, "discard": true}})["text"]), paper
		if _, b := state(stopped); b["active"] != nil || b["possible"] != true || name == "points" && stopped != c.text {
			t.Errorf("%s: after the stop the board says %v, want the same as at first; the file is\n%s", name, b, stopped)
		}
	}
	if a := ask(t, e, "bargain", object{"text": library(t, "security-council-vote"), "plan": "seabed"}); !strings.Contains(fmt.Sprint(a["error"]), "points or red lines") {
		t.Errorf("for capitals that only follow a script: got %v, want an error that says what is missing", a)
	}
}
