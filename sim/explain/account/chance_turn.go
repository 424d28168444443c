package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// This file says whether the answers that a fault has kept unknown could have turned a vote of the run without faults.

// couldTurnFaultless is [Book.couldTurn] with what the count alone does not show: other moves can wait for an
// unknown answer, and enough consents do not pass a stage while a vetoer is unheard.
func (b *Book) couldTurnFaultless(v *terms.PlanView, s Stage, isUnknown func(Answer) bool) bool {
	r := b.machines.run
	ideal, unknown := r.Faultless(), Who(s.Answers, isUnknown)
	reactions := idleReactions(ideal, v.ID)
	if slices.ContainsFunc(reactions, func(x model.Step) bool { return waitsForAny(x, unknown) }) {
		return true
	}
	if b.couldTurn(v, s, isUnknown) {
		return len(reactions) > 0 || !r.lacksVetoer(v, s, unknown) // a replay of the record triggers no reaction
	}
	isConditional := func(a Answer) bool { return a.Is == OnCondition }
	if !IsFailure(v.Outcome) || !slices.ContainsFunc(s.Answers, isConditional) {
		return false
	}
	return !failsAlike(v, withConsents(ideal, v, unknown))
}

// lacksVetoer reports whether a failed vote would lapse even with more consents, since a vetoer gives no answer at all.
func (r *Run) lacksVetoer(v *terms.PlanView, s Stage, consenting []string) bool {
	ideal := r.Faultless()
	isVeto := func(e terms.Entry) bool { return e.Move.Verb == terms.VerbVeto && e.Move.Plan == v.ID }
	if !IsFailure(v.Outcome) || !slices.ContainsFunc(ideal.Record, isVeto) {
		return false
	}
	after := withConsents(ideal, v, consenting)
	silent := Who(s.Answers, func(a Answer) bool { return !a.IsMove() && r.isScripted(a.Capital) })
	awaitsSilent := func(x terms.Reason) bool { return x.Kind == terms.ReasonUnheard && overlap(x.Capitals, silent) }
	return failsAlike(v, after) && slices.ContainsFunc(after.Because, awaitsSilent)
}

func failsAlike(v *terms.PlanView, other terms.PlanView) bool {
	return IsFailure(other.Outcome) && other.Version == v.Version && other.Stage == v.Stage
}

func overlap(a, b []string) bool {
	return slices.ContainsFunc(a, func(id string) bool { return slices.Contains(b, id) })
}

// idleReactions returns the moves on a plan whose "when" never came true in a run.
func idleReactions(r *sim.Report, plan string) (idle []model.Step) {
	for i := range r.Scenario.Script {
		x := &r.Scenario.Script[i]
		isReaction := x.When != nil && x.Move != nil && x.Move.Plan == plan
		isOfStep := func(it sim.Item) bool { return it.Move != nil && it.Move.Pos == x.Pos }
		if isReaction && !slices.ContainsFunc(r.Timeline, isOfStep) {
			idle = append(idle, *x)
		}
	}
	return idle
}

// waitsForAny reports whether the "when" of a step names the consent, or another move, of one of some capitals.
func waitsForAny(x model.Step, capitals []string) bool {
	var named []string
	addConsents := func(c *terms.Condition) { named = append(named, c.Consented...) }
	x.When.Walk(addConsents)
	for _, part := range x.Trigger.Leaves() {
		named = append(named, part.By...)
		if part.Condition != nil {
			part.Condition.Walk(addConsents)
		}
	}
	return overlap(named, capitals)
}

// withConsents replays a run's record with more consents at the start of a plan's last vote, and returns that plan.
func withConsents(r *sim.Report, v *terms.PlanView, capitals []string) terms.PlanView {
	own := entriesFor(r, v.ID)
	opens := func(e terms.Event) bool {
		return e.Plan == v.ID && (e.Kind == terms.EventStageOpened || e.Kind == terms.EventVersion)
	}
	var next int
	var opened terms.Instant
	for i := range own {
		if slices.ContainsFunc(own[i].Result.Events, opens) {
			next, opened = i+1, own[i].Move.Time
		}
	}
	charter := &r.Scenario.Charter
	for _, capital := range capitals {
		consent := terms.Move{Conference: charter.Conference, Capital: capital, Verb: terms.VerbConsent,
			Plan: v.ID, Version: v.Version, Time: opened}
		own = slices.Insert(own, next, terms.Entry{Move: consent})
	}
	after, _ := StateWithout(charter, own, func(*terms.Entry) bool { return false }, r.EndedAt).Plan(v.ID)
	return after
}

// entriesFor returns the entries that a replay of one plan needs. With the moves on all other plans, the time for
// all replays would grow with the cube of their number.
func entriesFor(r *sim.Report, plan string) (needed []terms.Entry) {
	linked := linkedPlans(r, plan)
	isOfPlan := func(e terms.Event) bool { return e.Plan == plan }
	for i := range r.Record {
		e := &r.Record[i]
		if e.Move.Plan == "" || linked[e.Move.Plan] || slices.ContainsFunc(e.Result.Events, isOfPlan) {
			needed = append(needed, *e)
		}
	}
	return needed
}

// linkedPlans returns a plan, and all plans that it depends on through the moves in a run's record.
func linkedPlans(r *sim.Report, plan string) map[string]bool {
	links := map[string][]string{}
	for i := range r.Record {
		m := &r.Record[i].Move
		if m.If != nil {
			links[m.Plan] = append(links[m.Plan], terms.PlansIn(r.Scenario.PlanOfStep, *m.If)...)
		}
		if m.Draft == nil {
			continue
		}
		links[m.Plan] = append(links[m.Plan], m.Draft.Plans(r.Scenario.PlanOfStep)...)
		for _, other := range slices.Concat(m.Draft.RivalOf, m.Draft.Replaces) { // this plan can end the other
			links[other] = append(links[other], m.Plan)
		}
	}
	linked := map[string]bool{}
	for queue := []string{plan}; len(queue) > 0; queue = queue[1:] {
		if id := queue[0]; !linked[id] {
			linked[id] = true
			queue = append(queue, links[id]...)
		}
	}
	return linked
}
