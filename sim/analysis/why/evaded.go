package why

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/account"
)

// evadesNo reports whether a changed run passes a stage only because a no, which counts without changes, misses it.
func (x *changeSearch) evadesNo(r *sim.Report) bool {
	for i := range r.Timeline {
		for _, e := range r.Timeline[i].Events {
			isRelevant := e.Kind == terms.EventStagePassed && slices.Contains(x.plans, e.Plan)
			if !isRelevant || e.Version != planOf(r, e.Plan).Version {
				continue
			}
			if noes := x.missedNoes(r, &e); noes != nil && !passesAgainst(r, &e, noes) {
				return true
			}
		}
	}
	return false
}

// missedNoes returns the capitals whose no a changed run still has, but not in the stage that an event closes.
func (x *changeSearch) missedNoes(r *sim.Report, passed *terms.Event) (capitals []string) {
	for _, vote := range x.rounds {
		if vote.plan != passed.Plan || vote.stage != passed.Stage || vote.version < passed.Version {
			continue
		}
		for _, m := range vote.answers {
			isNo := account.PositionOf(m.Verb) == terms.Object && m.IsAnswer() && !m.Fate.AfterVote
			if isNo && !m.Policy && missesVoteIn(r, m) && !x.answersAnew(r, m) {
				capitals = append(capitals, m.Capital)
			}
		}
	}
	return capitals
}

// isSameStep reports whether moves of two runs come from one step. A change can give it another time or another line.
func isSameStep(a, b *sim.Played) bool {
	isAlike := a != nil && a.Capital == b.Capital && a.Verb == b.Verb && a.Plan == b.Plan
	return isAlike && (a.First == b.First || a.Pos == b.Pos)
}

func missesVoteIn(r *sim.Report, m *sim.Played) bool {
	return slices.ContainsFunc(r.Timeline, func(it sim.Item) bool {
		return isSameStep(it.Move, m) && (it.Move.Fate.Is != sim.FateCounted || it.Move.Fate.AfterVote)
	})
}

// answersAnew reports whether a change gives the capital of a no another answer, and so says what it supposes.
func (x *changeSearch) answersAnew(r *sim.Report, no *sim.Played) bool {
	return slices.ContainsFunc(r.Timeline, func(it sim.Item) bool {
		m := it.Move
		isOwn := m != nil && m.Capital == no.Capital && m.Plan == no.Plan && m.IsAnswer()
		return isOwn && !slices.ContainsFunc(x.base.Timeline, func(old sim.Item) bool { return isSameStep(old.Move, m) })
	})
}

// passesAgainst reports whether a stage that has passed would also pass if some capitals objected.
func passesAgainst(r *sim.Report, passed *terms.Event, objectors []string) bool {
	charter, v := &r.Scenario.Charter, planOf(r, passed.Plan)
	procedure := charter.Procedure(v.Procedure)
	stage := slices.IndexFunc(procedure.Stages, func(s terms.Stage) bool { return s.Name == passed.Stage })
	ballot, _ := charter.StageBallot(procedure, stage, v.Terms) // the run has compiled this rule
	var all []terms.Position
	for _, voter := range ballot.Voters() {
		switch t := passed.Tally; {
		case slices.Contains(objectors, voter.ID) || slices.Contains(t.Object, voter.ID):
			all = append(all, terms.Object)
		case slices.Contains(t.Consent, voter.ID):
			all = append(all, terms.Consent)
		case slices.Contains(t.Abstain, voter.ID):
			all = append(all, terms.Abstain)
		default:
			all = append(all, terms.Absent)
		}
	}
	return ballot.Wins(all)
}
