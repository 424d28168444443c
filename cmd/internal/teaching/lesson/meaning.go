package lesson

import (
	"bytes"
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
)

// This file tells what decides a grade from the words around it, such as titles and names.

// partsOf returns the parts of a scenario that decide what happens, by their names in
// lessons.Lesson.Parts. The seed and the expectations are none, since each check brings its own.
func partsOf(s *model.Scenario) map[string]any {
	var plans, script []any
	for _, p := range s.Plans {
		plans = append(plans, p.ID, untitled(p.Draft))
	}
	for _, step := range s.Script {
		script = append(script, meaningOf(step))
	}
	capitals := without(s.Charter.Capitals, func(c *terms.Capital) {
		c.Name = ""
		if c.Role != terms.Observer { // the other roles have no effect, and a list of capitals has none
			c.Role = ""
		}
	})
	return map[string]any{
		"answers_wait": []bool{s.AnswersWait, s.AnswersKeepText},
		"capitals":     []any{capitals, s.Charter.Groups},
		"deals":        without(s.Requirements, func(r *model.Requirement) { r.Pos = model.Position{} }),
		"horizon":      s.Longest(),
		"machines":     s.Machines,
		"plans":        plans,
		"policies":     policiesOf(s),
		"procedures":   s.Charter.Procedures,
		"script":       script,
		"start":        s.Start,
		"terms":        without(s.Charter.Terms, func(t *terms.Term) { t.Title, t.Titles, t.Unit = "", nil, "" }),
		"zone":         s.Charter.Zone,
	}
}

// policiesOf leaves out the capitals without any, so that a new capital is no change of the policies.
func policiesOf(s *model.Scenario) map[string]model.Party {
	all := map[string]model.Party{}
	for _, p := range s.Parties {
		p.Brief = ""
		if !reflect.DeepEqual(p, model.Party{Capital: p.Capital}) {
			all[p.Capital] = p
		}
	}
	return all
}

// namedRules is the part that frees the key "rules" alone. A parsed scenario has these rules only
// inside its procedures, so this part is freed like a path.
const namedRules = "rules"

// oneProcedure is the key of the short form. As a part, it means "procedures".
const oneProcedure = "procedure"

// without returns a copy of a list, from whose items a function has taken something away.
func without[T any](list []T, strip func(*T)) []T {
	list = slices.Clone(list)
	for i := range list {
		strip(&list[i])
	}
	return list
}

func untitled(d terms.Draft) terms.Draft {
	d.Title, d.Steps = "", without(d.Steps, func(s *terms.Step) { s.Title = "" })
	return d
}

// meaningOf returns a step without its place and its spelling in the file.
func meaningOf(step model.Step) model.Step {
	step.Pos, step.Text = model.Position{}, ""
	return step
}

// The values of [Summary.Version].
const (
	OtherWords = "earlier-words" // the student's copy of the exercise differs from the teacher's only in titles, hints and other words
	OtherTask  = "earlier-task"  // it differs in the scenario, the questions or the checks
)

// versionOf says how a student's copy of an exercise differs from the original: "" if it does not.
func versionOf(copied, original *exercises.Lesson) string {
	a, _ := copied.Pack() // a copy that cannot be packed differs
	b, _ := original.Pack()
	switch {
	case a != nil && bytes.Equal(a, b):
		return ""
	case reflect.DeepEqual(taskOf(copied), taskOf(original)):
		return OtherWords
	}
	return OtherTask
}

// taskOf returns all of an exercise that decides a grade.
func taskOf(l *exercises.Lesson) []any {
	task := []any{l.Edit, l.Parts, l.StepRules}
	if s, err := scenarios.ParseFrom(model.StoredUpTo20, l.Edit, l.Files[l.Edit]); err == nil {
		task = append(task, partsOf(s))
	}
	for _, q := range l.Questions {
		task = append(task, q.ID, q.Answer, q.Points, without(q.Options, func(o *exercises.Option) { o.Says = "" }))
	}
	for _, c := range l.Checks {
		task = append(task, c.Points, c.After, c.Expect, c.Seeds, c.Enough, without(c.Runs, func(r *exercises.Run) { r.Say = "" }))
	}
	return task
}
