package lesson_test

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/deals"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func init() { bubble.EnableSeed() } // as the command does; otherwise Raft elects other leaders in each run

// testPlayer plays games in the test's own process.
type testPlayer struct{}

func (testPlayer) Play(ctx context.Context, games []lesson.Game) []lesson.Played {
	all := make([]lesson.Played, len(games))
	for i, g := range games {
		s, err := scenarios.Parse(g.File, g.Text)
		if err != nil {
			all[i].Err = err
			continue
		}
		all[i].Report, all[i].Err = sim.PlayVariant(ctx, s, sim.Options{Seed: &g.Seed, Programs: true})
	}
	return all
}

func allLessons(t *testing.T) []*exercises.Lesson {
	t.Helper()
	list, err := exercises.All()
	if err != nil {
		t.Fatal(err)
	}
	return list
}

func grade(t *testing.T, l *exercises.Lesson, files map[string][]byte, seeds int) *lesson.Grade {
	t.Helper()
	folder := t.TempDir()
	for name, b := range files {
		if err := os.WriteFile(filepath.Join(folder, name), b, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := exec.LookPath("python3"); err != nil && l.Number == 12 {
		t.Skip("NOT RUN: exercise 12 needs python3")
	}
	if l.Number == 17 && testing.Short() {
		t.Skip("NOT RUN: each check of exercise 17 plays twenty long talks")
	}
	g, err := lesson.GradeFiles(t.Context(), l, files, testPlayer{}, lesson.Options{Seeds: seeds, Folder: folder})
	if err != nil {
		t.Fatal(err)
	}
	return g
}

// firstWrong returns the first wrong answer or failed check, or nil.
func firstWrong(g *lesson.Grade) *lesson.Result {
	for i := range g.Results {
		if !g.Results[i].Held {
			return &g.Results[i]
		}
	}
	return nil
}

// TestUnchangedFiles checks that the files that a student starts with do not pass, even if all
// predictions are right.
func TestUnchangedFiles(t *testing.T) {
	for _, l := range depth.Share(t, allLessons(t)) {
		t.Run(l.ID, func(t *testing.T) {
			if g := grade(t, l, l.Files, 1); g.Passed || len(g.Unanswered) != len(l.Questions) {
				t.Errorf("without answers: passed = %t, unanswered = %v, want false and all %d questions", g.Passed, g.Unanswered, len(l.Questions))
			}
			if l.Number == 13 && testing.Short() { // each run takes a second
				return
			}
			files, err := l.Solution()
			if err != nil {
				t.Fatal(err)
			}
			for name, b := range l.Files {
				if name != exercises.AnswersFile {
					files[name] = b
				}
			}
			g := grade(t, l, files, 1)
			if g.Passed || firstWrong(g) == nil || firstWrong(g).Kind == lesson.Question {
				t.Errorf("the unchanged files with the right predictions: got the results %+v, want only right predictions, and a check that failed", g.Results)
			} else if firstWrong(g).Feedback == "" {
				t.Error("the failed check has no feedback")
			}
		})
	}
}

// TestSolutions checks that each solution gets all points, with many seeds.
func TestSolutions(t *testing.T) {
	solutionSeeds := depth.Cases(8)
	for _, l := range allLessons(t) {
		t.Run(l.ID, func(t *testing.T) {
			files, err := l.Solution()
			if err != nil {
				t.Fatal(err)
			}
			g := grade(t, l, files, solutionSeeds)
			for _, r := range g.Results {
				if !r.Held {
					t.Errorf("question or check %s: the solution is not marked as right; the feedback is %q: %s", r.ID, r.FeedbackID, r.Feedback)
				}
			}
			if !g.Passed || g.Points != g.Of {
				t.Errorf("passed = %t with %d of %d points, want all points", g.Passed, g.Points, g.Of)
			}
		})
	}
}

// TestTries checks that Tries returns the runs of a failed check, even if this check has played
// only changed copies of the student's file.
func TestTries(t *testing.T) {
	l := allLessons(t)[6]
	i := slices.IndexFunc(l.Wrong, func(w exercises.Wrong) bool { return w.Feedback == "deadlock" })
	files, err := l.WrongFiles(&l.Wrong[i])
	if err != nil {
		t.Fatal(err)
	}
	g := grade(t, l, files, 2)
	tries := g.Tries()
	if len(tries) != 2 {
		t.Fatalf("got %d runs, want one for each of the 2 seeds", len(tries))
	}
	for _, try := range tries {
		if try.Report == nil || try.At == 0 || try.Mistake != firstWrong(g).Feedback {
			t.Errorf("got the mistake %q at %v, want %q, with its time and the report on the run", try.Mistake, try.At, firstWrong(g).Feedback)
		}
	}
}

// TestFacts checks that the exercises are right about their unchanged files: the steps of each run
// must contain the sentences in lessons.Lesson.Facts.
func TestFacts(t *testing.T) {
	seeds := depth.Cases(int64(5))
	for _, l := range allLessons(t) {
		if l.Number != 12 && len(l.Facts) == 0 {
			t.Errorf("%s has no facts, want at least one", l.ID)
		}
		for seed := int64(1); seed <= seeds && len(l.Facts) > 0; seed++ {
			s, err := scenarios.Parse(l.Edit, l.Files[l.Edit])
			if err != nil {
				t.Fatal(err)
			}
			r, err := sim.Play(t.Context(), s, sim.Options{Seed: &seed})
			if err != nil {
				t.Fatal(err)
			}
			var steps strings.Builder
			for _, step := range report.Captions(&report.Run{Scenario: s, Seed: seed, On: r.On, Report: r}) {
				fmt.Fprintf(&steps, "day %d: %s", wording.WordsIn(s).Day(step.At), step.Text)
				for _, line := range step.Lines {
					steps.WriteString(" " + line.Text)
				}
				steps.WriteString("\n")
			}
			for _, fact := range l.Facts {
				if !strings.Contains(steps.String(), fact) {
					t.Errorf("%s, seed %d: %q is not in the steps of the run:\n%s", l.ID, seed, fact, &steps)
				}
			}
			if s.Machines.TrailingLogs != nil {
				break // runs of this exercise take long
			}
		}
	}
}

// TestBestDeals checks that exercise 9 accepts the deals that bargaining theory calls best. The
// notes must say how many points these deals give.
func TestBestDeals(t *testing.T) {
	l := allLessons(t)[8]
	s, err := scenarios.Parse(l.Edit, l.Files[l.Edit])
	if err != nil {
		t.Fatal(err)
	}
	best, err := deals.Analyze(t.Context(), s, deals.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, deal := range slices.Concat(best.Nash, best.Egalitarian, best.GreatestSum) {
		files, err := l.Solution()
		if err != nil {
			t.Fatal(err)
		}
		var set []string
		for _, x := range deal.Terms {
			set = append(set, fmt.Sprintf("%s: %s", x.Term, x.Value))
		}
		step := "  - {at: 4d, amend: truce, by: dogwood, set: {" + strings.Join(set, ", ") + "}}\n"
		files[l.Edit] = append(slices.Clone(l.Files[l.Edit]), step...)
		if g := grade(t, l, files, 1); !g.Passed {
			t.Errorf("exercise 9 does not pass with the step %q; the feedback is: %s", step, firstWrong(g).Feedback)
		}
		points := fmt.Sprintf("It is worth %s, %s and %s.", deal.Scores["amber"], deal.Scores["birch"], deal.Scores["cedar"])
		if !strings.Contains(l.Notes, points) {
			t.Errorf("the notes of exercise 9 do not say %q", points)
		}
	}
}

// TestReadme checks that the table in docs/teachers/exercises.md has each exercise, with its
// minutes and courses.
func TestReadme(t *testing.T) {
	readme, err := os.ReadFile("../../../../docs/teachers/exercises.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range allLessons(t) {
		row := fmt.Sprintf(`(?m)^\| %d \| %s \| .* \| %d \|`, l.Number, regexp.QuoteMeta(l.Title), l.Minutes)
		for _, course := range []string{"systems", "negotiation"} {
			if slices.Contains(l.Courses, course) {
				row += " ✓ \\|"
			} else {
				row += " \\|"
			}
		}
		if !regexp.MustCompile(row).Match(readme) {
			t.Errorf("%s: docs/teachers/exercises.md has no row with its number, title, minutes and courses: %s", l.ID, row)
		}
	}
}

// TestTexts checks the texts of each exercise. For example, the lines of the brief must fit a terminal.
func TestTexts(t *testing.T) {
	for _, l := range allLessons(t) {
		lines := strings.Split(strings.TrimRight(l.Brief, "\n"), "\n")
		for i, line := range lines {
			if n := len([]rune(line)); n > 80 {
				t.Errorf("%s: line %d of the brief has %d characters, want at most 80", l.ID, i+1, n)
			}
		}
		if n := len([]rune(l.Teaches)); n > 76 {
			t.Errorf("%s: the text of “teaches” has %d characters, want at most 76", l.ID, n)
		}
		if l.Points() != 20 {
			t.Errorf("%s gives %d points, want 20", l.ID, l.Points())
		}
		for _, part := range []string{"Purpose", "Time", "How to debrief", "Common misunderstandings"} {
			if !strings.Contains(l.Notes, part) {
				t.Errorf("%s: the notes do not have %q", l.ID, part)
			}
		}
		if len(l.Hints) < 2 || l.Minutes == 0 || l.Teaches == "" {
			t.Errorf("%s: got %d hints, %d minutes and the text %q for “teaches”; want at least 2 hints, and a value for the others", l.ID, len(l.Hints), l.Minutes, l.Teaches)
		}
		for _, q := range l.Questions {
			if q.Points%2 != 0 {
				t.Errorf("%s: question %s gives %d points, which cannot be halved for a corrected answer", l.ID, q.ID, q.Points)
			}
			if q.Answer == "" || q.Why == "" || len(q.Feedback) == 0 {
				t.Errorf("%s: question %s has no answer, no reason or no feedback", l.ID, q.ID)
			}
			for a := range q.Feedback {
				known := a == "*" || len(q.Options) == 0
				for _, o := range q.Options {
					known = known || o.Is == a && a != q.Answer
				}
				if !known {
					t.Errorf("%s: question %s has feedback on %q, which is not one of the wrong options", l.ID, q.ID, a)
				}
			}
			for _, o := range q.Options {
				if o.Is != q.Answer && q.Feedback[o.Is] == "" && q.Feedback["*"] == "" {
					t.Errorf("%s: question %s has no feedback on the wrong answer %s", l.ID, q.ID, o.Is)
				}
			}
		}
	}
	if n := len(allLessons(t)); n < 13 {
		t.Errorf("%d exercises, want at least 13", n)
	}
}

// TestTextInDraft checks that exercise 9 passes the best text if its values are in the first draft,
// where the workbench writes them, and that it still fails a lesser text there.
func TestTextInDraft(t *testing.T) {
	l := allLessons(t)[8]
	for text, want := range map[string]bool{"watch: foreign, prisoners: all, length: 180d, border: partly": true, "watch: foreign, prisoners: some, length: 180d, border: open": false} {
		files, err := l.Solution()
		if err != nil {
			t.Fatal(err)
		}
		files[l.Edit] = []byte(strings.Replace(string(l.Files[l.Edit]), "watch: foreign, prisoners: none, length: 30d, border: closed", text, 1))
		if g := grade(t, l, files, 1); g.Passed != want {
			t.Errorf("the draft %s: passed = %t with the mistake %+v, want %t", text, g.Passed, firstWrong(g), want)
		}
	}
}
