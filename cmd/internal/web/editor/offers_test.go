package editor_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// TestExercisesOfferWhatTheyAllow makes each press on a machine or a line that an exercise offers.
func TestExercisesOfferWhatTheyAllow(t *testing.T) {
	e, presses := newEngine(), 0
	for number, want := range map[string]string{"1": "[crash cut slow drop restart heal] <nil>", "2": "[] true", "3": "[] true", "9": "[] <nil>", "11": "[] true", "14": "[] true"} {
		l, err := lesson.Find(number)
		if err != nil {
			t.Fatal(err)
		}
		w := lesson.NewWork(l, time.Time{})
		x := ask(t, e, "exercise", object{"work": w})
		if got := fmt.Sprint(x["faults"], " ", x["logs"]); got != want {
			t.Errorf("exercise %s has the faults and the logs %s, want %s", number, got, want)
		}
		for _, fault := range x["faults"].([]any) {
			capitals := []string{"kyiv", "paris"}
			if fault == "crash" || fault == "restart" {
				capitals = capitals[:1]
			}
			presses++
			if got := ask(t, e, "edit", object{"text": w.Text, "work": w, "change": object{"fault": fault, "capitals": capitals, "at": 3600}}); got["error"] != nil {
				t.Errorf("exercise %s offers %s, and answers: %v", number, fault, got["error"])
			}
		}
		form := fmt.Sprint(ask(t, e, "form", object{"text": w.Text, "work": w}))
		if hasSheets := strings.Contains(form, "fields:"); hasSheets != (number == "11") || hasSheets != (x["form"] == true) || strings.Contains(form, "id:party") {
			t.Errorf("only the procedure of exercise 11 can be changed in the form, but exercise %s has %s", number, form)
		}
	}
	if presses == 0 {
		t.Error("no press was offered")
	}
}

// TestExercisesNameTheirSection also checks that no brief or feedback repeats a known falsehood about Raft.
func TestExercisesNameTheirSection(t *testing.T) {
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range all {
		brief := strings.Join(strings.Fields(l.Brief), " ")
		if len(l.Courses) == 1 && l.Courses[0] == "systems" && (!strings.Contains(brief, "§") || !strings.Contains(brief, "Raft paper")) {
			t.Errorf("%s names no section of the Raft paper", l.ID)
		}
		said := fmt.Sprint(brief, l.Questions, l.Feedback, l.Hints)
		for _, wrong := range []string{"have stored a move, it is recorded", "has stored the move. This is final", "is recorded when a majority",
			"a majority stored are right", "cannot have different entries", "crash destroys"} {
			if strings.Contains(said, wrong) {
				t.Errorf("%s says %q, which exercise 14 shows to be false", l.ID, wrong)
			}
		}
	}
}
