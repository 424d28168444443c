package why

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/mediation/feasible"
	"github.com/parley-sim/parley/sim/policy"
	prose "github.com/parley-sim/parley/sim/text"
)

// limit is a red line or a need of a capital, the lowest score that the capital accepts, or its
// decision in the script, such as a veto.
type limit struct {
	capital string
	text    string // what follows "its" or "their": "red line “force: european”"
	own     bool   // it is not a decision in the script
}

// decision is a veto or an objection in the script.
type decision struct {
	limit
	against []terms.Setting // the text that it was about
	citing  []string        // ids of the terms that it cites
}

// planLimits says which limits count for a plan.
type planLimits struct {
	voters    map[string]bool // the capitals that have a vote on it; nobody asks what the others need
	decisions []decision
	accepted  []limit  // the limits that it crosses and was adopted with, in the run without changes
	holders   []string // the capitals that have other limits
}

// limitsFor returns the limits that count for a plan. Call it after findChanges.
func (f *changeFinder) limitsFor(plan string) *planLimits {
	if l := f.limits[plan]; l != nil {
		return l
	}
	l := &planLimits{voters: map[string]bool{}, decisions: f.decisionsOn(plan)}
	f.limits[plan] = l
	for _, id := range f.votersOn(plan) {
		l.voters[id] = true
	}
	if view := planOf(f.base, plan); phaseOf(view) != notAdopted {
		l.accepted = f.allCrossedBy(view, nil)
	}
	left := map[string]int{} // by capital: how many limits it has, less the accepted ones
	for _, x := range l.accepted {
		left[x.capital]--
	}
	for _, p := range f.scenario.Parties {
		if p.Policy == nil {
			continue
		}
		if left[p.Capital] += len(p.Policy.RedLines); l.voters[p.Capital] {
			if left[p.Capital] += len(p.Policy.Needs); p.WalkAway != nil {
				left[p.Capital]++
			}
		}
		if left[p.Capital] > 0 {
			l.holders = append(l.holders, p.Capital)
		}
	}
	for _, d := range l.decisions {
		if !slices.Contains(l.accepted, d.limit) {
			l.holders = union(l.holders, d.capital)
		}
	}
	for _, c := range f.changes {
		if c.overrules != "" {
			l.holders = union(l.holders, c.Capitals...)
		}
	}
	return l
}

// votersOn returns the members of a plan's stages, and those who were asked because a term is
// reserved to them.
func (f *changeFinder) votersOn(plan string) (ids []string) {
	for _, s := range f.votingOf(plan).Stages {
		ids = union(ids, s.Members...)
	}
	for _, r := range f.roundsOf(plan) {
		ids = union(ids, r.voters()...)
	}
	return ids
}

// decisionsOn returns the vetoes and objections to a plan that the script makes, and keeps.
func (f *changeFinder) decisionsOn(plan string) (all []decision) {
	for _, r := range f.roundsOf(plan) {
		for _, a := range r.answers {
			if a.Policy || account.PositionOf(a.Verb) != terms.Object || r.positionOf(a.Capital) != terms.Object {
				continue
			}
			if f.isLiftHeldUp(plan, a.Capital, a.First) {
				continue
			}
			text, to := "objection", " to "
			if a.Verb == terms.VerbVeto {
				text, to = "veto", " of "
			}
			if plan != f.view.ID {
				text += to + f.words.Plan(plan)
			}
			if len(a.Citing) > 0 {
				text += ", citing " + f.words.Terms(a.Citing)
			}
			all = append(all, decision{limit{a.Capital, text, false}, r.text, a.Citing})
		}
	}
	return all
}

// isLiftHeldUp reports whether a capital's next answer after a no is a lift that a fault holds up.
func (f *changeFinder) isLiftHeldUp(plan, capital string, no terms.Instant) bool {
	for _, item := range f.base.Timeline {
		m := item.Move
		isLater := m != nil && m.Plan == plan && m.Capital == capital && m.First > no
		if isLater && (m.Verb == terms.VerbLift || account.PositionOf(m.Verb) == terms.Object) {
			return m.Verb == terms.VerbLift && item.Kind != sim.ItemMove
		}
	}
	return false
}

// crossedBy is like allCrossedBy, without the limits that the plan also crosses in the run without changes.
func (f *changeFinder) crossedBy(view *terms.PlanView, changes []*Change) []limit {
	accepted := f.limitsFor(view.ID).accepted
	return slices.DeleteFunc(f.allCrossedBy(view, changes), func(x limit) bool { return slices.Contains(accepted, x) })
}

