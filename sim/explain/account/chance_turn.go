package account

import (
	"context"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// This file says whether the answers that a fault has kept unknown could have turned a vote of the run without faults.

// couldTurnFaultless is [Book.couldTurn] for such a vote. If counting is not enough, it plays the script with the answers.
func (b *Book) couldTurnFaultless(v *terms.PlanView, s Stage, isUnknown func(Answer) bool) bool {
	r := b.machines.run
	ideal := r.Faultless()
	if isCountEnough(ideal.Scenario, v.ID) {
		return b.couldTurn(v, s, isUnknown)
	}
	opened, closed := lastVote(ideal, v.ID, s.Name)
	at := opened + 1 // after all moves of that second
	if closed <= at {
		return b.couldTurn(v, s, isUnknown)
	}
	unknown := Who(s.Answers, isUnknown)
	key := fmt.Sprintln(v.ID, s.Name, unknown)
	if known, has := r.turns.Load(key); has {
		return known.(bool)
	}
	turns := func(verb terms.Verb) bool {
		played, err := r.withMove(terms.Move{Verb: verb, Plan: v.ID}, unknown, at)
		return err != nil || isTurned(v, planIn(played, v.ID)) // without a replay, the doubt stays
	}
	could := slices.ContainsFunc([]terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbVeto}, turns)
	r.turns.Store(key, could)
	return could
}

// isCountEnough is false if a move on a plan can wait for an answer, or if a vetoer may have to be heard.
func isCountEnough(s *model.Scenario, plan string) bool {
	return !slices.ContainsFunc(s.Script, func(x model.Step) bool {
		isOfPlan := x.Move != nil && x.Move.Plan == plan
		return isOfPlan && (x.When != nil || x.Move.If != nil || x.Move.Verb == terms.VerbVeto)
	})
}

// isTurned reports whether a failed plan gets further in a replay, or an adopted text is no longer adopted.
func isTurned(v, after *terms.PlanView) bool {
	if v.Outcome == terms.Adopted {
		return after.Outcome != terms.Adopted || after.Version != v.Version
	}
	return !IsFailure(after.Outcome) || after.Stage != v.Stage
}

// withMove plays a plan without faults, and with one more move by some capitals.
func (r *Run) withMove(m terms.Move, capitals []string, at terms.Instant) (*sim.Report, error) {
	variant := onlyLinked(*r.Faultless().Scenario, m.Plan)
	since := at.Sub(variant.Start)
	variant.Script = append(variant.Script, model.Step{At: &model.Span{Min: since, Max: since}, By: capitals, Move: &m, NoWait: true})
	return replay.Faultless(context.Background(), variant, r.report)
}

// lastVote returns when a plan's last vote in a stage opened and closed.
func lastVote(r *sim.Report, plan, stage string) (opened, closed terms.Instant) {
	for i := range r.Record {
		for _, e := range r.Record[i].Result.Events {
			switch {
			case e.Plan != plan || e.Stage != stage:
			case e.Kind == terms.EventStageOpened, e.Kind == terms.EventVersion:
				opened = e.Time
			case e.Kind == terms.EventStagePassed, e.Kind == terms.EventDecided:
				closed = e.Time
			}
		}
	}
	return opened, closed
}

// onlyLinked leaves out the plans that a plan does not depend on. Otherwise the time for all replays would grow with
// the cube of the number of plans.
func onlyLinked(s model.Scenario, plan string) *model.Scenario {
	links := map[string][]string{}
	for i := range s.Plans {
		p := &s.Plans[i]
		links[p.ID] = append(links[p.ID], p.Draft.Plans(s.PlanOfStep)...)
		for _, other := range slices.Concat(p.Draft.RivalOf, p.Draft.Replaces) { // this plan can end the other
			links[other] = append(links[other], p.ID)
		}
	}
	for i := range s.Script {
		x := &s.Script[i]
		if x.Move == nil {
			continue
		}
		for _, c := range []*terms.Condition{x.When, x.Move.If} {
			if c != nil {
				links[x.Move.Plan] = append(links[x.Move.Plan], terms.PlansIn(s.PlanOfStep, *c)...)
			}
		}
	}
	linked := map[string]bool{}
	for queue := []string{plan, ""}; len(queue) > 0; queue = queue[1:] { // "" stands for the moves on no plan
		if id := queue[0]; !linked[id] {
			linked[id] = true
			queue = append(queue, links[id]...)
		}
	}
	s.Plans = slices.DeleteFunc(slices.Clone(s.Plans), func(p model.Plan) bool { return !linked[p.ID] })
	s.Script = replay.Without(s.Script, func(x model.Step) bool { return x.Move == nil || !linked[x.Move.Plan] })
	s.Expect = nil
	return &s
}
