package exercises

import (
	"cmp"
	"embed"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v4"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/lazy"
)

//go:embed [0-9]* template
var content embed.FS

// File is the name of the file that makes a folder an exercise: see [Lesson].
const File = "lesson.yaml"

// The limits of an exercise, which can come from a stranger.
const (
	mostBytes = 256 << 10 // of one file
	mostFiles = 20        // in start/, and in solution/
	mostRuns  = 1000      // of all checks together, with their seeds
)

// All returns all exercises that come with Parley, in order. An error means that the exercises
// themselves are wrong.
func All() ([]*Lesson, error) {
	ids, err := fs.Glob(content, "[0-9]*") // sorted: the names begin with two digits
	if err != nil {
		return nil, err
	}
	var all []*Lesson
	for _, id := range ids {
		l := &Lesson{ID: id}
		if _, err = fmt.Sscanf(id, "%d-", &l.Number); err == nil {
			err = l.load()
		}
		if err != nil {
			return nil, fmt.Errorf("exercise %s: %w", id, err)
		}
		all = append(all, l)
	}
	return all, nil
}

// IsBuiltIn reports whether an exercise with an id comes with Parley. Unlike [All], it loads none.
func IsBuiltIn(id string) bool {
	_, err := fs.Stat(content, id+"/"+File)
	return err == nil && id != "template"
}

// Template returns the folder of a small exercise, from which a teacher can begin.
func Template() fs.FS {
	folder, _ := fs.Sub(content, "template") // never fails for a valid name
	return folder
}

// Load reads a teacher's own exercise from its folder. The folder's name becomes its id.
func Load(name string, folder fs.FS) (*Lesson, error) {
	l := &Lesson{ID: strings.Trim(notInID().ReplaceAllString(name, "-"), "-"), source: folder}
	if l.ID == "" || len(l.ID) > 100 || IsBuiltIn(l.ID) {
		return nil, fmt.Errorf("invalid exercise name %.40q: use a short directory name that is not taken by a built-in exercise", name)
	}
	if err := l.load(); err != nil {
		return nil, err
	}
	if _, err := l.Solution(); err != nil {
		return nil, err
	}
	return l, nil
}

var (
	notInID = lazy.Compile(`[^\pL\pM\pN_-]+`)
	word    = lazy.Compile(`^[\pL\pN][\pL\pM\pN_.-]*$`) // an id, an answer, or the name of a file
)

// folder returns the folder of the exercise.
func (l *Lesson) folder() fs.FS {
	if l.source != nil {
		return l.source
	}
	folder, _ := fs.Sub(content, path.Join(".", "/"+l.ID)) // never fails for a clean path
	return folder
}

// read returns the text of a file of the exercise, in UTF-8.
func (l *Lesson) read(name string) ([]byte, error) {
	f, err := l.folder().Open(name)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("the exercise is missing %s: %w", name, fs.ErrNotExist)
	} else if err != nil {
		return nil, err
	}
	defer func() { _ = f.Close() }() // it was only read
	b, err := io.ReadAll(io.LimitReader(f, mostBytes+1))
	if err != nil {
		return nil, err
	}
	if len(b) > mostBytes {
		return nil, fmt.Errorf("%s is too large (limit: %d bytes)", name, mostBytes)
	}
	file, err := textfile.Decode(b)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	return append([]byte{}, file.Text...), nil
}

// load reads the files of the exercise, and checks that they fit together.
func (l *Lesson) load() error {
	src, err := l.read(File)
	if err != nil {
		return err
	}
	if err := yaml.Load(src, l, yaml.WithKnownFields()); err != nil {
		return fmt.Errorf("%s: %w", File, err)
	}
	brief, err := l.read("brief.md")
	if err != nil {
		return err
	}
	notes, err := l.read("notes.md")
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	l.Title, l.Brief, l.Notes = strings.Join(strings.Fields(l.Title), " "), string(brief), string(notes)
	if l.Files, err = l.files("start"); err != nil {
		return err
	}
	if err := cmp.Or(l.checkKeys(), l.checkQuestions(), l.checkChecks()); err != nil {
		return fmt.Errorf("%s: %w", File, err)
	}
	l.Files[AnswersFile] = l.Answers(nil)
	return nil
}

// files returns the contents of the files in some folders of the exercise, by their names. A file
// replaces one with the same name in an earlier folder.
func (l *Lesson) files(folders ...string) (map[string][]byte, error) {
	all := map[string][]byte{}
	for _, folder := range folders {
		list, err := fs.ReadDir(l.folder(), folder)
		if err != nil {
			return nil, fmt.Errorf("the exercise needs a %q directory containing the scenario: %w", folder, err)
		}
		// Editors and file managers leave such files behind.
		list = slices.DeleteFunc(list, func(f fs.DirEntry) bool {
			return f.IsDir() || strings.HasPrefix(f.Name(), ".") || strings.HasSuffix(f.Name(), "~")
		})
		if len(list) > mostFiles {
			return nil, fmt.Errorf("directory %q has %d files; at most %d are allowed", folder, len(list), mostFiles)
		}
		for _, f := range list {
			if !word().MatchString(f.Name()) || slices.Contains(written, strings.ToLower(f.Name())) || !f.Type().IsRegular() {
				return nil, fmt.Errorf("directory %q cannot contain %.60q: only regular files named with letters, "+
					"digits and .-_ are allowed, and these names are reserved: %s",
					folder, f.Name(), strings.Join(written, ", "))
			}
			if all[f.Name()], err = l.read(path.Join(folder, f.Name())); err != nil {
				return nil, err
			}
		}
	}
	return all, nil
}

