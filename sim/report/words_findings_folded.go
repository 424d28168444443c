package report

import (
	"reflect"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/explain/account"
	"github.com/parley-sim/parley/sim/internal/explain/overview"
	"github.com/parley-sim/parley/sim/report/text"
)

// This file shortens the words for an expectation about many plans.

// unfolded returns Words that write every part of an expectation, for programs.
func (w Words) unfolded() Words {
	w.isUnfolded = true
	return w
}

// withCauses returns Words that know which plans a fault has decided, and so keep those apart from the others.
func (w Words) withCauses(d *diagnosis) Words {
	w.causes = map[string]account.Cause{}
	for i := range d.plans {
		w.causes[d.plans[i].ID] = d.plans[i].told.Cause
	}
	return w
}

// differOnlyInPlan reports whether two expectations test the same of their plans.
func differOnlyInPlan(a, b scenarios.Expectation) bool {
	if len(a.Nodes) > 0 && len(b.Nodes) > 0 {
		if !differOnlyInPlan(a.All[0], b.All[0]) {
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
func (w Words) foldsParts(e *scenarios.Expectation) bool {
	parts := e.Parts()
	isOther := func(x scenarios.Expectation) bool { return x.Plan == "" || !differOnlyInPlan(x, parts[0]) }
	return !w.verbose && !w.isUnfolded && len(parts) > mostUnfolded && !slices.ContainsFunc(parts, isOther)
}

// listPlans names plans in a sentence, with ranges if they are many.
func (w Words) listPlans(ids []string) string { return overview.List(each(ids, w.ListedPlan)) }

// sameForOtherPlans continues the words for the first part of a folded expectation.
func (w Words) sameForOtherPlans(e *scenarios.Expectation) string {
	others := w.listPlans(each(e.Parts()[1:], func(x scenarios.Expectation) string { return x.Plan }))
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
func (w Words) foundOfPlans(r *sim.Report, e *scenarios.Expectation, parts []sim.FoundPart, at terms.Instant) (clauses []string) {
	planOf := func(p sim.FoundPart) string { return e.Parts()[p.Index].Plan }
	kindOf := func(p sim.FoundPart) foundKind {
		kind := foundKind{cause: w.causes[planOf(p)]}
		if v := p.Plan; v != nil {
			plan := account.Plan{View: v, Overdue: account.IsOverdue(v, at), Absence: account.AbsenceAt(r.Timeline, v.ID, at)}
			kind.ending = overview.EndingOf(&plan)
		}
		return kind
	}
	for _, alike := range groupBy(parts, kindOf) {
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
			clause += "; and " + more + ": " + w.listPlans(each(alike[1:], planOf))
		}
		clauses = append(clauses, clause)
	}
	return clauses
}

// groupBy divides items into groups with equal keys, in the order of each group's first item.
func groupBy[T any, K comparable](items []T, keyOf func(T) K) (groups [][]T) {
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
