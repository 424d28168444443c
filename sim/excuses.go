package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/veto"
	"github.com/parley-sim/parley/sim/observe/keptout"
)

// excuses tells "blocked_by" whose answers faults have kept out of a vote. It gathers the facts for package keptout
// while the run goes on.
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
		voter := keptout.Voter{Capital: id, Plan: v.ID, Version: v.Version, IsScripted: c.policy == nil && c.program == nil,
			Lost: lostAnswers(moves, v, spoken), MissedText: missesItsText(moves, v)}
		if spoken != nil {
			voter.HasAnswered, voter.StaysOut = spoken.IsAnswer(), !spoken.IsAnswer()
		} else if hasNoMove := voter.Lost == nil && !voter.MissedText; hasNoMove && !voter.IsScripted {
			x.addHearing(&voter, c, v)
		}
		return voter.KeptOut()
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

// lostAnswers returns the answers that a vote has closed without or, if it is open, still waits for.
// spoken is the capital's last word in the record, or nil.
func lostAnswers(moves []*Played, v *terms.PlanView, spoken *Played) (all []keptout.Lost) {
	closesVote := func(e terms.Event) bool {
		return e.Kind == terms.EventDecided && e.Plan == v.ID && e.Time == v.DecidedAt
	}
	for _, m := range moves {
		isMissing := slices.ContainsFunc(m.Fate.Missed, closesVote)
		if v.Outcome == terms.Open {
			isMissing = !m.Fate.HasEnded() && !m.Unreleased && !m.Fate.IsWithheld() && !isDropped(m)
		}
		if m.Plan == v.ID && m.IsAnswer() && isMissing {
			all = append(all, keptout.Lost{Verb: m.Verb, IsForOlderText: m.Version != 0 && m.Version < v.Version,
				WasMadeAgain: m.GivenUp && spoken != nil && m.Fate.Made < spoken.Fate.Ended})
		}
	}
	return all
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

// addHearing adds what is known of a policy or a program that has made no move in a vote.
func (x *excuses) addHearing(voter *keptout.Voter, c *capital, v *terms.PlanView) {
	if x.brief && !x.hasNodes {
		x.machines.world.NeedNodes("who has blocked a plan depends on who has heard of it")
		return
	}
	last := x.now
	if v.Outcome != terms.Open {
		last = v.DecidedAt - 1 // who is back only at the close had no time to answer
	}
	isUnaware, heardLate := x.hearing.isUnaware(c, v.ID, v.Opened, last)
	isStalled := v.Outcome == terms.Open && x.report.NoQuorum
	voter.IsUnable, voter.HeardLate = isUnaware || isStalled || x.hearing.inabilityAt(c, last).IsStop(), heardLate
	if cues := x.rehearsal.cues; cues != nil && len(Programs(x.scenario)) == 0 {
		voter.Faultless = cues.record
	}
}
