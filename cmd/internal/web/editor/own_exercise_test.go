package editor_test

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// TestOwnExercise checks that a teacher's exercise opens from its one file, is graded by its
// expectations, and is still known in the work that the student hands in.
func TestOwnExercise(t *testing.T) {
	l, err := exercises.Load("mine", exercises.Template())
	if err != nil {
		t.Fatal(err)
	}
	packed, err := lesson.Pack(l)
	var work object
	if err != nil || json.Unmarshal(packed, &work) != nil {
		t.Fatalf("got the file %s and the error %v", packed, err)
	}
	e := newEngine()
	do := func(what string) object {
		t.Helper()
		x := ask(t, e, "exercise", object{"work": work, "do": what})
		if x["error"] != nil {
			t.Fatalf("%s: %v", what, x["error"])
		}
		work = x["work"].(object)
		return x
	}
	if x := do(""); x["title"] != l.Title || x["solution"] != nil || len(x["steps"].([]any)) != 1 {
		t.Errorf("the exercise opens as %v, want its title, its one step for the page, and no solution", x)
	}
	work["answers"] = object{"outcome": "lapsed"}
	do("predict")
	if got := do("check")["result"]; got != "Not passed yet: 4 of 10 points." {
		t.Errorf("the unchanged file: got %q", got)
	}
	work["text"] = do("solution")["solution"]
	if x := do("check"); x["result"] != "Passed, with 10 of 10 points." || len(x["tries"].([]any)) != lesson.DefaultSeeds {
		t.Errorf("the solution: got %q and the runs %v", x["result"], x["tries"])
	}
	saved, _ := json.Marshal(object{"student": "Ana", "exercises": []any{work}})
	file := filepath.Join(t.TempDir(), "ana.json")
	if err := os.WriteFile(file, saved, 0o600); err != nil {
		t.Fatal(err)
	}
	if folders, err := lesson.OpenAll(file); err != nil || folders[0].Lesson.Title != l.Title || folders[0].State.Points != 10 {
		t.Errorf("the saved work: got %+v and the error %v", folders, err)
	}
}

// TestNewMachines checks that the page does not blame Moscow in exercise 16, where Moscow consents
// but too few machines can vote.
func TestNewMachines(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: an exercise on real Raft")
	}
	l, err := lesson.Find("16")
	if err != nil {
		t.Fatal(err)
	}
	e := newEngine()
	if x := ask(t, e, "exercise", object{"work": lesson.NewWork(l, time.Time{})}); x["machines"] != true {
		t.Errorf("got the exercise %v, want one that waits for the run on nodes", x)
	}
	moments := ask(t, e, "run", object{"text": string(l.Files[l.Edit])})["moments"].([]any)
	if last := moments[len(moments)-1].(object); last["headline"] != "Too few voting nodes." || last["badge"] != "UNKNOWN" {
		t.Errorf("the run ends with %v: %v, want a technical failure", last["badge"], last["headline"])
	} else if moscow := last["parties"].([]any)[1].(object); moscow["word"] != "not counted due to a fault" {
		t.Errorf("the answer of Moscow is %q, want “not counted due to a fault”", moscow["word"])
	}
}
