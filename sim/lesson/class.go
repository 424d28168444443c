package lesson

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/lessons"
	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/report/text"
)

// Class returns a report on a class: a table with the points of each student in each exercise and
// the reasons of failures, other work that could not be graded, and charts of the answers that students predicted at first.
func Class(all []Summary) []chart.Section {
	points := chart.Section{Heading: "Points in each exercise"}
	failed := chart.Section{Heading: "Not graded"}
	best := map[string]map[string]Summary{} // the work with the most points, by student and exercise
	exercises := map[string]Summary{}       // any work in each exercise
	files := map[string]map[string]bool{}   // by student: the files from the workbench, and the folders that have the same exercise as other work
	type savedFile struct {
		student    string
		hasPuzzles bool
	}
	first := map[savedFile]string{}
	for _, g := range all {
		if g.Error != "" && !g.inDownload {
			where := g.Folder
			if isPuzzle(g.Lesson) {
				where += ", " + g.column()
			}
			line := chart.Para{Text: where + ": " + text.OneLine(g.Error), Look: chart.Bad, Mark: "-"}
			failed.Blocks = append(failed.Blocks, line)
			if g.Student == "" {
				continue
			}
		}
		if g.Lesson != 0 || g.ID != "" {
			exercises[g.column()] = g
		}
		if best[g.Student] == nil {
			best[g.Student], files[g.Student] = map[string]Summary{}, map[string]bool{}
		}
		if filepath.Ext(g.Folder) == ".json" && !g.inDownload {
			kind := savedFile{g.Student, isPuzzle(g.Lesson)}
			first[kind] = cmp.Or(first[kind], g.Folder)
			if !kind.hasPuzzles || first[kind] != g.Folder { // one file of puzzles beside other work is no namesake's
				files[g.Student][g.Folder], files[g.Student][first[kind]] = true, true
			}
		}
		b, known := best[g.Student][g.column()]
		if known {
			files[g.Student][g.Folder], files[g.Student][b.Folder] = true, true
		}
		if !known || g.beats(&b) {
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
		remarks := remarksOn(best[student], numbers)
		if table.Rows = append(table.Rows, append(row, remarks)); remarks != "" && len(table.Head) == len(row) {
			table.Head = append(table.Head, "remarks")
		}
	}
	for i := range table.Rows {
		table.Rows[i] = table.Rows[i][:len(table.Head)]
	}
	if len(best) > 0 {
		points.Blocks = []chart.Block{table, chart.Para{Text: "✓ passed   ✗ not passed   … predictions missing   ? not graded   S solution used", Look: chart.Faint}}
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
			l = cmp.Or(l, FindPuzzle(n))
		}
		if l != nil {
			sections = append(sections, firstPredictions(l, best))
		}
	}
	return slices.DeleteFunc(append(sections, ownExercises(all)), func(s chart.Section) bool { return len(s.Blocks) == 0 })
}

// remarksOn says why a student has not passed, and what else the teacher should know. work has her
// best work by exercise.
func remarksOn(work map[string]Summary, exercises []string) string {
	var all []string
	for _, n := range append(slices.Clone(exercises), "0") { // 0: the exercise is not known
		g := work[n]
		remarks := append([]string{g.whyNot(false)}, g.Notes...)
		if g.Error != "" && !g.inDownload {
			remarks[0] = "not graded: see below"
		}
		if g.Version == OtherTask {
			remarks = append(remarks, "work on an earlier version")
		}
		if remarks = slices.DeleteFunc(remarks, func(s string) bool { return s == "" }); len(remarks) == 0 {
			continue
		}
		if len(exercises) > 1 && n != "0" {
			remarks[0] = n + ": " + remarks[0]
		}
		all = append(all, remarks...)
	}
	return text.OneLine(strings.Join(all, "; "))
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
	say("The work in %s was graded by the copy of the exercise that each student handed in. To grade it by your original, add --exercise with its folder.",
		func(g Summary) bool { return g.byCopy })
	say("Some work in %s is on an earlier version that differs only in its words. This changes no mark.",
		func(g Summary) bool { return g.Version == OtherWords })
	say("Some work in %s is on an earlier version with another scenario, or other questions or checks, or on a copy that a student has changed. "+
		"It is graded by your present version, unless a second --exercise names the folder or file of the earlier one.",
		func(g Summary) bool { return g.Version == OtherTask })
	return section
}

// cell writes the result of a student in an exercise. "18 ✓" means 18 points, and passed. If there
// is no result, it returns "".
func (g *Summary) cell() string {
	mark := "✗"
	switch {
	case g.Lesson == 0 && g.ID == "":
		return ""
	case g.Error != "":
		return "?"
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
	if isPuzzle(l.Number) {
		section.Heading = fmt.Sprintf("First answers in puzzle %s: %s", shortName(l), l.Title)
	}
	for _, q := range l.Questions {
		given := map[string]int{}
		for _, of := range best {
			if answer := of[shortName(l)].FirstAnswers[q.ID]; answer != "" {
				given[answer]++
			}
		}
		if len(given) == 0 || q.IsText() {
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
		if isPuzzle(l.Number) { // a teacher has no file in which to look the words up
			for _, o := range q.Options {
				section.Blocks = append(section.Blocks, chart.Para{Text: o.Is + ": " + o.Says, Look: chart.Faint, Mark: "-"})
			}
		}
	}
	return section
}
