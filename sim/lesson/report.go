package lesson

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/jstemmer/go-junit-report/v2/junit"

	"github.com/parley-sim/parley/scenarios/lessons"
	"github.com/parley-sim/parley/sim/internal/sheet"
	"github.com/parley-sim/parley/sim/report"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/report/text"
)

// Text writes a grade for the student: first the predictions, then the checks, each with its
// feedback. If a prediction is missing, Text only asks the student for it.
func Text(g *Grade, o text.Options) string {
	p := text.NewPage(o)
	p.Para(text.Bold, "", "", g.Lesson.Heading())
	if len(g.Unanswered) > 0 {
		p.Blank()
		p.Para(text.Plain, "", "", fmt.Sprintf("Predict first: write your answers into answers.yaml, and check again. Questions without an answer: %s. Nothing was played.", text.Join(g.Unanswered, "and")))
		return p.String()
	}
	headings := map[string]string{Question: "Your predictions", Check: "What happened with your file"}
	for i := range g.Results {
		r := &g.Results[i]
		if i == 0 || r.Kind != g.Results[i-1].Kind {
			p.Blank()
			p.Para(text.Bold, "", "", headings[r.Kind])
		}
		r.write(p)
	}
	p.Blank()
	if g.Passed {
		p.Para(text.Good, "", "", g.Verdict())
		return p.String()
	}
	p.Para(text.Bad, "", "", g.Verdict())
	if slices.ContainsFunc(g.Results, func(r Result) bool { return r.FeedbackID == "frozen" }) { // the student changed a part that must stay as it was
		exercise := fmt.Sprint(g.Lesson.Number)
		if g.Lesson.Number == 0 && g.submission != nil { // the progress has a copy of the exercise
			dir, _ := filepath.Abs(g.submission.folder) // fails only if the present folder was deleted
			exercise = quoted(filepath.Join(filepath.Base(dir), StateFile)) + " " + quoted(filepath.Base(dir))
		}
		p.Para(text.Plain, "", "", fmt.Sprintf("To get the original files again, run parley lesson start %s --again in the folder above this exercise. Your old files are kept in another folder.", exercise))
	}
	if !slices.ContainsFunc(g.Results, func(r Result) bool { return r.Kind == Check && !r.Held }) {
		p.Para(text.Plain, "", "", "Your file is right. Correct the predictions marked ✗ above: change them in answers.yaml, and check again.")
	}
	return p.String()
}

// write writes a line with the points, and the feedback below it.
func (r *Result) write(p *text.Page) {
	if r.FreeText {
		says := "your teacher reads this answer"
		if r.Given == "" {
			says = "no answer yet. Write one into answers.yaml before you hand in: your teacher reads it"
		}
		p.Para(text.Unsure, "  –      ", "    ", r.ID+": "+says)
		return
	}
	mark, look, line := "✓", text.Good, r.Text
	if r.Kind == Question {
		line = r.ID + ": " + r.Given
	}
	switch {
	case r.Skipped:
		mark, look, line = "–", text.Faint, line+" (not checked yet)"
	case !r.Held:
		mark, look = "✗", text.Bad
	case r.Runs > 0:
		line += " (" + text.Count(r.Runs, "run") + ")"
	}
	p.Para(look, fmt.Sprintf("  %s %d/%d  ", mark, r.Points, r.Of), "    ", line)
	if r.Feedback != "" {
		p.Para(text.Plain, "    ", "    ", text.OneLine(r.Feedback))
	}
}

// Wrap breaks a text into lines that are not longer than the width in the options.
func Wrap(s string, o text.Options) string {
	p := text.NewPage(o)
	p.Para(text.Plain, "", "", s)
	return strings.TrimSuffix(p.String(), "\n")
}

