package editor

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// Exercise is an exercise as a student sees it. It says nothing about the outcome until the student
// has predicted the outcome.
type Exercise struct {
	Title   string       `json:"title"`
	About   string       `json:"about"`             // how long it takes, and the courses for which it is made
	File    string       `json:"file"`              // the name of the file that the student edits
	Command string       `json:"command,omitempty"` // only for an exercise that needs the command line: a sentence that says how to begin
	Story   []string     `json:"story"`             // the task in paragraphs; in those that begin with a space, the page keeps the line breaks
	Steps   []string     `json:"steps,omitempty"`   // what to do after the prediction
	Brief   [2]string    `json:"brief"`             // the story and the steps as Markdown, which the page shows
	Work    *lesson.Work `json:"work"`              // what the student has done so far

	Machines bool     `json:"machines,omitempty"` // its script has faults, so only a run on machines shows the outcome
	Logs     bool     `json:"logs,omitempty"`     // it has faults and no text to work on, so the page shows the machines in place of the board
	Moment   *int64   `json:"moment,omitempty"`   // the page opens the run so many seconds after its start; nil: at its end
	Scene    string   `json:"scene,omitempty"`    // the visualizer's scene with the logs of the task; only after the prediction
	Form     bool     `json:"form,omitempty"`     // the form can make a change that it allows
	Faults   []string `json:"faults"`             // those that a student may add with a press: see Change.Fault

	Questions []Question `json:"questions"`
	Hints     []string   `json:"hints"`              // the hints that were shown
	MoreHints bool       `json:"moreHints"`          // there are hints that were not shown
	Solution  string     `json:"solution,omitempty"` // the text of the solution's file; "" if the student has not asked for it

	Result string `json:"result,omitempty"` // whether the exercise is passed, in a sentence; only in the answer to "check"
	Checks []Line `json:"checks,omitempty"` // the conditions that the file must meet, each with its result
	Tries  []Line `json:"tries,omitempty"`  // one run for each seed that was played: see lineOf
}

// Question is a question to the student, who predicts the outcome of the scenario.
type Question struct {
	ID      string        `json:"id"`
	Ask     string        `json:"ask"`            // the text of the question
	Options []recap.Value `json:"options"`        // the answers to choose from; if there are none, the student writes a whole number
	Now     string        `json:"now"`            // the student's present answer
	Text    bool          `json:"text,omitempty"` // the student answers in her own words, at any time; Parley does not mark them

	// These fields are empty until the student has answered all questions for the first time:
	Symbol recap.Symbol `json:"sign,omitempty"`  // whether the first answer is right
	First  string       `json:"first,omitempty"` // the student's first answer
	Right  bool         `json:"right,omitempty"` // the last answer is right; until then, the student can correct it
	Truth  string       `json:"truth,omitempty"` // the right answer; "" if the last answer is wrong and the student has not asked for the solution
	Says   string       `json:"says,omitempty"`  // why Truth is right or, if Truth is "", why the last answer is wrong
}

// Line is the result of one check of the file, or of one run.
type Line struct {
	Symbol recap.Symbol `json:"sign"`
	Title  string       `json:"title"`          // for a check: the condition; for a run: its number, such as "run 2"
	Says   string       `json:"says,omitempty"` // for a check: why it has no ✓, or "" if it has one; for a run: the outcomes of the plans, or the mistake
}

// programExercise is the number of the exercise in which students write a program. A browser cannot
// run this program.
const programExercise = 12

