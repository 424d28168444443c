package lesson

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/jstemmer/go-junit-report/v2/junit"

	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/sheet"
	"github.com/parley-sim/parley/sim/text"
)

// Summary is the result of one exercise of a student. With --json, parley lesson check and
// parley lesson report print it.
type Summary struct {
	Folder       string     `json:"folder"`  // the folder of the exercise, or the path of a file that the workbench has saved
	Student      string     `json:"student"` // the name of the student: see [OpenAll]; "" if it is not known, as in parley lesson check
	Lesson       int        `json:"lesson"`  // the number of the exercise, from 101 for puzzles; 0 if it is not known, or a teacher's own
	ID           string     `json:"id"`      // the id of the exercise; "" if it is not known
	Title        string     `json:"title"`
	Passed       bool       `json:"passed"`
	Points       int        `json:"points"`
	Of           int        `json:"of"`            // the most points that the exercise gives
	Checks       int        `json:"checks"`        // how often the exercise was checked; a check with unanswered questions does not count
	Hints        int        `json:"hints"`         // how many hints were shown
	SolutionUsed bool       `json:"solution_used"` // the solution was shown
	PassedAt     *time.Time `json:"passed_at"`     // when the exercise was first passed

	FirstAnswers map[string]string `json:"first_answers"` // the first answer to each question, by the question's id

	Unanswered []string `json:"unanswered"` // the ids of the questions without an answer
	Results    []Result `json:"results"`
	Page       string   `json:"page,omitempty"`  // the file that shows where a run went wrong
	Error      string   `json:"error,omitempty"` // why the exercise could not be graded; then Results is empty, unless it was partly graded

	Reason    string            `json:"reason,omitempty"`     // why the work has not passed, with the feedback; "" if it has
	Texts     map[string]string `json:"texts,omitempty"`      // the answers in free text, by the question's id
	StudentID string            `json:"student_id,omitempty"` // the student's number in a download of Moodle or Canvas
	Version   string            `json:"version,omitempty"`    // OtherWords or OtherTask; "" if the student had the teacher's present version, or it is not known
	Notes     []string          `json:"notes,omitempty"`      // what the teacher should look at, such as a classmate's name in the file
	Address   string            `json:"address,omitempty"`    // of a puzzle: what follows #stage=

	exercise   *exercises.Lesson
	technical  bool     // the error is not the student's or the teacher's
	byCopy     bool     // a teacher's own exercise was graded by the student's copy
	inDownload bool     // a platform has named the student
	absent     bool     // the student has handed in only other exercises
	unread     []string // the notes on files that were not graded, which can belong to any exercise
	unreadable []string // why other work of the student, whose exercise is not known, could not be graded
	content    [32]byte // the hash of the progress and the files
	top        string   // outside of downloads: the path that the teacher has named, or its sole top directory if that is skipped
	owner      string   // who the student is: her directory, the file if none is around it, or her name and number in a download
	isSaved    bool     // the work is in a file of the workbench
	typedName  string   // the name in that file
	skipped    []string // the paths that the whole report took for the teacher's own

	solutionInCopy bool // the solution was shown in a copy that does not count
}

