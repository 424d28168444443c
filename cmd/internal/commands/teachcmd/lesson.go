package teachcmd

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/text"
)

func LessonCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "lesson",
		Usage:       "list, start and grade exercises",
		ArgsUsage:   "[start N [DIR] | check [DIR] | hint [DIR] | solution [DIR] | brief [DIR] | notes N | report DIR... | new DIR | pack DIR]",
		UsageText:   "parley lesson [COMMAND] [options]",
		Description: lessonHelp,
		Flags: console.WithText(
			console.BoolFlag("missing", "start: write only the files that are missing"),
			console.BoolFlag("again", "start: rename the existing directory and start over"),
			console.BoolFlag("instructor", "start: also write the teacher's notes"),
			console.JSONFlag(),
			console.BoolFlag("allow-programs", "report: run students' programs; check: run the programs in a custom exercise"),
			&cli.StringSliceFlag{Name: "exercise", Usage: "report: grade only exercise `N`, a puzzle such as P3, " +
				"or a set such as 3,P1-P7; can be repeated. For a custom exercise, " +
				"pass its directory (once per version) to grade against your own copy"},
			&cli.IntFlag{Name: "students-at", DefaultText: "1, if unambiguous", Usage: "report: the students' directories are " +
				"at level `N`: 0 for DIR itself, 1 for DIR/ana, 2 for DIR/section/ana"},
			&cli.StringFlag{Name: "junit", Usage: "report: write JUnit XML to file `F`"},
			&cli.StringFlag{Name: "csv", Usage: "report: write the grades as CSV to file `F`"},
		),
		Action: func(c *cli.Context) error {
			return (&lessonCall{e, c, e.Style(c)}).run(c.Args().First(), c.Args().Tail())
		},
	}
}

// lessonCall is one call of parley lesson.
type lessonCall struct {
	*console.Env
	c     *cli.Context // the flags and arguments
	style text.Options // the width and colour of the output
}

// run carries out a command such as parley lesson start 1. Here, the parameter "word" is "start",
// and args has the "1".
func (l *lessonCall) run(word string, args []string) error {
	words := map[string]func([]string) error{"": l.list, "list": l.list, "start": l.start, "check": l.check, "hint": l.hint,
		"solution": l.solution, "report": l.reportClass, "new": l.newOwn, "pack": l.pack,
		"brief": func(args []string) error { return l.show(args, func(x *exercises.Lesson) string { return x.Brief }) },
		"notes": l.notes,
	}
	if isNumber := word != "" && strings.Trim(word, "0123456789") == ""; isNumber {
		return l.start(append([]string{word}, args...))
	}
	f, known := words[word]
	if !known {
		return console.Usagef("lesson: unknown command %q%s",
			word, console.OneOf(word, []string{"list", "start", "check", "hint", "solution", "brief", "notes", "report",
				"new", "pack"}))
	}
	if len(args) > 1 && word != "start" && word != "report" {
		return console.Usagef("lesson %s: too many arguments; expected one exercise directory or number", word)
	}
	return f(args)
}

func (l *lessonCall) list([]string) error {
	all, err := exercises.All()
	if err != nil {
		return err
	}
	var list []map[string]any
	text := ""
	for _, x := range all {
		list = append(list, map[string]any{"number": x.Number, "id": x.ID, "title": x.Title, "teaches": x.Teaches, "minutes": x.Minutes,
			"points": x.Points(), "folder": x.Folder(), "courses": x.Courses})
		text += fmt.Sprintf("%2d  %-45s %3d min  %s\n    %s\n", x.Number, x.Title, x.Minutes, strings.Join(x.Courses, ", "), x.Teaches)
	}
	text += "\nFor eighteen Raft puzzles, run \"parley stage\" and click Puzzles.\n"
	return l.Output(l.c, list, text+"To start the first exercise: parley lesson start 1\n")
}

// start writes the files of an exercise into a folder, and prints the task.
func (l *lessonCall) start(args []string) error {
	if len(args) == 0 || len(args) > 2 {
		return console.Usagef("lesson start: expected an exercise and an optional directory for your work\n" +
			`Run "parley lesson start N [DIR]", where N is an exercise number or the path of a custom exercise.`)
	}
	x, err := findExercise(args[0])
	if err != nil {
		return err
	}
	dir, existing := x.Folder(), lesson.Refuse
	if len(args) == 2 {
		dir = args[1]
	}
	if l.c.Bool("missing") {
		existing = lesson.AddMissing
	} else if l.c.Bool("again") {
		existing = lesson.RenameOld
	}
	wrote, aside, err := lesson.Start(x, dir, existing, time.Now())
	if err != nil {
		return err
	}
	notes := filepath.Join(dir, "notes.md")
	if _, missing := os.Lstat(notes); missing != nil && l.c.Bool("instructor") {
		if err := console.WriteNew(notes, x.Notes); err != nil {
			return console.Usagef("lesson: %v", err)
		}
		wrote = append(wrote, "notes.md")
	}
	text := headed(x, x.Brief)
	if aside != "" {
		text += fmt.Sprintf("Renamed the old directory to %s.\n", aside)
	}
	text += fmt.Sprintf("Wrote to %s: %s\n", dir, cmp.Or(strings.Join(wrote, ", "), "nothing (no files were missing)"))
	return l.Print("%s%s", text, goThere(dir))
}

