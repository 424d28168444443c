package lesson

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/text"
)

// This file refuses the layouts in which one student cannot be told from two.

func ambiguity(reason, advice string) error {
	return inputf("no marks were written, because it is unclear whose work this is: %s. %s", text.OneLine(reason), advice)
}

// checkOwners returns an error if a student's directory could be that of several students. --students-at settles that,
// unless it names the directory that a zip has around everything.
func (k *marker) checkOwners(r roster) error {
	byOwner := k.rowsByOwner()
	for _, owner := range slices.Sorted(maps.Keys(byOwner)) {
		rows := byOwner[owner]
		var reason string
		if k.StudentsAt == nil && !slices.ContainsFunc(rows, func(g *Summary) bool { return g.isSaved }) {
			reason = r.unplacedExercise(rows)
		} else if k.StudentsAt == nil {
			reason = cmp.Or(r.unplacedExercise(rows), r.siblingCopies(rows), twoTypedNames(rows))
		} else if k.wrapsZip[owner] {
			reason = cmp.Or(r.siblingCopies(rows), twoTypedNames(rows))
		}
		if reason == "" {
			continue
		}
		top, level := rows[0].top, 1
		if k.wrapsZip[absolute(top)] {
			level++
		}
		if k.StudentsAt != nil || r.alone[top] != "" {
			const advice = "If these are different students, use --students-at %d. If they are one student, use --students-at 0"
			return ambiguity(reason, fmt.Sprintf(advice, k.level()+level))
		}
		const advice = "If %s is one student, use --students-at %d. If it has several, give the level of their directories, such as --students-at %d. " +
			"If all of %s is one student's work, use --students-at %d"
		return ambiguity(reason, fmt.Sprintf(advice, text.OneLine(filepath.Base(owner)), level, level+1, text.OneLine(top), level-1))
	}
	return nil
}

// unplacedExercise names an exercise whose directory could be that of a student in a section, or returns "".
func (r roster) unplacedExercise(rows []*Summary) string {
	for _, g := range rows {
		if g.ID == "" || g.isSaved || r.alone[g.top] != "" {
			continue
		}
		file := absolute(g.Folder)
		for dir := childTowards(absolute(g.top), file); dir != "" && !r.isExercise[dir]; {
			child := childTowards(dir, file)
			isWrapped := nameOf(child) == nameOf(dir) // as in ana.zip/ana
			if !isWrapped && !isNamedFor(child, r.lessons...) {
				return fmt.Sprintf("in %s, the name %s can be a student's or an exercise's", g.Folder, nameOf(child))
			}
			dir = child
		}
	}
	return ""
}

// siblingCopies names two copies of an exercise that are in sibling directories, or returns "".
func (r roster) siblingCopies(rows []*Summary) string {
	deepest := map[string]*Summary{} // by exercise; all earlier copies are in directories around it
	for _, g := range rows {
		if g.ID == "" {
			continue
		}
		other := cmp.Or(deepest[g.ID], g)
		dir, otherDir := r.dirOf(g), r.dirOf(other)
		if isWithin(dir, otherDir) {
			deepest[g.ID] = g
		} else if !isWithin(otherDir, dir) {
			return fmt.Sprintf("%s and %s both have exercise %s", other.Folder, g.Folder, g.column())
		}
	}
	return ""
}

// dirOf returns the directory that has the work, as it was called before any --again.
func (r roster) dirOf(g *Summary) string {
	dir, below := absolute(g.Folder), ""
	if g.isSaved {
		dir = filepath.Dir(dir)
	}
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		below = filepath.Join(filepath.Base(beforeRenaming(dir, r.isExercise)), below)
	}
	return filepath.Join(dir, below)
}

// twoTypedNames names two saved files with different names in them, or returns "".
func twoTypedNames(rows []*Summary) string {
	var first *Summary
	for _, g := range rows {
		if g.typedName == "" {
			continue
		}
		first = cmp.Or(first, g)
		if !strings.EqualFold(first.typedName, g.typedName) {
			return fmt.Sprintf("%s has the name “%.60s”, and %s has “%.60s”", first.Folder, first.typedName, g.Folder, g.typedName)
		}
	}
	return ""
}

// joinLooseFiles gives one owner to the saved files that lie side by side and have one typed name, since puzzles and
// exercises are saved separately. If two have the same exercise, that is an error, or with --students-at, each is one student.
func (k *marker) joinLooseFiles() error {
	byName := map[string][]*Summary{}
	for i := range k.all {
		if g := &k.all[i]; g.isLooseFile() && g.typedName != "" {
			key := filepath.Dir(g.owner) + "\x00" + g.typedName
			byName[key] = append(byName[key], g)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(byName)) {
		rows := byName[key]
		reason := repeatedInFiles(rows)
		if reason == "" {
			for _, g := range rows {
				g.owner = rows[0].owner
			}
		} else if k.StudentsAt == nil {
			level := 1
			if k.wrapsZip[absolute(rows[0].top)] {
				level++
			}
			const advice = "If each file is one student, use --students-at %d. Otherwise, put each student's files into one directory"
			return ambiguity(reason, fmt.Sprintf(advice, level))
		}
	}
	return nil
}

// repeatedInFiles names two saved files that have the same exercise, or returns "".
func repeatedInFiles(rows []*Summary) string {
	first := map[string]*Summary{}
	for _, g := range rows {
		other := cmp.Or(first[g.ID], g)
		if other.owner != g.owner {
			return fmt.Sprintf("%s and %s both have the name “%.60s” and exercise %s", other.Folder, g.Folder, g.typedName, g.column())
		}
		first[g.ID] = other
	}
	return ""
}