// Summarize returns the summary of a student's folder and its grade. If err is not nil, the summary
// contains the error, and f and g can be nil.
func Summarize(f *Folder, g *Grade, err error) Summary {
	out := Summary{Unanswered: []string{}, Results: []Result{}}
	if f != nil {
		first := State{FirstAnswers: maps.Clone(f.State.FirstAnswers)}
		if g != nil {
			first.StorePredictions(g.Results) // without an earlier check, these answers are the first
		}
		maps.DeleteFunc(first.FirstAnswers, func(id, answer string) bool { // these are no predictions
			q := f.Lesson.Question(id)
			return answer == "" || q != nil && q.IsText() || slices.Contains(f.State.Revealed, id)
		})
		out.Folder, out.Student, out.Lesson, out.Title, out.Of = f.Dir, f.Student, f.Lesson.Number, f.Lesson.Title, f.Lesson.Points()
		out.ID, out.exercise = f.Lesson.ID, f.Lesson
		out.Checks, out.Hints, out.SolutionUsed, out.PassedAt, out.FirstAnswers = f.State.Checks, f.State.Hints, f.State.SolutionUsed, f.State.PassedAt, first.FirstAnswers
	}
	if g != nil {
		out.Passed, out.Points = g.Passed, g.Points
		out.Unanswered, out.Results = append(out.Unanswered, g.Unanswered...), append(out.Results, g.Results...)
		out.Texts, out.Address = g.texts, g.address
	}
	if isPuzzle(out.Lesson) && out.Passed && out.SolutionUsed && f.State.PassedAlone {
		out.note("solved before the solution was shown")
	}
	if err != nil {
		out.Error, out.technical = strings.TrimRight(err.Error(), "\n"), !errors.As(err, new(*InputError))
	}
	if out.isGradedInPart() && g.unreadable != nil {
		out.note("partly graded: the scenario cannot be read, so only the valid answers were scored")
	} else if out.isGradedInPart() {
		out.note("partly graded: only the scenario and the valid answers were scored")
	}
	out.Reason = out.whyNot(true)
	return out
}

// isGradedInPart reports whether the work was graded although an answer or the scenario is mistyped.
func (g *Summary) isGradedInPart() bool { return g.Error != "" && len(g.Results) > 0 }

// isBlank reports whether a result is that of a question without an answer.
func (g *Summary) isBlank(r *Result) bool {
	return r.Kind == Question && slices.Contains(g.Unanswered, r.ID)
}

// whyNot says why the work has not passed, with or without the feedback that the student has read.
func (g *Summary) whyNot(feedback bool) string {
	if g.Error != "" {
		return strings.Join(strings.Fields(text.OneLine(g.Error)), " ")
	}
	if g.absent {
		return g.noWork()
	}
	if isPuzzle(g.Lesson) {
		return g.whyUnsolved()
	}
	var reasons []string
	if len(g.Unanswered) > 0 {
		reasons = append(reasons, "no prediction for "+text.Join(g.Unanswered, "and"))
	}
	for _, r := range g.Results {
		switch {
		case r.Held || r.Skipped || g.isBlank(&r):
		case r.Kind == Question:
			reasons = append(reasons, fmt.Sprintf("wrong prediction for %s: %s", r.ID, r.Given))
		case r.FeedbackID == "frozen" && !feedback:
			reasons = append(reasons, "made a change that is not allowed")
		case feedback:
			reasons = append(reasons, fmt.Sprintf("fails “%s”: %s", r.Text, strings.TrimSuffix(r.Feedback, ".")))
		default:
			reasons = append(reasons, "fails “"+r.Text+"”")
		}
	}
	return text.OneLine(strings.Join(reasons, "; "))
}

// beats reports whether this work counts instead of another of the same student in the same exercise.
func (g *Summary) beats(other *Summary) bool {
	return g.Points > other.Points || g.Points == other.Points && (g.Passed && !other.Passed || g.Error == "" && other.Error != "")
}

// column returns the number of the exercise or, for a teacher's own, its id.
func (g *Summary) column() string {
	if g.Lesson == 0 && g.ID != "" {
		return g.ID
	}
	return labelOf(g.Lesson)
}

