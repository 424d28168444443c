package editor_test

import (
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// TestStoryIsWhole checks that a wrapped line that begins with a number does not end a story.
func TestStoryIsWhole(t *testing.T) {
	for brief, want := range map[string]string{
		"On day\n2. Then more.\n\n1. Predict.\n2. Change it.\n": "2. Change it.\n",
		"Do this:\n1. Change it.\n2. Look.\n":                   "1. Change it.\n2. Look.\n",
		"## Steps\n2. Change it.\n":                             "2. Change it.\n",
	} {
		if _, steps := (&exercises.Lesson{Brief: brief}).Markdown(); steps != want {
			t.Errorf("the steps of %q are %q, want %q", brief, steps, want)
		}
	}
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range all {
		want, _, _ := strings.Cut(l.Brief, "\n1. Predict")
		if story, _ := l.Markdown(); story != want+"\n" {
			t.Errorf("the story of %s is %q, want all before the first step", l.ID, story)
		}
	}
}

// TestFailedRunGivesNoSuccessAsItsReason checks a text that all accept, although a better one exists.
func TestFailedRunGivesNoSuccessAsItsReason(t *testing.T) {
	l, err := lesson.Find("9")
	if err != nil {
		t.Fatal(err)
	}
	files, err := l.WrongFiles(&exercises.Wrong{Name: "all-accept"})
	if err != nil {
		t.Fatal(err)
	}
	w := lesson.NewWork(l, time.Time{})
	w.Text, w.Answers = string(files[l.Edit]), map[string]string{"amber": "60", "accepts": "nobody", "free": "length"}
	x := ask(t, newEngine(), "exercise", object{"work": w, "do": "check"})
	if says := x["checks"].([]any)[1].(object)["says"].(string); !strings.Contains(says, "another deal") {
		t.Errorf("the second check says %q, want the better text", says)
	}
	for _, try := range x["tries"].([]any) {
		if line := try.(object); line["sign"] != "no" || line["says"] != "Fails for the reason given above." {
			t.Errorf("a run is %v, want it to fail and to refer to the check", line)
		}
	}
}

// TestForeseenAnswerCanBeGiven checks that buttons up to 5 do not keep a student from answering 8.
func TestForeseenAnswerCanBeGiven(t *testing.T) {
	l, err := lesson.Find("19")
	if err != nil {
		t.Fatal(err)
	}
	x := ask(t, newEngine(), "exercise", object{"work": lesson.NewWork(l, time.Time{})})
	if kept := x["questions"].([]any)[1].(object); len(kept["options"].([]any)) != 0 {
		t.Errorf("the question is %v, want no options", kept)
	}
}
