//go:build !short

package editor_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// TestExerciseIsNotSolved checks that exercise 9 shows the way to a deal only after the last hint,
// the solution or a pass.
func TestExerciseIsNotSolved(t *testing.T) {
	l, err := lesson.Find("9")
	if err != nil {
		t.Fatal(err)
	}
	e, text := newEngine(), string(l.Files[l.Edit])
	help := func(w *lesson.Work) (shown []string) {
		for name, has := range map[string]func(object) bool{
			"board": func(a object) bool { return len(a["answer"].(object)) > 0 },
			"tries": func(a object) bool {
				return strings.TrimSpace(strings.ReplaceAll(each(a["marks"], "pass", "says"), "|", "")) != ""
			},
			"analyze": func(a object) bool { return len(objects(a["texts"])) > 0 },
			"counts":  func(a object) bool { return a["texts"] != "" },
			"export":  func(a object) bool { return a["error"] == nil },
		} {
			if has(ask(t, e, name, object{"text": text, "plan": "truce", "work": w, "format": "md"})) {
				shown = append(shown, name)
			}
		}
		return shown
	}
	w := lesson.NewWork(l, time.Time{})
	if got := ask(t, e, "why", object{"text": text, "plan": "truce", "work": w}); !strings.Contains(fmt.Sprint(got["error"]), "last hint") {
		t.Errorf("the ways out are %v, want none before the last hint", got)
	}
	for more := true; more; w.Hints++ {
		if got := help(w); got != nil {
			t.Errorf("after %d hints, these give the solution away: %v", w.Hints, got)
		}
		x := ask(t, e, "exercise", object{"work": w, "do": "hint"})
		if more = x["moreHints"].(bool); x["work"].(object)["hints"] != float64(w.Hints+1) {
			t.Fatalf("hint %d is not counted: %v", w.Hints+1, x["work"])
		}
	}
	passed, solved := lesson.NewWork(l, time.Time{}), lesson.NewWork(l, time.Time{})
	passed.PassedAt, solved.SolutionUsed = new(time.Now()), true
	for _, w := range []*lesson.Work{w, passed, solved} {
		if got := help(w); len(got) != 5 {
			t.Errorf("with %+v, only these help: %v", w.State, got)
		}
	}
}

// TestPressIsAllowed presses a value of each article in each exercise.
func TestPressIsAllowed(t *testing.T) {
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	own := amendingExercise(t)
	pressed, fixed := map[int]int{}, 0
	for _, l := range append(all, own) {
		e, w, text := newEngine(), lesson.NewWork(l, time.Time{}), string(l.Files[l.Edit])
		if w.Pack, err = l.Pack(); l != own {
			w.Pack = nil
		} else if err != nil {
			t.Fatal(err)
		}
		board := ask(t, e, "board", object{"text": text, "work": w})
		for _, line := range linesOf(board) {
			for _, chip := range objects(line["chips"]) {
				if chip["value"] == line["now"] || chip["not"] != nil {
					continue
				}
				got := ask(t, e, "edit", object{"text": text, "work": w, "change": object{"plan": board["plan"], "set": object{line["term"].(string): chip["value"]}}})
				switch offered := !strings.Contains(fmt.Sprint(board["fixed"]), line["term"].(string)); {
				case !offered && (got["error"] != nil || got["text"] == text):
					fixed++
				case !offered || got["error"] != nil || got["plan"] != nil || got["text"] == text || !lesson.Allows(l, got["text"].(string)):
					t.Errorf("exercise %d, %v: %v, offered: %v, gives %v", l.Number, line["term"], chip["value"], offered, got)
				default:
					text = got["text"].(string)
					pressed[l.Number]++
				}
				break
			}
		}
	}
	if pressed[9] != 4 || pressed[0] != 2 || fixed == 0 {
		t.Errorf("got the presses %v and %d fixed articles; want all articles of exercise 9 and of the teacher's, and some fixed ones", pressed, fixed)
	}
}

func TestExerciseHasNoWarningAboutItsKey(t *testing.T) {
	l, err := lesson.Find("13")
	if err != nil {
		t.Fatal(err)
	}
	e := newEngine()
	for _, name := range []string{"quick", "board"} {
		for _, work := range []*lesson.Work{lesson.NewWork(l, time.Time{}), nil} {
			got := fmt.Sprint(ask(t, e, name, object{"text": string(l.Files[l.Edit]), "work": work})["problems"])
			if strings.Contains(got, "safety guards") != (work == nil) {
				t.Errorf("%s, in the exercise: %t: got the problems %s", name, work != nil, got)
			}
		}
	}
}
