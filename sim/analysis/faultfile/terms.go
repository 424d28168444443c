package faultfile

import (
	"cmp"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/scenarios/model"
)

// termEdits returns what a gesture does to the terms that a move proposes, amends or cites.
func (s Steps) termEdits(g Gesture) []edit.Edit {
	m := s.Scenario.Script[g.Step].Move
	switch verb := terms.Verb(g.Verb); {
	case verb == terms.VerbPropose && g.Term != "":
		plan := cmp.Or(g.Plan, m.Plan)
		if g.Value == "" { // no plan may name the term after it has gone
			return append(s.keepHeirs(g, plan), s.propose(g, plan)...)
		}
		return append(s.propose(g, plan), s.keepHeirs(g, plan)...)
	case verb == terms.VerbAmend && g.Term != "":
		return s.amend(g, m)
	case (verb == terms.VerbVeto || verb == terms.VerbObject) && g.Citing != nil && !slices.Equal(g.Citing, m.Citing):
		return []edit.Edit{setKey(g.Step, "citing", s.termList(g.Citing))}
	}
	return nil
}

func (s Steps) has(path ...string) bool {
	_, found := s.Places.At(path...)
	return found
}

// keyOf returns the key of a gesture's term, which can be new.
func (s Steps) keyOf(g Gesture) string {
	if s.Scenario.Charter.Term(g.Term) == nil {
		return scenarios.WriteText(g.Term)
	}
	return g.Term
}

// termList writes some terms as the file names them, or "" for none.
func (s Steps) termList(ids []string) string {
	var names []string
	for _, id := range ids {
		if t := s.Scenario.Charter.Term(id); t != nil && !s.has("terms") {
			id = cmp.Or(t.Title, id)
		}
		names = append(names, scenarios.WriteText(id))
	}
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	return "[" + strings.Join(names, ", ") + "]"
}

func hasTerm(text []terms.Setting, id string) bool {
	return slices.ContainsFunc(text, func(x terms.Setting) bool { return x.Term == id })
}

func (s Steps) propose(g Gesture, plan string) (edits []edit.Edit) {
	if path := []string{"plans", plan, "terms", s.keyOf(g)}; g.Value != "" || s.has(path...) {
		edits = append(edits, Set(s.valueOf(g), path...))
	}
	base, own := s.baseOf(plan), s.Scenario.Plan(plan)
	if base == nil || own == nil || !hasTerm(base.Draft.Terms, g.Term) || hasTerm(own.Draft.Terms, g.Term) == (g.Value != "") {
		return edits
	}
	return append(edits, s.toggleWithout(base, own, g.Term))
}

// toggleWithout adds a term to those that a plan does not take from its base, or removes it from them.
func (s Steps) toggleWithout(base, own *model.Plan, term string) edit.Edit {
	var without []string
	for _, x := range base.Draft.Terms {
		if !hasTerm(own.Draft.Terms, x.Term) {
			without = append(without, x.Term)
		}
	}
	return Set(s.termList(toggled(without, term)), "plans", own.ID, "without")
}

func (s Steps) amend(g Gesture, m *terms.Move) (edits []edit.Edit) {
	if drops := g.Drop && s.isSetElsewhere(g); drops != slices.Contains(m.Drop, g.Term) {
		edits = append(edits, setKey(g.Step, "drop", s.termList(toggled(m.Drop, g.Term))))
	}
	switch isSet := hasTerm(m.Set, g.Term); {
	case g.Value == "" && isSet && len(m.Set) == 1:
		edits = append(edits, setKey(g.Step, "set", ""))
	case g.Value != "" || isSet:
		edits = append(edits, Set(s.valueOf(g), pathOf(g.Step, "set", s.keyOf(g))...))
	}
	return edits
}

// isSetElsewhere reports whether a plan or another step has a gesture's term. If not, there is nothing to drop but its value.
func (s Steps) isSetElsewhere(g Gesture) bool {
	for i, step := range s.Scenario.Script {
		if i != g.Step && step.Move != nil && hasTerm(step.Move.Set, g.Term) {
			return true
		}
	}
	return slices.ContainsFunc(s.Scenario.Plans, func(p model.Plan) bool { return hasTerm(p.Draft.Terms, g.Term) })
}
