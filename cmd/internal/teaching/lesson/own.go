package lesson

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
)

// New writes a small exercise into a new folder. A teacher begins her own exercise from it.
func New(dir string) error {
	if list, _ := os.ReadDir(dir); len(list) > 0 { // CopyFS reports any other problem
		return inputf("%s already exists and was left unchanged. Choose another directory", dir)
	}
	if err := os.CopyFS(dir, exercises.Template()); err != nil {
		return &InputError{err}
	}
	return nil
}

// IsOwn reports whether a folder is a teacher's exercise, and not the work of a student.
func IsOwn(dir string) bool {
	_, noExercise := os.Stat(filepath.Join(dir, exercises.File))
	_, noWork := os.Stat(filepath.Join(dir, StateFile))
	return noExercise == nil && noWork != nil
}

// Load reads a teacher's own exercise from its folder, or from the file that [Pack] has made.
func Load(path string) (l *exercises.Lesson, err error) {
	abs, err := filepath.Abs(path)
	if err != nil {
		return nil, &InputError{err}
	}
	if info, missing := os.Stat(path); missing == nil && info.IsDir() {
		l, err = exercises.Load(filepath.Base(abs), os.DirFS(path))
	} else {
		l, err = unpackFile(path)
	}
	if err == nil {
		err = checkNames(l)
	}
	if err != nil {
		return nil, inputf("%s: %w", path, err)
	}
	return l, nil
}

// unpackFile reads the file that [Pack] has made.
func unpackFile(path string) (*exercises.Lesson, error) {
	b, err := readJSON(path, maxWork)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, errors.New("no such file or directory")
	} else if err != nil && !isMalformed(err) {
		return nil, err
	}
	var s State
	if err := decode(b, &s); errors.Is(err, errNewer) {
		return nil, err
	} else if err != nil || s.Format != stateFormat {
		return nil, fmt.Errorf(`not an exercise: expected a directory containing %s, or a file created by "parley lesson pack"`,
			exercises.File)
	}
	return s.Exercise()
}

// implies reports whether a file is short, and its long form has a path.
func implies(file []byte, path []string) bool {
	places := edit.Locate("", file)
	_, found := places.Written(path...)
	return found && places.Literal() != places
}

// checkNames returns an error if an exercise allows changes to something that its scenario cannot
// have. Such a slip would fail right answers.
func checkNames(l *exercises.Lesson) error {
	s, err := scenarios.ParseFrom(model.StoredUpTo20, filepath.Join("start", l.Edit), l.Files[l.Edit])
	if err != nil {
		return err
	}
	start, _ := scenarios.ReadDocument(l.Edit, l.Files[l.Edit]) // it was parsed above
	known := append(slices.Collect(maps.Keys(partsOf(s))), namedRules)
	slices.Sort(known)
	for _, part := range l.Parts {
		path := strings.Split(part, "/")
		switch {
		case len(path) == 1 && !slices.Contains(known, part) && part != oneProcedure:
			return fmt.Errorf(`%s: unknown part %q in "parts" (available: %s, or a path such as plans/truce/terms). `+
				`Groups are included in "capitals"`, exercises.File, part, strings.Join(known, ", "))
		case len(path) > 2 && valueAt(start, path[:len(path)-1]) == nil && !implies(l.Files[l.Edit], path[:len(path)-1]):
			return fmt.Errorf(`%s: path %q in "parts" does not exist in %s. Use that file's keys, as in plans/truce/terms`,
				exercises.File, part, l.Edit)
		}
	}
	if len(l.StepRules) > 0 && !slices.Contains(l.Parts, "script") {
		return fmt.Errorf(`%s: "steps" requires "script" to be listed in "parts"`, exercises.File)
	}
	for _, r := range l.StepRules {
		for _, at := range r.At {
			if _, err := ReadStepTime(s, at); err != nil {
				return fmt.Errorf(`%s: invalid "at" in "steps" (expected a time such as day 2 or 1d12h): %w`, exercises.File, err)
			}
		}
		for _, id := range r.By {
			if s.Charter.Capital(id) == nil {
				return fmt.Errorf(`%s: capital %q in "steps" does not exist in %s`, exercises.File, id, l.Edit)
			}
		}
	}
	return nil
}

// Pack returns an exercise as one file, which the workbench and [Load] open. It is the [Work] of a
// student who has not begun.
func Pack(l *exercises.Lesson) ([]byte, error) {
	w, err := newWork(l, time.Time{})
	if err != nil {
		return nil, err
	}
	b, err := json.MarshalIndent(w, "", "  ")
	return append(b, '\n'), err
}

// Trial is the result of grading one of the answers that come with an exercise.
type Trial struct {
	Name string `json:"name"` // start, solution, or wrong/NAME
	OK   bool   `json:"ok"`   // the solution passes; the others fail, with the feedback that the exercise names
	Says string `json:"says"` // what happened, with the feedback that a student would read
}

// Verify grades the start, the solution and the wrong answers of an exercise, each with the right
// predictions. dir is the folder of the exercise, for messages.
func Verify(ctx context.Context, l *exercises.Lesson, dir string, player Player) (all []Trial, err error) {
	cases := append([]exercises.Wrong{{Name: "start"}, {}}, l.Wrong...)
	for i := range cases {
		w := &cases[i]
		name, from := "wrong/"+w.Name, w
		if i < 2 {
			name, from = cmp.Or(w.Name, "solution"), &exercises.Wrong{}
		}
		files, err := l.WrongFiles(from)
		if err != nil {
			return nil, &InputError{err}
		}
		if i == 0 {
			answers := files[exercises.AnswersFile]
			files = maps.Clone(l.Files)
			files[exercises.AnswersFile] = answers
		}
		g, err := gradeCopy(ctx, l, files, filepath.Join(dir, name), player)
		if err != nil {
			return nil, err
		}
		all = append(all, trialOf(name, g, i == 1, w.Feedback))
	}
	return all, nil
}

// gradeCopy grades files that come from several folders. A program needs them in one.
func gradeCopy(ctx context.Context, l *exercises.Lesson, files map[string][]byte, folder string, player Player) (g *Grade, err error) {
	if len(files) > 2 { // more than the scenario and the answers
		if folder, err = os.MkdirTemp("", "parley-lesson"); err != nil {
			return nil, err
		}
		defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()
		if _, err := writeMissing(folder, files); err != nil {
			return nil, err
		}
	}
	return GradeFiles(ctx, l, files, player, Options{Folder: folder})
}

// unfilled matches a word in braces that is left in a teacher's feedback.
var unfilled = regexp.MustCompile(`\{[a-z]+\}`)

// trialOf judges a grade. feedback is the id of the feedback that a wrong answer must get, or "".
func trialOf(name string, g *Grade, mustPass bool, feedback string) Trial {
	i := slices.IndexFunc(g.Results, func(r Result) bool { return !r.Held })
	switch {
	case i < 0 && mustPass:
		return Trial{name, true, "passes."}
	case i < 0:
		return Trial{name, false, "passes, but should fail."}
	}
	r := &g.Results[i]
	says := fmt.Sprintf("fails “%s”: %s", r.Text, r.Feedback)
	switch {
	case mustPass:
		return Trial{name, false, "should pass, but " + says}
	case feedback != "" && feedback != r.FeedbackID:
		return Trial{name, false, fmt.Sprintf("should get the feedback %s, but %s", feedback, says)}
	case unfilled.MatchString(r.Feedback):
		return Trial{name, false, fmt.Sprintf("%s The placeholder %s has no value.", says, unfilled.FindString(r.Feedback))}
	}
	return Trial{name, true, says}
}