// Summary is the result of one exercise of a student. With --json, parley lesson check and
// parley lesson report print it.
type Summary struct {
	Folder       string     `json:"folder"`  // the folder of the exercise, or the path of a file that the workbench has saved
	Student      string     `json:"student"` // the name of the student: see [OpenAll]; "" if it is not known, as in parley lesson check
	Lesson       int        `json:"lesson"`  // the number of the exercise; 0 if it is not known, or a teacher's own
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
	Error      string   `json:"error,omitempty"` // why the exercise could not be graded; then Results is empty

	exercise *lessons.Lesson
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
		out.Folder, out.Student, out.Lesson, out.Title, out.Of = f.Dir, f.Student, f.Lesson.Number, f.Lesson.Title, f.Lesson.Points()
		out.ID, out.exercise = f.Lesson.ID, f.Lesson
		out.Checks, out.Hints, out.SolutionUsed, out.PassedAt, out.FirstAnswers = f.State.Checks, f.State.Hints, f.State.SolutionUsed, f.State.PassedAt, first.FirstAnswers
	}
	if g != nil {
		out.Passed, out.Points = g.Passed, g.Points
		out.Unanswered, out.Results = append(out.Unanswered, g.Unanswered...), append(out.Results, g.Results...)
	}
	if err != nil {
		out.Error = strings.TrimRight(err.Error(), "\n")
	}
	return out
}

// column returns the number of the exercise or, for a teacher's own, its id.
func (g *Summary) column() string {
	if g.Lesson == 0 && g.ID != "" {
		return g.ID
	}
	return fmt.Sprint(g.Lesson)
}

// Class returns a report on a class: a table with the points of each student in each exercise, the
// work that could not be graded, and charts of the answers that students predicted at first.
func Class(all []Summary) []chart.Section {
	points := chart.Section{Heading: "Points in each exercise"}
	failed := chart.Section{Heading: "Not graded"}
	best := map[string]map[string]Summary{} // the work with the most points, by student and exercise
	exercises := map[string]Summary{}       // any work in each exercise
	files := map[string]map[string]bool{}   // by student: the files from the workbench, and the folders that have the same exercise as other work
	for _, g := range all {
		if g.Error != "" {
			failed.Blocks = append(failed.Blocks, chart.Para{Text: g.Folder + ": " + text.OneLine(g.Error), Look: chart.Bad, Mark: "-"})
			continue
		}
		if exercises[g.column()] = g; best[g.Student] == nil {
			best[g.Student], files[g.Student] = map[string]Summary{}, map[string]bool{}
		}
		if filepath.Ext(g.Folder) == ".json" {
			files[g.Student][g.Folder] = true
		}
		b, known := best[g.Student][g.column()]
		if known {
			files[g.Student][g.Folder], files[g.Student][b.Folder] = true, true
		}
		if !known || b.Points < g.Points {
			best[g.Student][g.column()] = g
		}
	}
	numbers := slices.SortedFunc(maps.Keys(exercises), func(a, b string) int {
		return cmp.Or(exercises[a].Lesson-exercises[b].Lesson, strings.Compare(a, b))
	})
	table := chart.Table{Head: append([]string{"student"}, numbers...)}
	for _, student := range slices.Sorted(maps.Keys(best)) {
		row := []string{student}
		for _, n := range numbers {
			g := best[student][n]
			row = append(row, g.cell())
		}
		table.Rows = append(table.Rows, row)
	}
	if len(best) > 0 {
		points.Blocks = []chart.Block{table, chart.Para{Text: "✓ passed   ✗ not passed   … predictions missing   S solution used", Look: chart.Faint}}
	}
	for _, student := range slices.Sorted(maps.Keys(files)) {
		if n := len(files[student]); n > 1 {
			of := map[bool]string{true: "both", false: "all"}[n == 2]
			note := fmt.Sprintf("%s: %d files, best points of %s. Two students? Change the name in one file.", student, n, of)
			if paths := slices.Sorted(maps.Keys(files[student])); slices.ContainsFunc(paths, func(path string) bool { return filepath.Ext(path) != ".json" }) {
				note = fmt.Sprintf("%s: best points of %s. Two students? Give each a folder with their name.", student, text.Join(paths, "and"))
			}
			points.Blocks = append(points.Blocks, chart.Para{Text: note, Look: chart.Unsure})
		}
	}
	sections := []chart.Section{points, failed}
	for _, n := range numbers {
		l := exercises[n].exercise
		if l == nil { // a summary that was read from JSON
			l, _ = Find(n)
		}
		if l != nil {
			sections = append(sections, firstPredictions(l, best))
		}
	}
	return slices.DeleteFunc(sections, func(s chart.Section) bool { return len(s.Blocks) == 0 })
}

