package lesson

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

// handedIn has the extensions of the files that students hand in. The workbench saves work in .json
// files. The others are handed in by mistake, such as a scenario, and [OpenAll] returns an error.
var handedIn = []string{".json", ".yaml", ".yml", ".html", ".zip"}

func hasProgress(dir string) bool {
	_, err := os.Stat(filepath.Join(dir, StateFile))
	return err == nil
}

// exercisesIn returns the folders of exercises at any depth inside a folder.
func exercisesIn(dir string) (found []string) {
	list, _ := os.ReadDir(dir) // a file has none
	for _, e := range list {
		found = append(found, exercisesAt(filepath.Join(dir, e.Name()), e)...)
	}
	return found
}

// exercisesAt is like exercisesIn, and includes the path itself. It does not search below a link,
// which can lead in a circle.
func exercisesAt(path string, e os.DirEntry) (found []string) {
	if hasProgress(path) {
		found = append(found, path)
	}
	if e.IsDir() {
		found = append(found, exercisesIn(path)...)
	}
	return found
}

// zipInPath matches the extension of a zip in a path with slashes.
var zipInPath = regexp.MustCompile(`(?i)\.zip(/|$)`)

// withoutZips returns a path as it would be if each zip in it were unpacked into a folder of its name.
func withoutZips(path string) string {
	return filepath.FromSlash(zipInPath.ReplaceAllString(filepath.ToSlash(path), "$1"))
}

// ownersZip returns the path that stands for a folder when its student is named: that of the outermost
// zip around it in which no exercise occurs twice, or else its own. So the folders within ana.zip
// do not matter. Zips that end before the index "from" in the path do not count.
func ownersZip(p *piece, all []piece, from int) string {
	for _, at := range zipInPath.FindAllStringIndex(p.path, -1) {
		if zip := p.path[:at[0]+len(".zip")]; at[0] >= from && !repeatsAnExercise(zip, all) {
			return zip
		}
	}
	return p.path
}

// repeatsAnExercise reports whether a zip has an exercise twice, not counting the copies that --again has kept.
func repeatsAnExercise(zip string, all []piece) bool {
	isExercise := map[string]bool{}
	for _, p := range all {
		isExercise[filepath.FromSlash(p.path)] = true
	}
	places := map[string]string{}
	for _, p := range all {
		if p.folder == nil || !strings.HasPrefix(p.path, zip) || isPuzzle(p.folder.Lesson.Number) {
			continue
		}
		place := beforeRenaming(filepath.FromSlash(p.path), isExercise)
		if other, known := places[p.folder.Lesson.ID]; known && other != place {
			return true
		}
		places[p.folder.Lesson.ID] = place
	}
	return false
}
