package lesson

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// The files in a student's folder, besides the exercise's own files (lessons.Lesson.Files).
const (
	StateFile = "lesson.json" // the student's progress: see [State]
	BriefFile = "brief.md"    // the task
	PageFile  = "page.html"   // shows where a run went wrong; parley lesson check writes it
)

const (
	stateFormat  = "parley-lesson"        // the Format of each State
	stateVersion = 2                      // the highest Version that can be read; only a State with a Pack needs it
	maxState     = 1 << 20                // in bytes; a larger StateFile is an error
	maxWork      = 32 * scenarios.MaxSize // in bytes; a larger file from the workbench (see [Folder]) is an error
)

// Folder is a student's folder, or work that a student has saved in the workbench. The workbench is
// a page in the browser, in which students can do the exercises.
type Folder struct {
	Dir    string // the folder, or the path of the saved file
	Lesson *exercises.Lesson
	State  State // the progress of the student

	Student string // the name of the student; only [OpenAll] sets it

	typedName string            // the name that the student has typed in the workbench
	files     map[string][]byte // the student's files, if they come from the workbench; nil if they are in Dir
}

// Find returns the exercise for a word: the exercise's number or id, or the default name of its
// folder.
func Find(word string) (*exercises.Lesson, error) {
	all, err := exercises.All()
	if err != nil {
		return nil, err
	}
	for _, l := range all {
		if fmt.Sprint(l.Number) == strings.TrimLeft(word, "0") || l.ID == word || l.Folder() == word {
			return l, nil
		}
	}
	if FindPuzzle(word) != nil {
		return nil, inputf(`%s is a puzzle, so it has no directory. To open it, run "parley stage" and click Puzzles`, word)
	}
	return nil, inputf(`unknown exercise %.40q (available: 1 to %d). To list the exercises, run "parley lesson"`, word, len(all))
}

// Existing says what Start does with a folder that is not empty.
type Existing int

// What Start can do with a folder that is not empty.
const (
	Refuse     Existing = iota // change nothing, and return an error
	AddMissing                 // write only the missing files
	RenameOld                  // rename the old folder, and write a new one
)

// Start writes an exercise's files into a folder. It never overwrites a file. It returns the names
// of the files that it wrote. If it renamed an old folder, it also returns the new name of this
// folder.
func Start(l *exercises.Lesson, dir string, existing Existing, now time.Time) (wrote []string, renamed string, err error) {
	work, err := newWork(l, now)
	if err != nil {
		return nil, "", err
	}
	list, err := os.ReadDir(dir)
	_, noState := os.Stat(filepath.Join(dir, StateFile))
	switch {
	case errors.Is(err, fs.ErrNotExist):
	case err != nil:
		return nil, "", &InputError{err}
	case len(list) == 0:
	case IsOwn(dir):
		return nil, "", inputf("%s is the exercise's source directory and was left unchanged. "+
			"Choose another directory for the student's files", dir)
	case existing == Refuse:
		return nil, "", inputf("%s already exists and was left unchanged. Choose another directory, "+
			"use --missing to restore only the missing files, "+
			"or use --again to start over (the old directory is kept under another name)", dir)
	case existing == RenameOld:
		if renamed, err = renameFolder(dir); err != nil {
			return nil, "", err
		}
	case errors.Is(noState, fs.ErrNotExist):
	default:
		f, err := Open(dir)
		if err != nil {
			return nil, "", err
		}
		if f.Lesson.ID != l.ID {
			return nil, "", inputf("%s contains exercise %s, not %s, and was left unchanged. Choose another directory",
				dir, shortName(f.Lesson), shortName(l))
		}
	}
	files := maps.Clone(l.Files)
	files[BriefFile], files[StateFile] = []byte(l.Brief), work.encode()
	wrote, err = writeMissing(dir, files)
	return wrote, renamed, err
}

