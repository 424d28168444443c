package editor

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/teaching/lesson"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/analysis/faultfile"
)

// This file tells which gestures an exercise offers. Outside of one, all are offered.

// taskRules returns the rules for the steps of the exercise; none if all steps are alike.
func (q *question) taskRules() []exercises.StepRule {
	if q.lesson == nil {
		return nil
	}
	return q.lesson.StepRules
}

// taskHas reports whether one of the rules for steps fits, or there are none.
func (q *question) taskHas(fits func(exercises.StepRule) bool) bool {
	return len(q.taskRules()) == 0 || slices.ContainsFunc(q.taskRules(), fits)
}

// taskNames reports whether the task is about a verb. Its check also takes other spellings, which need no button.
func (q *question) taskNames(verb string) bool {
	return !q.taskIgnoresScript() && q.taskHas(func(r exercises.StepRule) bool { return isAbout(&r, verb) })
}

// taskIgnoresScript reports whether all checks play their own scripts, so that no step can solve the task.
func (q *question) taskIgnoresScript() bool {
	keepsScript := func(r exercises.Run) bool { return len(r.Script) == 0 }
	return q.lesson != nil && !slices.ContainsFunc(q.lesson.Checks, func(c exercises.Check) bool {
		return c.Test == nil || len(c.Runs) == 0 || slices.ContainsFunc(c.Runs, keepsScript)
	})
}

// taskSetsTimes reports whether the steps that may change must keep to certain times.
func (q *question) taskSetsTimes() bool {
	return !q.taskHas(func(r exercises.StepRule) bool { return len(r.At) == 0 })
}

// taskFixesVotes reports whether nothing in any vote may change.
func (q *question) taskFixesVotes() bool {
	isOfVotes := func(part string) bool { return strings.HasPrefix(part, "procedures") }
	return q.lesson != nil && !slices.ContainsFunc(q.lesson.Parts, isOfVotes)
}

// addableFaults returns the kinds of fault that can be added for a capital.
func (q *question) addableFaults(id string) []string {
	verbs := slices.Clone(faultfile.NodeFaults)
	if len(q.taskRules()) > 0 {
		verbs = append(verbs, string(model.FaultWipe))
	}
	return slices.DeleteFunc(verbs, func(verb string) bool {
		nodes := withOther([]string{id}, verb, q.otherThan(id))
		return !q.canAdd(faultfile.Gesture{Verb: verb, Nodes: nodes, For: terms.Hour})
	})
}

// addableMoves returns the verbs of the moves that can be added for a capital.
func (q *question) addableMoves(id string) []string {
	return slices.DeleteFunc(slices.Clone(faultfile.Moves), func(verb string) bool {
		return !slices.ContainsFunc(q.s.Plans, func(plan model.Plan) bool {
			g := faultfile.Gesture{Verb: verb, Nodes: []string{id}, Plan: plan.ID}
			if set := plan.Draft.Terms; len(set) > 0 { // for an amendment
				g.Term, g.Value = set[0].Term, typedValue(q.s.Charter.Term(set[0].Term), set[0].Value)
			}
			return q.canAdd(g)
		})
	})
}

func (q *question) canAdd(g faultfile.Gesture) bool {
	if len(q.taskRules()) == 0 {
		return q.lesson == nil || frees(q.lesson, "script")
	}
	g.Do = faultfile.Add
	return q.taskNames(g.Verb) && q.allowsOneOf(q.atTaskTimes(g, 0)...)
}

// hasFaultAt reports whether the script has the fault of a rule at a time.
func (q *question) hasFaultAt(rule *exercises.StepRule, at terms.Duration) bool {
	return slices.ContainsFunc(q.s.Script, func(step model.Step) bool {
		return step.Fault != nil && step.At != nil && step.At.Min == at && isAbout(rule, faultfile.VerbOf(&step))
	})
}

// taskFixes reports whether an exercise wants a step to stay. Each change takes the step away as it was, so this one
// trial saves those of all other gestures.
func (q *question) taskFixes(step int) bool {
	if q.lesson == nil {
		return false
	}
	f := q.s.Script[step].Fault
	isSetRepair := f != nil && f.Kind.Repairs() && !q.taskNames(string(f.Kind)) // it could go if it mends nothing
	if isSetRepair || q.taskIgnoresScript() {
		return true
	}
	without, err := q.steps().Apply(faultfile.Gesture{Do: faultfile.Remove, Step: step})
	return err == nil && !q.allows(without.Text)
}

// taskAllows reports whether an exercise allows some gesture of a kind on a step. It tries them, so that the
// exercise's own check decides.
func (q *question) taskAllows(step int, action faultfile.Action) bool {
	g := faultfile.Gesture{Do: action, Step: step}
	at := q.s.Script[step].At
	switch {
	case q.lesson == nil || action == faultfile.Turn: // each verb is tried by itself
		return true
	case action == faultfile.Remove || at == nil:
		g.Do = faultfile.Remove
		return q.allowsOneOf(g)
	case action == faultfile.TypeAt:
		g.Do = faultfile.Move
	case action == faultfile.TypeFor:
		g.Do = faultfile.End
	}
	return q.allowsOneOf(q.atTaskTimes(g, at.Min)...)
}

// atTaskTimes returns a gesture for each time that the exercise names, and for one shortly after another time.
// It leaves out a time that has its fault already: the form of that fault does the same, and a drag would hardly hit it.
func (q *question) atTaskTimes(g faultfile.Gesture, other terms.Duration) []faultfile.Gesture {
	g.At = other + terms.Minute
	all := []faultfile.Gesture{g}
	for _, rule := range q.taskRules() {
		for _, word := range rule.At {
			if at, err := lesson.ReadStepTime(q.s, word); err == nil && !q.hasFaultAt(&rule, at) {
				g.At = at
				all = append(all, g)
			}
		}
	}
	return all
}

// allowsOneOf reports whether one of some gestures changes the file as an exercise allows. Outside of one, all are allowed.
func (q *question) allowsOneOf(gestures ...faultfile.Gesture) bool {
	return q.lesson == nil || slices.ContainsFunc(gestures, func(g faultfile.Gesture) bool {
		changed, err := q.apply(g)
		return err == nil && changed.Text != q.Text
	})
}
