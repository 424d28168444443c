package lesson_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/text"
)

// Each student answers at random, perhaps checks, opens the solution and copies it.
// Earlier releases stored only "solution_used", and such work scores as it did.
func TestACopiedAnswerCountsHalfExceptInOlderWork(t *testing.T) {
	l := allLessons(t)[0]
	wrong := map[string]string{"stored": "3", "consents": "5", "outcome": "adopted"}
	for _, seed := range depth.Seeds(uint64(100)) {
		random := rand.New(rand.NewPCG(seed, 0))
		isOlder, hasChecked := seed%2 == 0, random.IntN(2) == 0
		first, want := map[string]string{}, l.Points()
		for _, q := range l.Questions {
			answer := []string{"", wrong[q.ID], q.Answer}[random.IntN(3)]
			if answer != "" {
				first[q.ID] = answer
			}
			isStored := !isOlder || hasChecked && answer != ""
			if isStored && answer != q.Answer {
				want -= q.Points / 2
			}
		}
		dir := solved(l).and(files{exercises.AnswersFile: string(l.Answers(first))}).write(t)
		f := must(lesson.Open(dir))
		if hasChecked {
			f.State.FirstAnswers = first
		}
		f.State.SolutionUsed = isOlder
		must(0, f.Save())
		for range 2 { // a second look must not turn the copies into predictions
			if !isOlder {
				must(f.WriteSolution())
			}
			must(0, os.WriteFile(filepath.Join(dir, exercises.AnswersFile), must(l.Solution())[exercises.AnswersFile], 0o600))
		}
		if g := mark(t, dir)[0]; g.Points != want || !g.Passed {
			t.Errorf("seed %d: got %d points, want a pass with %d for %s", seed, g.Points, want, must(json.Marshal(f.State)))
		}
	}
}

func TestAMistypedAnswerCostsOnlyItsOwnPoints(t *testing.T) {
	l := allLessons(t)[0]
	for _, line := range []string{"outcome: lapsd", "outcom: lapsed", "outcome lapsed", `outcome: "lapsed`, "outcome: [a, b]"} {
		answers := "stored: 5\n" + line + "\nconsents: 0\n"
		all := mark(t, solved(l).and(files{exercises.AnswersFile: answers}).write(t))
		row := sheet(all)[0]
		if row["total"] != "16" || row["error"] == "" || row["first_predictions"] != "consents=0 stored=5" {
			t.Errorf("%s: got %v, want 16 points, the error, and two predictions", line, row)
		}
		if lesson.Status(all) != sim.StatusInvalid || !strings.Contains(table(all)[0], "16 ? | not graded: see below") {
			t.Errorf("%s: got status %v and %q", line, lesson.Status(all), table(all))
		}
		work := must(l.Solution())
		work[exercises.AnswersFile] = []byte(answers)
		if _, err := lesson.GradeFiles(t.Context(), l, work, quickPlayer{}, lesson.Options{}); err == nil {
			t.Errorf("the student's own check accepts %s", line)
		}
	}
}

func TestTheTableShowsTheMaximum(t *testing.T) {
	class := files{"a.json": saved(allLessons(t)[0], "Ana", nil), "b.json": firstPuzzle("Ben", "p-elect", "")}
	if report := printed(mark(t, class.write(t))); !regexp.MustCompile(`\nmaximum +20 +2 +22\n`).MatchString(report) {
		t.Errorf("want the maximum of each column:\n%s", report)
	}
}

func TestFeedbackHasEachQuestionBesideItsAnswer(t *testing.T) {
	unwrapped := func(s string) string { return strings.Join(strings.Fields(s), " ") }
	for _, l := range allLessons(t) {
		for _, q := range l.Questions {
			g := &lesson.Grade{Lesson: l, Results: lesson.GradePredictions(l, map[string]string{q.ID: q.Answer}, nil)}
			got, want := lesson.Text(g, text.Options{}), fmt.Sprintf("%s %s: %s", q.Ask, q.ID, q.Answer)
			if !strings.Contains(unwrapped(got), unwrapped(want)) {
				t.Errorf("want %q in:\n%s", want, got)
			}
		}
	}
}

func TestTheWeekOfTheGuideAgreesWithTheProgram(t *testing.T) {
	guide := string(must(os.ReadFile("../../../../docs/teachers/marking.md")))
	rows := regexp.MustCompile(`\| (P?\d+) \| (.+) \| (\d+) \|\n`).FindAllStringSubmatch(guide, -1)
	puzzles := 0
	for _, row := range rows {
		label, title, minutes := row[1], row[2], row[3]
		l := lesson.FindPuzzle(label)
		hasMinutes := strings.Contains(lesson.PuzzleNotes(label, text.Options{}), " "+minutes+" minutes")
		if l != nil {
			puzzles++
		} else {
			l = must(lesson.Find(label))
			hasMinutes = fmt.Sprint(l.Minutes) == minutes
		}
		if l.Title != title || !hasMinutes {
			t.Errorf("want the title and the minutes of %q in %s", l.Title, row[0])
		}
	}
	if puzzles == 0 || puzzles == len(rows) {
		t.Errorf("the week has %d puzzles in %d rows, want both puzzles and exercises", puzzles, len(rows))
	}
}

// The start file of exercise 7 has no condition, so its feedback must ask for one, and describe none.
func TestFeedbackInventsNoCondition(t *testing.T) {
	l := allLessons(t)[6]
	work := must(l.Solution())
	work[l.Edit] = l.Files[l.Edit]
	describesOne := regexp.MustCompile(`(?i)depends on|(your|Kyiv's) condition`)
	for _, r := range grade(t, l, work, 1).Results[len(l.Questions)+1:] { // the first check holds without a condition
		if !strings.Contains(r.Feedback, "must") || describesOne.MatchString(r.Feedback) {
			t.Errorf("%s has the feedback %q", r.ID, r.Feedback)
		}
	}
}
