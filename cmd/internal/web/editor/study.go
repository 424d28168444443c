package editor

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim/mediation/feasible"
)

// While an exercise is open, each question comes with the student's work. The engine then keeps
// back what would solve the exercise, and makes only the changes that it allows.

// lastHint follows the written hints of each exercise, and is counted like them.
const lastHint = "The page now shows the nearest deal. A ✓ marks each value that makes the plan acceptable to everyone. " +
	"You can also ask what would change the outcome."

var errKeptBack = errors.New("This feature would give away the solution. It unlocks after the last hint, or once you pass.") //lint:ignore ST1005 the page shows it as it is

// keepsBack reports whether the question is about an exercise that the student must still solve alone.
func (q *question) keepsBack() bool {
	return q.lesson != nil && q.Work.PassedAt == nil && !q.Work.SolutionUsed && q.Work.Hints <= len(q.lesson.Hints)
}

// warnings returns those of the file, except what advises against the task of the open exercise.
func (q *question) warnings() []Problem { return problemsOf(lesson.Warnings(q.lesson, q.s), true) }

// lessonOf returns the exercise of some work. It keeps the last one, since each question needs it.
func (e *Engine) lessonOf(w *lesson.Work) (*exercises.Lesson, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if key := fmt.Sprint(w.Format, w.Version, w.Lesson, string(w.Pack)); key != e.lessonKey {
		l, err := w.Exercise()
		if err != nil {
			return nil, err
		}
		e.lesson, e.lessonKey = l, key
	}
	return e.lesson, nil
}

// allows reports whether a new text of the file is allowed. If the student has already typed what
// the exercise forbids, the page cannot tell, and the check will say so.
func (q *question) allows(file string) bool {
	if q.lesson == nil {
		return true
	}
	if q.leftTask == nil {
		q.leftTask = new(!lesson.Allows(q.lesson, q.Text))
	}
	return *q.leftTask || lesson.Allows(q.lesson, file)
}

// notAllowed is the error for a change that the exercise forbids.
func (q *question) notAllowed() error {
	return fmt.Errorf("change not applied. This exercise only lets you change: %s", q.lesson.Change)
}

// pressInExercise makes a press in the first way that the exercise allows and that has an effect:
// where the value stands, in the last amendment, or by a new amendment.
func (q *question) pressInExercise(ctx context.Context, end *recap.Conference, plan string, values map[string]string) (*sourceFile, error) {
	f := q.file()
	if err := setValues(end, f, plan, values); err != nil {
		return nil, err
	} else if restored := q.takenBack(ctx, end, plan, values); restored != nil {
		return restored, nil
	} else if q.allows(f.text) {
		return f, nil
	}
	want, set := map[string]string{}, []string{}
	for i := range q.s.Charter.Terms {
		if term := q.s.Charter.Terms[i].ID; values[term] != "" {
			want[term], _ = readValue(q.s, term, values[term]) // setValues has read it
			set = append(set, scenarios.WriteText(term)+": "+want[term])
		}
	}
	for _, edits := range amendments(end, q.lesson, plan, want, strings.Join(set, ", ")) {
		f = q.file()
		if f.change(edits...); len(want) < len(values) || f.err != nil || !q.allows(f.text) {
			continue
		}
		if now, err := f.play(ctx); err == nil && len(differing(textOf(now, plan), textOf(end, plan))) > 0 && has(now, plan, want) {
			return f, nil
		}
	}
	return nil, q.notAllowed()
}

// takenBack returns the file without the student's own change of a term, if a press gives it the value that it had
// at the start. Otherwise it returns nil.
func (q *question) takenBack(ctx context.Context, end *recap.Conference, plan string, values map[string]string) *sourceFile {
	start := &question{Text: string(q.lesson.Files[q.lesson.Edit])}
	if start.read(q.readings); start.s == nil || start.s.Plan(plan) == nil || len(values) != 1 {
		return nil
	}
	first, err := start.end(ctx)
	if err != nil || !has(first, plan, values) {
		return nil
	}
	f, term := q.file(), slices.Collect(maps.Keys(values))[0]
	path := pathOf(end, plan, term)
	spelled, wasThere := start.file().places().Written(path...)
	switch i := amendmentOf(end, plan, term); {
	case wasThere && slices.Equal(path, pathOf(first, plan, term)):
		f.set(spelled.YAML, path...)
	case i < 0 || len(q.s.Script[i].Move.Set) > 1:
		f.remove(path...)
	case len(q.s.Script[i].Move.Drop) > 0:
		f.remove(path[:3]...)
	default:
		f.remove(path[:2]...)
	}
	f.undeclare(start)
	if now, err := f.play(ctx); err != nil || !has(now, plan, values) || !q.allows(f.text) {
		return nil
	}
	return f
}

