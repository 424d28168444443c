package editor_test

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// TestExercise checks the first exercise, from the prediction to the work that is handed in.
func TestExercise(t *testing.T) {
	e := newEngine()
	all := ask(t, e, "list", nil)["exercises"].([]any)
	work := all[0].(object)["work"].(object)
	answer := func(id, value string) {
		answers, _ := work["answers"].(object)
		if answers == nil {
			answers = object{}
		}
		answers[id] = value
		work["answers"] = answers
	}
	do := func(what string) object {
		t.Helper()
		x := ask(t, e, "exercise", object{"work": work, "do": what})
		if x["error"] == nil {
			work = x["work"].(object)
		}
		return x
	}
	question := func(x object, i int) object { return x["questions"].([]any)[i].(object) }

	if got := do("check")["error"]; got != "predict the outcome first" {
		t.Errorf("a check before the prediction: got the error %v, want “predict the outcome first”", got)
	}
	answer("stored", "5")
	answer("consents", "0")
	if got := do("predict")["error"]; got != "answer all questions first" {
		t.Errorf("a prediction with an unanswered question: got the error %v, want “answer all questions first”", got)
	}
	answer("outcome", "adopted")
	x := do("predict")
	if q := question(x, 2); work["first_answers"] == nil || q["sign"] != "no" || q["first"] != "adopted" || q["truth"] != nil || !strings.Contains(q["says"].(string), "Raft committed") {
		t.Errorf("after the wrong prediction “adopted”, the last question is %v, want the sign “no”, “adopted” as the first answer, and a reason with “Raft committed”, but not the right answer (“truth”)", q)
	}
	x = do("check")
	tries, checks := x["tries"].([]any), x["checks"].([]any)
	if x["result"] != "Not passed yet: 4 of 20 points." || len(tries) != lesson.DefaultSeeds || len(checks) != 2 || checks[0].(object)["sign"] != "no" || checks[1].(object)["sign"] != "none" {
		t.Errorf("a check of the unchanged file: got the result %q, the checks %v and %d runs; want 4 of 20 points, the signs “no” and “none”, and %d runs", x["result"], checks, len(tries), lesson.DefaultSeeds)
	}
	if try := tries[4].(object); try["sign"] != "no" || try["title"] != "run 5" || try["says"] != "Kyiv and Moscow did not vote." {
		t.Errorf("the last run of the unchanged file is %v, want the sign “no”, day 11, and “Kyiv and Moscow did not vote.”", try)
	}
	if x = do("hint"); len(x["hints"].([]any)) != 1 {
		t.Errorf("after the first request for a hint: got the hints %v, want 1", x["hints"])
	}

	work["text"] = work["text"].(string) + "\n" // an empty line, which has no effect
	work["text"] = strings.Replace(work["text"].(string), "script:\n", "script:\n  - {at: 1d, consent: truce, by: [kyiv, moscow]}\n", 1)
	if x = do("check"); work["passed_at"] != nil || !strings.Contains(x["result"].(string), "Your file is correct. Fix the wrong predictions") {
		t.Errorf("a right file with a wrong prediction: got the result %q, want “Your file is correct. Fix the wrong predictions …”", x["result"])
	}
	answer("outcome", "lapsed")
	x = do("check")
	if q := question(x, 2); work["passed_at"] == nil || q["first"] != "adopted" || q["truth"] != "lapsed" {
		t.Errorf("a right file and prediction: got the result %q and the last question %v; want a pass, “adopted” as the first answer, and “lapsed” as the right answer", x["result"], q)
	}
	if try := x["tries"].([]any)[0].(object); try["sign"] != "yes" || try["title"] != "run 1" || try["says"] != "Both accept." {
		t.Errorf("the first run of the right file is %v, want the sign “yes”, day 2, and “Both accept.”", try)
	}
	solved := work["text"]
	work["text"] = strings.Replace(solved.(string), "by: [kyiv, moscow]}", "by: [kyiv]}", 1)
	if x = do("check"); !strings.Contains(x["result"].(string), "Your saved file still gets 18 of 20 points") || fmt.Sprint(work["points"]) != "18" {
		t.Errorf("an experiment after the pass: got the result %q and %v points in the work, want the 18 of the pass", x["result"], work["points"])
	}
	work["text"] = solved
	if x = do("solution"); !strings.Contains(x["solution"].(string), "consent: truce") || work["solution_used"] != true || work["passed_before_solution"] != true {
		t.Errorf("after the request for the solution: got the solution %v and the work %v; want “consent: truce” in the solution, and true for solution_used and passed_before_solution in the work", x["solution"], work)
	}

	b, err := json.Marshal(object{"student": "Ana", "exercises": []any{work}})
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(t.TempDir(), "ana.json")
	if err := os.WriteFile(file, b, 0o600); err != nil {
		t.Fatal(err)
	}
	folders, err := lesson.OpenAll(file)
	if err != nil || len(folders) != 1 || folders[0].State.Checks != 4 || folders[0].State.Hints != 1 || folders[0].State.FirstAnswers["outcome"] != "adopted" {
		t.Fatalf("OpenAll: got %d exercises and the error %v from the file %s\nwant one exercise with 4 checks, 1 hint and the first answer “adopted”", len(folders), err, b)
	}
	if files, err := folders[0].Files(); err != nil || string(files["truce.yaml"]) != work["text"] || !strings.Contains(string(files[exercises.AnswersFile]), "outcome: lapsed") {
		t.Errorf("the student's files are %s, error %v; want the text from the page, and the answer “outcome: lapsed”", files, err)
	}
}

