package lesson_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/teaching/stage"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/simtest/depth"
	"github.com/parley-sim/parley/sim/text"
)

func puzzleWork(address, answer string) string {
	id, _, _ := strings.Cut(address, ".")
	const work = `{"format": "parley-lesson", "version": 1, "lesson": %q, "text": %q, "first_answers": {"why": %q}}`
	return fmt.Sprintf(work, id, address, answer)
}

func puzzleFile(student string, works ...string) string {
	return fmt.Sprintf(`{"student": %q, "exercises": [%s]}`, student, strings.Join(works, ","))
}

// randomAttempt returns work on a puzzle, and the points that it deserves.
func randomAttempt(random *rand.Rand, p *stage.Puzzle) (work string, points int) {
	solving := strings.Replace(p.Solution, "-solution", "", 1)
	switch random.IntN(4) {
	case 0:
		return puzzleWork(solving, p.Answer), 2
	case 1:
		return puzzleWork(solving, []string{"", "wrong"}[random.IntN(2)]), 1
	}
	clicks := []string{"n", "c0", "?", "n5001", strings.Repeat("t1", 40)}
	return puzzleWork(p.ID+".0."+clicks[random.IntN(len(clicks))], p.Answer), 0
}

func TestAGradeDependsOnlyOnOwnWork(t *testing.T) {
	for _, seed := range depth.Seeds[uint64](60) {
		random := rand.New(rand.NewPCG(seed, 0))
		class, best := files{}, map[string][4]int{}
		for i := range 8 {
			id, n := random.IntN(4), random.IntN(4)
			student := fmt.Sprint("Student ", id)
			work, points := randomAttempt(random, stage.Puzzles()[n])
			file := puzzleFile(student, work)
			if own := best[student]; random.IntN(5) == 0 {
				file = file[:random.IntN(len(file))]
			} else {
				own[n] = max(own[n], points)
				best[student] = own
			}
			folder := []string{student + "/", fmt.Sprintf("%s_%d_assignsubmission_file/", student, id)}[seed%2]
			class[fmt.Sprint(folder, i, ".json")] = file
		}
		all := mark(t, class.write(t))
		selected := 1 + random.IntN(4)
		if selected < 4 {
			set := []*exercises.Lesson{lesson.FindPuzzle("P1"), lesson.FindPuzzle("P2"), lesson.FindPuzzle("P3")}
			all = lesson.OnlyExercises(all, set[:selected])
		}
		totals := map[string]string{}
		for _, line := range sheet(all) {
			totals[line["student"]] = line["total"]
		}
		for student, own := range best {
			clear(own[selected:])
			if want := fmt.Sprint(own[0] + own[1] + own[2] + own[3]); totals[student] != want {
				t.Errorf("seed %d: %s has the total %q, want %s", seed, student, totals[student], want)
			}
		}
	}
}

func printed(all []lesson.Summary) string {
	var b strings.Builder
	must(0, chart.Text(&b, chart.Options{}, "", lesson.Class(all)...))
	return b.String()
}

func TestAWideTableIsSplit(t *testing.T) {
	const student = "A student with a rather long name"
	address := "p-erase.0." + strings.Repeat("t1", 50)
	report := printed(mark(t, files{"a.json": allPuzzles(), "b.json": puzzleFile(student, puzzleWork(address, ""))}.write(t)))
	rest := strings.Replace(report, "\n  #stage="+address+"\n", "\n", 1)
	if rest == report || strings.Count(report, "\n"+student+"  ") != 2 || strings.Count(report, "\n") > 35 {
		t.Errorf("want a short report with two blocks and a whole address:\n%s", report)
	}
	for line := range strings.Lines(rest) {
		if text.Columns(line) > 80 {
			t.Errorf("too wide: %s", line)
		}
	}
}

func TestEachPuzzleHasNotesAndARowInTheGuide(t *testing.T) {
	guide := string(must(os.ReadFile("../../../../docs/teachers/stage.md")))
	for _, p := range stage.Puzzles() {
		_, row, _ := strings.Cut(guide, fmt.Sprintf("| P%d | %s | %s | ", p.Number, p.Title, p.Paper))
		minutes, _, _ := strings.Cut(row, " ")
		notes := lesson.PuzzleNotes(p.ID, text.Options{})
		for _, want := range []string{p.Paper, p.Solution, " " + minutes + " minutes", "Right (" + p.Answer, "mistake\n  S"} {
			if !strings.Contains(notes, want) {
				t.Errorf("want %q in:\n%s", want, notes)
			}
		}
	}
}
