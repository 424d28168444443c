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
	return slices.DeleteFunc(votes, func(v missedVote) bool { return !v.isOpenAfter(v.opened) })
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

// depthsWith returns how much any guess for the missed answers of some votes changes each plan of the run without faults.
func (r *Run) depthsWith(votes []missedVote) []depth {
	plans := r.Faultless().Plans
	depths := make([]depth, len(plans))
	for _, g := range guesses {
		played, err := r.withAnswers(g, votes)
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

// guess is an answer in place of the missed ones.
type guess struct {
	verb   terms.Verb
	isLate bool // it comes in the last second of the vote, and not in the first second that the capital missed
}

var guesses = []guess{
	{terms.VerbConsent, false}, {terms.VerbObject, false}, {terms.VerbVeto, false},
	{terms.VerbConsent, true}, {terms.VerbObject, true}, {terms.VerbVeto, true},
}

// withAnswers plays the run without faults, and with one guess for all answers that some votes have missed.
func (r *Run) withAnswers(g guess, votes []missedVote) (*sim.Report, error) {
	s := *r.Faultless().Scenario
	s.Script, s.Expect = replay.Without(s.Script, model.Step.IsFault), nil
	for _, v := range votes {
		for _, h := range v.hindrances {
			at := r.firstMissed(&v, &h)
			if g.isLate {
				at = max(at, v.closed-1)
			}
			since := at.Sub(s.Start)
			by, move := []string{h.Move.Capital}, &terms.Move{Verb: g.verb, Plan: v.plan}
			s.Script = append(s.Script, model.Step{At: &model.Span{Min: since, Max: since}, By: by, Move: move, NoWait: true})
		}
	}
	return replay.Faultless(context.Background(), &s, r.report)
}

// firstMissed returns the first second of a vote in which a capital could not answer. Until then, it chose not to.
func (r *Run) firstMissed(v *missedVote, h *Hindrance) terms.Instant {
	if h.Is != Down { // it never heard of the vote
		return v.opened + 1
	}
	for _, at := range slices.Concat([]terms.Instant{v.opened}, r.faultTimes) {
		if at >= v.opened && v.isOpenAfter(at) && r.ledger().IsDown(h.Move.Capital, at) {
			return at + 1
		}
	}
	return v.opened + 1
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