// written has the names that Parley itself uses in a student's folder.
var written = []string{AnswersFile, "brief.md", "lesson.json", "page.html", "solution"}

// checkKeys returns an error if a key that every exercise needs is missing.
func (l *Lesson) checkKeys() error {
	_, badMoment := terms.ParseDuration(l.Moment)
	switch {
	case l.Moment != "" && badMoment != nil:
		return fmt.Errorf(`"moment" must be a time since the start, such as 6d, not %q`, l.Moment)
	case l.Title == "":
		return errors.New(`missing "title"`)
	case l.Files[l.Edit] == nil:
		return fmt.Errorf(`unknown file %q in "edit": expected the scenario that students change (available in start/: %s)`,
			l.Edit, strings.Join(slices.Sorted(maps.Keys(l.Files)), ", "))
	case l.Change == "" || len(l.Parts) == 0:
		return errors.New(`missing "change" or "parts": describe what students may change in "change", and list it in "parts", ` +
			"such as [script]")
	case len(l.Questions) == 0:
		return errors.New(`"questions" needs at least one question for students to answer before they run the scenario`)
	case len(l.Checks) == 0:
		return errors.New(`"checks" needs at least one check`)
	}
	return nil
}

// checkQuestions returns an error for a question that no student could answer rightly.
func (l *Lesson) checkQuestions() error {
	for i := range l.Questions {
		q := &l.Questions[i]
		n, notNumber := strconv.ParseUint(q.Answer, 10, 31)
		switch {
		case !word().MatchString(q.ID) || l.Question(q.ID) != q:
			return fmt.Errorf(`question %d needs a unique, one-word "id"`, i+1)
		case q.IsText() && q.Ask != "":
			if len(q.Feedback) > 0 {
				return fmt.Errorf(`question %q has "feedback" but no "answer". Add an answer, `+
					"or remove the feedback to make it a free-text question", q.ID)
			}
		case q.Ask == "" || q.Points < 1:
			return fmt.Errorf(`question %q needs "ask" (the question text) and "points" (1 or more)`, q.ID)
		case slices.ContainsFunc(q.Options, func(o Option) bool { return !word().MatchString(o.Is) }):
			return fmt.Errorf(`question %q: each option's "is" must be a single word; put longer descriptions in "says"`, q.ID)
		case len(q.Options) == 0 && (notNumber != nil || fmt.Sprint(n) != q.Answer):
			return fmt.Errorf(`question %q has no "options", so its "answer" must be a whole number, not %q`, q.ID, q.Answer)
		case len(q.Options) > 0 && !slices.ContainsFunc(q.Options, func(o Option) bool { return o.Is == q.Answer }):
			return fmt.Errorf("answer %q is not one of the options for question %q", q.Answer, q.ID)
		}
	}
	return nil
}

// checkChecks returns an error for a check that cannot be played, or whose feedback is missing.
func (l *Lesson) checkChecks() error {
	runs := 0
	for i := range l.Checks {
		c := &l.Checks[i]
		c.Test = cmp.Or(c.Test, &Test{})
		runs += max(1, len(c.Runs)) * min(cmp.Or(c.Seeds, 5), mostRuns+1)
		switch {
		case !word().MatchString(c.ID) || slices.ContainsFunc(l.Checks[:i], func(x Check) bool { return x.ID == c.ID }):
			return fmt.Errorf(`check %d needs a unique, one-word "id"`, i+1)
		case c.Text == "" || c.Points < 1:
			return fmt.Errorf(`check %q needs "text" and "points" (1 or more)`, c.ID)
		case len(c.Expect) == 0 && l.Number == 0:
			return fmt.Errorf(`check %q is missing "expect"; add an expectation such as {plan: truce, outcome: adopted}`, c.ID)
		case c.After != "" && !slices.ContainsFunc(l.Checks[:i], func(x Check) bool { return x.ID == c.After }):
			return fmt.Errorf(`check %q: "after" must be the id of an earlier check, not %q`, c.ID, c.After)
		case c.Enough < 0 || c.Enough > cmp.Or(c.Seeds, 5):
			return fmt.Errorf(`check %q: "enough" must be between 1 and the number of seeds`, c.ID)
		case c.Seeds < 0 || runs > mostRuns:
			return fmt.Errorf(`check %q: "seeds" must be 1 or more, and the checks are limited to %d runs in total`, c.ID, mostRuns)
		}
		says := []string{c.Say}
		for _, r := range c.Runs {
			if says = append(says, r.Say); len(r.Add) > 0 && len(r.Script) > 0 {
				return fmt.Errorf(`check %q: a run cannot have both "add" and "script"; put all its steps under "script"`, c.ID)
			}
		}
		for _, m := range c.Mistakes {
			if says = append(says, m.Say); m.Say == "" {
				return fmt.Errorf(`check %q: each entry in "mistakes" needs feedback under "say"`, c.ID)
			}
		}
		for _, say := range says {
			if _, known := l.Feedback[say]; !known && word().MatchString(say) && !strings.HasSuffix(say, ".") && len(say) == len([]rune(say)) {
				return fmt.Errorf(`check %q: unknown feedback id %q; define it under "feedback", or use a full sentence`, c.ID, say)
			}
		}
	}
	return nil
}
