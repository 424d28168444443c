package lesson

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/scenarios/exercises"
)

// This file tells the names of exercises' directories from those of students, and namesakes from each other.

var (
	numberedLesson = regexp.MustCompile(`^lesson-\d+$`)
	againEnding    = regexp.MustCompile(`\.\d+$`)
)

// isNamedFor reports whether a directory or zip is called lesson-N, or has the default name of an exercise, also after --again.
func isNamedFor(dir string, lessons ...*exercises.Lesson) bool {
	name := againEnding.ReplaceAllString(nameOf(dir), "")
	return numberedLesson.MatchString(name) || slices.ContainsFunc(lessons, func(l *exercises.Lesson) bool { return name == l.Folder() })
}

// nameOf returns the name of a directory, or of a zip without its ending.
func nameOf(dir string) string { return filepath.Base(withoutZips(dir)) }

// DirFor returns where the student should start another exercise, so that a report finds it under her name:
// inside this folder if it can be named after her, and otherwise beside it.
func (f *Folder) DirFor(next *exercises.Lesson) string {
	if isNamedFor(absolute(f.Dir), f.Lesson) {
		return filepath.Join(f.Dir, "..", next.Folder())
	}
	return filepath.Join(f.Dir, next.Folder())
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

// tellNamesakesApart adds a platform's number or a path to each name that several students have.
// The rest of the report then knows a student by her name.
func tellNamesakesApart(all []Summary) {
	owners, around := map[string]map[string]bool{}, map[string]string{} // by name; around has the directory of them all
	for _, g := range all {
		if owners[g.Student] == nil {
			owners[g.Student] = map[string]bool{}
		}
		owners[g.Student][g.owner] = true
		if g.StudentID == "" {
			around[g.Student] = commonDir(around[g.Student], filepath.Dir(g.owner))
		}
	}
	for i := range all {
		g := &all[i]
		if g.Student == "" || len(owners[g.Student]) == 1 {
			continue
		}
		detail := g.StudentID
		if detail == "" {
			detail = strings.TrimPrefix(filepath.ToSlash(strings.TrimPrefix(g.owner, around[g.Student])), "/")
		}
		g.Student += " (" + detail + ")"
		for owners[g.Student] != nil { // a classmate has exactly this name
			g.Student += "*"
		}
	}
}
