package lesson

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/text"
)

// Text writes a grade for the student: first the predictions, then the checks, each with its
// feedback. If a prediction is missing, Text only asks the student for it.
func Text(g *Grade, o text.Options) string {
	p := text.NewPage(o)
	p.Para(text.Bold, "", "", g.Lesson.Heading())
	if len(g.Unanswered) > 0 {
		p.Blank()
		p.Para(text.Plain, "", "", fmt.Sprintf("Predict first: write your answers in answers.yaml, then check again. "+
			"Unanswered: %s. The scenario was not run.", text.Join(g.Unanswered, "and")))
		return p.String()
	}
	headings := map[string]string{Question: "Your predictions", Check: "Results for your file"}
	for i := range g.Results {
		r := &g.Results[i]
		if i == 0 || r.Kind != g.Results[i-1].Kind {
			p.Blank()
			p.Para(text.Bold, "", "", headings[r.Kind])
		}
		r.write(p, g.Lesson)
	}
	p.Blank()
	if g.Passed {
		p.Para(text.Good, "", "", g.Verdict())
		return p.String()
	}
	p.Para(text.Bad, "", "", g.Verdict())
	if slices.ContainsFunc(g.Results, func(r Result) bool { return r.FeedbackID == "frozen" }) { // the student changed a part that must stay as it was
		p.Para(text.Plain, "", "",
			"To restore the original files, run these commands. Your current files will be kept in another directory.")
		return p.String() + g.commandsToBeginAgain()
	}
	if !g.FileFails() {
		p.Para(text.Plain, "", "", "Your file is correct. Fix the predictions marked ✗ in answers.yaml, then check again.")
	}
	return p.String()
}

// commandsToBeginAgain returns lines that must not be wrapped. They leave the folder first, since it is renamed.
func (g *Grade) commandsToBeginAgain() string {
	dir := g.Lesson.Folder()
	if g.submission != nil {
		dir = g.submission.folder
	}
	dir, _ = filepath.Abs(dir) // fails only if the present folder was deleted
	exercise, name := fmt.Sprint(g.Lesson.Number), filepath.Base(dir)
	if g.Lesson.Number == 0 { // the progress has a copy of the exercise
		exercise = advice.File(filepath.Join(name, StateFile))
	}
	again := advice.Line("lesson", "start", exercise, advice.File(name), "--again")
	return fmt.Sprintf("  cd %s\n  %s\n", child.Quote(filepath.Dir(dir)), again)
}

// write writes a line with the points, and the feedback below it.
func (r *Result) write(p *text.Page, l *exercises.Lesson) {
	if r.FreeText {
		says := "your teacher will read this answer"
		if r.Given == "" {
			says = "not answered yet. Add your answer to answers.yaml before you hand in; your teacher will read it"
		}
		p.Para(text.Unsure, "  –      ", "    ", text.OneLine(r.Text))
		p.Para(text.Plain, "    ", "    ", r.ID+": "+says)
		return
	}
	mark, look, line := "✓", text.Good, text.OneLine(r.Text)
	switch {
	case r.Skipped:
		mark, look, line = "–", text.Faint, line+" (not checked yet)"
	case !r.Held:
		mark, look = "✗", text.Bad
	case r.Runs > 0:
		line += " (" + text.Count(r.Runs, "run") + ")"
	}
	p.Para(look, fmt.Sprintf("  %s %d/%d  ", mark, r.Points, r.Of), "    ", line)
	if r.Kind == Question {
		p.Para(look, "    ", "    ", r.ID+": "+r.Given+meaningOfAnswer(l.Question(r.ID), r.Given))
	}
	if r.Held && r.Points < r.Of {
		p.Para(text.Faint, "    ", "    ", "An answer earns half points if you corrected it or saw the solution first.")
	}
	if r.Feedback != "" {
		p.Para(text.Plain, "    ", "    ", text.OneLine(r.Feedback))
	}
}

// meaningOfAnswer returns the words of the chosen option in parentheses, or "" if it has none.
func meaningOfAnswer(q *exercises.Question, answer string) string {
	if q == nil {
		return ""
	}
	for _, o := range q.Options {
		if says := strings.TrimSpace(o.Says); o.Is == answer && says != "" {
			return " (" + text.OneLine(says) + ")"
		}
	}
	return ""
}

// Wrap breaks a text into lines that are not longer than the width in the options.
func Wrap(s string, o text.Options) string {
	p := text.NewPage(o)
	p.Para(text.Plain, "", "", s)
	return strings.TrimSuffix(p.String(), "\n")
}
