package why

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
	"github.com/parley-sim/parley/sim/explain/replay"
)

// evadesNo reports whether a changed run passes a stage only because a no misses it. That no counts without changes,
// or a fault keeps it out.
func (x *changeSearch) evadesNo(t *trial, r *sim.Report) bool {
	for i := range r.Timeline {
		for _, e := range r.Timeline[i].Events {
			isRelevant := e.Kind == terms.EventStagePassed && slices.Contains(x.plans, e.Plan)
			if !isRelevant || e.Version != planOf(r, e.Plan).Version {
				continue
			}
			noes := x.outtimedNoes(t, r, &e)
			for _, id := range slices.Concat(x.missedNoes(t, r, &e), x.lostNoes(t, r, &e), x.unmadeNoes(r, &e)) {
				noes[id] = terms.Object
			}
			if len(noes) > 0 && !passesAgainst(r, &e, noes) {
				return true
			}
		}
	}
	return false
}

// missedNoes returns the capitals whose no a changed run still has, but not in the stage that an event closes.
func (x *changeSearch) missedNoes(t *trial, r *sim.Report, passed *terms.Event) (capitals []string) {
	if t.hasOnly(KindFault) { // the vote then ends when it should, and a later no is rightly too late
		return nil
	}
	for _, vote := range x.rounds {
		if vote.plan != passed.Plan || vote.stage != passed.Stage || vote.version < passed.Version {
			continue
		}
		for _, m := range vote.answers {
			isNo := account.PositionOf(m.Verb) == terms.Object && m.IsAnswer() && !m.Fate.AfterVote
			if isNo && !m.Policy && missesVoteIn(r, m) && !x.answersAnew(r, m, always.from) {
				capitals = append(capitals, m.Capital)
			}
		}
	}
	return capitals
}

// lostNoes returns the capitals whose no to the text that an event passes is kept out by a fault, in a changed run or
// without changes.
func (x *changeSearch) lostNoes(t *trial, r *sim.Report, passed *terms.Event) (capitals []string) {
	if planOf(x.base, passed.Plan).Agreement != nil { // then the fault has evaded the no, and not the change
		return nil
	}
	for _, it := range r.Timeline {
		m := it.Move
		isNo := m != nil && m.Plan == passed.Plan && m.IsAnswer() && account.PositionOf(m.Verb) == terms.Object
		if !isNo || m.Fate.Is == sim.FateCounted && !m.Fate.AfterVote || !x.appliesTo(m, passed.Version) {
			continue
		}
		isLost := isKeptFromVote(m) || x.wasKeptOut(m) && !t.hasOnly(KindFault)
		// A new answer before the no does not replace it, unless the vote is over by the time of the no.
		since := m.Fate.Due
		if passed.Time < m.Fate.Due {
			since = always.from
		}
		if isLost && !x.answersAnew(r, m, since) && !isTakenBack(r, m) {
			capitals = append(capitals, m.Capital)
		}
	}
	return capitals
}

// unmadeNoes returns the capitals that do not answer the text that an event passes, and whose policies say no to it
// in the same run without faults. A policy whose node is down, or never gets the text, leaves no move for lostNoes.
func (x *changeSearch) unmadeNoes(r *sim.Report, passed *terms.Event) (capitals []string) {
	if planOf(x.base, passed.Plan).Agreement != nil || !r.Scenario.HasFaults() {
		return nil
	}
	answers := lastAnswers(r, passed)
	var silent []string
	for _, p := range r.Scenario.Parties {
		if p.Policy != nil && answers[p.Capital] == nil {
			silent = append(silent, p.Capital)
		}
	}
	if len(silent) == 0 {
		return nil
	}
	faultless, err := replay.Faultless(x.ctx, r.Scenario, r)
	if err != nil { // the scenario has just been played, so the search is cancelled
		return nil
	}
	answers = lastAnswers(faultless, passed)
	for _, id := range silent {
		if m := answers[id]; m != nil && m.Policy && account.PositionOf(m.Verb) == terms.Object {
			capitals = append(capitals, id)
		}
	}
	return capitals
}

// lastAnswers returns, by capital, the last answer of a run in the vote on the version that an event passes.
// A veto of an earlier version is such an answer if it still stands.
func lastAnswers(r *sim.Report, passed *terms.Event) map[string]*sim.Played {
	answers := map[string]*sim.Played{}
	vetoes := planOf(r, passed.Plan).Vetoes
	for m, version := range countedMoves(r, passed.Plan) {
		isOwn := func(v terms.VetoView) bool { return v.Capital == m.Capital }
		stands := version < passed.Version && m.Verb == terms.VerbVeto && slices.ContainsFunc(vetoes, isOwn)
		if stands || version == passed.Version && m.IsAnswer() && !m.Fate.AfterVote {
			answers[m.Capital] = m
		}
	}
	return answers
}

// isKeptFromVote reports whether a fault keeps a move out of its vote. It may still count for the agreement.
func isKeptFromVote(m *sim.Played) bool { return m.Fate.IsKeptOut() || len(m.Fate.Missed) > 0 }

// appliesTo reports whether a no is meant for a version. A veto of an earlier one is, if it still stands without faults.
func (x *changeSearch) appliesTo(no *sim.Played, version int) bool {
	if no.Version == 0 || no.Version >= version {
		return true
	}
	faultless := x.faultless()
	isOwn := func(v terms.VetoView) bool { return v.Capital == no.Capital }
	return no.Verb == terms.VerbVeto && faultless != nil && slices.ContainsFunc(planOf(faultless, no.Plan).Vetoes, isOwn)
}

