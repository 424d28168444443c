package report

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/overview"
	"github.com/parley-sim/parley/sim/explain/surprise"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

// planWarning is a warning with the facts that tell whether it repeats a warning about another plan.
type planWarning struct {
	Warning
	plan  string         // "" if the warning is never folded
	kind  any            // comparable; equal for the warnings that say the same of their plans
	needs terms.Duration // the horizon or the window that the cure names; 0 if it names none
}

// surpriseKind is the kind of a warning about a step or a vote.
type surpriseKind struct {
	kind     surprise.Kind
	verb     terms.Verb
	capitals string
	refusal  string
	fate     sim.FateKind
}

func (w *warner) ofSurprise(x *surprise.Surprise) planWarning {
	kind, plan := surpriseKind{kind: x.Kind, capitals: text.Join(x.Capitals, "and"), refusal: string(x.Refusal.Code)}, x.Plan
	move := x.Move
	if move == nil && x.Step >= 0 { // the step never ran
		move = w.Scenario.Script[x.Step].Move
	}
	if move != nil {
		kind.verb, plan = move.Verb, cmp.Or(plan, move.Plan)
	}
	if x.Fate != nil {
		kind.fate = x.Fate.Is
	}
	return planWarning{Warning{w.lineOf(x), text.OneLine(w.happened(x)), text.OneLine(w.cure(x))}, plan, kind, x.Needed}
}

// folded replaces the warnings that say the same of many plans with the first of them, which then names the others.
func (w warner) folded(all []planWarning) (warnings []Warning) {
	all = slices.CompactFunc(all, func(a, b planWarning) bool { return a.Warning == b.Warning })
	isDone := map[any]bool{}
	for _, x := range all {
		if x.plan == "" || w.Verbose {
			warnings = append(warnings, x.Warning)
			continue
		}
		if isDone[x.kind] {
			continue
		}
		alike := slices.DeleteFunc(slices.Clone(all), func(y planWarning) bool { return y.plan == "" || y.kind != x.kind })
		byPlan := wording.GroupBy(alike, func(y planWarning) string { return y.plan })
		if len(byPlan) > wording.MostUnfolded {
			isDone[x.kind] = true
			others := terse.Each(byPlan[1:], func(same []planWarning) string { return same[0].plan })
			x.Text += " (likewise for " + text.Count(len(others), "more plan") + ": " + overview.List(others) + ")"
			// The longest time is enough for all plans.
			x.Cure = slices.MaxFunc(alike, func(a, b planWarning) int { return cmp.Compare(a.needs, b.needs) }).Cure
		}
		warnings = append(warnings, x.Warning)
	}
	return warnings
}
