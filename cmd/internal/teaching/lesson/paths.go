package lesson

import (
	"cmp"
	"path/filepath"
	"regexp"
	"strings"
)

// zipInPath matches the extension of a zip in a path with slashes.
var zipInPath = regexp.MustCompile(`(?i)\.zip(/|$)`)

// withoutZips returns a path as it would be if each zip in it were unpacked into a folder of its name.
func withoutZips(path string) string {
	return filepath.FromSlash(zipInPath.ReplaceAllString(filepath.ToSlash(path), "$1"))
}

func absolute(path string) string {
	path, _ = filepath.Abs(path) // fails only if the present folder was deleted
	return path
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

// commonDir returns the innermost directory that has both paths. The first can be "".
func commonDir(a, b string) string {
	dir := cmp.Or(a, b)
	for !isWithin(b, dir) && dir != filepath.Dir(dir) {
		dir = filepath.Dir(dir)
	}
	return dir
}
