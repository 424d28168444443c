package lesson

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/report/chart"
	"github.com/parley-sim/parley/sim/text"
)

// The table of points, and the remarks below it.

const legend = "✓ passed   ✗ not passed   … question unanswered   – no work that can be read\n? ungraded or partly graded   S solution used"

// bestWork returns the work that counts, by student and exercise.
func bestWork(all []Summary) map[string]map[string]Summary {
	best := map[string]map[string]Summary{}
	for _, g := range all {
		if g.Student == "" && g.Error != "" && !g.inDownload {
			continue
		}
		if best[g.Student] == nil {
			best[g.Student] = map[string]Summary{}
		}
		if b, known := best[g.Student][g.column()]; !known || b.absent || !g.absent && g.beats(&b) {
			best[g.Student][g.column()] = g
		}
	}
	return best
}

func totalOf(work map[string]Summary) (total int) {
	for _, g := range work {
		total += g.Points
	}
	return total
}

// pointTables has a line for each student, which ends with her total if there are several exercises.
func pointTables(best map[string]map[string]Summary, exercises []string) []chart.Block {
	if len(best) == 0 {
		return nil
	}
	head := append([]string{"student"}, exercises...)
	if len(exercises) > 1 {
		head = append(head, "total")
	}
	rows := [][]string{head}
	for _, student := range slices.Sorted(maps.Keys(best)) {
		row := []string{student}
		for _, n := range exercises {
			g := best[student][n]
			row = append(row, g.cell())
		}
		row = append(row, fmt.Sprint(totalOf(best[student])))
		rows = append(rows, row[:len(head)])
	}
	if len(exercises) > 0 {
		rows = append(rows, maximumRow(best, exercises)[:len(head)])
	}
	return append(inBlocks(rows), chart.Para{Text: legend, Look: chart.Faint})
}

// maximumRow has the most points that each exercise gives, and their sum.
func maximumRow(best map[string]map[string]Summary, exercises []string) []string {
	row, total := []string{"maximum"}, 0
	for _, n := range exercises {
		most := 0
		for _, work := range best {
			most = max(most, work[n].Of)
		}
		row = append(row, fmt.Sprint(most))
		total += most
	}
	return append(row, fmt.Sprint(total))
}

// inBlocks splits a head and its rows into tables that fit a terminal. Each repeats the first column.
func inBlocks(rows [][]string) (blocks []chart.Block) {
	const gap, widestName = 2, 60 // a longer name is wrapped
	widths := make([]int, len(rows[0]))
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], text.Columns(text.OneLine(cell)))
		}
	}
	room := chart.DefaultWidth - min(widths[0], widestName)
	from, used := 1, 0
	for i := 1; i < len(widths); i++ {
		if i > from && used+gap+widths[i] > room {
			blocks = append(blocks, blockOf(rows, from, i))
			from, used = i, 0
		}
		used += gap + widths[i]
	}
	return append(blocks, blockOf(rows, from, len(widths)))
}

func blockOf(rows [][]string, from, to int) chart.Table {
	var parts [][]string
	for _, row := range rows {
		parts = append(parts, slices.Concat(row[:1], row[from:to]))
	}
	return chart.Table{Head: parts[0], Rows: parts[1:]}
}

// cell writes the result of a student in an exercise. "18 ✓" means 18 points, and passed.
func (g *Summary) cell() string {
	mark := "✗"
	switch {
	case g.absent || g.Lesson == 0 && g.ID == "":
		return "–"
	case g.isGradedInPart():
		mark = "?"
	case g.Error != "":
		return "?"
	case len(g.Unanswered) > 0:
		mark = "…"
	case g.hasOpenQuestion():
		mark = "✓…"
	case g.Passed:
		mark = "✓"
	}
	if g.SolutionUsed {
		mark += " S"
	}
	return fmt.Sprintf("%d %s", g.Points, mark)
}

// remark is what the teacher should know about a piece of work.
type remark struct{ words, address string }

func (g *Summary) remark(isOneOfSeveral bool) (r remark) {
	reason := g.whyNot(false)
	switch {
	case g.Error != "" && !g.inDownload && g.ID == "":
		reason = "a submission cannot be read: see below"
	case g.Error != "" && !g.inDownload:
		reason = "not graded: see below"
	case g.absent && isOneOfSeveral: // the table says so, and more briefly
		reason = ""
	case reason != "" && g.Address != "" && len(g.Address) <= longestShown:
		reason, r.address = g.Results[0].Feedback, "#stage="+g.Address
	}
	parts := append([]string{reason}, g.Notes...)
	if g.Version == OtherTask {
		parts = append(parts, "uses an earlier version of the exercise")
	}
	r.words = strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "; ")
	return r
}

func remarks(best map[string]map[string]Summary, exercises []string) chart.Section {
	section := chart.Section{Heading: "Remarks"}
	for _, student := range slices.Sorted(maps.Keys(best)) {
		section.Blocks = append(section.Blocks, remarksOn(student, best[student], exercises)...)
	}
	return section
}

// remarksOn makes each remark on a student once, with all exercises that it is true of.
func remarksOn(student string, work map[string]Summary, exercises []string) (blocks []chart.Block) {
	const unknownExercise = "0"
	var all []remark
	about := map[remark]string{}
	var unread []string
	for _, n := range append(slices.Clone(exercises), unknownExercise) {
		g := work[n]
		unread = append(unread, g.unread...)
		g.Notes = slices.DeleteFunc(slices.Clone(g.Notes), func(note string) bool { return slices.Contains(g.unread, note) })
		if n == unknownExercise {
			g.note(unread...)
		}
		r := g.remark(len(exercises) > 1)
		if r.words != "" && !slices.Contains(all, r) {
			all = append(all, r)
		}
		if len(exercises) > 1 && n != unknownExercise {
			about[r] += ", " + n
		}
	}
	for _, r := range all {
		blocks = append(blocks, chart.Para{Text: text.OneLine(student + about[r] + ": " + r.words), Mark: "-"})
		if r.address != "" {
			blocks = append(blocks, chart.Line(r.address))
		}
	}
	return blocks
}