// undeclare removes the key "terms" that [setValues] has added to an earlier file, if the file again implies the same.
func (f *sourceFile) undeclare(earlier *question) {
	if earlier.file().has("terms") || !f.has("terms") {
		return
	}
	short := *f
	short.remove("terms")
	declared, _ := f.parse()
	if s, err := short.parse(); err == nil && declared != nil && reflect.DeepEqual(s.Charter, declared.Charter) {
		*f = short
	}
}

// has reports whether a plan ends with some values.
func has(c *recap.Conference, plan string, values map[string]string) bool {
	for term, value := range values {
		if written(feasible.ValueIn(textOf(c, plan), term)) != value {
			return false
		}
	}
	return true
}

// amendments returns the ways in which the script could amend a plan: a new step after the last one,
// by whom and when the exercise says, or more values in the last amendment.
func amendments(c *recap.Conference, l *exercises.Lesson, plan string, values map[string]string, set string) (all [][]edit.Edit) {
	proposal := proposal(c, plan)
	if proposal == nil || !slices.Contains(l.Parts, "script") {
		return nil
	}
	last, more := proposal.Time.Sub(c.Scenario.Start), []edit.Edit(nil)
	for _, i := range stepsAbout(c.Scenario, plan) {
		if step := &c.Scenario.Script[i]; step.Move.Verb == terms.VerbAmend && step.At != nil && step.At.Max >= last {
			last, more = step.At.Max, nil
			for term, value := range values {
				more = append(more, edit.Edit{Path: []string{"script", strconv.Itoa(i), "set", term}, Values: []string{value}, Last: true})
			}
		}
	}
	if more != nil {
		all = append(all, more)
	}
	rules := l.StepRules
	if len(rules) == 0 {
		rules = make([]exercises.StepRule, 1)
	}
	for _, r := range rules {
		if len(r.Do) > 0 && !slices.Contains(r.Do, string(terms.VerbAmend)) {
			continue
		}
		by := slices.Concat(r.By, c.Scenario.Charter.Procedure(c.Scenario.Plan(plan).Draft.Procedure).Amenders, []string{proposal.Capital})[0]
		for _, at := range slices.Concat(r.At, []string{(last + terms.Hour).String(), last.String()}) {
			step := fmt.Sprintf("{at: %s, amend: %s, by: %s, set: {%s}}",
				scenarios.WriteText(at), scenarios.WriteText(plan), scenarios.WriteText(by), set)
			all = append(all, []edit.Edit{{Path: []string{"script", strconv.Itoa(len(c.Scenario.Script))}, Values: []string{step}}})
		}
	}
	return all
}

// fitToExercise takes from a board what the exercise does not offer.
func (q *question) fitToExercise(ctx context.Context, end *recap.Conference, b *board) {
	b.Exercise, b.Press = true, ""
	fixed, tried := map[string]bool{}, map[string]bool{} // by the place of the value
	for _, l := range b.Versions[len(b.Versions)-1] {
		path := pathOf(end, b.Plan, l.Term)
		if !slices.Contains(q.lesson.Parts, strings.Join(path, "/")) {
			path = path[:len(path)-1]
		}
		place := strings.Join(path, "/")
		if !tried[place] {
			others, now := recap.Options(q.s, q.s.Charter.Term(l.Term), nil), feasible.ValueIn(saidText(end, b.Plan), l.Term)
			if i := slices.IndexFunc(others, func(v terms.Value) bool { return !feasible.SameValue(&v, now) }); i >= 0 {
				_, err := q.pressInExercise(ctx, end, b.Plan, map[string]string{l.Term: written(&others[i])})
				fixed[place], tried[place] = err != nil, true
			}
		}
		if fixed[place] {
			b.Fixed = append(b.Fixed, l.Term)
		} else {
			b.Press = "Click a value to change this draft."
		}
	}
}
