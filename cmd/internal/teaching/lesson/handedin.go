package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/text"
)

// piece is something that was handed in: the work in one exercise, or what cannot be read as such.
type piece struct {
	path   string  // of its folder or file, as an entry has it
	folder *Folder // nil if the exercise is not known
	err    error

	beside   []entry // for a folder: its files, with their paths in it
	isOnDisk bool    // it is in no zip and no download
}

var (
	// otherArchive matches the name of an archive that Parley cannot unpack.
	otherArchive = regexp.MustCompile(`(?i)\.(7z|rar|zipx|tar|tgz|tbz2?|txz|tar\.\w+)$`)

	// likeSaved matches the content of a file of the workbench, even if it is cut short.
	likeSaved = regexp.MustCompile(`"exercises"\s*:`)
)

// piecesIn finds the work among some files: each folder of an exercise, and each file of the workbench.
// Work that cannot be read is a piece, too. rest has the other entries outside of exercises.
func (b *budget) piecesIn(entries []entry) (all []piece, rest []entry) {
	dirs, isState := b.exerciseDirs(entries)
	beside := map[string][]entry{}
	for _, dir := range dirs {
		beside[dir] = []entry{}
	}
	var files []piece
	for _, e := range entries {
		var found []piece
		if !isState[e.path] {
			found, e.err = b.piecesInFile(e)
			files = append(files, found...)
		}
		around := slices.DeleteFunc(foldersAround(e.path), func(dir string) bool { return beside[dir] == nil })
		if len(around) == 0 && found == nil {
			rest = append(rest, e)
		}
		for _, dir := range around {
			if e.open != nil && found == nil {
				beside[dir] = append(beside[dir], entry{path: strings.TrimPrefix(e.path, dir+"/"), open: e.open})
			}
		}
	}
	for _, dir := range dirs {
		p := piece{path: dir, beside: beside[dir]}
		p.folder, p.err = b.openFolder(p.beside)
		all = append(all, p)
		files = append(files, b.exercisesMixedInto(&p)...)
	}
	lost, rest := withoutProgress(rest)
	return slices.Concat(all, files, lost), rest
}

// exercisesMixedInto returns a piece with an error for each further exercise whose StateFile is in a folder.
// Nothing says which of the answers there belong to it.
func (b *budget) exercisesMixedInto(p *piece) (all []piece) {
	graded, _ := fileNamed(p.beside, StateFile)
	for _, e := range p.beside {
		if p.folder == nil || e.path == graded.path || originalName(e.path) != StateFile {
			continue
		}
		other, err := b.openFolder([]entry{e})
		if err == nil && other.Lesson.ID != p.folder.Lesson.ID {
			err = fmt.Errorf("exercise %s is in the same directory as exercise %s. Move its files into a separate directory",
				shortName(other.Lesson), shortName(p.folder.Lesson))
		}
		if err != nil {
			all = append(all, piece{path: path.Join(p.path, e.path), err: err})
		}
	}
	return all
}

// exerciseDirs returns the folders with a StateFile, and the paths of these files.
func (b *budget) exerciseDirs(entries []entry) (dirs []string, isState map[string]bool) {
	isState, hasAnswers := map[string]bool{}, dirsWith(entries, exercises.AnswersFile)
	for _, e := range entries {
		dir, name := path.Dir(e.path), path.Base(e.path)
		if e.open == nil || originalName(name) != StateFile {
			continue
		}
		if name != StateFile { // lesson-1.json can also be a saved file
			canBeRenamed := hasAnswers[dir] || e.sentAs != ""
			if saved, _ := b.savedIn(e); !canBeRenamed || saved != nil && saved[0].err == nil {
				continue
			}
		}
		isState[e.path] = true
		if !slices.Contains(dirs, dir) {
			dirs = append(dirs, dir)
		}
	}
	return dirs, isState
}

// dirsWith returns the folders that have a file with this name, or a renamed copy of it.
func dirsWith(entries []entry, name string) map[string]bool {
	dirs := map[string]bool{}
	for _, e := range entries {
		if e.isFile() && originalName(path.Base(e.path)) == name {
			dirs[path.Dir(e.path)] = true
		}
	}
	return dirs
}

