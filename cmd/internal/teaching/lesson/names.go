package lesson

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/scenarios/exercises"
)

// This file tells from the layout of a class's folders whose work each exercise is.

var (
	// namedForWork matches the name of a folder such as lesson-1, exercise 3 or hw2.
	namedForWork = regexp.MustCompile(
		`(?i)^(lesson|exercise)([^\pL]|$)|^(hw|homework|week|assignment)[ _-]?\d{0,2}([ ._-]|$)`)

	// likeLogin matches those of these names that can also be initials with a number.
	likeLogin = regexp.MustCompile(`(?i)^hw[_-]?\d*$`)

	// likelyLogin matches those whose number is high for a homework.
	likelyLogin = regexp.MustCompile(`(?i)^hw[1-9]\d$`)

	// numberedWork matches a name such as ex3, which can also be a login. The group is its number.
	numberedWork = regexp.MustCompile(`(?i)^(?:ex|lab|task|problem)[ ._-]?0*(\d+)$`)

	// shortNumber matches a name such as 07. It is an exercise's number, unless the exercise is further down.
	shortNumber = regexp.MustCompile(`^\d\d?$`)
)

// canNameStudent reports whether the folder of an exercise can have its student's name.
func canNameStudent(dir, exercise string) bool {
	name := filepath.Base(dir)
	return name != exercise && !namedForWork.MatchString(name) && !shortNumber.MatchString(name)
}

// hasNumberOf reports whether a folder is named after the number of the exercise in it, as ex3 is for exercise 3.
func hasNumberOf(dir string, exercise int) bool {
	m := numberedWork.FindStringSubmatch(filepath.Base(dir))
	return m != nil && m[1] == strconv.Itoa(exercise)
}

// DirFor returns where the student should start another exercise, so that a report finds it under her name:
// inside this folder if it can be named after her, and otherwise beside it.
func (f *Folder) DirFor(next *exercises.Lesson) string {
	if canNameStudent(absolute(f.Dir), f.Lesson.ID) {
		return filepath.Join(f.Dir, next.Folder())
	}
	return filepath.Join(f.Dir, "..", next.Folder())
}

func absolute(path string) string {
	path, _ = filepath.Abs(path) // fails only if the present folder was deleted
	return path
}

// beforeRenaming returns the path that a folder had before --again renamed it, from hw to hw.1, hw.2 and so on.
// A name such as smith.7 stays, unless the folders before it in that series are there too.
func beforeRenaming(dir string, isExercise map[string]bool) string {
	ending := filepath.Ext(dir)
	base := strings.TrimSuffix(dir, ending)
	n, err := strconv.Atoi(strings.TrimPrefix(ending, "."))
	if err != nil || n < 1 || !isExercise[base] {
		return dir
	}
	for i := 1; i < n; i++ {
		if !isExercise[fmt.Sprintf("%s.%d", base, i)] {
			return dir
		}
	}
	return base
}

// childTowards returns the entry of a folder that is a path or contains it, or "" if the path is not below it.
func childTowards(dir, path string) string {
	const separator = string(filepath.Separator)
	rest, isBelow := strings.CutPrefix(path, strings.TrimSuffix(dir, separator)+separator)
	if !isBelow {
		return ""
	}
	name, _, _ := strings.Cut(rest, separator)
	return filepath.Join(dir, name)
}

// placed is the work in one folder.
type placed struct {
	*Summary
	home   string // the outermost exercise's folder around it, or its own, as it was called before any --again
	homeID string // the exercise in home
	top    string // the path that the teacher has named
}

// layout has all folders of exercises in a report.
type layout []placed

func layoutOf(all []Summary, paths []string) (l layout) {
	byFolder, isExercise := map[string]*Summary{}, map[string]bool{}
	for i := range all {
		g := &all[i]
		info, err := os.Stat(g.Folder)
		if isFolder := g.place != "" || err == nil && info.IsDir(); isFolder && g.Student != "" {
			l = append(l, placed{Summary: g})
			byFolder[absolute(g.Folder)] = g
			isExercise[absolute(cmp.Or(g.place, g.Folder))] = true
		}
	}
	for i := range l {
		w, outermost := &l[i], l[i].Summary
		for dir := absolute(w.Folder); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
			outermost = cmp.Or(byFolder[dir], outermost)
		}
		dir := absolute(cmp.Or(outermost.place, outermost.Folder))
		w.home, w.homeID = beforeRenaming(dir, isExercise), outermost.ID
		for _, path := range paths {
			top := absolute(path)
			if (top == dir || childTowards(top, dir) != "") && len(top) > len(w.top) {
				w.top = top
			}
		}
		w.top = cmp.Or(w.top, filepath.Dir(filepath.Dir(dir)))
	}
	return l
}

// NameStudents corrects [Summary.Student] where the folder above an exercise is not the student's: in class/ana,
// in class/ana/week1/raft, and in an exercise inside another. Where it has to guess, it adds a note.
// paths are those that [FindWork] was given.
func NameStudents(all []Summary, paths []string) {
	l := layoutOf(all, paths)
	for _, w := range l {
		dir := l.studentsDir(w)
		w.Student, w.owner = filepath.Base(dir), unpacked(dir)
		if l.isGuess(w, dir) {
			w.noteGuessedName()
		}
	}
}