// CSV writes a header, and a line for each summary. Each question with free text has a column at the end,
// and so have the addresses of puzzles. The last column has the student's total, in each of her lines.
func CSV(w io.Writer, all []Summary) error {
	rows := [][]string{{"student", "exercise", "title", "passed", "points", "of", "checks", "hints", "solution_used", "passed_at", "first_predictions",
		"error", "folder", "reason", "student_id", "version", "notes"}}
	var texts []string
	for _, g := range all {
		if g.exercise == nil {
			continue
		}
		for _, q := range g.exercise.Questions {
			if q.IsText() && !slices.Contains(texts, q.ID) {
				texts, rows[0] = append(texts, q.ID), append(rows[0], "text_"+q.ID)
			}
		}
	}
	hasPuzzles := slices.ContainsFunc(all, func(g Summary) bool { return isPuzzle(g.Lesson) })
	if hasPuzzles {
		rows[0] = append(rows[0], "address")
	}
	rows[0] = append(rows[0], "total")
	best := bestWork(all)
	for _, g := range all {
		var first []string
		for _, id := range slices.Sorted(maps.Keys(g.FirstAnswers)) {
			first = append(first, id+"="+g.FirstAnswers[id])
		}
		passed := ""
		if g.PassedAt != nil {
			passed = g.PassedAt.Format(time.RFC3339)
		}
		var row []string
		for _, value := range []any{g.Student, g.column(), g.Title, g.Passed, g.Points, g.Of, g.Checks, g.Hints, g.SolutionUsed, passed, strings.Join(first, " "), g.Error, g.Folder} {
			row = append(row, fmt.Sprint(value))
		}
		row = append(row, g.Reason, g.StudentID, g.Version, strings.Join(g.Notes, "; "))
		for _, id := range texts {
			row = append(row, g.Texts[id])
		}
		if hasPuzzles {
			row = append(row, g.Address)
		}
		rows = append(rows, append(row, fmt.Sprint(totalOf(best[g.Student]))))
	}
	return sheet.Write(w, rows)
}

// JUnit writes summaries as JUnit XML. Each summary becomes a test suite, with a test case for each
// question and check. If nothing was run, the suite has only the unanswered questions. If an
// exercise could not be graded, its suite has only one test case, with the error.
func JUnit(w io.Writer, grades []Summary) error {
	all := junit.Testsuites{Name: "parley lessons"}
	for i, g := range grades {
		suite := junit.Testsuite{ID: i, Name: text.Clean(g.Folder), Package: "lessons", Time: "0.000"}
		suite.AddProperty("points", fmt.Sprintf("%d of %d", g.Points, g.Of))
		suite.AddProperty("solution_used", fmt.Sprint(g.SolutionUsed))
		suite.AddProperty("hints", fmt.Sprint(g.Hints))
		if len(g.Notes) > 0 {
			suite.AddProperty("notes", text.Clean(strings.Join(g.Notes, "; ")))
		}
		class := "exercise-" + g.column()
		if g.Error != "" {
			suite.AddTestcase(junit.Testcase{Name: "can be graded", Classname: class, Time: "0.000",
				Error: &junit.Result{Message: "not graded", Type: "input", Data: text.Clean(g.Error)}})
		}
		causes := text.Clean(strings.Join(g.unreadable, "\n"))
		if causes != "" && !g.absent {
			suite.AddTestcase(junit.Testcase{Name: "other work can be graded", Classname: "exercise-0", Time: "0.000",
				Error: &junit.Result{Message: "not graded", Type: "input", Data: causes}})
		}
		if g.absent {
			suite.AddTestcase(junit.Testcase{Name: "is handed in", Classname: class, Time: "0.000",
				Failure: &junit.Result{Message: g.noWork(), Type: "input", Data: causes}})
		}
		for _, q := range g.Unanswered {
			suite.AddTestcase(junit.Testcase{Name: q, Classname: class + ".question", Time: "0.000",
				Failure: &junit.Result{Message: "not answered", Type: "question"}})
		}
		for _, r := range g.Results {
			if g.isBlank(&r) {
				continue
			}
			c := junit.Testcase{Name: r.ID, Classname: class + "." + r.Kind, Time: "0.000"}
			switch {
			case r.Skipped && g.Error != "":
				c.Skipped = &junit.Result{Message: "not checked, because of an error or a failed check"}
			case r.Skipped:
				c.Skipped = &junit.Result{Message: "not checked, because an earlier check failed"}
			case !r.Held && g.Passed:
				c.Skipped = &junit.Result{Message: "the first answer was wrong, but this does not affect passing"}
			case !r.Held:
				c.Failure = &junit.Result{Message: map[string]string{Question: "the answer is wrong", Check: "the condition is not met"}[r.Kind], Type: r.Kind, Data: text.Clean(r.Feedback)}
			}
			suite.AddTestcase(c)
		}
		all.AddSuite(suite)
	}
	return report.WriteJUnit(w, all)
}
