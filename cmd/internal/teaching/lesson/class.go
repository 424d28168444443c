package lesson

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/text"
)

// Class returns a report on a class: a table with each student's points and total, the reasons of failures,
// other work that could not be graded, and the answers that students gave at first.
func Class(all []Summary) []chart.Section {
	points := chart.Section{Heading: "Points per exercise"}
	failed := chart.Section{Heading: "Not graded"}
	best := bestWork(all)
	byExercise := map[string]Summary{} // any work in each exercise
	for _, g := range all {
		if g.Error != "" && !g.inDownload {
			where := g.Folder
			if isPuzzle(g.Lesson) {
				where += ", " + g.column()
			}
			line := chart.Para{Text: where + ": " + text.OneLine(g.Error), Look: chart.Bad, Mark: "-"}
			failed.Blocks = append(failed.Blocks, line)
			if g.Student == "" || g.Lesson == 0 && g.ID == "" {
				continue
			}
		}
		if g.Lesson != 0 || g.ID != "" {
			byExercise[g.column()] = g
		}
	}
	numbers := slices.SortedFunc(maps.Keys(byExercise), func(a, b string) int {
		return cmp.Or(byExercise[a].Lesson-byExercise[b].Lesson, strings.Compare(a, b))
	})
	points.Blocks = pointTables(best, numbers)
	points.Blocks = append(points.Blocks, skippedFiles(all)...)
	sections := []chart.Section{points, remarks(best, numbers), failed}
	var puzzles []*exercises.Lesson
	for _, n := range numbers {
		l := byExercise[n].exercise
		if l == nil { // a summary that was read from JSON
			l, _ = Find(n)
			l = cmp.Or(l, FindPuzzle(n))
		}
		if l != nil && isPuzzle(l.Number) && len(numbers) > 1 {
			puzzles = append(puzzles, l)
		} else if l != nil {
			sections = append(sections, firstPredictions(l, best))
		}
	}
	sections = append(sections, firstAnswers(puzzles, best))
	return slices.DeleteFunc(append(sections, ownExercises(all)), func(s chart.Section) bool { return len(s.Blocks) == 0 })
}

// skippedFiles names the files that were taken for the teacher's, because one of them can be a student's.
func skippedFiles(all []Summary) []chart.Block {
	paths := map[string]bool{}
	for _, g := range all {
		for _, path := range g.skipped {
			paths[path] = true
		}
	}
	if len(paths) == 0 {
		return nil
	}
	list := text.OneLine(text.Join(slices.Sorted(maps.Keys(paths)), "and"))
	return []chart.Block{chart.Para{Text: "Skipped as your own files: " + list, Look: chart.Faint}}
}

// ownExercises says by which version the work in a teacher's own exercises was graded, where it matters.
func ownExercises(all []Summary) chart.Section {
	section := chart.Section{Heading: "Your own exercises"}
	say := func(format string, fits func(Summary) bool) {
		var ids []string
		for _, g := range all {
			if fits(g) && !slices.Contains(ids, g.ID) {
				ids = append(ids, g.ID)
			}
		}
		if slices.Sort(ids); ids != nil {
			section.Blocks = append(section.Blocks, chart.Para{Text: fmt.Sprintf(format, text.Join(ids, "and")), Look: chart.Unsure})
		}
	}
	say("Work on %s was graded against each student's own copy of the exercise. To grade it against your original, "+
		"pass its directory to --exercise.",
		func(g Summary) bool { return g.byCopy })
	say("Some work on %s uses an earlier version that differs only in wording. Grades are not affected.",
		func(g Summary) bool { return g.Version == OtherWords })
	say("Some work on %s uses an earlier version with a different scenario, questions or checks, "+
		"or a copy that a student has changed. It is graded against your current version, "+
		"unless you pass the earlier directory or file as a second --exercise.",
		func(g Summary) bool { return g.Version == OtherTask })
	return section
}

// countAnswers returns how many students gave each first answer to a question.
func countAnswers(l *exercises.Lesson, question string, best map[string]map[string]Summary) map[string]int {
	given := map[string]int{}
	for _, of := range best {
		if answer := of[shortName(l)].FirstAnswers[question]; answer != "" {
			given[answer]++
		}
	}
	return given
}

// firstAnswers has one line for each puzzle, since a chart for each would fill several screens.
func firstAnswers(puzzles []*exercises.Lesson, best map[string]map[string]Summary) chart.Section {
	table := chart.Table{Head: []string{"puzzle", "right", "wrong"}}
	for _, l := range puzzles {
		q := l.Questions[0]
		given := countAnswers(l, q.ID, best)
		var wrong []string
		for _, answer := range slices.Sorted(maps.Keys(given)) {
			if answer != q.Answer {
				wrong = append(wrong, fmt.Sprintf("%d “%.20s”", given[answer], answer))
			}
		}
		if len(given) > 0 {
			name := shortName(l) + " " + l.Title
			table.Rows = append(table.Rows, []string{name, fmt.Sprint(given[q.Answer]), strings.Join(wrong, ", ")})
		}
	}
	if table.Rows == nil {
		return chart.Section{}
	}
	notes := advice.Line("lesson", "notes", shortName(puzzles[0]))
	more := chart.Para{Text: "To see a question and its answers: " + notes, Look: chart.Faint}
	return chart.Section{Heading: "Puzzle questions: first attempts", Blocks: []chart.Block{table, more}}
}

// firstPredictions returns a chart for each answered question of an exercise: how many students
// gave each answer in their first prediction. The parameter "best" has the work of the students, by
// student and exercise.
func firstPredictions(l *exercises.Lesson, best map[string]map[string]Summary) chart.Section {
	section := chart.Section{Heading: fmt.Sprintf("Initial predictions for exercise %s: %s", shortName(l), l.Title)}
	if isPuzzle(l.Number) {
		section.Heading = fmt.Sprintf("Initial answers for puzzle %s: %s", shortName(l), l.Title)
	}
	for _, q := range l.Questions {
		given := countAnswers(l, q.ID, best)
		if len(given) == 0 || q.IsText() {
			continue
		}
		for _, o := range q.Options {
			given[o.Is] += 0 // an answer that nobody has given is shown, too
		}
		place := func(answer string) int {
			return slices.IndexFunc(q.Options, func(o exercises.Option) bool { return o.Is == answer })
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
		if isPuzzle(l.Number) { // a teacher has no file in which to look the words up
			for _, o := range q.Options {
				section.Blocks = append(section.Blocks, chart.Para{Text: o.Is + ": " + o.Says, Look: chart.Faint, Mark: "-"})
			}
		}
	}
	return section
}
