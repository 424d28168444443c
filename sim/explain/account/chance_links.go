package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// This file says which plans depend on which, and whether answers missed on one plan could have changed another.

// links has, for each plan, the plans that can directly change its fate. "" stands for the moves on no plan.
type links map[string][]string

func linksOf(s *model.Scenario) links {
	all := links{}
	for i := range s.Plans {
		p := &s.Plans[i]
		all[p.ID] = append(all[p.ID], p.Draft.Plans(s.PlanOfStep)...)
		for _, other := range slices.Concat(p.Draft.RivalOf, p.Draft.Replaces) { // this plan can end the other
			all[other] = append(all[other], p.ID)
		}
	}
	for i := range s.Script {
		x := &s.Script[i]
		if x.Move == nil {
			continue
		}
		for _, c := range []*terms.Condition{x.When, x.Move.If} {
			if c != nil {
				all[x.Move.Plan] = append(all[x.Move.Plan], terms.PlansIn(s.PlanOfStep, *c)...)
			}
		}
	}
	return all
}

// from returns a plan and all plans that it depends on.
func (l links) from(plan string) map[string]bool {
	linked := map[string]bool{}
	for queue := []string{plan, ""}; len(queue) > 0; queue = queue[1:] {
		if id := queue[0]; !linked[id] {
			linked[id] = true
			queue = append(queue, l[id]...)
		}
	}
	return linked
}

// onlyLinked leaves out the plans that a plan does not depend on. Otherwise the time for all replays would grow with
// the cube of the number of plans.
func onlyLinked(s model.Scenario, plan string) *model.Scenario {
	linked := linksOf(&s).from(plan)
	s.Plans = slices.DeleteFunc(slices.Clone(s.Plans), func(p model.Plan) bool { return !linked[p.ID] })
	s.Script = replay.Without(s.Script, func(x model.Step) bool { return x.Move == nil || !linked[x.Move.Plan] })
	return &s
}

// linkedDoubt is how much of a plan's fate the answers missed on other plans could have changed.
type linkedDoubt struct {
	depth  depth
	missed []Hindrance
}

// readLinkedDoubts gives all such answers at once, so the number of replays does not grow with the number of plans.
func (r *Run) readLinkedDoubts() map[string]linkedDoubt {
	doubts, votes := r.missedOnLinkedPlans()
	if len(doubts) == 0 {
		return nil
	}
	ideal := r.Faultless()
	for _, verb := range possibleAnswers {
		played, err := r.withAnswers(*ideal.Scenario, verb, votes...)
		for id, d := range doubts {
			reached := inVote // without a replay, the doubt stays
			if err == nil {
				reached = depthOf(planIn(ideal, id), planIn(played, id))
			}
			d.depth = max(d.depth, reached)
			doubts[id] = d
		}
	}
	return doubts
}

// missedOnLinkedPlans returns, by plan, what was missed on the other plans that it depends on, and all these votes.
func (r *Run) missedOnLinkedPlans() (map[string]linkedDoubt, []missedVote) {
	all, plans := linksOf(r.Faultless().Scenario), r.report.Plans
	dependents := map[string][]string{}
	for i := range plans {
		for other := range all.from(plans[i].ID) {
			if other != "" && other != plans[i].ID {
				dependents[other] = append(dependents[other], plans[i].ID)
			}
		}
	}
	if len(dependents) == 0 {
		return nil, nil
	}
	b, doubts := bookAtEnd(r), map[string]linkedDoubt{}
	var votes []missedVote
	for i := range plans {
		for _, v := range b.missedVotes(&plans[i]) {
			if dependents[v.plan] == nil || v.answerAt == 0 {
				continue
			}
			votes = append(votes, v)
			for _, id := range dependents[v.plan] {
				doubts[id] = linkedDoubt{missed: append(doubts[id].missed, v.hindrances...)}
			}
		}
	}
	return doubts, votes
}
