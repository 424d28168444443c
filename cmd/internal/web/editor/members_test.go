package editor_test

import (
	"fmt"
	"strings"
	"testing"
)

func TestTheEditorFollowsTheMembers(t *testing.T) {
	file := object{"plan": "truce", "format": "md", "text": `format: 2
capitals: [kyiv, london, minsk, {ankara: {founder: false}}, {oslo: {founder: false}}]
procedure: {rule: unanimous, window: 5d}
script:
  - {at: day 1, expel: minsk, by: everyone}
  - {at: day 2, admit: ankara, by: everyone}
  - {at: day 3, propose: truce, terms: {zone: wide}, by: kyiv}
  - {at: day 4, consent: truce, by: everyone}
`}
	e := newEngine()
	steps := ask(t, e, "play", file)["steps"].([]any)
	if got := fmt.Sprint(steps[3].(object)["nodes"]); got != "[kyiv london ankara]" {
		t.Errorf("the consent is made by %s", got)
	}
	if got := ask(t, e, "counts", file)["block"]; got != "any of the three" {
		t.Errorf("%v can block", got)
	}
	if board := fmt.Sprint(ask(t, e, "board", file)); !strings.Contains(board, "All three must accept") {
		t.Errorf("the board lacks the plan's own rule: %s", board)
	}
	for _, name := range []string{"analyze", "export"} {
		if got := fmt.Sprint(ask(t, e, name, file)["error"]); !strings.Contains(got, "the members never change") {
			t.Errorf("%s answers %s", name, got)
		}
	}
	for _, name := range []string{"quick", "form", "run", "page", "why", "tries"} {
		if failure, has := ask(t, e, name, file)["error"]; has {
			t.Errorf("%s fails: %v", name, failure)
		}
	}
}
