package account

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
)

// This file finds the scripted capitals that had no chance to answer in a vote. The run without faults
// cannot show what they would have answered, unless the script has their answer to that very vote.

// noChance returns the fault that left a capital no chance to answer in a stage up to its last instant, or nil.
func (m *machines) noChance(capital, plan string, s *stage, last terms.Instant) *Hindrance {
	if m.run == nil || m.run.report == nil || !m.run.faulted {
		return nil
	}
	if h, _ := m.silenced(capital, plan, s, last); h != nil && h.isOfNode() {
		h.Pending = s.closed == 0
		return h
	}
	if s.end == nil {
		return nil
	}
	return m.struckAtClose(capital, plan, s)
}

// isOfNode reports whether a capital's node was down at the end of a vote, or never heard of the vote.
func (h *Hindrance) isOfNode() bool { return h.Is == Down || h.Is == Unheard }

// struckAtClose is [machines.noChance] for a vote that a move has closed at the instant of a crash, or at the
// instant at which the vote opened. No time passes then, so only the order of the steps can tell.
func (m *machines) struckAtClose(capital, plan string, s *stage) *Hindrance {
	harm, kinds := Down, []terms.EventKind{s.end.Kind}
	switch {
	case m.run.ledger().IsDown(capital, s.closed):
	case s.opened == s.closed:
		harm, kinds = Unheard, []terms.EventKind{terms.EventStageOpened, terms.EventVersion}
	default:
		return nil
	}
	if endsAtDeadline(s.end) { // the capital had the whole window
		return nil
	}
	h := m.hindrance(harm, &terms.Move{Capital: capital, Plan: plan}, s.closed)
	isMissed := func(e terms.Event) bool {
		return e.Plan == plan && e.Version == s.version && e.Stage == s.name && slices.Contains(kinds, e.Kind)
	}
	for _, it := range m.run.report.Timeline {
		if slices.ContainsFunc(it.Events, isMissed) {
			break
		}
		begins := func(f *Failure) bool { return f.Pos == it.Pos && f.From == it.At }
		if it.Kind == sim.ItemFault && slices.ContainsFunc(h.By, begins) {
			return &h
		}
	}
	return nil
}

func endsAtDeadline(end *terms.Event) bool {
	isDeadline := func(r terms.Reason) bool { return r.Facts != nil && r.Facts.Closed == terms.ClosedByWindow }
	return end.Detail == string(terms.ClosedByWindow) || slices.ContainsFunc(end.Reasons, isDeadline)
}

// isGiven reports whether a party has answered this version in this stage, even if too late or in vain.
// A veto that still stands is such an answer. An answer to an earlier version, or in another stage, is not.
func (a Answer) isGiven() bool {
	wasRefused := a.Refused != nil && !a.Early && !a.Late && a.Refused.Result.Code != terms.RefusedVersion
	return a.IsMove() || wasRefused || a.cameLate
}

// cameLate reports whether a party answered after a stage had closed, and no later stage can have been meant.
func (v *vote) cameLate(a *Answer, s *stage) bool {
	isAskedAgain := s != v.present() && slices.Contains(v.present().asked, a.Capital)
	return !isAskedAgain && (a.Late || v.answeredLate[a.Capital])
}

// countingStages returns the stages that a plan has passed and need not pass again, and then its present stage.
func (b *Book) countingStages(v *terms.PlanView) (all []Stage) {
	vote := b.votes[v.ID]
	if !vote.isAt(v) {
		return nil
	}
	for _, x := range vote.passages {
		if x.stage != vote.present() {
			all = append(all, b.stage(v.ID, x.stage, nil))
		}
	}
	return append(all, b.stage(v.ID, vote.present(), &v.Tally))
}