// renameFolder renames an exercise's folder, for example from lesson to lesson.1. It returns the
// new name.
func renameFolder(dir string) (string, error) {
	clean, err := filepath.Abs(dir)
	if err != nil {
		return "", &InputError{err}
	}
	if here, err := os.Getwd(); err == nil && (here == clean || strings.HasPrefix(here, clean+string(filepath.Separator))) {
		return "", inputf("cannot rename %[1]s while you are in it. Change to its parent directory, "+
			"and rerun the command with %[1]s as the directory", clean)
	}
	if _, err := os.Stat(filepath.Join(clean, StateFile)); err != nil {
		return "", inputf("%s is not an exercise directory, so it was not renamed. Choose another directory", dir)
	}
	for i := 1; ; i++ {
		old := fmt.Sprintf("%s.%d", clean, i)
		if _, err := os.Lstat(old); err == nil {
			continue
		}
		if err := os.Rename(clean, old); err != nil {
			return "", &InputError{err}
		}
		return fmt.Sprintf("%s.%d", filepath.Clean(dir), i), nil
	}
}

// writeMissing writes the files that a folder does not have yet, and returns their names. It
// creates the folder if there is none.
func writeMissing(dir string, files map[string][]byte) (wrote []string, err error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, &InputError{err}
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		f, err := os.OpenFile(filepath.Join(dir, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
		if errors.Is(err, fs.ErrExist) {
			continue
		}
		if err == nil {
			_, err = f.Write(files[name])
			if err = errors.Join(err, f.Close()); err != nil {
				_ = os.Remove(f.Name()) // otherwise --missing would keep the partial file
			}
		}
		if err != nil {
			return wrote, &InputError{err}
		}
		wrote = append(wrote, name)
	}
	return wrote, nil
}

// Open opens the folder of an exercise.
func Open(dir string) (*Folder, error) {
	file := filepath.Join(dir, StateFile)
	b, err := readJSON(file, maxState)
	info, missing := os.Stat(dir)
	switch {
	case missing != nil || !info.IsDir():
		return nil, inputf(`exercise directory %s does not exist. To start exercise N, run "parley lesson start N"`, dir)
	case errors.Is(err, fs.ErrNotExist):
		return nil, inputf("%s is not an exercise directory: missing %s. If you deleted this file from exercise N, "+
			"restore it with %s. Your other files will not be changed", dir, StateFile, restoreCommand("N", dir))
	case err != nil && !isMalformed(err):
		return nil, &InputError{err}
	}
	f := &Folder{Dir: dir}
	if err = cmp.Or(err, decode(b, &f.State)); err == nil {
		f.Lesson, err = f.State.Exercise()
	}
	if errors.Is(err, errNewer) {
		return nil, inputf("%s: %w", file, err)
	}
	if err != nil {
		return nil, inputf("cannot read %s: %w. If you edited this file, "+
			"delete it and run %s, where N is the exercise number. This keeps your work, "+
			"but resets the check and hint counts", file, err, restoreCommand("N", dir))
	}
	return f, nil
}

// Save writes the student's progress into StateFile.
func (f *Folder) Save() error {
	file := filepath.Join(f.Dir, StateFile)
	if err := textfile.Replace(file, f.State.encode(), 0o644, nil); err != nil {
		return fmt.Errorf("cannot save your progress: %w", err)
	}
	return nil
}

// Files reads the student's files. If files are missing, the error names them, and also the files
// that the folder has: a student may have renamed one.
func (f *Folder) Files() (map[string][]byte, error) {
	if f.files != nil {
		return f.files, nil
	}
	all := map[string][]byte{}
	var missing []string
	for _, name := range slices.Sorted(maps.Keys(f.Lesson.Files)) {
		b, err := readBounded(filepath.Join(f.Dir, name), scenarios.MaxSize)
		switch {
		case errors.Is(err, fs.ErrNotExist):
			missing = append(missing, name)
		case err != nil:
			return nil, &InputError{err}
		}
		all[name] = b
	}
	if len(missing) == 0 {
		return all, nil
	}
	var present []string
	list, _ := os.ReadDir(f.Dir) // an error means that there is nothing to list
	for _, x := range list {
		present = append(present, x.Name())
	}
	return nil, inputf("%s is missing %s (found %.400q). If you renamed a file, change its name back. Otherwise, "+
		"run %s to restore only the missing files",
		f.Dir, strings.Join(missing, " and "), strings.Join(present, ", "), restoreCommand(f.origin(), f.Dir))
}

// restoreCommand returns the command that writes the missing files of an exercise into a folder.
func restoreCommand(exercise, dir string) string {
	return advice.Command("lesson", "start", exercise, advice.File(dir), "--missing")
}

// shortName returns the number of an exercise or, if it has none, its id.
func shortName(l *exercises.Lesson) string {
	if l.Number == 0 {
		return l.ID
	}
	return labelOf(l.Number)
}

// origin returns the argument with which parley lesson start finds the exercise of a folder.
func (f *Folder) origin() string {
	if f.Lesson.Number == 0 {
		return advice.File(filepath.Join(f.Dir, StateFile))
	}
	return shortName(f.Lesson)
}

// readJSON reads a file as readBounded does, also if an editor has saved it as UTF-16.
func readJSON(file string, limit int64) ([]byte, error) {
	b, err := readBounded(file, limit)
	if err != nil {
		return nil, err
	}
	return textfile.JSON(b)
}

// isMalformed reports whether an error of readJSON is about what the file contains.
func isMalformed(err error) bool { return errors.As(err, new(*textfile.Error)) }

// readBounded reads a regular file. If the file has more than limit bytes, it returns an error.
func readBounded(file string, limit int64) ([]byte, error) {
	info, err := os.Stat(file)
	switch {
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, fmt.Errorf("%s is not a file", file)
	case info.Size() > limit:
		return nil, fmt.Errorf("%s is too large (limit: %d bytes)", file, limit)
	}
	return os.ReadFile(file)
}

// WriteSolution writes the solution into the subfolder "solution" of the student's folder, and
// returns the path of this subfolder. Files that the subfolder already has are not overwritten.
// WriteSolution also stores that the solution was shown.
func (f *Folder) WriteSolution() (dir string, err error) {
	files, err := f.Lesson.Solution()
	if err != nil {
		return "", err
	}
	written, _ := readBounded(filepath.Join(f.Dir, exercises.AnswersFile), scenarios.MaxSize) // no file, no answers
	f.State.RecordSolution(f.Lesson, readableAnswers(f.Lesson, written))
	if err := f.Save(); err != nil {
		return "", &InputError{err}
	}
	dir = filepath.Join(f.Dir, "solution")
	_, err = writeMissing(dir, files)
	return dir, err
}

// OpenAll opens what a student has handed in: the folder of an exercise, or a file that the
// workbench has saved, with one exercise or more. If this file does not contain the student's name,
// [Folder.Student] is the name of the file without ".json". For a folder, [Folder.Student] is the
// name of the parent folder.
func OpenAll(path string) ([]*Folder, error) {
	if info, err := os.Stat(path); err != nil || info.IsDir() {
		f, err := Open(path)
		if err != nil {
			return nil, err
		}
		if abs, err := filepath.Abs(path); err == nil {
			f.Student = filepath.Base(filepath.Dir(abs))
		}
		return []*Folder{f}, nil
	}
	b, err := readJSON(path, maxWork)
	if isMalformed(err) && strings.EqualFold(filepath.Ext(path), ".json") {
		return nil, inputf("cannot read an exercise from this file: %w", err)
	} else if err != nil && !isMalformed(err) {
		return nil, &InputError{err}
	}
	return openSaved(b, path)
}

var errNotSaved = errors.New("this file does not contain an exercise; expected an exercise directory, " +
	`or a file saved with "Save for your teacher" in the browser`)

// openSaved opens the exercises in the content of a file that the workbench has saved.
func openSaved(b []byte, path string) (_ []*Folder, err error) {
	var saved struct {
		Student   string            `json:"student"`
		Exercises []json.RawMessage `json:"exercises"`
	}
	if err := decode(b, &saved); errors.Is(err, errNewer) {
		return nil, &InputError{err}
	} else if err != nil || len(saved.Exercises) == 0 {
		return nil, &InputError{errNotSaved}
	}
	var all []*Folder
	for _, one := range saved.Exercises {
		var w Work
		if err := decode(one, &w); err != nil {
			return nil, &InputError{err}
		}
		f := &Folder{Dir: path, Student: cmp.Or(saved.Student, strings.TrimSuffix(filepath.Base(path), ".json")), State: w.State, typedName: saved.Student}
		if f.Lesson, err = w.Exercise(); err != nil {
			return nil, &InputError{err}
		}
		f.files = w.Files(f.Lesson)
		all = append(all, f)
	}
	return all, nil
}
