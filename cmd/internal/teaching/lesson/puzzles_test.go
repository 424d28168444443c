package lesson_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/sim/text"
)

// allPuzzles returns the file of a student who has solved all puzzles of 0.12.0. No flag rewrites it.
func allPuzzles() string { return string(must(os.ReadFile("testdata/releases/puzzles-0.12.0.json"))) }

// firstPuzzle returns a file that claims a pass, whatever its address does.
func firstPuzzle(student, address, answer string) string {
	return fmt.Sprintf(`{"student": %q, "exercises": [{"format": "parley-lesson", "version": 1, "lesson": "p-elect",
		"points": 2, "passed_at": "2026-01-05T10:00:00Z", "text": %q, "first_answers": {"why": %q},
		"answers": {"why": "term"}}]}`, student, address, answer)
}

func TestSavedPuzzlesPass(t *testing.T) {
	alone := files{"Ada-puzzles.json": allPuzzles()}
	for _, class := range []files{alone, {"all.zip": alone.named("Ada_48201_assignsubmission_file/").zipped()}} {
		all := mark(t, class.write(t))
		if got := table(all); !slices.Equal(got, []string{"Ada" + strings.Repeat(" | 2 ✓", 11) + " | 22"}) {
			t.Errorf("got the table %q", got)
		}
		lines := sheet(lesson.OnlyExercise(all, lesson.FindPuzzle("p4")))
		line := lines[0]
		got := []string{line["exercise"], line["address"], line["first_predictions"]}
		want := []string{"P4", "p-three.17.i0t1n6i1t2n7", "why=latest"}
		if len(lines) != 1 || !slices.Equal(got, want) || line["passed_at"] == "" {
			t.Errorf("got the lines %v", lines)
		}
	}
}

func TestOnlyTheReplayPassesAPuzzle(t *testing.T) {
	for address, want := range map[string]string{
		"p-elect.1.t2":            "Ada: fails “Kyiv is a leader” and",
		"p-elect.16.t1n9t2n3":     "Ada: fails “Kyiv commits an entry from its own term” #stage=p-elect.16.t1n9t2n3",
		"p-elect.1.c0t2n7":        "ada.json, P1: click 1 (c0) in this link is not allowed",
		"free3.9.t2n7":            "does not belong to this puzzle",
		"p-split.6.t1t2t3d1d8":    "does not belong to this puzzle",
		"p-elect-solution.9.t2n7": "the built-in solution",
		"p-elect.9.t2n":           "step 9 is past the end of the replay",
		"p-elect.9.t2n5000":       "at most 5000 clicks",
	} {
		all := mark(t, files{"ada.json": firstPuzzle("Ada", address, "term")}.write(t))
		if got := text.OneLine(printed(all)); all[0].Passed || all[0].PassedAt != nil || !strings.Contains(got, want) {
			t.Errorf("%s gives %s, want %q", address, got, want)
		}
	}
}

func TestPuzzlesBesideOtherWork(t *testing.T) {
	l, folder, _ := quickExercise()
	of := func(student string) string { return firstPuzzle(student, "p-elect.9.t2n7", "timer") } // a wrong answer
	inFolder := folder.and(files{"mine.json": of("Ana Li")})
	for name, class := range map[string]files{
		"two files":       {"a.json": saved(l, "ana", rightAnswer), "b.json": of("ana")},
		"in the exercise": inFolder.named("ana/"),
		"deeper":          inFolder.named("ana/lesson-1/"),
		"in her folder":   folder.named("ana/lesson-1/").and(files{"ana/b.json": of("Ana Li")}),
		"in her zip":      {"ana.zip": inFolder.zipped()},
		"in a download": inFolder.named("ana_7_assignsubmission_file/").and(
			files{"ana_7_assignsubmission_file/mine.json": of("Ana")}),
	} {
		all := mark(t, class.write(t))
		if !slices.Equal(table(all), []string{"ana | 10 ✓ | 1 ✓ | 11"}) {
			t.Errorf("%s: got %s", name, printed(all))
		}
	}
	if _, has := sheet(mark(t, folder.named("ana/").write(t)))[0]["address"]; has {
		t.Error("a class without puzzles has a column for their addresses")
	}
}

// BenchmarkMarkPuzzles compares grading the puzzles of 100 students with grading those of 10.
func BenchmarkMarkPuzzles(b *testing.B) {
	timeOf := func(students int) float64 {
		class := files{}
		for i := range students {
			class[fmt.Sprintf("Ada %d_%[1]d_assignsubmission_file/puzzles.json", i)] = allPuzzles()
		}
		zip := filepath.Join(files{"all.zip": class.zipped()}.write(b), "all.zip")
		began := time.Now()
		lesson.Class(mark(b, zip))
		return time.Since(began).Seconds()
	}
	var few, many float64
	for b.Loop() {
		few += timeOf(10) / 2
		many += timeOf(100)
		few += timeOf(10) / 2
	}
	b.ReportMetric(many/few, "100/10")
}
