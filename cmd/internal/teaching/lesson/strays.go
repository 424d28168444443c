package lesson

import (
	"maps"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// stray is a file or an empty directory that is outside of all exercises and downloads.
type stray struct {
	entry
	top string // the path that the teacher has named
}

// teachersFile matches the files that a teacher keeps beside the students' work, such as an earlier report.
var teachersFile = regexp.MustCompile(`(?i)\.(csv|tsv|xlsx?|ods|xml)$|^(readme|notes|report)(\.md|\.txt)?$`)

// addStrays keeps the entries that can be a student's until the students are known, and reports whether there are any.
func (k *marker) addStrays(top string, rest []entry) (found bool) {
	for _, e := range rest {
		level := len(levelsBelow(top, e.path))
		isTeachers := level <= max(1, k.level()) && e.isFile() && teachersFile.MatchString(path.Base(e.path))
		if level == 0 || isInHiddenEntry(top, e.path) {
			continue
		}
		if isTeachers {
			k.skipped = append(k.skipped, filepath.FromSlash(e.path))
			continue
		}
		found = true
		isMeantAsWork := e.isFile() && !e.isHidden && slices.Contains(handedIn, strings.ToLower(path.Ext(e.path)))
		if isMeantAsWork && level <= classLevels {
			k.report(top, &piece{path: e.path, err: e.whyNoWork()}, nil)
		} else {
			k.strays = append(k.strays, stray{e, top})
		}
	}
	return found
}

// reportStrays names the strays in a remark on their student's work. If there is no such work, they get
// a summary with an error.
func (k *marker) reportStrays(r roster) {
	byOwner := map[string][]stray{}
	for _, s := range k.strays {
		owner := r.ownerOf(s.top, s.path)
		byOwner[owner] = append(byOwner[owner], s)
	}
	work := k.rowsByOwner()
	var withoutWork []string
	for _, owner := range slices.Sorted(maps.Keys(byOwner)) {
		strays, rows := byOwner[owner], work[owner]
		names, emptyDirs := pathsBelow(owner, strays)
		if rows == nil {
			withoutWork = append(withoutWork, owner)
		}
		var remarks []string
		if names != nil {
			remarks = append(remarks, otherFilesRemark(names))
		}
		if emptyDirs != nil {
			remarks = append(remarks, "no work found in "+shortList(emptyDirs, mostStraysNamed))
		}
		for _, g := range rows {
			g.unread = append(g.unread, remarks...)
			g.note(remarks...)
		}
	}
	for _, owner := range withoutWork { // last, because adding a summary can move the others
		k.reportNoWork(owner, byOwner[owner])
	}
}

const mostStraysNamed = 20

func otherFilesRemark(names []string) string {
	return "other files were not graded: " + shortList(names, mostStraysNamed)
}

func (k *marker) reportNoWork(owner string, strays []stray) {
	names, _ := pathsBelow(owner, strays)
	first := strays[0]
	where := first.path
	for range levelsBelow(owner, first.path) {
		where = path.Dir(where)
	}
	hasMisnamedZip := slices.ContainsFunc(strays, func(s stray) bool { return isMisnamedZip(s.entry) })
	err := noExerciseIn(shortList(names, mostStraysNamed), hasMisnamedZip)
	g := k.report(first.top, &piece{path: where, err: err}, nil)
	g.owner = owner
	g.Student = k.nameOfUngraded(g, where == first.path && first.isFile())
}

// pathsBelow returns the paths of the visible strays, as seen from their student's directory.
func pathsBelow(owner string, strays []stray) (names, emptyDirs []string) {
	for _, s := range strays {
		levels := levelsBelow(owner, s.path)
		if levels == nil {
			levels = []string{path.Base(s.path)}
		}
		if !s.isFile() && !isHiddenName(levels[0]) {
			emptyDirs = append(emptyDirs, filepath.Join(levels...))
		}
		if s.isFile() && !s.isHidden {
			names = append(names, filepath.Join(levels...))
		}
	}
	return names, emptyDirs
}

// handedIn has the extensions of the files that students hand in. The workbench saves work in .json
// files. The others are handed in by mistake, such as a scenario, and [OpenAll] returns an error.
var handedIn = []string{".json", ".yaml", ".yml", ".html", ".zip"}
