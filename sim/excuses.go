package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/veto"
)

// excuses tells "blocked_by" whose answers faults have kept out of a vote. It reads the run while that goes on;
// package account reads the same from the finished report.
type excuses struct {
	*env
	machines  *machines
	rehearsal *rehearsal
	gate      *gate
	hearing   *hearing
}

// keptOutOf returns whose answers faults have kept out of the last vote on a plan so far.
func (x *excuses) keptOutOf(v *terms.PlanView) veto.KeptOut {
	if !x.machines.faulted {
		return nil
	}
	return func(id string) (terms.Verb, bool) {
		c := x.byID[id]
		if c == nil { // a live cluster can have more capitals than the file
			return "", false
		}
		moves := x.movesOf(c)
		spoken := lastWord(moves, v)
		if answer, isLost := lostAnswer(moves, v, spoken); isLost || spoken != nil {
			return answer, isLost
		}
		return "", missesItsText(moves, v) || x.isSilenced(c, v)
	}
}

// movesOf returns the moves that a capital has made so far, or would have made with a running node.
func (x *excuses) movesOf(c *capital) (all []*Played) {
	for i := range x.report.Timeline {
		if it := &x.report.Timeline[i]; (it.Kind == ItemMove || it.Kind == ItemDropped) && it.Move.Capital == c.id {
			all = append(all, it.Move)
		}
	}
	for _, p := range x.gate.leftOver(c) {
		if !p.inTimeline {
			all = append(all, p.played)
		}
	}
	return all
}

// isDuringVote reports whether an instant lies in the last vote on a plan.
func isDuringVote(at terms.Instant, v *terms.PlanView) bool {
	return v.Opened <= at && (v.Outcome == terms.Open || at <= v.DecidedAt)
}

// lastWord returns the last recorded move by which a capital has answered in a vote, held back or left, or nil.
func lastWord(moves []*Played, v *terms.PlanView) *Played {
	hasPosition := len(moves) > 0 && !slices.Contains(v.Tally.Absent, moves[0].Capital) // a veto can be older than the vote
	for _, m := range slices.Backward(moves) {
		answers := m.IsAnswer() && m.Plan == v.ID
		staysOut := m.Verb == terms.VerbLeave || m.Verb == terms.VerbSay && m.Policy
		counts := isDuringVote(m.Fate.Ended, v) && (answers && m.Version == v.Version || staysOut)
		if m.Fate.Is == FateCounted && (counts || answers && hasPosition) {
			return m
		}
	}
	return nil
}

// lostAnswer returns the last answer that a vote has closed without or, if it is open, still waits for.
// spoken is the capital's last word in the record, or nil.
func lostAnswer(moves []*Played, v *terms.PlanView, spoken *Played) (answer terms.Verb, isLost bool) {
	closesVote := func(e terms.Event) bool {
		return e.Kind == terms.EventDecided && e.Plan == v.ID && e.Time == v.DecidedAt
	}
	for _, m := range moves {
		isMissing := slices.ContainsFunc(m.Fate.Missed, closesVote)
		if v.Outcome == terms.Open {
			isMissing = !m.Fate.HasEnded() && !m.Unreleased && !m.Fate.IsWithheld() && !isDropped(m)
		}
		isOutdated := m.Version != 0 && m.Version < v.Version
		isReplaced := spoken != nil && spoken.IsAnswer() && (isOutdated || m.Fate.Made < spoken.Fate.Ended && m.GivenUp)
		if m.Plan == v.ID && m.IsAnswer() && isMissing && !isReplaced {
			answer, isLost = m.Verb, true
		}
	}
	return answer, isLost
}

// isDropped reports whether a move is that of an [ItemDropped], which no node ever got.
func isDropped(m *Played) bool { return m.Policy && m.Fate.Is == FateLost && m.Fate.Made == 0 }

// missesItsText reports whether a capital's answer was dropped, or found another text or none because of a fault.
func missesItsText(moves []*Played, v *terms.PlanView) bool {
	var last *Played
	for _, m := range moves {
		if m.Plan != v.ID || !m.IsAnswer() && m.Verb != "" {
			continue
		}
		if (isDropped(m) || m.Stale) && isDuringVote(m.First, v) {
			return true
		}
		last = m
	}
	return last != nil && (last.Unreleased || last.Fate.IsWithheld() || last.Early && last.Code != "")
}

// isSilenced reports whether a policy or a program has made no move in a vote only because of a fault.
// The script makes its moves whatever happens to the nodes.
func (x *excuses) isSilenced(c *capital, v *terms.PlanView) bool {
	if c.policy == nil && c.program == nil {
		return false
	}
	if x.brief && !x.hasNodes {
		x.machines.world.NeedNodes("who has blocked a plan depends on who has heard of it")
		return false
	}
	last := x.now
	if v.Outcome != terms.Open {
		last = v.DecidedAt - 1 // who is back only at the close had no time to answer
	}
	isCutOff, heardLate := x.hearing.missed(c, v, last)
	isCutOff = isCutOff || v.Outcome == terms.Open && x.report.NoQuorum
	cues := x.rehearsal.cues
	if cues == nil || len(Programs(x.scenario)) > 0 { // no run shows what it would have done
		return isCutOff
	}
	return slices.ContainsFunc(cues.record, func(e terms.Entry) bool {
		m := &e.Move
		isInTime := m.Version == v.Version && !e.Result.Refused
		return m.Capital == c.id && m.Plan == v.ID && m.IsAnswer() && (isCutOff || heardLate && isInTime)
	})
}