// exercise does what a student asks for, such as a check of the file. It returns the exercise with
// the student's work up to now.
func (e *Engine) exercise(ctx context.Context, q *question, progress func(any)) (*Exercise, error) {
	if q.Work == nil {
		return nil, errors.New(`missing key "work" in the "exercise" request`)
	}
	l := q.lesson
	if l.Number == programExercise {
		return nil, fmt.Errorf("this programming exercise is only available on the command line; run \"parley "+
			"lesson start %d\"", l.Number)
	}
	if start, err := scenarios.ParseFrom(model.StoredUpTo20, l.Edit, l.Files[l.Edit]); err != nil {
		return nil, fmt.Errorf("the exercise file is invalid (please tell your teacher): %w", err)
	} else if len(sim.Programs(start)) > 0 {
		return nil, errProgram
	}
	w := *q.Work
	var err error
	if w.Answers, err = lesson.NormalizeAnswers(l, w.Answers); err != nil {
		return nil, err
	}
	var g, passed *lesson.Grade
	switch q.Do {
	case "":
	case "predict":
		err = predict(l, &w)
	case "check":
		g, passed, err = e.check(ctx, l, &w, progress)
	case "hint":
		w.Hints = min(max(w.Hints, 0)+1, len(l.Hints)+1)
	case "solution":
		w.RecordSolution(l, nil) // on the page, only "predict" gives answers
	default:
		err = fmt.Errorf(`unknown action %q (available: predict, check, hint, solution)`, q.Do)
	}
	if err != nil {
		return nil, err
	}
	x := show(l, &w)
	if g != nil {
		x.grade(g)
	}
	if passed != nil {
		x.Result += fmt.Sprintf(" Your saved file still gets %d of %d points, for the version that passed.", passed.Points, passed.Of)
	}
	return x, nil
}

// predict stores the student's first answers as predictions. Later answers do not replace them.
func predict(l *exercises.Lesson, w *lesson.Work) error {
	for _, q := range l.Questions {
		if w.Answers[q.ID] == "" && !q.IsText() {
			return errors.New("answer all questions first")
		}
	}
	if len(w.FirstAnswers) == 0 {
		w.Started = time.Now().UTC().Truncate(time.Second)
	}
	w.StorePredictions(lesson.GradePredictions(l, w.Answers, nil))
	return nil
}

// check plays and grades the file, as `parley lesson check` does. If the file no longer passes, it also
// grades the version that did, since the teacher's report counts that one.
func (e *Engine) check(ctx context.Context, l *exercises.Lesson, w *lesson.Work, progress func(any)) (g, passed *lesson.Grade, err error) {
	if s, _ := parseWork(w.Text); s == nil {
		return nil, nil, errMistake
	}
	player, options := &checkPlayer{e, progress, 0}, lesson.Options{First: w.Predictions()}
	if g, err = lesson.GradeFiles(ctx, l, w.Files(l), player, options); err != nil {
		return nil, nil, err
	}
	if len(g.Unanswered) > 0 {
		return nil, nil, errors.New("predict the outcome first")
	}
	w.Record(g, time.Now())
	if g.Passed || len(w.PassedFiles) == 0 {
		return g, nil, nil
	}
	files := maps.Clone(l.Files)
	maps.Copy(files, w.PassedFiles)
	if passed, err = lesson.GradeFiles(ctx, l, files, player, options); err != nil || !passed.Passed {
		return g, nil, ctx.Err() // the report does not count such a version either
	}
	w.Points = passed.Points
	return g, passed, nil
}

// checkPlayer plays the runs that the checks of an exercise need: see [lesson.Player]. After each
// run, it reports how many runs it has played.
type checkPlayer struct {
	engine   *Engine
	progress func(any)
	played   int // how many runs it has played
}

// Play plays the games one after another. Each game is one run. Play implements lesson.Player.
func (p *checkPlayer) Play(ctx context.Context, all []lesson.Game) []lesson.Played {
	results := make([]lesson.Played, len(all))
	for i, game := range all {
		results[i].Report, results[i].Err = p.play(ctx, &game)
		p.played++
		p.progress(map[string]string{"result": "Played " + text.Count(p.played, "time") + " …"})
	}
	return results
}

