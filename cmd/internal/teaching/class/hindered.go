package class

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/cmd/internal/web/recap"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/observe/keptout"
)

// This file finds the capitals that a fault has kept out of a vote, so that no page tells the fault
// as their choice.

// hindrance is what faults have done to a capital in the vote on a room's last text.
type hindrance struct {
	capital string
	outage  outage    // if it has no answer: the outage when voting stopped or, while it goes on, now
	lost    *incident // its last vote, if that was not recorded; private until the class has ended
	earlier string    // the kind of its recorded answer that still counts, as in Answer.Kind, or ""
}

// voteNouns has a noun for each kind of answer.
var voteNouns = map[string]string{"yes": "yes", "if": "conditional yes", "abstain": "abstention", "no": "no"}

// voteVerbs says each kind of answer in the past tense.
var voteVerbs = map[string]string{"yes": "voted yes", "if": "voted yes with a condition", "abstain": "abstained", "no": "voted no"}

// closingOf returns the event that has closed the vote on the last text, or nil while it is open.
func closingOf(t *recap.Table) *recap.Event {
	if t.Plan.Outcome == terms.Open {
		return nil
	}
	for i := range slices.Backward(t.Story) {
		if hasEvent(t.Story[i].Entry, terms.EventDecided) {
			return &t.Story[i]
		}
	}
	return nil
}

// hasEvent reports whether a move has caused an event of one of these kinds.
func hasEvent(e *terms.Entry, kinds ...terms.EventKind) bool {
	return slices.ContainsFunc(e.Result.Events, func(x terms.Event) bool { return slices.Contains(kinds, x.Kind) })
}

// isUnanswered reports whether the present stage has asked a party, and has no answer from it.
func isUnanswered(t *recap.Table, p recap.Party) bool {
	tally := &t.Plan.Tally
	asked := slices.Contains(slices.Concat(tally.Consent, tally.Object, tally.Abstain, tally.Absent), p.ID)
	return asked && (p.Symbol == recap.None || p.Symbol == recap.Unsure && answerOf(t, p.ID) == nil)
}

// hadFaults reports whether a node of a room has crashed, a link was cut, or a move was not
// recorded. The caller holds c.mu.
func (c *Class) hadFaults(r *room) bool {
	return slices.ContainsFunc(c.state.Incidents, func(x incident) bool {
		return x.Room == r.number && x.Kind != elected && x.Kind != continued
	})
}

// lostVote returns a capital's last vote that was not recorded, or nil. It must have been cast since the last text
// was proposed, although the phone may have shown an earlier one, or since an older answer that still counts.
// The caller holds c.mu.
func (c *Class) lostVote(r *room, t *recap.Table, capital string) *incident {
	since := lastProposal(t).Result.Sequence
	if last := answerOf(t, capital); last != nil {
		since = min(since, last.Entry.Result.Sequence)
	}
	for _, x := range slices.Backward(c.state.incidentsIn(r.number)) {
		isVote := x.Kind == notRecorded && x.Move.Capital == capital && x.Move.IsAnswer()
		if isVote && x.After >= since && !c.recordedLate(r, &x) {
			return &x
		}
	}
	return nil
}

// isKeptOut reports whether the hindrance has kept an answer out. No replay shows what a student would have done.
func (h hindrance) isKeptOut(t *recap.Table) bool {
	answer := answerOf(t, h.capital)
	voter := keptout.Voter{HasAnswered: answer != nil, IsUnable: h.outage != ""}
	if x := h.lost; x != nil {
		voter.Lost = []keptout.Lost{{Verb: x.Move.Verb, IsForOlderText: x.Move.Version < t.Plan.Version,
			WasMadeAgain: answer != nil && x.After < answer.Entry.Result.Sequence}}
	}
	_, is := voter.KeptOut()
	return is
}

// hindrances returns the parties that a fault has kept out of the vote on the last text, in the
// file's order. The caller holds c.mu.
func (c *Class) hindrances(r *room, t *recap.Table) (all []hindrance) {
	if !c.hadFaults(r) {
		return nil
	}
	outages := c.outagesInVote(r, t)
	for _, p := range t.Now.Parties {
		h := hindrance{capital: p.ID, lost: c.lostVote(r, t, p.ID)}
		if isUnanswered(t, p) {
			h.outage = outages[p.ID]
		} else if p.Symbol == recap.Yes { // perhaps as the proposer, without a vote
			h.earlier = "yes"
		} else if e := answerOf(t, p.ID); e != nil && p.Symbol != recap.None {
			recorded, _ := c.answerIn(&e.Entry.Move)
			h.earlier = recorded.Kind
		}
		if h.isKeptOut(t) {
			all = append(all, h)
		}
	}
	return all
}