// cell writes the result of a student in an exercise. "18 ✓" means 18 points, and passed. If there
// is no result, it returns "".
func (g *Summary) cell() string {
	mark := "✗"
	switch {
	case g.Lesson == 0 && g.ID == "":
		return ""
	case len(g.Unanswered) > 0:
		mark = "…"
	case g.Passed:
		mark = "✓"
	}
	if g.SolutionUsed {
		mark += " S"
	}
	return fmt.Sprintf("%d %s", g.Points, mark)
}

// firstPredictions returns a chart for each answered question of an exercise: how many students
// gave each answer in their first prediction. The parameter "best" has the work of the students, by
// student and exercise.
func firstPredictions(l *lessons.Lesson, best map[string]map[string]Summary) chart.Section {
	section := chart.Section{Heading: fmt.Sprintf("First predictions in exercise %s: %s", shortName(l), l.Title)}
	for _, q := range l.Questions {
		given := map[string]int{}
		for _, of := range best {
			if answer := of[shortName(l)].FirstAnswers[q.ID]; answer != "" {
				given[answer]++
			}
		}
		if len(given) == 0 {
			continue
		}
		for _, o := range q.Options {
			given[o.Is] += 0 // an answer that nobody has given is shown, too
		}
		place := func(answer string) int {
			return slices.IndexFunc(q.Options, func(o lessons.Option) bool { return o.Is == answer })
		}
		bars := chart.Bars{Title: q.Ask}
		for _, a := range slices.SortedFunc(maps.Keys(given), func(a, b string) int { return cmp.Or(place(a)-place(b), len(a)-len(b), strings.Compare(a, b)) }) {
			bar := chart.Bar{Label: a, Value: float64(given[a])}
			if a == q.Answer {
				bar.Look, bar.Note = chart.Good, "right"
			}
			bars.Rows = append(bars.Rows, bar)
		}
		section.Blocks = append(section.Blocks, bars)
	}
	return section
}

// CSV writes a header, and a line for each summary.
func CSV(w io.Writer, all []Summary) error {
	rows := [][]string{{"student", "exercise", "title", "passed", "points", "of", "checks", "hints", "solution_used", "passed_at", "first_predictions",
		"error", "folder"}}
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
		rows = append(rows, row)
	}
	return sheet.Write(w, rows)
}

// JUnit writes summaries as JUnit XML. Each summary becomes a test suite, with a test case for each
// question and check. If questions have no answer, the suite has only these questions. If an
// exercise could not be graded, its suite has only one test case, with the error.
func JUnit(w io.Writer, grades []Summary) error {
	all := junit.Testsuites{Name: "parley lessons"}
	for i, g := range grades {
		suite := junit.Testsuite{ID: i, Name: text.Clean(g.Folder), Package: "lessons", Time: "0.000"}
		suite.AddProperty("points", fmt.Sprintf("%d of %d", g.Points, g.Of))
		suite.AddProperty("solution_used", fmt.Sprint(g.SolutionUsed))
		suite.AddProperty("hints", fmt.Sprint(g.Hints))
		class := "exercise-" + g.column()
		if g.Error != "" {
			suite.AddTestcase(junit.Testcase{Name: "can be graded", Classname: class, Time: "0.000",
				Error: &junit.Result{Message: "not graded", Type: "input", Data: text.Clean(g.Error)}})
		}
		for _, q := range g.Unanswered {
			suite.AddTestcase(junit.Testcase{Name: q, Classname: class + ".question", Time: "0.000",
				Failure: &junit.Result{Message: "not answered", Type: "question"}})
		}
		for _, r := range g.Results {
			c := junit.Testcase{Name: r.ID, Classname: class + "." + r.Kind, Time: "0.000"}
			switch {
			case r.Skipped:
				c.Skipped = &junit.Result{Message: "not checked, because an earlier check failed"}
			case !r.Held:
				c.Failure = &junit.Result{Message: map[string]string{Question: "the answer is wrong", Check: "the condition is not met"}[r.Kind], Type: r.Kind, Data: text.Clean(r.Feedback)}
			}
			suite.AddTestcase(c)
		}
		all.AddSuite(suite)
	}
	return report.WriteJUnit(w, all)
}