// play plays a game. Unlike other runs of the workbench, it keeps the expectations of the file,
// which are those of the check.
func (p *checkPlayer) play(ctx context.Context, game *lesson.Game) (*sim.Report, error) {
	s, err := scenarios.ParseFrom(model.StoredUpTo20, "the scenario", game.Text)
	if err != nil {
		return nil, errMistake
	}
	if len(sim.Programs(s)) > 0 {
		return nil, errProgram
	}
	run, err := p.engine.play(ctx, &question{Text: string(game.Text), Seed: &game.Seed, s: s})
	if err != nil {
		return nil, err
	}
	return run.Report, nil
}

// errProgram is returned for an exercise in which a program plays a capital.
var errProgram = errors.New("this exercise runs a program, so it is only available on the command line; see \"parley lesson --help\"")

// show returns what the page shows of an exercise: the task, and what the student has done so far.
func show(l *exercises.Lesson, w *lesson.Work) *Exercise {
	start, _ := parseWork(string(l.Files[l.Edit])) // the exercise's own file has no mistakes
	all := slices.Clone(l.Hints)
	machines := slices.ContainsFunc(start.Script, func(step model.Step) bool { return step.Fault != nil })
	logs := machines && (len(start.Plans) == 0 || !changesTexts(l))
	if len(start.Plans) > 0 && !logs {
		all = append(all, lastHint)
	}
	hints := min(max(w.Hints, 0), len(all))
	x := &Exercise{Title: fmt.Sprintf("%d. %s", l.Number, l.Title), About: fmt.Sprintf("%d minutes · %s", cmp.Or(l.WorkbenchMinutes, l.Minutes), text.Join(l.Courses, "and")),
		File: l.Edit, Work: w, Questions: []Question{},
		Hints: append([]string{}, all[:hints]...), MoreHints: hints < len(all)}
	if l.Number == 0 {
		if x.Title, x.About = l.Title, "from your teacher"; l.Minutes > 0 {
			x.About = text.Count(cmp.Or(l.WorkbenchMinutes, l.Minutes), "minute") + " · " + x.About
		}
	}
	x.Story, x.Steps = l.Task()
	x.Brief[0], x.Brief[1] = l.Markdown()
	x.Machines, x.Logs, x.Faults = machines, logs, offeredFaults(l)
	x.Scene = lesson.Scene(l, w.FirstAnswers)
	if moment, err := terms.ParseDuration(l.Moment); err == nil {
		x.Moment = new(int64(start.Start.Add(moment) - start.Start))
	}
	if form, err := outlineOf(start, ""); err == nil { // a file without a plan has no form
		x.Form = form.fitTo(l)
	}
	if l.Number == programExercise {
		x.Command = fmt.Sprintf("%s is a programming exercise. Install Parley and run \"parley lesson start %d\".", x.Title, l.Number)
	}
	if w.SolutionUsed {
		files, _ := l.Solution() // this cannot fail: it was read with the exercise
		x.Solution = string(files[l.Edit])
	}
	results := lesson.GradePredictions(l, w.Answers, w.FirstAnswers)
	for i := range l.Questions {
		q, r := &l.Questions[i], results[i]
		v := Question{ID: q.ID, Ask: q.Ask, Options: optionsOf(l, q), Now: w.Answers[q.ID]}
		if v.Text = q.IsText(); len(w.FirstAnswers) > 0 && !v.Text {
			v.Symbol, v.First, v.Right, v.Says = recap.No, label(w.FirstAnswers[q.ID]), r.Held, r.Feedback
			if w.FirstAnswers[q.ID] == q.Answer {
				v.Symbol = recap.Yes
			}
			if r.Held || w.SolutionUsed {
				v.Truth, v.Says = label(q.Answer), q.Why
			}
		}
		x.Questions = append(x.Questions, v)
	}
	return x
}