// addFaults rewords a text for a room that has had faults. Until the class has ended, the words are
// the same whether or not a capital has tried to vote. The caller holds c.mu.
func (c *Class) addFaults(r *room, x *Text, t *recap.Table) {
	if !c.hadFaults(r) {
		return
	}
	x.Faults = map[string]string{}
	hindered := map[string]hindrance{}
	for _, h := range c.hindrances(r, t) {
		hindered[h.capital] = h
	}
	isClosed := t.Plan.Outcome != terms.Open
	hasStopped := isClosed || c.state.Phase == Over
	var lost []string
	isOutdated := false // a recorded answer is not the last word of its capital
	for i := range x.Parties {
		p, h := &x.Parties[i], hindered[x.Parties[i].ID]
		switch {
		case h.lost != nil && c.state.Ended:
			lost, x.Faults[p.ID] = append(lost, p.ID), "lost"
			isOutdated = isOutdated || h.earlier != ""
			if p.Symbol == recap.None {
				p.Word = "its vote was lost to a fault"
			} else {
				p.Word += "; its last vote was lost to a fault"
			}
		case h.outage != "" && p.Symbol == recap.None:
			p.Word, x.Faults[p.ID] = "its node "+h.outage.words(hasStopped), string(h.outage)
		case h.outage != "":
			p.Word, x.Faults[p.ID] = "its node "+h.outage.words(hasStopped)+"; silence counts as consent", string(h.outage)
		case p.Symbol == recap.None && isUnanswered(t, *p):
			p.Word, x.Faults[p.ID] = "has no vote recorded", "unknown"
		}
	}
	if len(lost) > 0 {
		x.Lost = agree(lost, "The last vote of ", "The last votes of ") + c.words.Amid(lost) + agree(lost, " was", " were") + " lost to a fault."
	}
	has := func(symbols ...recap.Symbol) bool {
		return slices.ContainsFunc(x.Parties, func(p recap.Party) bool { return slices.Contains(symbols, p.Symbol) })
	}
	switch {
	case isOutdated && x.Signed:
		x.Headline, x.Reason = "The plan is signed.", ""
	case isOutdated:
		x.Headline, x.Reason = "Not every vote was recorded.", c.objections(x)
	case x.Signed, has(recap.No):
	case isClosed && len(x.Faults) > 0:
		x.Headline = "Too few yes votes were recorded."
	case !isClosed && !has(recap.Yes, recap.Unsure):
		x.Headline = "No vote is recorded yet."
	}
}

// hindranceWords says in sentences what faults have done to some capitals. The caller holds c.mu.
func (c *Class) hindranceWords(t *recap.Table, all []hindrance) string {
	var votes, again []string
	lost := map[string][]string{} // the capitals, by the words for their vote
	computer, out := map[string]bool{}, map[outage][]string{}
	for _, h := range all {
		switch {
		case h.lost == nil:
			out[h.outage] = append(out[h.outage], h.capital)
			continue
		case h.earlier != "":
			later, _ := c.answerIn(&h.lost.Move)
			again = append(again, fmt.Sprintf("%s voted again: its %s was recorded, but its later %s was not.",
				c.player(h.capital, h.lost.Person == ""), voteNouns[h.earlier], voteNouns[later.Kind]))
		default:
			answer, _ := c.answerIn(&h.lost.Move)
			vote := voteVerbs[answer.Kind] + " on the last version"
			if h.lost.Move.Version != t.Plan.Version {
				vote = voteVerbs[answer.Kind] + " on an earlier version"
			}
			if lost[vote] == nil {
				votes = append(votes, vote)
			}
			lost[vote] = append(lost[vote], h.capital)
		}
		computer[h.capital] = h.lost.Person == ""
	}
	var said []string
	for _, vote := range votes {
		ids := lost[vote]
		said = append(said, c.players(ids, func(id string) bool { return computer[id] })+
			" "+vote+", but the "+agree(ids, "vote was", "votes were")+" not recorded.")
	}
	said = append(said, again...)
	for _, why := range []outage{nodeDown, noQuorum} {
		if ids := out[why]; len(ids) > 0 {
			state := why.words(true)
			if len(ids) > 1 && why == nodeDown {
				state = "were down"
			}
			said = append(said, c.words.List(ids)+" had no vote recorded, and "+agree(ids, "its node ", "their nodes ")+state+" at the end of the vote.")
		}
	}
	return strings.Join(said, " ")
}