// The solution shows the right answer, but the student still has to give it, as on the command line.
func TestAPredictionStaysOpenAfterTheSolution(t *testing.T) {
	e := newEngine()
	x := ask(t, e, "list", nil)["exercises"].([]any)[0].(object)
	for _, step := range []struct{ do, outcome, want string }{
		{"predict", "adopted", "<nil> <nil>"}, {"solution", "adopted", "lapsed <nil>"}, {"predict", "lapsed", "lapsed true"},
	} {
		work := x["work"].(object)
		work["answers"] = object{"stored": "5", "consents": "0", "outcome": step.outcome}
		x = ask(t, e, "exercise", object{"work": work, "do": step.do})
		if q := x["questions"].([]any)[2].(object); fmt.Sprintf("%v %v", q["truth"], q["right"]) != step.want {
			t.Errorf("after %+v, the question is %v", step, q)
		}
	}
}

// TestNothingLeaks checks that the list of exercises does not contain their answers and outcomes.
func TestNothingLeaks(t *testing.T) {
	all, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	for i, x := range ask(t, newEngine(), "list", nil)["exercises"].([]any) {
		b, err := json.Marshal(x)
		if err != nil {
			t.Fatal(err)
		}
		for _, q := range all[i].Questions {
			if strings.Contains(string(b), q.Why[:min(len(q.Why), 40)]) {
				t.Errorf("in the list of exercises, %s says why the answer to the question %q is %s", all[i].ID, q.ID, q.Answer)
			}
		}
		for _, word := range []string{`"truth"`, `"sign"`, `"solution":`, `"result"`, `"tries"`, "answers.yaml", "parley run", "parley lesson check"} {
			if strings.Contains(string(b), word) {
				t.Errorf("in the list of exercises, %s contains %s, want no answers, results or commands", all[i].ID, word)
			}
		}
	}
}

func TestBadExercise(t *testing.T) {
	work := func(more object) object {
		w := object{"format": "parley-lesson", "version": 1, "lesson": "1", "text": "x"}
		for k, v := range more {
			w[k] = v
		}
		return w
	}
	right := object{"stored": "5", "consents": "0", "outcome": "lapsed"}
	for _, c := range []struct {
		data object
		want string
	}{
		{object{}, `missing key "work"`},
		{object{"work": object{}}, "invalid progress file"},
		{object{"work": work(object{"version": 99})}, "newer version of Parley"},
		{object{"work": work(object{"lesson": "77"})}, "unknown exercise"},
		{object{"work": work(object{"lesson": "12"})}, "command line"},
		{object{"work": work(nil), "do": "cheat"}, `"cheat"`},
		{object{"work": work(object{"answers": object{"stored": "many"}})}, "whole number"},
		{object{"work": work(object{"answers": right}), "do": "check"}, "the scenario file has an error"},
		{object{"work": work(object{"answers": right, "text": "scenario: x\ncapitals: {a: {}}"}), "do": "check"}, ""},
		{object{"work": work(object{"hints": -5}), "do": "hint"}, ""},
		{object{"work": work(object{"hints": 1000}), "do": "hint"}, ""},
	} {
		if got, _ := ask(t, newEngine(), "exercise", c.data)["error"].(string); !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("an exercise with %v: got the error %q, want one with %q (\"\": no error)", c.data, got, c.want)
		}
	}
}
