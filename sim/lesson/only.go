package lesson

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/scenarios/lessons"
)

// OnlyExercise returns one summary for each student: her best work in one exercise. A student without
// such work gets no points, and the reason. Work whose student is not known stays, unless it is in
// another exercise, and so does a hand-in outside of downloads that cannot be read.
func OnlyExercise(all []Summary, l *lessons.Lesson) []Summary {
	type student struct{ name, id string }
	var rows []Summary
	places := map[student]int{}
	for _, g := range all {
		isOther := g.ID != "" && g.ID != l.ID
		isUnreadable := g.ID == "" && !g.inDownload && g.StudentID == ""
		if g.Student == "" || isUnreadable {
			if !isOther {
				rows = append(rows, g)
			}
			continue
		}
		if isOther {
			g = g.withoutWorkIn(l)
		}
		who := student{g.Student, g.StudentID}
		at, known := places[who]
		switch {
		case !known:
			places[who] = len(rows)
			rows = append(rows, g)
		case isOther:
		case rows[at].absent:
			rows[at] = g
		case g.ID == "":
			rows[at].note(g.Error)
		case rows[at].ID == "":
			g.note(rows[at].Error)
			rows[at] = g
		default:
			rows[at] = bestCopy(rows[at], g)
		}
	}
	for i := range rows { // what could not be read may be this exercise
		rows[i].note(rows[i].unread...)
	}
	return rows
}

// OnlyExercises is like [OnlyExercise] for a set: each student has a summary for each exercise, one after the other.
// Work whose exercise is not known is listed once.
func OnlyExercises(all []Summary, set []*lessons.Lesson) []Summary {
	var rows []Summary
	type line struct{ student, studentID, exercise, folder, failure string }
	listed := map[line]bool{}
	for _, l := range set {
		for _, g := range OnlyExercise(all, l) {
			if key := (line{g.Student, g.StudentID, g.ID, g.Folder, g.Error}); !listed[key] {
				rows, listed[key] = append(rows, g), true
			}
		}
	}
	if len(set) > 1 {
		slices.SortStableFunc(rows, func(a, b Summary) int { return cmp.Compare(a.Student, b.Student) })
	}
	return rows
}

// withoutWorkIn returns the summary of a student who has handed in this work, and none in the exercise l.
func (g *Summary) withoutWorkIn(l *lessons.Lesson) Summary {
	out := Summary{Folder: g.Folder, Student: g.Student, StudentID: g.StudentID, inDownload: g.inDownload,
		Lesson: l.Number, ID: l.ID, Title: l.Title, Of: l.Points(), exercise: l,
		Unanswered: []string{}, Results: []Result{}, absent: true, unread: g.unread}
	out.Reason = out.whyNot(true)
	return out
}

// noWork says that a student has handed in only other exercises.
func (g *Summary) noWork() string { return fmt.Sprintf("no submission for exercise %s", g.column()) }

// bestCopy returns the better of a student's two copies of one exercise, with a note.
func bestCopy(first, second Summary) Summary {
	best := first
	if second.beats(&first) {
		best = second
	}
	best.note("highest score of several submissions")
	return best
}

// note adds the notes that the summary does not have yet.
func (g *Summary) note(notes ...string) {
	for _, note := range notes {
		if !slices.Contains(g.Notes, note) {
			g.Notes = append(slices.Clip(g.Notes), note)
		}
	}
}