// readFaultlessVotes returns, by plan, the deciding votes of the run without faults: all stages of an adopted
// plan, and the last stage of any other plan.
func (r *Run) readFaultlessVotes() map[string][]Stage {
	ideal := r.Faultless()
	b := New(ideal.Scenario.AtStart())
	for i := range ideal.Record {
		b.Take(&ideal.Record[i])
	}
	all := map[string][]Stage{}
	for i := range ideal.Plans {
		v := &ideal.Plans[i]
		stages := b.countingStages(v)
		if v.Outcome != terms.Adopted && len(stages) > 0 {
			stages = stages[len(stages)-1:]
		}
		all[v.ID] = stages
	}
	return all
}

// missedVote is a deciding vote in which faults left scripted capitals no chance to answer. The vote is that of the
// run without faults, because faults can have kept out other answers too.
type missedVote struct {
	plan       string
	stage      Stage
	capitals   []string    // those for whom the script has no answer
	hindrances []Hindrance // one for each of them

	opened, closed terms.Instant // see [lastVote]
}

// isOpenAfter reports whether an answer still counts one second after an instant, and so after all moves of that instant.
func (v *missedVote) isOpenAfter(at terms.Instant) bool { return v.closed == 0 || at+1 < v.closed }

func (b *Book) missedVotes(v *terms.PlanView) (all []missedVote) {
	r := b.machines.run
	for _, s := range b.countingStages(v) {
		missed := map[string]*Hindrance{}
		for _, a := range s.Answers {
			if h := a.missedChance(); h != nil && r.isScripted(a.Capital) {
				missed[a.Capital] = h
			}
		}
		if len(missed) == 0 {
			continue
		}
		votes := r.faultlessVotes()[v.ID]
		i := slices.IndexFunc(votes, func(x Stage) bool { return x.Name == s.Name })
		if i < 0 {
			continue
		}
		unknown := Who(votes[i].Answers, func(a Answer) bool { return missed[a.Capital] != nil && !a.isGiven() })
		if unknown == nil {
			continue
		}
		vote := missedVote{plan: v.ID, stage: votes[i], capitals: unknown}
		for _, capital := range unknown {
			vote.hindrances = append(vote.hindrances, *missed[capital])
		}
		vote.opened, vote.closed = lastVote(r.Faultless(), v.ID, s.Name)
		all = append(all, vote)
	}
	return all
}

// missedChances returns the faults that left scripted capitals no chance to give an answer that could have turned
// a deciding vote, as far as counting can tell. [Run.readDoubts] weighs the other votes.
func (b *Book) missedChances(p *Plan) (all []Hindrance) {
	for _, vote := range b.missedVotes(p.View) {
		isUnknown := func(a Answer) bool { return slices.Contains(vote.capitals, a.Capital) }
		isCounted := !vote.isOpenAfter(vote.opened) || isCountEnough(b.machines.run.Faultless().Scenario, vote.plan)
		if p.View.Outcome == terms.Open || isCounted && b.couldTurn(p.Faultless, vote.stage, isUnknown) {
			all = append(all, vote.hindrances...)
		}
	}
	return all
}

// NoChance returns the hindrance of a capital whose node was down when the vote closed, or never heard of the vote.
// Otherwise it returns nil. [Answer.Fault] can be another hindrance.
func NoChance(a Answer) *Hindrance { return a.noChance }

// missedChance is [NoChance], but also covers a vote that is still open when the run ends without a quorum.
func (a Answer) missedChance() *Hindrance {
	if h := a.Fault; h != nil && h.Is == NoQuorum {
		return h
	}
	return a.noChance
}

// addMissedChances adds the hindrances that a plan does not list yet, as when it lists a lost answer to an earlier version.
func (p *Plan) addMissedChances(missed []Hindrance) {
	for _, h := range missed {
		isSame := func(x Hindrance) bool { return x.Is == h.Is && x.Move.Capital == h.Move.Capital }
		if !slices.ContainsFunc(p.Hindrances, isSame) {
			p.Hindrances = append(p.Hindrances, h)
		}
	}
}