// withoutProgress returns a piece for each folder that has answers but has lost its StateFile, and the other entries.
func withoutProgress(entries []entry) (lost []piece, rest []entry) {
	hasAnswers, hasSource := dirsWith(entries, exercises.AnswersFile), dirsWith(entries, exercises.File)
	isSource := func(dir string) bool { return hasSource[dir] }
	byDir := map[string][]entry{}
	for _, e := range entries {
		dir := path.Dir(e.path)
		isYAML := path.Ext(originalName(e.path)) == ".yaml"
		if isYAML && hasAnswers[dir] && !slices.ContainsFunc(foldersAround(e.path), isSource) {
			byDir[dir] = append(byDir[dir], e)
		} else {
			rest = append(rest, e)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(byDir)) {
		lost = append(lost, piece{path: dir, err: noWorkIn(byDir[dir])})
	}
	return lost, rest
}

// piecesInFile returns the work in one file. For a JSON file of another kind, it returns why there is none.
func (b *budget) piecesInFile(e entry) ([]piece, error) {
	switch name := path.Base(e.path); {
	case e.err != nil:
		return []piece{{path: e.path, err: e.err}}, nil
	case e.open == nil:
	case otherArchive.MatchString(name):
		err := fmt.Errorf("cannot unpack %s. Replace it with its contents, or ask the student for a zip file", name)
		return []piece{{path: e.path, err: err}}, nil
	case path.Ext(originalName(name)) == ".json":
		return b.savedIn(e)
	}
	return nil, nil
}

// openFolder reads the StateFile among the files of a folder.
func (b *budget) openFolder(files []entry) (*Folder, error) {
	e, _ := fileNamed(files, StateFile)
	state, err := b.read(e, maxState)
	if err != nil {
		return nil, err
	}
	return folderOf(state)
}

// canRunInPlace reports whether the disk has all files of the exercise under their own names.
func (p *piece) canRunInPlace() bool {
	for name := range p.folder.Lesson.Files {
		if e, _ := fileNamed(p.beside, name); p.beside != nil && e.path != name {
			return false
		}
	}
	return p.isOnDisk
}

// folderOf returns the work whose StateFile has this content, still without its files.
func folderOf(state []byte) (*Folder, error) {
	f := &Folder{}
	state, err := textfile.JSON(state)
	if err = cmp.Or(err, decode(state, &f.State)); err == nil {
		f.Lesson, err = f.State.Exercise()
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read %s: %w", StateFile, err)
	}
	return f, nil
}

// savedIn returns the exercises in a file of the workbench. For a JSON file of another kind, it returns an error.
func (b *budget) savedIn(e entry) (all []piece, err error) {
	raw, err := b.read(e, maxWork)
	if err != nil {
		return []piece{{path: e.path, err: err}}, nil
	}
	var folders []*Folder
	content, err := textfile.JSON(raw)
	if err == nil {
		folders, err = openSaved(content, e.path)
	}
	if err != nil {
		isSaved := likeSaved.Match(raw) || likeSaved.Match(content)
		if !isSaved && !strings.HasSuffix(originalName(e.path), "puzzles.json") {
			return nil, err
		}
		return []piece{{path: e.path, err: fmt.Errorf("%s: %w", path.Base(e.path), err)}}, nil
	}
	for _, f := range folders {
		all = append(all, piece{path: e.path, folder: f})
	}
	return all, nil
}

// fileNamed returns the file with a name or, if there is none, the copy of it with the highest number or a UUID.
func fileNamed(files []entry, name string) (found entry, ok bool) {
	for _, e := range files {
		switch {
		case e.path == name:
			return e, true
		case originalName(e.path) == originalName(name) && cmp.Or(len(e.path)-len(found.path), strings.Compare(e.path, found.path)) > 0:
			found, ok = e, true
		}
	}
	return found, ok
}

// ungradedCopies returns a remark if a folder has further copies of its scenario or its answers, in which the student
// may have done the work. Those in the folder of another exercise are graded there.
func (p *piece) ungradedCopies() []string {
	var others []string
	for _, name := range []string{p.folder.Lesson.Edit, exercises.AnswersFile} {
		graded, _ := fileNamed(p.beside, name)
		for _, e := range p.beside {
			isCopy := e.path != graded.path && originalName(path.Base(e.path)) == originalName(name)
			if isCopy && !p.isSolution(e) && !p.isInOtherExercise(e) {
				others = append(others, text.OneLine(e.path))
			}
		}
	}
	if others == nil {
		return nil
	}
	return []string{fmt.Sprintf("other copies were not graded: %.200s", strings.Join(others, ", "))}
}

// ungradedYAML returns a remark if a folder has YAML files that are not part of its exercise.
func (p *piece) ungradedYAML() []string {
	isKnown := map[string]bool{}
	for name := range p.folder.Lesson.Files {
		isKnown[originalName(path.Base(name))] = true
	}
	var names []string
	for _, e := range p.beside {
		name := originalName(path.Base(e.path))
		isYAML := path.Ext(name) == ".yaml" || path.Ext(name) == ".yml"
		isHidden := slices.ContainsFunc(strings.Split(e.path, "/"), isHiddenName)
		if isYAML && !isKnown[name] && !isHidden && !p.isSolution(e) && !p.isInOtherExercise(e) {
			names = append(names, text.OneLine(e.path))
		}
	}
	if names == nil {
		return nil
	}
	return []string{otherFilesRemark(names)}
}

func (p *piece) isSolution(e entry) bool {
	return p.folder.State.SolutionUsed && path.Dir(e.path) == "solution"
}

func (p *piece) isInOtherExercise(e entry) bool {
	return slices.ContainsFunc(p.beside, func(x entry) bool {
		return strings.HasPrefix(e.path, path.Dir(x.path)+"/") && originalName(path.Base(x.path)) == StateFile
	})
}

// readFiles reads the files of a folder that an exercise needs. Students often leave out those that
// they only had to read; the originals take their place.
func (b *budget) readFiles(p *piece, l *exercises.Lesson) (map[string][]byte, error) {
	solution, err := l.Solution()
	if err != nil {
		return nil, err
	}
	files := maps.Clone(l.Files)
	var missing []string
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if e, ok := fileNamed(p.beside, name); ok {
			if files[name], err = b.read(e, scenarios.MaxSize); err != nil {
				return nil, err
			}
		} else if name == l.Edit || name == exercises.AnswersFile || !slices.Equal(files[name], solution[name]) {
			missing = append(missing, name)
		}
	}
	if missing != nil {
		return nil, fmt.Errorf("the submission is missing %s (found only %s)", text.Join(missing, "and"), namesOf(p.beside))
	}
	return files, nil
}

// noWorkIn returns the reason why some files cannot be graded.
func noWorkIn(files []entry) error {
	return noExerciseIn(namesOf(files), slices.ContainsFunc(files, isMisnamedZip))
}

func noExerciseIn(names string, hasMisnamedZip bool) error {
	if names == "" {
		return errors.New("no file was handed in")
	}
	hint := ""
	if hasMisnamedZip {
		hint = " A zip file is opened only if its name ends in .zip."
	}
	return fmt.Errorf("no exercise found in %s.%s "+
		"Ask the student for the whole directory, including %s, or for the file from “Save for your teacher”",
		names, hint, StateFile)
}

// namesOf lists the names of some files, or the first of them.
func namesOf(files []entry) string {
	var names []string
	for _, e := range files {
		names = append(names, path.Base(e.path))
	}
	return shortList(names, 6)
}

// shortList lists some names, and counts the last of them if there are too many.
func shortList(names []string, most int) string {
	if len(names) > most {
		more := fmt.Sprintf("%d more", len(names)-most+1)
		names = append(slices.Clone(names[:most-1]), more)
	}
	return text.Join(names, "and")
}
