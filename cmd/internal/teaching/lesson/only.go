package lesson

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/text"
)

// OnlyExercise returns one summary for each student: her best work in one exercise. A student without
// such work gets no points, and the reason. Work whose student is not known stays, unless it is in
// another exercise, and so does a hand-in outside of downloads that cannot be read.
func OnlyExercise(all []Summary, l *exercises.Lesson) []Summary {
	type student struct{ name, id string }
	var rows []Summary
	places := map[student]int{}
	unread, unreadable := map[student][]string{}, map[student][]string{}
	copies := map[student][]string{}
	for _, g := range all {
		who := student{g.Student, g.StudentID}
		isOther := g.ID != "" && g.ID != l.ID
		isUnreadable := g.ID == "" && !g.inDownload && g.StudentID == ""
		if isUnreadable {
			unreadable[who] = append(unreadable[who], g.asOtherWork())
		}
		if g.Student == "" || isUnreadable {
			if !isOther {
				rows = append(rows, g)
			}
			continue
		}
		if isOther {
			g = g.withoutWorkIn(l)
		} else if g.ID != "" {
			copies[who] = append(copies[who], g.Folder)
		}
		unread[who] = append(unread[who], g.unread...)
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
	for who, at := range places { // what could not be read may be this exercise
		g := &rows[at]
		g.unread = unread[who]
		g.note(g.unread...)
		g.noteUncounted(copies[who])
		if g.absent {
			g.unreadable = slices.Concat(g.unreadable, unreadable[who])
			g.Reason = g.noWork()
		}
	}
	return rows
}

// noteUncounted names the copies that lose their rows to this one.
func (g *Summary) noteUncounted(copies []string) {
	others := slices.DeleteFunc(copies, func(folder string) bool { return folder == g.Folder })
	if len(others) > 0 {
		g.note("other submissions were not counted: " + text.Join(others, "and"))
	}
}

// OnlyExercises is like [OnlyExercise] for a set: each student has a summary for each exercise, one after the other.
// Work whose exercise is not known is listed once.
func OnlyExercises(all []Summary, set []*exercises.Lesson) []Summary {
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
func (g *Summary) withoutWorkIn(l *exercises.Lesson) Summary {
	return Summary{Folder: g.Folder, Student: g.Student, StudentID: g.StudentID, inDownload: g.inDownload,
		Lesson: l.Number, ID: l.ID, Title: l.Title, Of: l.Points(), exercise: l, skipped: g.skipped,
		Unanswered: []string{}, Results: []Result{}, absent: true, unread: g.unread, unreadable: g.unreadable}
}

// noWork says that a student has handed in only other exercises, as far as the work can be read.
func (g *Summary) noWork() string {
	if len(g.unreadable) > 0 {
		return "no readable submission for exercise " + g.column()
	}
	return "no submission for exercise " + g.column()
}

// bestCopy returns the better of a student's two copies of one exercise, with a note.
func bestCopy(first, second Summary) Summary {
	best, other := first, second
	if second.beats(&first) {
		best, other = second, first
	}
	best.note("highest score of several submissions")
	if !best.SolutionUsed && (other.SolutionUsed || other.solutionInCopy) {
		best.solutionInCopy = true
		best.note("the solution was shown in another submission")
	}
	for _, note := range other.unread {
		if !slices.Contains(best.unread, note) {
			best.unread = append(slices.Clip(best.unread), note)
			best.note(note)
		}
	}
	return best
}

// noteCopies says on each of a student's copies of one exercise whether it counts.
func noteCopies(all []Summary) {
	type work struct{ student, exercise string }
	counted := map[work]*Summary{}
	for i := range all {
		g := &all[i]
		key, isKnown := work{g.Student, g.ID}, g.Student != "" && g.ID != ""
		if isKnown && (counted[key] == nil || g.beats(counted[key])) {
			counted[key] = g
		}
	}
	for i := range all {
		g := &all[i]
		if best := counted[work{g.Student, g.ID}]; best != nil && best != g {
			*best = bestCopy(*best, *g)
			g.note("not counted: the total uses " + best.Folder)
		}
	}
}

// note adds the notes that the summary does not have yet.
func (g *Summary) note(notes ...string) {
	for _, note := range notes {
		if !slices.Contains(g.Notes, note) {
			g.Notes = append(slices.Clip(g.Notes), note)
		}
	}
}
