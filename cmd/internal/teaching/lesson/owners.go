package lesson

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/text"
)

// This file gives each hand-in outside of downloads to a student. Its owner is that student's directory or,
// for a file beside the students' directories, the file itself. Owners are paths as unpacked returns them.

const askForLevel = "use --students-at to say at which level the students' directories are"

// roster knows where the students' directories are.
type roster struct {
	level         int               // see Marking.StudentsAt
	owners        map[string]string // of the directories of students and of exercises
	holdsStudents map[string]bool
}

func rosterOf(all []Summary, level int) roster {
	r := roster{level, map[string]string{}, map[string]bool{}}
	for _, g := range all {
		if g.owner == "" {
			continue
		}
		r.owners[g.owner], r.owners[unpacked(g.Folder)] = g.owner, g.owner
		for dir := filepath.Dir(g.owner); !r.holdsStudents[dir]; dir = filepath.Dir(dir) {
			r.holdsStudents[dir] = true
		}
	}
	return r
}

// ownerOf returns the owner of a path below one that the teacher has named.
func (r roster) ownerOf(top, file string) string {
	dir, levels := unpacked(top), levelsBelow(top, file)
	if r.level > 0 {
		return filepath.Join(dir, filepath.Join(levels[:min(r.level, len(levels))]...))
	}
	for around := unpacked(file); around != filepath.Dir(around); around = filepath.Dir(around) {
		if owner := r.owners[around]; owner != "" && !r.holdsStudents[around] {
			return owner
		}
	}
	for _, name := range levels {
		dir = filepath.Join(dir, name)
		if !r.holdsStudents[dir] && !isOnlyForWork(name) {
			break
		}
	}
	return dir
}

// isOnlyForWork reports whether a name is one such as lesson-1 or week2, which cannot be a login.
func isOnlyForWork(name string) bool {
	return namedForWork.MatchString(name) && !likeLogin.MatchString(name)
}

// nameOwners names the student of each summary, and adds the remarks that depend on it.
func (k *marker) nameOwners(paths []string) {
	if k.StudentsAt == 0 {
		tops := slices.Clone(paths)
		for _, top := range paths {
			tops = append(tops, withoutZips(top))
		}
		NameStudents(k.all, tops)
	}
	r := rosterOf(k.all, k.StudentsAt)
	for i := range k.all {
		if g := &k.all[i]; g.owner == "" {
			g.owner = r.ownerOf(g.top, g.Folder)
		}
	}
	for i := range k.all {
		k.nameOwner(&k.all[i])
	}
	joinPuzzles(k.all)
	k.reportStrays(r)
	k.noteMerges()
	if k.StudentsAt == 0 {
		k.notePossibleSections(r)
	} else {
		for _, top := range paths {
			k.noteZippedClass(top)
		}
	}
	noteCopies(k.all)
	if k.StudentsAt > 0 { // otherwise a student's own copy could be taken for a classmate's
		noteSameWork(k.all)
	}
}

func (k *marker) nameOwner(g *Summary) {
	name := filepath.Base(g.owner)
	g.isLevelGiven = k.StudentsAt > 0
	switch {
	case g.ID == "":
		g.Student = k.nameOfUngraded(g, g.isOwnOwner() && isHandInName(g.Folder))
	case g.isSaved && g.isOwnOwner():
	case k.StudentsAt > 0:
		g.Student = name
		g.noteOtherName(name)
		if len(levelsBelow(g.top, g.Folder)) < k.StudentsAt {
			g.note(fmt.Sprintf("check whose work %s is: it is above the level that --students-at names", g.Folder))
		} else if name == g.ID || isOnlyForWork(name) {
			const remark = "check whose work %s is: the directory at the level of --students-at is %s. " +
				"If that is not the student's directory, move theirs to this level"
			g.note(fmt.Sprintf(remark, g.Folder, name))
		}
	case !g.isSaved: // NameStudents has named it
	case k.isSavedByOwner(g):
		g.Student = name
	default:
		g.note("the student's name was taken from the saved file. To take it from a directory, " + askForLevel)
	}
}