// folder opens the folder of an exercise. The argument is the folder or the number of the exercise.
// Without an argument, folder opens the exercise in the current folder. If there is none, it opens
// the only exercise in the direct subfolders.
func (l *lessonCall) folder(args []string) (*lesson.Folder, error) {
	if len(args) > 0 {
		dir := args[0]
		if _, missing := os.Stat(dir); missing != nil {
			if x, err := lesson.Find(dir); err == nil {
				dir = x.Folder()
			}
		}
		return lesson.Open(dir)
	}
	found, _ := filepath.Glob(lesson.StateFile) // the pattern is right, so there is no error
	if len(found) == 0 {
		found, _ = filepath.Glob(filepath.Join("*", lesson.StateFile))
	}
	switch len(found) {
	case 0:
		return nil, console.Usagef("no exercise found in this directory\n" +
			`Start one with "parley lesson start 1", or specify your exercise's directory.`)
	case 1:
		return lesson.Open(filepath.Dir(found[0]))
	}
	return nil, console.Usagef("found several exercises here; specify one of these directories: %s",
		strings.Join(console.NamesOf(found, filepath.Dir), ", "))
}

// hint prints the next hint. If there are no more hints, it prints the last one again.
func (l *lessonCall) hint(args []string) error {
	f, err := l.folder(args)
	if err != nil {
		return err
	}
	hints := f.Lesson.Hints
	if len(hints) == 0 {
		return l.Print("This exercise has no hints. To get the solution, run: %s\n", lessonCommand("solution", args...))
	}
	n := min(max(f.State.Hints, 0)+1, len(hints)) // the number in the state file can be wrong, such as -1
	if n > f.State.Hints {                        // the workbench can count one more
		f.State.Hints = n
		if err := f.Save(); err != nil {
			return console.Usagef("lesson: %v", err)
		}
	}
	text := fmt.Sprintf("Hint %d of %d: %s", n, len(hints), withPasteableCommands(hints[n-1], f))
	if n == len(hints) {
		text += "\nThat was the last hint. To get the solution, run: " + lessonCommand("solution", args...)
	}
	return l.Print("%s\n", lesson.Wrap(text, l.style))
}

var quotedCommand = regexp.MustCompile(`"parley [^"\n]+"`)

// withPasteableCommands marks the quoted commands of a hint, so that they are not wrapped.
// It gives the scenario's file its path, because the student can be outside the exercise's directory.
func withPasteableCommands(hint string, f *lesson.Folder) string {
	path := child.Quote(advice.File(filepath.Join(f.Dir, f.Lesson.Edit)))
	return quotedCommand.ReplaceAllStringFunc(hint, func(quoted string) string {
		words := strings.Split(strings.Trim(quoted, `"`), " ")
		if i := slices.Index(words, f.Lesson.Edit); i >= 0 {
			words[i] = path
		}
		return advice.Quoted(strings.Join(words, " "))
	})
}

// solution writes the solution into a folder of its own, and prints the answers to the questions.
func (l *lessonCall) solution(args []string) error {
	f, err := l.folder(args)
	if err != nil {
		return err
	}
	dir, err := f.WriteSolution()
	if err != nil {
		return err
	}
	var b strings.Builder
	if revealed := f.State.Revealed; len(revealed) > 0 {
		const note = "These unanswered questions are now worth half credit: "
		fmt.Fprintln(&b, lesson.Wrap(note+text.Join(revealed, "and")+".", l.style))
	}
	for _, q := range f.Lesson.Questions {
		if !q.IsText() {
			fmt.Fprintf(&b, "\n%s\n", lesson.Wrap(text.OneLine(q.Ask), l.style))
			fmt.Fprintln(&b, lesson.Wrap(fmt.Sprintf("%s: %s. %s", q.ID, q.Answer, q.Why), l.style))
		}
	}
	return l.Print("The solution to %s is in %s. Your own files are unchanged.\n"+
		"%s and the class report will show that you used the solution.\n%s",
		nameOfExercise(f.Lesson), dir, filepath.Join(f.Dir, lesson.StateFile), &b)
}

// notes prints the teacher's notes on an exercise or a puzzle. An exercise's folder can have a puzzle's name.
func (l *lessonCall) notes(args []string) error {
	word := strings.Join(args, "")
	if _, noWork := os.Stat(filepath.Join(word, lesson.StateFile)); noWork != nil && !lesson.IsOwn(word) {
		if notes := lesson.PuzzleNotes(word, l.style); notes != "" {
			return l.Print("%s", notes)
		}
		if puzzleLabel.MatchString(word) {
			return noSuchPuzzle(word)
		}
	}
	return l.show(args, func(x *exercises.Lesson) string { return x.Notes })
}

// show prints one text of an exercise, such as the task. The parameter "text" is the function that
// returns this text. The argument on the command line is the exercise's number or folder.
func (l *lessonCall) show(args []string, text func(*exercises.Lesson) string) error {
	var x *exercises.Lesson
	if len(args) > 0 {
		x, _ = lesson.Find(args[0]) // nil: there is no such exercise, so the argument must be a folder
		if x == nil && lesson.IsOwn(args[0]) {
			var err error
			if x, err = lesson.Load(args[0]); err != nil {
				return err
			}
		}
	}
	if x == nil {
		f, err := l.folder(args)
		if err != nil {
			return err
		}
		return l.Print("%s%s", headed(f.Lesson, text(f.Lesson)), goThere(f.Dir))
	}
	return l.Print("%s", headed(x, text(x)))
}

// goThere returns the line that leads to the folder in which the commands of a task work, or "".
func goThere(dir string) string {
	if filepath.Clean(dir) == "." {
		return ""
	}
	return "To begin: " + advice.Bare("cd "+child.Quote(advice.File(dir))) + "\n"
}

// lessonCommand returns a command such as parley lesson check DIR, for the end of a line.
func lessonCommand(word string, paths ...string) string {
	args := []string{"lesson", word}
	for _, path := range paths {
		args = append(args, advice.File(path))
	}
	return advice.Line(args...)
}