// allCrossedBy returns the limits that the text of a plan crosses, or that some changes overrule.
func (f *changeFinder) allCrossedBy(view *terms.PlanView, changes []*Change) (all []limit) {
	l := f.limitsFor(view.ID)
	add := func(x limit) {
		if !slices.Contains(all, x) {
			all = append(all, x)
		}
	}
	for _, p := range f.scenario.Parties {
		if p.Policy == nil {
			continue
		}
		a := policy.Assess(f.scenario, p.Capital, view.Terms)
		for _, line := range a.RedLines {
			add(limit{p.Capital, "red line " + f.words.Limit(line), true})
		}
		if !l.voters[p.Capital] {
			continue
		}
		for _, need := range a.Needs {
			add(limit{p.Capital, "need " + f.words.Limit(need), true})
		}
		if a.TooFewPoints() {
			add(limit{p.Capital, "walk-away of " + prose.Points(a.WalkAway), true})
		}
	}
	for _, d := range l.decisions {
		if sameValues(d.against, view.Terms, d.citing) {
			add(d.limit)
		}
	}
	for _, c := range changes {
		if c.overrules != "" {
			for _, id := range c.Capitals {
				add(limit{id, c.overrules, false})
			}
		}
	}
	return all
}

// crossingsOf returns the limits that the adopted plans of a trial cross, and the capitals whose
// limits they respect. Both are empty if the plan that is explained is not adopted.
func (f *changeFinder) crossingsOf(t *trial) (crossed []limit, respected []string) {
	respected = []string{}
	if phaseOf(t.view) == notAdopted {
		return nil, respected
	}
	for _, view := range append([]terms.PlanView{*t.view}, t.plans...) { // the plan that is explained comes first
		if phaseOf(&view) == notAdopted {
			continue
		}
		respected = union(respected, f.limitsFor(view.ID).holders...)
		for _, l := range f.crossedBy(&view, t.changes) {
			if !slices.Contains(crossed, l) {
				crossed = append(crossed, l)
			}
		}
	}
	for _, l := range crossed {
		respected = without(respected, l.capital)
	}
	return crossed, respected
}

// refusersOf returns the capitals whose own limits a trial crosses: with the explained plan, even if that
// also does so without changes, or with another text that it changes.
func (f *changeFinder) refusersOf(t *trial) (ids []string) {
	for _, v := range append([]terms.PlanView{*t.view}, t.plans...) {
		if v.ID != t.view.ID && terms.SameSettings(v.Terms, planOf(f.base, v.ID).Terms) {
			continue
		}
		for _, l := range f.allCrossedBy(&v, nil) {
			if l.own {
				ids = union(ids, l.capital)
			}
		}
	}
	return ids
}

// byCapital joins the limits of each capital.
func byCapital(crossed []limit) []Crossing {
	all := []Crossing{}
	for _, l := range crossed {
		if !slices.ContainsFunc(all, func(c Crossing) bool { return c.Capital == l.capital }) {
			own := limitsOf(l.capital, crossed)
			all = append(all, Crossing{l.capital, limitsText("its", own), slices.ContainsFunc(own, func(l limit) bool { return l.own })})
		}
	}
	return all
}

// limitsOf returns those of some limits that one capital has.
func limitsOf(capital string, all []limit) []limit {
	return slices.DeleteFunc(slices.Clone(all), func(l limit) bool { return l.capital != capital })
}

// limitsText writes limits: "its red line “force: european”; its veto".
func limitsText(whose string, all []limit) string {
	texts := make([]string, len(all))
	for i, l := range all {
		texts[i] = whose + " " + l.text
	}
	return strings.Join(texts, "; ")
}

// sameValues reports whether two texts give the same values to the terms with these ids. Without
// ids, it compares all terms.
func sameValues(a, b []terms.Setting, ids []string) bool {
	if len(ids) == 0 {
		for _, s := range slices.Concat(a, b) {
			ids = append(ids, s.Term)
		}
	}
	return !slices.ContainsFunc(ids, func(id string) bool {
		x, y := feasible.ValueIn(a, id), feasible.ValueIn(b, id)
		return (x == nil) != (y == nil) || x != nil && !x.Equal(*y)
	})
}