// isOwnOwner reports whether no student's directory is around the work.
func (g *Summary) isOwnOwner() bool { return g.owner == unpacked(g.Folder) }

// isHandInName reports whether a name ends like that of a file that students send, unlike the directory ana.li.
func isHandInName(name string) bool {
	return otherArchive.MatchString(name) || slices.Contains(handedIn, filepath.Ext(originalName(name)))
}

// nameOfUngraded returns the student of something that cannot be read, or "" if that is not known.
func (k *marker) nameOfUngraded(g *Summary, isLooseFile bool) string {
	level, name := len(levelsBelow(g.top, g.Folder)), filepath.Base(g.owner)
	switch {
	case level < max(1, k.StudentsAt) || isHiddenName(name):
		return ""
	case !isLooseFile:
		return name
	case k.StudentsAt == 0:
		return ""
	}
	name = strings.TrimSuffix(filepath.Base(g.Folder), filepath.Ext(g.Folder))
	return strings.TrimSuffix(name, ".tar")
}

// isSavedByOwner reports whether the directory around a saved file is its student's, and not that of a section.
func (k *marker) isSavedByOwner(g *Summary) bool {
	name, rows := filepath.Base(g.owner), k.rowsOf(g.owner)
	namesAgree := couldBe(g.typedName, name) || len(name) > 1 && couldBe(name, g.typedName)
	isExercise := func(x *Summary) bool { return x.ID != "" && !x.isSaved }
	canBeClassmate := func(x *Summary) bool {
		return x.isSaved && x.Folder != g.Folder && (x.typedName == "" || x.typedName != g.typedName)
	}
	isAlone := !slices.ContainsFunc(rows, canBeClassmate)
	return namesAgree && (isAlone || g.typedName != "" && slices.ContainsFunc(rows, isExercise))
}

func (k *marker) rowsOf(owner string) (rows []*Summary) {
	for i := range k.all {
		if k.all[i].owner == owner {
			rows = append(rows, &k.all[i])
		}
	}
	return rows
}

// noteMerges adds a remark to the work of each student who could be several students.
func (k *marker) noteMerges() {
	isExercise, byStudent := k.exercisePaths(), map[string][]*Summary{}
	for i := range k.all {
		g := &k.all[i]
		if isLooseFile := g.isSaved && g.isOwnOwner(); g.ID != "" && !isLooseFile { // Class compares loose files
			byStudent[g.Student] = append(byStudent[g.Student], g)
		}
	}
	for _, rows := range byStudent {
		examples := k.possibleStudents(rows, isExercise)
		if len(examples) < 2 {
			continue
		}
		advice := askForLevel
		if k.StudentsAt > 0 {
			advice = "rename their directories"
		}
		const remark = "this row combines %s. If these are different students, %s"
		for _, g := range rows {
			g.note(fmt.Sprintf(remark, text.Join(examples, "and"), advice))
			g.isNameInDoubt = true
		}
	}
}

// notePossibleSections adds a remark to each row that could be named after a section, if other rows have shown
// that the level of the students' directories is uncertain.
func (k *marker) notePossibleSections(r roster) {
	if !slices.ContainsFunc(k.all, func(g Summary) bool { return g.isNameInDoubt }) {
		return
	}
	isExercise := k.exercisePaths()
	for i := range k.all {
		g := &k.all[i]
		if g.ID == "" || g.isSaved || g.isNameInDoubt {
			continue
		}
		inner := g.innermostName(isExercise)
		hasOtherName := childTowards(g.owner, inner) != "" && filepath.Base(inner) != g.Student
		if hasOtherName || r.holdsStudents[g.owner] {
			g.noteGuessedName()
		}
	}
}

