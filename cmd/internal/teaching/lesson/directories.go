package lesson

import (
	"cmp"
	"errors"
	"math"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// This file finds the work in the directories and zips that a teacher names. What a platform has named
// is only noted, for gradeSenders.

var errHidden = errors.New("a hidden file or directory is not taken for a student's. " +
	"Remove the dot from its name, or move it out of the class's directory")

// gradePath grades all work at and below a path that the teacher has named.
func (k *marker) gradePath(top string) {
	info, err := os.Stat(top)
	switch {
	case err == nil && k.level() == 0 && isFromPlatform(top):
		k.addFromDisk(top)
	case err == nil && info.IsDir():
		k.gradeDir(top)
	case err == nil && strings.EqualFold(filepath.Ext(top), ".zip"):
		k.gradeZip(top, entry{path: filepath.ToSlash(filepath.Clean(top))})
	default:
		k.gradeFile(top)
	}
}

// gradeFile grades a file of the workbench, whatever its name is, or says what is wrong with the path.
func (k *marker) gradeFile(top string) {
	folders, err := OpenAll(top)
	if err != nil {
		k.report(top, &piece{path: top, err: err}, nil)
	}
	for _, f := range folders {
		k.report(top, &piece{path: top, folder: f, isOnDisk: true}, studentBudget())
	}
}

func (k *marker) gradeDir(top string) {
	hasDownload := false
	divert := func(file string, level int) bool {
		isSent := level > 0 && level <= cmp.Or(k.level(), classLevels) && isFromPlatform(file)
		if isSent {
			k.addFromDisk(file)
			hasDownload = true
		}
		isTeachers := !isSent && level <= 1 && isOnlySource(file)
		if isTeachers && level > 0 {
			k.skipped = append(k.skipped, file)
		}
		return isSent || isTeachers
	}
	var files, zips []entry
	for _, e := range (walk{followsLinks: true, divert: divert}).list(filepath.Clean(top), 0, false) {
		if e.isZip() {
			zips = append(zips, e)
		} else {
			files = append(files, e)
		}
	}
	// Nothing is unpacked here, so only single files have limits.
	pieces, rest := newBudget(math.MaxInt, 0).piecesIn(files)
	first := len(k.all)
	for _, p := range pieces {
		p.isOnDisk = true
		k.report(top, &p, studentBudget())
	}
	for _, e := range zips {
		k.gradeZip(top, e)
	}
	hasStrays := k.addStrays(top, rest)
	if len(k.all) == first && zips == nil && !hasStrays && !hasDownload {
		k.gradeFile(top)
	}
	sortAsOnDisk(k.all[first:])
}

// isOnlySource reports whether a directory is a teacher's own exercise, with no student's work in it.
func isOnlySource(dir string) bool {
	if !IsOwn(dir) {
		return false
	}
	_, err := Load(dir)
	return err == nil && exercisesIn(dir) == nil
}

// sortAsOnDisk orders summaries by path. The contents of a zip keep their order, and the files in an exercise
// come before the exercises in it.
func sortAsOnDisk(all []Summary) {
	keys := map[string][]string{}
	for _, g := range all {
		file := filepath.ToSlash(absolute(g.Folder))
		if at := zipInPath.FindStringIndex(file); at != nil {
			file = file[:at[0]+len(".zip")]
		}
		key := strings.Split(file, "/")
		if !hasProgress(file) && hasProgress(path.Dir(file)) {
			key = slices.Insert(key, len(key)-1, "")
		}
		keys[g.Folder] = key
	}
	slices.SortStableFunc(all, func(a, b Summary) int { return slices.Compare(keys[a.Folder], keys[b.Folder]) })
}

// gradeZip grades the work in a zip on the disk.
func (k *marker) gradeZip(top string, zip entry) {
	b := newBudget(mostClassBytes, mostClassFiles)
	entries, err := k.openZip(zip, b)
	if err != nil {
		k.report(top, &piece{path: zip.path, err: err}, b)
		return
	}
	isSent := func(e entry) bool {
		_, _, ok := senderOf(strings.TrimPrefix(e.path, zip.path+"/"))
		return ok && !isInHiddenEntry(top, e.path)
	}
	entries = leavesOf(b.expand(entries[1:], isSent)) // the first is the zip itself, whose name is no student's
	if dir := soleDir(zip, entries); dir != "" && absolute(zip.path) == absolute(top) {
		k.wrapsZip[absolute(dir)] = true
		if k.StudentsAt == nil {
			top = dir
		}
	}
	isDownload := slices.ContainsFunc(entries, isSent)
	entries = slices.DeleteFunc(entries, func(e entry) bool { return isSent(e) && k.add(zip.path, e) })
	pieces, rest := b.piecesIn(entries)
	if hasStrays := k.addStrays(top, rest); len(pieces) == 0 && !hasStrays && !isDownload {
		pieces = []piece{{path: zip.path, err: noWorkIn(rest)}}
	}
	for _, p := range pieces {
		k.report(top, &p, b)
	}
}

// soleDir returns the directory that has all the visible contents of a zip, or "" if there is none or it is an exercise.
func soleDir(zip entry, entries []entry) (dir string) {
	for _, e := range entries {
		name, rest, _ := strings.Cut(strings.TrimPrefix(e.path, zip.path+"/"), "/")
		if isHiddenName(name) {
			continue
		}
		dir = cmp.Or(dir, name)
		if name != dir || rest == "" || rest == StateFile || zipInPath.MatchString(name) {
			return ""
		}
	}
	if dir == "" {
		return ""
	}
	return filepath.Join(zip.path, dir)
}

func (k *marker) openZip(zip entry, b *budget) ([]entry, error) {
	f, err := os.Open(filepath.FromSlash(zip.path))
	if err != nil {
		return nil, err
	}
	k.zips = append(k.zips, f)
	info, err := f.Stat()
	if err != nil {
		return nil, err
	}
	return b.list(zip, f, info.Size())
}

// report grades a piece of work and adds its summary. The student is named later, by nameOwners.
func (k *marker) report(top string, p *piece, b *budget) *Summary {
	if isInHiddenEntry(top, p.path) && !hasProgress(top) {
		p = &piece{path: p.path, err: errHidden}
	}
	g := k.grade(p, b)
	g.Folder, g.top = filepath.FromSlash(p.path), top
	if g.Folder == filepath.Clean(top) {
		g.Folder = top
	}
	k.all = append(k.all, g)
	return &k.all[len(k.all)-1]
}

// levelsBelow returns the names that lead from a directory or zip down to a path.
func levelsBelow(top, file string) []string {
	below, err := filepath.Rel(unpacked(top), unpacked(file))
	if err != nil || below == "." {
		return nil
	}
	return strings.Split(below, string(filepath.Separator))
}

// unpacked returns the absolute path that a file would have if all zips were unpacked.
func unpacked(file string) string { return withoutZips(absolute(file)) }

func isInHiddenEntry(top, file string) bool {
	levels := levelsBelow(top, file)
	return len(levels) > 0 && isHiddenName(levels[0])
}
