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

// possibleAnswers are those that replays try in place of a missed answer.
var possibleAnswers = []terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbVeto}

// couldTurnFaultless is [Book.couldTurn] for such a vote. If counting is not enough, it plays the script with the answers.
func (b *Book) couldTurnFaultless(v *terms.PlanView, missed missedVote) bool {
	r := b.machines.run
	ideal := r.Faultless()
	if missed.answerAt == 0 || isCountEnough(ideal.Scenario, v.ID) {
		return b.couldTurn(v, missed.stage, func(a Answer) bool { return slices.Contains(missed.capitals, a.Capital) })
	}
	key := fmt.Sprintln(v.ID, missed.stage.Name, missed.capitals)
	if known, has := r.turns.Load(key); has {
		return known.(bool)
	}
	variant := onlyLinked(*ideal.Scenario, v.ID)
	could := slices.ContainsFunc(possibleAnswers, func(verb terms.Verb) bool {
		played, err := r.withAnswers(*variant, verb, missed)
		return err != nil || isTurned(v, planIn(played, v.ID)) // without a replay, the doubt stays
	})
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

// withAnswers plays a scenario without faults, and with the same answer in place of all that some votes have missed.
func (r *Run) withAnswers(s model.Scenario, verb terms.Verb, votes ...missedVote) (*sim.Report, error) {
	s.Script, s.Expect = replay.Without(s.Script, model.Step.IsFault), nil
	for _, v := range votes {
		since := v.answerAt.Sub(s.Start)
		move := &terms.Move{Verb: verb, Plan: v.plan}
		s.Script = append(s.Script, model.Step{At: &model.Span{Min: since, Max: since}, By: v.capitals, Move: move, NoWait: true})
	}
	return replay.Faultless(context.Background(), &s, r.report)
}

// timeToAnswer returns the second after a plan's last vote in a stage opened, or 0 if the vote had closed by then.
func timeToAnswer(r *sim.Report, plan, stage string) terms.Instant {
	var at terms.Instant
	for i := range r.Record {
		for _, e := range r.Record[i].Result.Events {
			hasClosed := e.Kind == terms.EventStagePassed || e.Kind == terms.EventDecided
			switch {
			case e.Plan != plan || e.Stage != stage:
			case e.Kind == terms.EventStageOpened, e.Kind == terms.EventVersion:
				at = e.Time + 1
			case hasClosed && e.Time <= at:
				at = 0
			}
		}
	}
	return at
}