// wasKeptOut reports whether a fault keeps a move of a changed run from counting in the run without changes.
func (x *changeSearch) wasKeptOut(m *sim.Played) bool {
	return slices.ContainsFunc(x.base.Timeline, func(old sim.Item) bool { return isSameStep(old.Move, m) && old.Move.Fate.IsKeptOut() })
}

// isTakenBack reports whether the capital of a no has consented, abstained or lifted it since, even if that was lost too.
func isTakenBack(r *sim.Report, no *sim.Played) bool {
	return slices.ContainsFunc(r.Timeline, func(it sim.Item) bool {
		m := it.Move
		if m == nil || m.Capital != no.Capital || m.Plan != no.Plan || m.Fate.Due <= no.Fate.Due {
			return false
		}
		isInTime := m.Fate.IsKeptOut() || m.Fate.Is == sim.FateCounted && (!m.Fate.AfterVote || len(m.Fate.Missed) > 0)
		return isInTime && slices.Contains([]terms.Verb{terms.VerbConsent, terms.VerbAbstain, terms.VerbLift}, m.Verb)
	})
}

// outtimedNoes returns the vetoes, objections and abstentions with which a stage ends without changes, if a trial
// changes a time or a window, and their capitals have not come round in it.
func (x *changeSearch) outtimedNoes(t *trial, r *sim.Report, passed *terms.Event) map[string]terms.Position {
	noes := map[string]terms.Position{}
	isOfTime := func(c *Change) bool { return c.Kind == KindTime || c.Kind == KindWindow }
	if !slices.ContainsFunc(t.changes, isOfTime) {
		return noes
	}
	add := func(m *sim.Played) {
		isOverruled := func(c *Change) bool {
			isOfParty := !isOfTime(c) && ranks[c.Kind] == 0 || c.Kind == KindPolicy
			return isOfParty && slices.Contains(c.Capitals, m.Capital)
		}
		if m.Verb != terms.VerbConsent && !slices.ContainsFunc(t.changes, isOverruled) && !comesRound(r, m, x.base) {
			noes[m.Capital] = account.PositionOf(m.Verb)
		}
	}
	votes := slices.DeleteFunc(x.roundsOf(passed.Plan), func(v *round) bool { return v.stage != passed.Stage })
	for i, vote := range votes {
		if vote.version != passed.Version && i < len(votes)-1 {
			continue
		}
		for _, id := range slices.Concat(vote.with(terms.Object), vote.with(terms.Abstain)) {
			if m := lastAnswerIn(votes[:i+1], id); m != nil {
				add(m)
			}
		}
	}
	for _, it := range r.Timeline { // the change can also open a vote while a fault keeps a no out of it
		m := it.Move
		isAnswer := m != nil && m.Plan == passed.Plan && m.IsAnswer()
		if isAnswer && m.Fate.IsKeptOut() && !x.wasKeptOut(m) {
			add(m)
		}
	}
	return noes
}

// lastAnswerIn returns the last answer of a capital in some rounds, or nil. A veto can outlast its own round.
func lastAnswerIn(votes []*round, capital string) *sim.Played {
	for _, vote := range slices.Backward(votes) {
		if m := vote.lastAnswerOf(capital); m != nil {
			return m
		}
	}
	return nil
}

// comesRound reports whether the last word of a capital in a changed run replaces its no. A word that the no
// itself has replaced without changes does not.
func comesRound(r *sim.Report, no *sim.Played, base *sim.Report) bool {
	takesSide := []terms.Verb{terms.VerbLift, terms.VerbAmend, terms.VerbPropose}
	for _, it := range slices.Backward(r.Timeline) {
		m := it.Move
		isOwn := it.Kind == sim.ItemMove && m.Capital == no.Capital && m.Plan == no.Plan
		if !isOwn || m.Code != "" || m.Fate.AfterVote {
			continue
		}
		cameBefore := func(old sim.Item) bool {
			if !isSameStep(old.Move, m) || m.Policy { // a policy answers each text anew
				return false
			}
			return cmp.Or(cmp.Compare(old.Move.First, no.First), cmp.Compare(old.Move.Pos.Line, no.Pos.Line)) < 0
		}
		if m.IsAnswer() || slices.Contains(takesSide, m.Verb) {
			return m.Verb != no.Verb && !slices.ContainsFunc(base.Timeline, cameBefore)
		}
	}
	return false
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

// answersAnew reports whether a change gives the capital of a no another answer from a time on, and so says what
// it supposes.
func (x *changeSearch) answersAnew(r *sim.Report, no *sim.Played, since terms.Instant) bool {
	return slices.ContainsFunc(r.Timeline, func(it sim.Item) bool {
		m := it.Move
		isOwn := m != nil && m.Capital == no.Capital && m.Plan == no.Plan && m.IsAnswer() && m.Fate.Due >= since
		return isOwn && !slices.ContainsFunc(x.base.Timeline, func(old sim.Item) bool { return isSameStep(old.Move, m) })
	})
}

// passesAgainst reports whether a stage that has passed would also pass with other positions of some capitals.
func passesAgainst(r *sim.Report, passed *terms.Event, noes map[string]terms.Position) bool {
	charter, v := &r.Scenario.Charter, planOf(r, passed.Plan)
	procedure := votingIn(r, v)
	stage := slices.IndexFunc(procedure.Stages, func(s terms.Stage) bool { return s.Name == passed.Stage })
	ballot, _ := charter.StageBallot(procedure, stage, v.Terms) // the run has compiled this rule
	var all []terms.Position
	for _, voter := range ballot.Voters() {
		no, saysNo := noes[voter.ID]
		switch t := passed.Tally; {
		case saysNo:
			all = append(all, no)
		case slices.Contains(t.Object, voter.ID):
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
