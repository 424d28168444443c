package lesson_test

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// Each student has a passing scenario, leaves some predictions blank, and gets the others right, wrong or mistyped.
func TestABlankPredictionCostsOnlyItsOwnPoints(t *testing.T) {
	l := allLessons(t)[0]
	wrong := map[string]string{"stored": "3", "consents": "5", "outcome": "adopted"}
	for _, seed := range depth.Seeds(uint64(20)) {
		random := rand.New(rand.NewPCG(seed, 0))
		answers, want, status := map[string]string{}, l.Points(), sim.StatusFailed
		var blank []string
		surelyBlank := random.IntN(len(l.Questions))
		for i, q := range l.Questions {
			answer := []string{"", wrong[q.ID], "typo", q.Answer, q.Answer}[random.IntN(5)]
			if i == surelyBlank || answer == "" {
				answer, blank = "", append(blank, q.ID)
			}
			if answer != q.Answer {
				want -= q.Points
			}
			if answer == "typo" {
				status = sim.StatusInvalid
			}
			answers[q.ID] = answer
		}
		work := solved(l).and(files{exercises.AnswersFile: string(l.Answers(answers))})
		for form, class := range map[string]files{
			"directory":  work.named("ana/"),
			"zip":        {"ana.zip": work.zipped()},
			"saved file": {"ana.json": saved(l, "Ana", answers)},
			"Moodle":     {"all.zip": work.named("Ana_7_assignsubmission_file/").zipped()},
			"Canvas":     work.named("ana_101_5000_"),
		} {
			all := mark(t, class.write(t))
			if g := all[0]; g.Points != want || g.Passed || !slices.Equal(g.Unanswered, blank) || lesson.Status(all) != status {
				t.Errorf("seed %d, %s with %v: got %d points, the status %d and %v unanswered, want %d, %d and %v",
					seed, form, answers, g.Points, lesson.Status(all), g.Unanswered, want, status, blank)
			}
		}
	}
}

func TestAReportNamesABlankPredictionOnceBesideOtherMistakes(t *testing.T) {
	l, _, fails := quickExercise()
	scenario := strings.Replace(fails["talks.yaml"], "script:\n", "script:\n  - {at: 0h, say: Hello, by: north}\n", 1)
	all := mark(t, fails.and(files{"talks.yaml": scenario, "answers.yaml": "outcome:"}).named("ana/").write(t), l)
	if row := table(all)[0]; !strings.Contains(row, "… | no prediction for outcome; ") || strings.Contains(row, "wrong prediction") {
		t.Errorf("got %q, want the blank prediction, and then the mistake in the scenario", row)
	}
	var xml bytes.Buffer
	must(0, lesson.JUnit(&xml, all))
	if got := xml.String(); strings.Count(got, `<testcase name="outcome"`) != 1 || !strings.Contains(got, "not answered") {
		t.Errorf("want one test case for the blank prediction:\n%s", got)
	}
}

// Some start files meet a check, such as that of exercise 7.
func TestAnUntouchedExerciseEarnsNothing(t *testing.T) {
	for _, l := range allLessons(t) {
		work := solved(l)
		for name, content := range l.Files {
			work[name] = string(content)
		}
		work[l.Edit] += "# only a comment\n"
		if g := mark(t, work.write(t))[0]; g.Points != 0 || g.Error != "" || len(g.Results) > 0 {
			t.Errorf("%s: got %d points, the error %q and %d results, want none", l.ID, g.Points, g.Error, len(g.Results))
		}
	}
}