// positionsIn returns the ballot of the present stage, and the position of each of its voters.
func positionsIn(t *recap.Table) (*terms.Ballot, []terms.Position) {
	ballot, tally := t.State.BallotOf(&t.Plan, t.Plan.Stage), &t.Plan.Tally
	var positions []terms.Position
	for _, voter := range ballot.Voters() {
		position := terms.Absent
		switch {
		case slices.Contains(tally.Consent, voter.ID):
			position = terms.Consent
		case slices.Contains(tally.Object, voter.ID):
			position = terms.Object
		case slices.Contains(tally.Abstain, voter.ID):
			position = terms.Abstain
		}
		positions = append(positions, position)
	}
	return ballot, positions
}

// passesWith reports whether the present stage would pass if some capitals had another position.
func passesWith(t *recap.Table, capitals []string, position terms.Position) bool {
	ballot, positions := positionsIn(t)
	for i, voter := range ballot.Voters() {
		if slices.Contains(capitals, voter.ID) {
			positions[i] = position
		}
	}
	return ballot.Wins(positions)
}

// lostPosition returns the position that a capital's lost vote takes on the last text. It returns
// false if that is not known, such as for a vote on an earlier version.
func (h hindrance) lostPosition(v *terms.PlanView) (terms.Position, bool) {
	if h.lost == nil || h.lost.Move.Version != v.Version {
		return terms.Absent, false
	}
	switch m := &h.lost.Move; {
	case m.Verb == terms.VerbAbstain:
		return terms.Abstain, true
	case m.Verb != terms.VerbConsent:
		return terms.Object, true
	case m.If == nil:
		return terms.Consent, true
	case h.lost.Person == "": // the computer's condition can be about more than the terms
		return terms.Absent, false
	case len(missingIn(v.Terms, wantedBy(m.If, v.Terms))) == 0:
		return terms.Consent, true
	}
	return terms.Absent, true
}

// couldHaveDecided reports whether the faults may explain how a vote has ended. It counts the vote
// again with the lost votes. A hindered capital whose position is not known counts against the
// outcome. All other capitals keep their positions, even those that never voted. Only while the
// talks go on (canStillVote) may a capital without a vote still accept.
func couldHaveDecided(t *recap.Table, all []hindrance, canStillVote bool) bool {
	isAdopted, against := t.Plan.Outcome == terms.Adopted, terms.Consent
	if isAdopted {
		against = terms.Object
	}
	ballot, positions := positionsIn(t)
	for i, position := range positions {
		isHindered := slices.ContainsFunc(all, func(h hindrance) bool { return h.capital == ballot.Voters()[i].ID })
		if canStillVote && position == terms.Absent && !isHindered {
			positions[i] = terms.Consent
		}
	}
	recorded, closing := slices.Clone(positions), closingOf(t)
	for _, h := range all {
		if h.outage == "" && closing != nil && h.lost.After >= closing.Entry.Result.Sequence {
			continue // its vote would have come too late anyway
		}
		position, isKnown := h.lostPosition(&t.Plan)
		if !isKnown {
			position = against
		}
		if i := slices.IndexFunc(ballot.Voters(), func(v terms.Voter) bool { return v.ID == h.capital }); i >= 0 {
			positions[i] = position
		}
	}
	return !slices.Equal(positions, recorded) && ballot.Wins(positions) != isAdopted
}

// harmlessLoss says that the lost votes have not decided a closed vote. It returns "" if no vote was
// lost, or if the faults may explain the outcome.
func harmlessLoss(t *recap.Table, all []hindrance) string {
	var lost []string
	for _, h := range all {
		if h.lost != nil {
			lost = append(lost, h.capital)
		}
	}
	if len(lost) == 0 || t.Plan.Outcome == terms.Open || couldHaveDecided(t, all, false) {
		return ""
	}
	return "Counting the lost " + agree(lost, "vote", "votes") + " would not have changed the outcome."
}
