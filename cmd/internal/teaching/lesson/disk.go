package lesson

import (
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
)

// classLevels is how many levels of a class's directory the teacher is expected to have arranged.
const classLevels = 2

// walk lists what is on the disk, in the same form as the contents of a zip.
type walk struct {
	followsLinks bool
	divert       func(file string, level int) bool // takes over a file or directory, if it returns true; can be nil
}

// list returns the files and the empty directories at and below a path. Errors become entries.
func (w walk) list(file string, level int, isHidden bool) []entry {
	if w.divert != nil && !isHidden && w.divert(file, level) {
		return nil
	}
	e := entry{path: filepath.ToSlash(file), isHidden: isHidden}
	own, err := os.Lstat(file)
	target, broken := os.Stat(file)
	isLink := err == nil && own.Mode()&fs.ModeSymlink != 0 && level > 0
	switch {
	case err != nil:
		e.err = err
	case broken != nil:
		e.isSpecial = true
	case target.Mode().IsRegular() && (!isLink || w.followsLinks):
		e.open = func() (io.ReadCloser, error) { return os.Open(file) }
	case !target.IsDir():
		e.isSpecial = true
	case !isLink:
		return w.listDir(e, level)
	case isWithin(resolved(filepath.Dir(file)), resolved(file)): // it leads in a circle
		e.isSpecial = true
	case w.followsLinks && (level <= classLevels || hasProgress(file)):
		w.followsLinks = level <= classLevels // so that every chain of links ends
		return w.listDir(e, level)
	case isWithin(resolved(file), resolved(filepath.Dir(file))): // its target is listed anyway
	default:
		e.err = fmt.Errorf("%s is a link, which was not followed. Replace it with the directory itself", own.Name())
	}
	return []entry{e}
}

func (w walk) listDir(e entry, level int) (all []entry) {
	dir := filepath.FromSlash(e.path)
	if hasProgress(dir) { // the names in it are the student's choice
		w.divert = nil
	}
	list, err := os.ReadDir(dir)
	isEmpty := true
	for _, child := range list {
		if name := child.Name(); !holdsNoWork(name) {
			isEmpty = false
			all = append(all, w.list(filepath.Join(dir, name), level+1, e.isHidden || isHiddenName(name))...)
		}
	}
	if e.err = err; isEmpty || err != nil {
		all = append(all, e)
	}
	return all
}

// resolved returns the absolute path without links.
func resolved(file string) string {
	file, _ = filepath.EvalSymlinks(absolute(file)) // the caller has just seen the file
	return file
}

// isWithin reports whether a path is a directory, or is below it.
func isWithin(path, dir string) bool { return path == dir || childTowards(dir, path) != "" }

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
