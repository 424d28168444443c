package lesson

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/exercises"
)

// This file gives each hand-in outside of downloads to a student. Its owner is the absolute path of that student's
// directory or zip or, for a file beside these, of the file itself.

// roster knows where the students' directories are.
type roster struct {
	level      *int                // see Marking.StudentsAt
	isExercise map[string]bool     // by absolute path
	alone      map[string]string   // the owner of each named path that has the work of only one student
	lessons    []*exercises.Lesson // all that were handed in
}

func rosterOf(all []Summary, level *int) roster {
	r := roster{level: level, isExercise: map[string]bool{}, alone: map[string]string{}}
	byTop := map[string][]Summary{}
	for _, g := range all {
		if g.ID != "" {
			byTop[g.top] = append(byTop[g.top], g)
			r.isExercise[absolute(g.Folder)] = !g.isSaved
			if !slices.ContainsFunc(r.lessons, func(l *exercises.Lesson) bool { return l.ID == g.ID }) {
				r.lessons = append(r.lessons, g.exercise)
			}
		}
	}
	if level == nil {
		for top, work := range byTop {
			r.alone[top] = r.soleOwner(absolute(top), work)
		}
	}
	return r
}

// soleOwner returns the student's directory if a named path is an exercise, or has only directories that are named
// after their exercises. For a class, it returns "".
func (r roster) soleOwner(top string, work []Summary) string {
	if !slices.ContainsFunc(work, func(g Summary) bool { return !g.isSaved }) {
		return ""
	}
	owner := beforeRenaming(top, r.isExercise)
	for isNamedFor(owner, r.lessons...) && owner != filepath.Dir(owner) {
		owner = filepath.Dir(owner)
	}
	name := nameOf(owner)
	for _, g := range work {
		file := absolute(g.Folder)
		for dir := top; !r.isExercise[dir] && dir != file; {
			dir = cmp.Or(childTowards(dir, file), file)
			isHers := isNamedFor(dir, r.lessons...)
			if g.isSaved && dir == file {
				isHers = couldBe(g.Student, name) || couldBe(name, g.Student)
			}
			if !isHers {
				return ""
			}
		}
	}
	return owner
}

// ownerOf returns the owner of a path below one that the teacher has named.
func (r roster) ownerOf(top, file string) string {
	owner, file := absolute(top), absolute(file)
	if r.level == nil {
		entry := cmp.Or(childTowards(owner, file), owner)
		return cmp.Or(r.alone[top], beforeRenaming(entry, r.isExercise))
	}
	for i := 0; i < *r.level && owner != file; i++ {
		owner = cmp.Or(childTowards(owner, file), file)
	}
	return owner
}

// nameOwners names the student of each summary. It returns an error if the layout leaves that open.
func (k *marker) nameOwners() error {
	r := rosterOf(k.all, k.StudentsAt)
	for i := range k.all {
		g := &k.all[i]
		g.owner = r.ownerOf(g.top, g.Folder)
		k.nameOwner(g)
	}
	if err := k.checkOwners(r); err != nil {
		return err
	}
	k.reportStrays(r)
	return k.joinLooseFiles()
}

func (k *marker) nameOwner(g *Summary) {
	if g.ID == "" {
		g.Student = k.nameOfUngraded(g, g.isOwnOwner() && isHandInName(g.Folder))
		return
	}
	if g.isLooseFile() {
		return
	}
	g.Student = nameOf(g.owner)
	if !couldBe(g.Student, g.typedName) { // the directory ana can be Ana Li's
		g.noteOtherName(g.Student)
	}
	if len(levelsBelow(g.top, g.Folder)) < k.level() {
		g.note(fmt.Sprintf("check whose work %s is: it is above the level that --students-at names", g.Folder))
	} else if g.Student == g.ID || isNamedFor(g.owner, g.exercise) {
		g.note(fmt.Sprintf("check whose work %s is: the directory at the students' level is %s", g.Folder, g.Student))
	}
}

// isOwnOwner reports whether no student's directory is around the work.
func (g *Summary) isOwnOwner() bool { return g.owner == absolute(g.Folder) }

func (g *Summary) isLooseFile() bool { return g.isSaved && g.isOwnOwner() }

// isHandInName reports whether a name ends like that of a file that students send, unlike the directory ana.li.
func isHandInName(name string) bool {
	return otherArchive.MatchString(name) || slices.Contains(handedIn, filepath.Ext(originalName(name)))
}

// nameOfUngraded returns the student of something that cannot be read, or "" if that is not known.
func (k *marker) nameOfUngraded(g *Summary, isLooseFile bool) string {
	level, name := len(levelsBelow(g.top, g.Folder)), nameOf(g.owner)
	switch {
	case level < max(1, k.level()) || isHiddenName(name):
		return ""
	case !isLooseFile:
		return name
	case k.StudentsAt == nil:
		return ""
	}
	name = strings.TrimSuffix(filepath.Base(g.Folder), filepath.Ext(g.Folder))
	return strings.TrimSuffix(name, ".tar")
}

func (k *marker) rowsByOwner() map[string][]*Summary {
	rows := map[string][]*Summary{}
	for i := range k.all {
		g := &k.all[i]
		rows[g.owner] = append(rows[g.owner], g)
	}
	return rows
}
