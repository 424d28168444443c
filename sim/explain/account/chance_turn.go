package account

import (
	"context"
	"slices"
	"sync"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// This file plays the run without faults with the answers that faults have kept unknown, to see which plans they could change.

// mostMissedVotes is how many votes are tried one by one. More are only tried together, so that the time stays linear.
const mostMissedVotes = 8

// doubt is how much of a plan's fate some missed answers could have changed.
type doubt struct {
	depth  depth
	missed []Hindrance
}

// readDoubts returns the doubts by plan. It plays nothing if counting the votes is enough.
func (r *Run) readDoubts() map[string]doubt {
	ideal := r.Faultless()
	votes := r.votesToReplay()
	var groups [][]missedVote
	if len(votes) <= mostMissedVotes {
		groups = slices.Collect(slices.Chunk(votes, 1))
	}
	if len(votes) > 1 {
		groups = append(groups, votes)
	}
	doubts := map[string]doubt{}
	for _, group := range groups {
		var missed []Hindrance
		for _, v := range group {
			missed = append(missed, v.hindrances...)
		}
		for i, reached := range r.depthsWith(group) {
			id := ideal.Plans[i].ID
			switch known := doubts[id]; {
			case reached > known.depth:
				doubts[id] = doubt{reached, missed}
			case reached == known.depth && len(group) == 1:
				doubts[id] = doubt{reached, slices.Concat(known.missed, missed)}
			}
		}
	}
	return doubts
}

func (r *Run) votesToReplay() []missedVote {
	s := r.Faultless().Scenario
	isLinked := canPlansInteract(s)
	var votes []missedVote
	book := sync.OnceValue(func() *Book { return bookAtEnd(r) })
	for i := range r.report.Plans {
		if v := &r.report.Plans[i]; isLinked || !isCountEnough(s, v.ID) {
			votes = append(votes, book().missedVotes(v)...)
		}
	}
	return slices.DeleteFunc(votes, func(v missedVote) bool { return v.answerAt == 0 })
}

// canPlansInteract is false if nothing in a scenario can make the fate of a plan depend on another plan.
func canPlansInteract(s *model.Scenario) bool {
	isLinked := func(p model.Plan) bool { return len(p.Draft.Plans(nil)) > 0 }
	return len(s.Plans) > 1 && (slices.ContainsFunc(s.Plans, isLinked) || slices.ContainsFunc(s.Script, isDependent))
}

func isDependent(x model.Step) bool { return x.Move != nil && (x.When != nil || x.Move.If != nil) }

// isCountEnough is false if a move on a plan can wait for an answer, or if a vetoer may have to be heard.
func isCountEnough(s *model.Scenario, plan string) bool {
	return !slices.ContainsFunc(s.Script, func(x model.Step) bool {
		isOfPlan := x.Move != nil && x.Move.Plan == plan
		return isOfPlan && (isDependent(x) || x.Move.Verb == terms.VerbVeto)
	})
}

// depthsWith gives all missed answers of some votes as consents, then as objections, and then as vetoes.
// It returns how much that changes each plan of the run without faults.
func (r *Run) depthsWith(votes []missedVote) []depth {
	plans := r.Faultless().Plans
	depths := make([]depth, len(plans))
	for _, verb := range []terms.Verb{terms.VerbConsent, terms.VerbObject, terms.VerbVeto} {
		played, err := r.withAnswers(verb, votes)
		for i := range plans {
			isOwn := slices.ContainsFunc(votes, func(v missedVote) bool { return v.plan == plans[i].ID })
			switch after := planIn(played, plans[i].ID); {
			case err != nil: // without a replay, the doubt stays
				depths[i] = inVote
			case isOwn && isTurned(&plans[i], after), plans[i].Version == 0 && after.Version > 0:
				depths[i] = inVote
			case !isOwn || len(votes) > 1:
				depths[i] = max(depths[i], depthOf(&plans[i], after))
			}
		}
	}
	return depths
}

// isTurned reports whether a failed plan gets further in a replay, or an adopted text is no longer adopted.
func isTurned(v, after *terms.PlanView) bool {
	if v.Outcome == terms.Adopted {
		return after.Outcome != terms.Adopted || after.Version != v.Version
	}
	return !IsFailure(after.Outcome) || after.Stage != v.Stage
}

// withAnswers plays the run without faults, and with one answer in place of all that some votes have missed.
func (r *Run) withAnswers(verb terms.Verb, votes []missedVote) (*sim.Report, error) {
	s := *r.Faultless().Scenario
	s.Script, s.Expect = replay.Without(s.Script, model.Step.IsFault), nil
	for _, v := range votes {
		since := v.answerAt.Sub(s.Start)
		move := &terms.Move{Verb: verb, Plan: v.plan}
		s.Script = append(s.Script, model.Step{At: &model.Span{Min: since, Max: since}, By: v.capitals, Move: move, NoWait: true})
	}
	return replay.Faultless(context.Background(), &s, r.report)
}

// timeToAnswer returns the first second of a vote in which all its missed capitals lacked their chance, because until
// then they chose not to answer. It returns 0 if the vote closed within a second.
func (r *Run) timeToAnswer(v *missedVote) terms.Instant {
	opened, closed := lastVote(r.Faultless(), v.plan, v.stage.Name)
	isOpenAt := func(at terms.Instant) bool { return closed == 0 || at < closed }
	if !isOpenAt(opened + 1) { // after all moves of that second
		return 0
	}
	for _, at := range slices.Concat([]terms.Instant{opened}, r.faultTimes) {
		isStillUp := func(h Hindrance) bool { return h.Is == Down && !r.ledger().IsDown(h.Move.Capital, at) }
		if at >= opened && isOpenAt(at+1) && !slices.ContainsFunc(v.hindrances, isStillUp) {
			return at + 1
		}
	}
	return opened + 1
}

// lastVote returns when a plan's last vote in a stage opened, and when it closed, or 0.
func lastVote(r *sim.Report, plan, stage string) (opened, closed terms.Instant) {
	for i := range r.Record {
		for _, e := range r.Record[i].Result.Events {
			switch {
			case e.Plan != plan || e.Stage != stage:
			case e.Kind == terms.EventStageOpened, e.Kind == terms.EventVersion:
				opened, closed = e.Time, 0
			case e.Kind == terms.EventStagePassed, e.Kind == terms.EventDecided:
				closed = e.Time
			}
		}
	}
	return opened, closed
}