// studentsDir returns the folder that has the name of the student.
func (l layout) studentsDir(w placed) string {
	parent, dir := filepath.Dir(w.home), childTowards(w.top, w.home)
	canBeHome := canNameStudent(w.home, w.homeID)
	if dir == "" || dir == w.home {
		isLoginsZip := dir != "" && likeLogin.MatchString(filepath.Base(dir)) && isUnpackedZip(w, dir)
		if isLoginsZip || canBeHome && (l.hasSibling(w) || !l.hasNamesake(w)) {
			return w.home
		}
		return parent
	}
	for dir != parent && !l.isLogin(w, dir) && (l.holdsStudents(w, dir) || l.wrapsZip(w, dir)) {
		dir = childTowards(dir, w.home)
	}
	if l.isLogin(w, dir) {
		return dir
	}
	if dir == parent && canBeHome && (l.hasSibling(w) || l.holdsStudents(w, dir)) {
		return w.home
	}
	for dir != w.top && namedForWork.MatchString(filepath.Base(dir)) {
		dir = filepath.Dir(dir)
	}
	return dir
}

// isLogin reports whether a folder with a name such as hw12 is a student's. It is if it directly holds exercises,
// unless these are named after classmates, as in hw1/ana and hw1/ben.
func (l layout) isLogin(w placed, dir string) bool {
	isForWork := func(dir string) bool { return namedForWork.MatchString(filepath.Base(dir)) }
	isInside := func(x placed) bool { return filepath.Dir(x.home) == dir }
	if !isForWork(dir) || !slices.ContainsFunc(l, isInside) || l.hasClassmates(dir) {
		return false
	}
	class := filepath.Dir(dir)
	if class != w.top && (isForWork(class) || !likeLogin.MatchString(filepath.Base(dir))) {
		return false
	}
	beside := l.entriesOf(class)
	hasOwnWork := slices.ContainsFunc(l, func(x placed) bool { return isInside(x) && !canNameStudent(x.home, x.homeID) })
	if !likeLogin.MatchString(filepath.Base(dir)) { // week1/lesson-1 is usually in one student's folder
		return hasOwnWork && slices.ContainsFunc(beside, func(entry string) bool { return !isForWork(entry) })
	}
	isAssignment := func(entry string) bool { return isForWork(entry) && l.hasClassmates(entry) }
	return hasOwnWork || !slices.ContainsFunc(beside, isAssignment)
}

// hasSibling reports whether a folder beside the work has the same exercise, and can be another student's.
func (l layout) hasSibling(w placed) bool {
	return slices.ContainsFunc(l, func(x placed) bool {
		isBeside := x.home != w.home && filepath.Dir(x.home) == filepath.Dir(w.home)
		return isBeside && x.homeID == w.homeID && canNameStudent(x.home, x.homeID)
	})
}

// hasNamesake reports whether a folder elsewhere has the same name, which is then no student's.
func (l layout) hasNamesake(w placed) bool {
	return slices.ContainsFunc(l, func(x placed) bool {
		return x.home != w.home && filepath.Base(x.home) == filepath.Base(w.home)
	})
}

// holdsStudents reports whether a folder around the work is that of a week, a class or a section.
// One student can have an exercise twice as well, so sections count only if all folders beside them look alike.
func (l layout) holdsStudents(w placed, dir string) bool {
	if namedForWork.MatchString(filepath.Base(dir)) {
		return true
	}
	if !l.hasClassmates(dir) {
		return false
	}
	return isUnpackedZip(w, dir) || !slices.ContainsFunc(l.entriesOf(filepath.Dir(dir)), func(beside string) bool {
		return !l.hasClassmates(beside)
	})
}

// hasClassmates reports whether two entries of a folder have the same exercise, and can be named after students.
func (l layout) hasClassmates(dir string) bool {
	first := map[string]string{}
	for _, x := range l {
		entry := childTowards(dir, x.home)
		if name := filepath.Base(entry); entry == "" || name == x.homeID || namedForWork.MatchString(name) {
			continue
		}
		if first[x.homeID] = cmp.Or(first[x.homeID], entry); first[x.homeID] != entry {
			return true
		}
	}
	return false
}

// entriesOf returns the entries of a folder that have work.
func (l layout) entriesOf(dir string) (entries []string) {
	for _, x := range l {
		if entry := childTowards(dir, x.home); entry != "" && !slices.Contains(entries, entry) {
			entries = append(entries, entry)
		}
	}
	return entries
}

// wrapsZip reports whether a folder is the only one in a zip, as when the folder of a class is zipped.
func (l layout) wrapsZip(w placed, dir string) bool {
	return isUnpackedZip(w, filepath.Dir(dir)) && len(l.entriesOf(filepath.Dir(dir))) == 1
}

// isUnpackedZip reports whether a folder stands for a zip around the work.
func isUnpackedZip(w placed, dir string) bool {
	zip := filepath.Base(dir) + ".zip" + string(filepath.Separator)
	return w.place != "" && strings.Contains(strings.ToLower(w.Folder), strings.ToLower(zip))
}

// isGuess reports whether the student's folder is not where a teacher expects it, directly in that of the class.
func (l layout) isGuess(w placed, dir string) bool {
	if dir == w.top { // right if the teacher has named one student's folder
		isOtherStudent := func(entry string) bool { return canNameStudent(entry, w.homeID) }
		return dir != w.home && slices.ContainsFunc(l.entriesOf(dir), isOtherStudent)
	}
	if l.isLogin(w, dir) && canNameStudent(w.home, w.homeID) { // hw12/raft has the shape of hw1/ana
		return true
	}
	class := filepath.Dir(dir)
	isZippedClass := isUnpackedZip(w, class) && len(l.entriesOf(w.top)) == 1
	return childTowards(w.top, class) != "" && !isZippedClass
}