// optionsOf returns the answers to choose from. If a question asks for a number, these are the
// numbers from 0 to the number of capitals. If the right answer is greater, or a wrong one with
// its own feedback, optionsOf returns no answers, and the student writes a number.
func optionsOf(l *exercises.Lesson, q *exercises.Question) []recap.Value {
	all := []recap.Value{}
	for _, o := range q.Options {
		all = append(all, recap.Value{Value: o.Is, Label: label(o.Is), Says: o.Says})
	}
	if len(all) > 0 || q.IsText() {
		return all
	}
	s, _ := parseWork(string(l.Files[l.Edit])) // the exercise's own file has no mistakes
	most := len(s.Charter.Capitals)
	for _, answer := range append(slices.Collect(maps.Keys(q.Feedback)), q.Answer) {
		if n, err := strconv.Atoi(answer); err == nil && n > most {
			return all
		}
	}
	for n := range most + 1 {
		all = append(all, recap.Value{Value: fmt.Sprint(n), Label: fmt.Sprint(n)})
	}
	return all
}

// label writes an answer for people: "goes on" for "goes-on".
func label(answer string) string { return strings.ReplaceAll(answer, "-", " ") }

// grade writes into the exercise what a check of the student's file has found: the verdict, the
// result of each condition, and what happened in the runs.
func (x *Exercise) grade(g *lesson.Grade) {
	x.Result = g.Verdict()
	right := true
	for _, r := range g.Results {
		if r.Kind == lesson.Question {
			continue
		}
		line := Line{recap.Yes, r.Text, ""}
		switch {
		case r.Skipped:
			line.Symbol, line.Says = recap.None, "Not checked yet. Fix the error above first."
		case !r.Held:
			line.Symbol, line.Says, right = recap.No, wording.Clean(r.Feedback), false
		}
		x.Checks = append(x.Checks, line)
	}
	if !g.Passed && x.Work.PassedAt != nil {
		x.Result = fmt.Sprintf("This attempt did not pass: %d of %d points.", g.Points, g.Of)
	}
	if right && !g.Passed {
		x.Result += " Your file is correct. Fix the wrong predictions and check again."
	}
	for i, try := range g.Tries() {
		line := lineOf(&try, x.Logs)
		line.Title = fmt.Sprint("run ", i+1)
		if try.Mistake != "" && line.Says == wording.Clean(try.Mistake) {
			line.Says = x.once(line.Says)
		}
		x.Tries = append(x.Tries, line)
	}
}

// once returns a mistake, or where it stands already. A mistake is never shortened, since its first
// sentence often says what went well.
func (x *Exercise) once(mistake string) string {
	for _, check := range x.Checks {
		if strings.Contains(check.Says, mistake) {
			return "Fails for the reason given above."
		}
	}
	for _, try := range x.Tries {
		if try.Says == mistake {
			return "Fails for the same reason as " + try.Title + "."
		}
	}
	return mistake
}

// lineOf describes a run by the outcomes of its plans. If the last plan was adopted, or if nobody
// proposed a plan, a mistake replaces the outcomes. So it does in an exercise about machines, where
// a capital without an answer in the record can have given one.
func lineOf(t *lesson.Try, aboutMachines bool) Line {
	line := Line{Symbol: recap.Yes}
	if t.Mistake != "" {
		line.Symbol = recap.No
	}
	if aboutMachines {
		line.Says = wording.Clean(t.Mistake)
		return line
	}
	end := replay(t.Report.Scenario, t.Report.Record)
	var outcomes []string
	plans := end.State.Plans()
	for i := range plans {
		outcome := end.Headline(&plans[i], true)
		if len(plans) > 1 {
			outcome = end.Wording.Plan(plans[i].ID) + ": " + outcome
		}
		outcomes = append(outcomes, outcome)
	}
	line.Says = strings.Join(outcomes, " ")
	if len(plans) == 0 || t.Mistake != "" && plans[len(plans)-1].Outcome == terms.Adopted { // perhaps the outcomes do not show the mistake
		line.Says = wording.Clean(t.Mistake)
	}
	return line
}

// parseWork is like parse, for the file of an exercise.
func parseWork(text string) (*model.Scenario, []model.Problem) {
	whole, mistakes := parseWhole(model.StoredUpTo20, text)
	return withoutExtras(whole), mistakes
}
