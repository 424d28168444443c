package editor

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/exercises"
)

// The page offers no press that the open exercise would refuse. For the values of a text, see
// fitToExercise.

// offeredFaults returns the faults that a student may add to any machine or line at any time. To
// repair is offered only if she can also break something.
func offeredFaults(l *exercises.Lesson) []string {
	free := func(verb string) bool {
		return slices.Contains(l.Parts, "script") && (len(l.StepRules) == 0 || slices.ContainsFunc(l.StepRules, func(r exercises.StepRule) bool {
			unlimited := len(r.By)+len(r.At)+len(r.Plan)+r.Most == 0 && (r.If == nil || !*r.If) && (r.When == nil || !*r.When)
			return unlimited && isAbout(&r, verb)
		}))
	}
	all := []string{}
	for _, verb := range []string{"crash", "cut", "slow", "drop", "restart", "heal"} {
		repairs := verb == "restart" || verb == "heal"
		if free(verb) && (!repairs || len(all) > 0) {
			all = append(all, verb)
		}
	}
	return all
}

func isAbout(r *exercises.StepRule, verb string) bool {
	return len(r.Do) == 0 || slices.Contains(r.Do, verb)
}

// changesTexts reports whether an exercise lets a student change the text of a plan.
func changesTexts(l *exercises.Lesson) bool {
	amends := len(l.StepRules) == 0 || slices.ContainsFunc(l.StepRules, func(r exercises.StepRule) bool { return isAbout(&r, string(terms.VerbAmend)) })
	return slices.Contains(l.Parts, "script") && amends || slices.ContainsFunc(l.Parts, func(part string) bool { return strings.HasPrefix(part, "plans") })
}

// frees reports whether an exercise lets a student change the value at a path, and all below it.
func frees(l *exercises.Lesson, path ...string) bool {
	return slices.ContainsFunc(l.Parts, func(part string) bool {
		free := strings.Split(part, "/")
		return len(free) <= len(path) && slices.Equal(free, path[:len(free)])
	})
}

// offersSheet reports whether an exercise allows what a sheet of the form changes.
func offersSheet(l *exercises.Lesson, s *Sheet) bool {
	kind, id, _ := strings.Cut(s.ID, ":")
	switch {
	case kind == "title": // it is always free, but solves nothing
		return false
	case kind == "party" && id == "":
		return frees(l, "capitals") && frees(l, "policies") && frees(l, "procedures")
	case kind == "party":
		return frees(l, "policies") || frees(l, "capitals", id, "policy")
	case kind == "term":
		return frees(l, "terms") && frees(l, "plans")
	}
	return frees(l, s.Fields[0].path...)
}

// fitTo takes from a form the sheets that an exercise would refuse, and reports whether any is left.
func (f *Form) fitTo(l *exercises.Lesson) (left bool) {
	fit := func(s **Sheet) {
		if *s == nil || !offersSheet(l, *s) {
			*s = nil
			return
		}
		left = true
		(*s).Remove = (*s).Remove && frees(l, "capitals") && frees(l, "procedures")
	}
	for i := range f.Sentence {
		fit(&f.Sentence[i].Sheet)
	}
	for i := range f.Groups {
		fit(&f.Groups[i].Add)
		for j := range f.Groups[i].Rows {
			fit(&f.Groups[i].Rows[j].Sheet)
		}
	}
	return left
}

// showForm answers the question "form".
func showForm(q *question) (*outline, error) {
	o, err := outlineOf(q.s, q.Plan)
	if err == nil && q.lesson != nil {
		o.fitTo(q.lesson)
	}
	return o, err
}