func (g *Summary) noteGuessedName() {
	const remark = "check whose work %s is: the student's name was taken from its path. If it is wrong, %s"
	g.note(fmt.Sprintf(remark, g.Folder, askForLevel))
	g.isNameInDoubt = true
}

func (k *marker) exercisePaths() map[string]bool {
	isExercise := map[string]bool{}
	for _, g := range k.all {
		if g.ID != "" {
			isExercise[unpacked(g.Folder)] = true
		}
	}
	return isExercise
}

// possibleStudents returns the path of one piece of work for each directory that could be a different student's.
func (k *marker) possibleStudents(rows []*Summary, isExercise map[string]bool) []string {
	examples, hasInner := map[string]string{}, map[string]bool{}
	for _, g := range rows {
		dir := g.owner
		if k.StudentsAt == 0 && !g.isSaved {
			dir = g.innermostName(isExercise)
		}
		examples[dir] = g.Folder
		hasInner[g.owner] = hasInner[g.owner] || childTowards(g.owner, dir) != ""
	}
	maps.DeleteFunc(examples, func(dir, _ string) bool { return hasInner[dir] })
	return slices.Sorted(maps.Values(examples))
}

// innermostName returns the innermost directory around the work that could be named after a student.
func (g *Summary) innermostName(isExercise map[string]bool) string {
	dir := unpacked(g.Folder)
	for ; childTowards(g.owner, dir) != ""; dir = filepath.Dir(dir) {
		if g.canBeStudentsDir(dir, isExercise) {
			return beforeRenaming(dir, isExercise)
		}
	}
	return dir
}

// canBeStudentsDir reports whether a directory around the work could be named after a student.
func (g *Summary) canBeStudentsDir(dir string, isExercise map[string]bool) bool {
	name, original := filepath.Base(dir), beforeRenaming(dir, isExercise)
	canBeID := !isExercise[dir] && shortNumber.MatchString(name) || likelyLogin.MatchString(name)
	return canBeID || canNameStudent(original, g.ID) && !hasNumberOf(original, g.Lesson)
}

// noteZippedClass adds a remark if all work in a zip went to one student, and a deeper level has several.
// That happens with a zip of the class's directory, which has one more level than the directory itself.
func (k *marker) noteZippedClass(top string) {
	var rows []*Summary
	for i := range k.all {
		if g := &k.all[i]; g.top == top && g.ID != "" {
			rows = append(rows, g)
		}
	}
	isElsewhere := func(g *Summary) bool {
		return g.owner != rows[0].owner || !zipInPath.MatchString(filepath.ToSlash(g.Folder))
	}
	if rows == nil || slices.ContainsFunc(rows, isElsewhere) {
		return
	}
	level, names := k.deeperStudents(k.rowsOf(rows[0].owner))
	if names == nil {
		return
	}
	const remark = "this row combines %s. If these are different students, use --students-at %d"
	for _, g := range rows {
		g.classLevel = level
		g.note(fmt.Sprintf(remark, shortList(names, 4), level))
	}
}

// deeperStudents returns the first level below the given one at which several names could be students', if any.
func (k *marker) deeperStudents(rows []*Summary) (level int, names []string) {
	isExercise, namesAt := k.exercisePaths(), map[int][]string{}
	for _, g := range rows {
		dir := g.owner
		for i, name := range levelsBelow(g.owner, g.Folder) {
			dir = filepath.Join(dir, name)
			if g.canBeStudentsDir(dir, isExercise) {
				level := k.StudentsAt + 1 + i
				namesAt[level] = append(namesAt[level], filepath.Base(beforeRenaming(dir, isExercise)))
			}
		}
	}
	for _, level := range slices.Sorted(maps.Keys(namesAt)) {
		slices.Sort(namesAt[level])
		if names := slices.Compact(namesAt[level]); len(names) > 1 {
			return level, names
		}
	}
	return 0, nil
}
