package wording

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/text"
)

// This file shortens the words for an expectation about many plans.

// Unfolded returns Words that write every part of an expectation, for programs.
func (w Words) Unfolded() Words {
	w.isUnfolded = true
	return w
}

// DifferOnlyInPlan reports whether two expectations test the same of their plans.
func DifferOnlyInPlan(a, b model.Expectation) bool {
	if len(a.Nodes) > 0 && len(b.Nodes) > 0 {
		if !DifferOnlyInPlan(a.All[0], b.All[0]) {
			return false
		}
		a.All = b.All
	} else if a.Plan == "" || b.Plan == "" {
		return false
	}
	a.Pos, a.Text, a.Plan = b.Pos, b.Text, b.Plan
	return reflect.DeepEqual(a, b)
}

// foldsParts reports whether an expectation says the same of too many plans to repeat it for each.
func (w Words) foldsParts(e *model.Expectation) bool {
	parts := e.Parts()
	isOther := func(x model.Expectation) bool { return x.Plan == "" || !DifferOnlyInPlan(x, parts[0]) }
	return !w.Verbose && !w.isUnfolded && len(parts) > MostUnfolded && !slices.ContainsFunc(parts, isOther)
}

// ListPlans names plans in a sentence, with ranges if they are many.
func (w Words) ListPlans(ids []string) string { return overview.List(terse.Each(ids, w.ListedPlan)) }

// sameForOtherPlans continues the words for the first part of a folded expectation.
func (w Words) sameForOtherPlans(e *model.Expectation) string {
	others := w.ListPlans(terse.Each(e.Parts()[1:], func(x model.Expectation) string { return x.Plan }))
	if len(e.Any) > 0 {
		return ", or the same for one of " + others
	}
	return ", and the same for " + others
}

// foundKind is what the plans of an expectation must have in common to be counted together.
type foundKind struct {
	ending overview.Ending
	cause  account.Cause
}

// foundOfPlans writes what the deciding parts of a folded expectation have found. Of many plans that stand alike, it
// describes the first, and counts the others.
func (w Words) foundOfPlans(r *sim.Report, e *model.Expectation, parts []sim.FoundPart, at terms.Instant) (clauses []string) {
	planOf := func(p sim.FoundPart) string { return e.Parts()[p.Index].Plan }
	kindOf := func(p sim.FoundPart) foundKind {
		kind := foundKind{cause: w.Causes[planOf(p)]}
		if v := p.Plan; v != nil {
			plan := account.Plan{View: v, Overdue: account.IsOverdue(v, at), Absence: account.AbsenceAt(r.Timeline, v.ID, at)}
			kind.ending = overview.EndingOf(&plan)
		}
		return kind
	}
	for _, alike := range GroupBy(parts, kindOf) {
		first, more := alike[0], text.Count(len(alike)-1, "more plan")
		clause := w.found(r, &e.Parts()[first.Index], &first.FindingFacts, at)
		switch ending := kindOf(first).ending; {
		case first.Plan == nil: // the words need not name the plan
			clause = "for " + w.Plan(planOf(first)) + ", " + clause
		case ending == overview.NeverProposed: // the copy of a node can lack a plan that was proposed
			more += " (not in the record)"
		default:
			more += " (" + ending.String() + ")"
		}
		if len(alike) > 1 {
			clause += "; and " + more + ": " + w.ListPlans(terse.Each(alike[1:], planOf))
		}
		clauses = append(clauses, clause)
	}
	return clauses
}

// GroupBy divides items into groups with equal keys, in the order of each group's first item.
func GroupBy[T any, K comparable](items []T, keyOf func(T) K) (groups [][]T) {
	places := map[K]int{}
	for _, item := range items {
		key := keyOf(item)
		if _, isKnown := places[key]; !isKnown {
			places[key] = len(groups)
			groups = append(groups, nil)
		}
		groups[places[key]] = append(groups[places[key]], item)
	}
	return groups
}
