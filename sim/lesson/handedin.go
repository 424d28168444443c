package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/textfile"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/lessons"
	"github.com/parley-sim/parley/sim/report/text"
)

// piece is something that was handed in: the work in one exercise, or what cannot be read as such.
type piece struct {
	path   string  // of its folder or file, as an entry has it
	folder *Folder // nil if the exercise is not known
	err    error

	// Only for a folder in a zip or a download:
	beside []entry // its files, with their paths in it
	state  []byte  // its StateFile
}

// piecesIn finds the work among some files: each folder with a StateFile, and each file of the
// workbench. Zips and JSON files that cannot be read are pieces, too. rest has the other files.
func (b *budget) piecesIn(entries []entry) (all []piece, rest []entry) {
	var dirs []string
	for _, e := range entries {
		if dir := path.Dir(e.path); e.open != nil && originalName(path.Base(e.path)) == StateFile && !slices.Contains(dirs, dir) {
			dirs = append(dirs, dir)
		}
	}
	inside := func(e entry, dir string) (string, bool) {
		if dir == "." {
			return e.path, true
		}
		return strings.CutPrefix(e.path, dir+"/")
	}
	for _, dir := range dirs {
		p := piece{path: dir}
		for _, e := range entries {
			if name, ok := inside(e, dir); ok && e.open != nil {
				p.beside = append(p.beside, entry{path: name, open: e.open})
			}
		}
		state, _ := fileNamed(p.beside, StateFile)
		if p.state, p.err = b.read(state, maxState); p.err == nil {
			p.folder, p.err = folderOf(p.state)
		}
		all = append(all, p)
	}
	for _, e := range entries {
		switch name := originalName(path.Base(e.path)); {
		case e.err != nil:
			all = append(all, piece{path: e.path, err: e.err})
		case e.open == nil || name == StateFile:
		case path.Ext(name) == ".json":
			all = append(all, b.savedIn(e)...)
		case !slices.ContainsFunc(dirs, func(dir string) bool { _, ok := inside(e, dir); return ok }):
			rest = append(rest, e)
		}
	}
	return all, rest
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

// savedIn returns the exercises in a file of the workbench.
func (b *budget) savedIn(e entry) (all []piece) {
	content, err := b.read(e, maxWork)
	if err != nil {
		return []piece{{path: e.path, err: err}}
	}
	var folders []*Folder
	if content, err = textfile.JSON(content); err == nil {
		folders, err = openSaved(content, e.path)
	}
	if err != nil {
		return []piece{{path: e.path, err: fmt.Errorf("%s: %w", path.Base(e.path), err)}}
	}
	for _, f := range folders {
		all = append(all, piece{path: e.path, folder: f})
	}
	return all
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
	if p.folder == nil {
		return nil
	}
	var others []string
	for _, name := range []string{p.folder.Lesson.Edit, lessons.AnswersFile} {
		graded, _ := fileNamed(p.beside, name)
		for _, e := range p.beside {
			isCopy := e.path != graded.path && originalName(path.Base(e.path)) == originalName(name)
			if isCopy && !p.isInOtherExercise(e) {
				others = append(others, text.OneLine(e.path))
			}
		}
	}
	if others == nil {
		return nil
	}
	return []string{fmt.Sprintf("other copies were not graded: %.200s", strings.Join(others, ", "))}
}

// listing lists a folder on the disk, for ungradedCopies. The entries cannot be opened.
func listing(dir string) (all []entry) {
	list, _ := os.ReadDir(dir) // a file has none
	for _, e := range list {
		all = append(all, entry{path: e.Name()})
	}
	return all
}

func (p *piece) isInOtherExercise(e entry) bool {
	dir := path.Dir(e.path)
	isItsState := func(x entry) bool { return path.Dir(x.path) == dir && originalName(path.Base(x.path)) == StateFile }
	return dir != "." && slices.ContainsFunc(p.beside, isItsState)
}

// readFiles reads the files of a folder that an exercise needs. Students often leave out those that
// they only had to read; the originals take their place.
func (b *budget) readFiles(p *piece, l *lessons.Lesson) (map[string][]byte, error) {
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
		} else if name == l.Edit || name == lessons.AnswersFile || !slices.Equal(files[name], solution[name]) {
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
	if len(files) == 0 {
		return errors.New("no file was handed in")
	}
	return fmt.Errorf("no exercise found in %s. Ask the student for the whole directory, including %s, "+
		"or for the file from “Save for your teacher”", namesOf(files), StateFile)
}

// namesOf lists the names of some files, or the first of them.
func namesOf(files []entry) string {
	var names []string
	for _, e := range files {
		names = append(names, path.Base(e.path))
	}
	if len(names) > 6 {
		names = append(names[:5], fmt.Sprintf("%d more", len(names)-5))
	}
	return text.Join(names, "and")
}
