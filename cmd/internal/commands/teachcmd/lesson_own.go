package teachcmd

import (
	"errors"
	"fmt"
	"os"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/text"
)

// This file has the parts of parley lesson that are about a teacher's own exercises.

var errStrangersProgram = errors.New("this custom exercise runs an external program, " +
	"which would run with your user permissions. If you trust the program, add --allow-programs")

// trusts reports whether parley lesson check may run the programs of an exercise.
func (l *lessonCall) trusts(x *exercises.Lesson) bool {
	return x.Number > 0 || l.c.Bool("allow-programs")
}

// findExercise returns an exercise of Parley by its number or id, or a teacher's own by its path.
func findExercise(word string) (*exercises.Lesson, error) {
	x, err := lesson.Find(word)
	if _, missing := os.Stat(word); err != nil && missing == nil {
		return lesson.Load(word)
	}
	return x, err
}

// headed returns a text of an exercise below its title, without characters that control a terminal.
func headed(x *exercises.Lesson, body string) string {
	return text.Clean(x.Heading()+"\n\n"+body) + "\n"
}

// nameOfExercise returns "exercise 3" or, for a teacher's own, "the exercise".
func nameOfExercise(x *exercises.Lesson) string {
	if x.Number == 0 {
		return "the exercise"
	}
	return fmt.Sprint("exercise ", x.Number)
}

// newOwn writes a folder from which a teacher can begin.
func (l *lessonCall) newOwn(args []string) error {
	if len(args) == 0 {
		return console.Usagef(`lesson new: missing directory name; for example, run "parley lesson new my-truce"`)
	}
	if err := lesson.New(args[0]); err != nil {
		return err
	}
	return l.Print("Created a starter exercise in %s. Edit brief.md, lesson.yaml and the scenarios in start/ and solution/.\n"+
		"Then check it: %s\n",
		args[0], lessonCommand("check", args...))
}

// verify checks that the start of a teacher's exercise fails, and that its solution passes.
func (l *lessonCall) verify(dir string) error {
	x, err := lesson.Load(dir)
	if err != nil {
		return err
	}
	trials, err := lesson.Verify(l.c.Context, x, dir, &lessonPlayer{l.Pool, l.trusts(x), true})
	if err != nil {
		return err
	}
	p := text.NewPage(l.style)
	p.Para(text.Bold, "", "", fmt.Sprintf("%s (%s)", x.Heading(), text.Count(x.Points(), "point")))
	for _, t := range trials {
		look, mark := text.Good, "  ✓ "
		if !t.OK {
			look, mark = text.Bad, "  ✗ "
		}
		p.Para(look, mark, "    ", text.OneLine(t.Name+" "+t.Says))
	}
	for _, q := range x.Questions {
		if q.IsText() {
			p.Para(text.Plain, "  – ", "    ", fmt.Sprintf(`Question %s has no "answer", `+
				"so it is free text and is not graded automatically. You can read the answers in the CSV report.", q.ID))
		}
	}
	if slices.ContainsFunc(trials, func(t lesson.Trial) bool { return !t.OK }) {
		p.Para(text.Bad, "", "", "The exercise is not ready.")
		return errors.Join(l.Output(l.c, trials, p.String()), console.Exit(sim.StatusFailed))
	}
	p.Para(text.Good, "", "", "The exercise is ready. To hand it out as one file: "+lessonCommand("pack", dir))
	return l.Output(l.c, trials, p.String())
}

// pack writes a teacher's exercise as one file.
func (l *lessonCall) pack(args []string) error {
	if len(args) == 0 {
		return console.Usagef("lesson pack: missing exercise directory")
	}
	x, err := lesson.Load(args[0])
	if err != nil {
		return err
	}
	packed, err := lesson.Pack(x)
	if err != nil {
		return err
	}
	file := x.ID + ".exercise.json"
	if err := l.Reserve(file, console.Document); err != nil {
		return err
	}
	if err := l.WriteBytes(file, packed); err != nil {
		return err
	}
	return l.Print("Wrote %s. Students can open it under Exercises in the browser, or run: %s\n",
		file, lessonCommand("start", file))
}
