package lint

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/internal/syntax"
	"github.com/parley-sim/parley/scenarios/model"
)

// Forever is the value of the key "lasts" for an agreement without end.
const Forever = "forever"

// DoersOfStep lists the capitals that must do a step of a plan.
func DoersOfStep(plan *model.Plan, step string) (ids []string) {
	for i := range plan.Draft.Steps {
		if s := &plan.Draft.Steps[i]; s.ID == step {
			ids = append(ids, s.By)
		}
	}
	return ids
}

// EachRule calls visit for a rule and for all the rules inside it.
func EachRule(r *terms.Rule, visit func(*terms.Rule)) {
	visit(r)
	for i := range r.Rules {
		EachRule(&r.Rules[i], visit)
	}
}

// ProcedureIn returns a procedure as a file writes it.
func ProcedureIn(f syntax.Value, name string) syntax.Value {
	if f.Has("procedure") {
		return f.At("procedure")
	}
	return f.At("procedures", name)
}

// StagesIn returns the stages of a procedure as a file writes them.
func StagesIn(procedure syntax.Value) []syntax.Value {
	if procedure.Has("stages") {
		return procedure.At("stages").AsList()
	}
	return []syntax.Value{procedure.Only(syntax.KeysOf["stage"])}
}

// SetsTerm reports whether one of the settings gives the term a value.
func SetsTerm(settings []terms.Setting, term string) bool {
	return slices.ContainsFunc(settings, func(s terms.Setting) bool { return s.Term == term })
}
