package lesson

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// handedIn has the extensions of the files that students hand in. The workbench saves work in .json
// files. The others are handed in by mistake, such as a scenario, and [OpenAll] returns an error.
var handedIn = []string{".json", ".yaml", ".yml", ".html", ".zip"}

// FindWork returns the paths of what students have handed in: folders of exercises, and files (see
// handedIn). If a path is any other folder, FindWork replaces it by the paths of the work in this
// folder, up to two levels down. A path without any work stays in the list.
//
// Deprecated: Use [Marking.GradeAll], which also finds the work in zips and downloads.
func FindWork(paths []string) (all []string) {
	for _, path := range paths {
		found := workBelow(path, 2, func(string) bool { return false })
		if len(found) == 0 {
			found = []string{path} // OpenAll says what is wrong with it
		}
		all = append(all, found...)
	}
	return all
}

// workBelow returns the paths of exercises' folders, and of files that students hand in. It
// searches a path and the folders below it, down to the given number of levels. It also returns the
// paths for which "whole" is true, and does not look into them.
func workBelow(path string, levels int, whole func(string) bool) (found []string) {
	if whole(path) {
		return []string{path}
	}
	list, err := os.ReadDir(path)
	if _, missing := os.Stat(filepath.Join(path, StateFile)); missing == nil {
		return append([]string{path}, puzzleFilesIn(path, list)...)
	}
	if err != nil && slices.Contains(handedIn, strings.ToLower(filepath.Ext(path))) {
		return []string{path}
	}
	for _, e := range list {
		if levels > 0 && !isLitter(e.Name()) && !IsOwn(path) {
			found = append(found, workBelow(filepath.Join(path, e.Name()), levels-1, whole)...)
		}
	}
	return found
}

// namedForExercise matches the name of a folder such as lesson-1, exercise 3 or 07.
var namedForExercise = regexp.MustCompile(`(?i)^(lesson|exercise)([^\pL]|$)|^\d\d?$`)

// NameStudents corrects [Summary.Student] where the folder of an exercise has the student's name
// itself: class/ana, and not class/ana/lesson-1. paths are those that [FindWork] was given.
func NameStudents(all []Summary, paths []string) {
	abs := func(path string) string {
		path, _ = filepath.Abs(path) // fails only if the present folder was deleted
		return path
	}
	var folders []*Summary
	for i := range all {
		if info, err := os.Stat(all[i].Folder); (all[i].place != "" || err == nil && info.IsDir()) && all[i].Student != "" {
			folders = append(folders, &all[i])
		}
	}
	for _, g := range folders {
		dir := abs(cmp.Or(g.place, g.Folder))
		parent, name := filepath.Split(dir)
		sibling, namesake := false, false // another folder beside it has the same exercise; one elsewhere has its name
		for _, other := range folders {
			otherParent, otherName := filepath.Split(abs(cmp.Or(other.place, other.Folder)))
			sibling = sibling || otherParent == parent && otherName != name && other.ID == g.ID
			namesake = namesake || otherParent != parent && otherName == name
		}
		atTop := slices.ContainsFunc(paths, func(path string) bool { return abs(path) == dir || abs(path) == filepath.Dir(dir) })
		if !namedForExercise.MatchString(name) && name != g.ID && (sibling || atTop && !namesake) {
			g.Student = name
		}
	}
}

// zipInPath matches the extension of a zip in a path with slashes.
var zipInPath = regexp.MustCompile(`(?i)\.zip(/|$)`)

// withoutZips returns a path as it would be if each zip in it were unpacked into a folder of its name.
func withoutZips(path string) string {
	return filepath.FromSlash(zipInPath.ReplaceAllString(filepath.ToSlash(path), "$1"))
}

// ownersZip returns the path that stands for a folder when its student is named: that of the outermost
// zip around it in which its exercise occurs only once, or else its own. So the folders within ana.zip
// do not matter. Zips that end before the index "from" in the path do not count.
func ownersZip(p *piece, all []piece, from int) string {
	for _, at := range zipInPath.FindAllStringIndex(p.path, -1) {
		zip := p.path[:at[0]+len(".zip")]
		if at[0] >= from && !slices.ContainsFunc(all, func(x piece) bool {
			return x.path != p.path && strings.HasPrefix(x.path, zip) && x.folder != nil && x.folder.Lesson.ID == p.folder.Lesson.ID
		}) {
			return zip
		}
	}
	return p.path
}
