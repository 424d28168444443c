package teachcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cli/webpage"
	"github.com/parley-sim/parley/cmd/internal/cli/worker"
	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// check grades the student's files, saves the progress in the folder, and prints the grade.
func (l *lessonCall) check(args []string) error {
	if dir := cmp.Or(strings.Join(args, ""), "."); lesson.IsOwn(dir) {
		return l.verify(dir)
	}
	f, err := l.folder(args)
	if err != nil {
		return err
	}
	g, err := l.grade(f, l.trusts(f.Lesson))
	if err != nil {
		return err
	}
	f.State.Record(g, time.Now())
	if err := f.Save(); err != nil {
		return console.Usagef("lesson: %v", err)
	}
	out, text := lesson.Summarize(f, g, nil), lesson.Text(g, l.style)
	if out.Page, err = l.writeMoment(f, g); err != nil {
		return err
	}
	if scene := lesson.Scene(f.Lesson, f.State.FirstAnswers); scene != "" {
		text += "To step through the logs of the task: parley stage " + scene + "\n"
	}
	if out.Page != "" {
		text += "To see where the run went wrong, open " + out.Page + "\n"
	}
	if g.FileFails() { // the hints are about the file
		text += "For a hint: " + lessonCommand("hint", args...) + "\n"
	}
	if g.Passed {
		return l.Output(l.c, out, text+nextAfter(f))
	}
	return errors.Join(l.Output(l.c, out, text), console.Exit(sim.StatusFailed))
}

// nextAfter returns the lines that lead from a passed exercise to the next one, or "" if there is none.
func nextAfter(f *lesson.Folder) string {
	next, err := lesson.Find(fmt.Sprint(f.Lesson.Number + 1))
	if err != nil || f.Lesson.Number == 0 {
		return ""
	}
	args := []string{fmt.Sprint(next.Number)}
	if dir := f.DirFor(next); dir != next.Folder() {
		args = append(args, dir)
	}
	return fmt.Sprintf("Next is exercise %d: %s\n  %s\n", next.Number, next.Title, lessonCommand("start", args...))
}

// grade returns the grade for the files of a folder. If programs is true, the student's program may
// run.
func (l *lessonCall) grade(f *lesson.Folder, programs bool) (*lesson.Grade, error) {
	files, err := f.Files()
	if err != nil {
		return nil, err
	}
	return lesson.GradeFiles(l.c.Context, f.Lesson, files, &lessonPlayer{l.Pool, programs, f.Lesson.Number == 0},
		lesson.Options{First: f.State.Predictions(), Folder: f.Dir})
}

// lessonPlayer is a [lesson.Player] that plays the scenarios of an exercise in worker processes.
type lessonPlayer struct {
	pool     *worker.Pool
	programs bool // programs of the student may run
	own      bool // the exercise does not come with Parley
}

// Play plays games, and returns the results in the same order. A game is a scenario with a seed. If
// a scenario has mistakes, Play plays nothing, and returns only this error.
func (p *lessonPlayer) Play(ctx context.Context, games []lesson.Game) []lesson.Played {
	var jobs []worker.Job
	for i, g := range games {
		s, err := scenarios.ParseFrom(model.StoredUpTo20, g.File, g.Text)
		if err != nil {
			return []lesson.Played{{Err: err}}
		}
		if p.own && !p.programs && len(sim.Programs(s)) > 0 {
			return []lesson.Played{{Err: &lesson.InputError{Err: errStrangersProgram}}}
		}
		jobs = append(jobs, worker.Job{Scenario: s, Seed: &games[i].Seed, Programs: p.programs})
	}
	var all []lesson.Played
	for _, r := range p.pool.PlayAll(ctx, jobs, nil) {
		all = append(all, lesson.Played{Report: r.Report, Err: r.Err})
	}
	return all
}

// writeMoment writes a page that opens where a run went wrong (see [lesson.Moment]), and returns
// the page's path. If the grade has no such moment, writeMoment writes no page and returns "".
func (l *lessonCall) writeMoment(f *lesson.Folder, g *lesson.Grade) (string, error) {
	m := g.Moment()
	if m == nil {
		return "", nil
	}
	s, err := scenarios.ParseFrom(model.StoredUpTo20, m.Game.File, m.Game.Text)
	if err != nil {
		return "", err
	}
	runs, err := inputs.PlayTraced(l.c.Context, l.Env, &inputs.Source{Scenario: s, Text: m.Game.Text}, l.trusts(f.Lesson), m.Game.Seed)
	if err != nil {
		return "", err
	}
	path := filepath.Join(f.Dir, lesson.PageFile)
	return path, webpage.WritePage(l.c.Context, l.Env, path, "at="+m.At.String(), page.Run{}, runs)
}

// reportClass grades the work of a class: folders of exercises, files that students have saved
// in the browser, and zips. The report also lists the work that cannot be graded.
func (l *lessonCall) reportClass(dirs []string) error {
	if len(dirs) == 0 {
		return console.Usagef("lesson report: missing directory or zip file of submissions")
	}
	var level *int
	if l.c.IsSet("students-at") {
		level = new(l.c.Int("students-at"))
	}
	junit, table := l.c.String("junit"), l.c.String("csv")
	read := slices.Concat(dirs, l.c.StringSlice("exercise"))
	if err := l.ReserveJUnit(junit, read...); err != nil {
		return err
	}
	programs := l.c.Bool("allow-programs")
	only, originals, err := exercisesToMark(l.c.StringSlice("exercise"))
	if err != nil {
		return err
	}
	if err := l.Reserve(table, console.Document, read...); err != nil {
		return err
	}
	marking := lesson.Marking{Programs: programs, Originals: originals, StudentsAt: level,
		Player: func(x *exercises.Lesson) lesson.Player { return &lessonPlayer{l.Pool, programs, x.Number == 0} }}
	stop := l.CountSeconds("grading")
	all, err := marking.GradeAll(l.c.Context, dirs)
	stop()
	if err != nil {
		return err
	}
	if only != nil {
		all = lesson.OnlyExercises(all, only)
	}
	err = errors.Join(l.WriteFile(junit, func(w io.Writer) error { return lesson.JUnit(w, all) }),
		l.WriteFile(table, func(w io.Writer) error { return lesson.CSV(w, all) }))
	if err != nil {
		return err
	}
	return errors.Join(l.OutputCharts(l.c, all, "", lesson.Class(all)), console.Exit(lesson.Status(all)))
}
