package wording

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/account"
)

// NoChanceLines says who had no chance to vote, and why. It leaves out the capitals whose lost answers the
// result tells already. Like [Words.Book], it is for Parley's own packages.
func (w Words) NoChanceLines(p *account.Plan) []string {
	return w.noChanceLines(p, slices.DeleteFunc(slices.Clone(p.NoChance), func(x account.NoChance) bool {
		isOwn := func(h account.Hindrance) bool { return h.Move.Capital == x.Capital && h.Move.IsAnswer() }
		a := p.Answer(x.Capital)
		isAmongReasons := p.Cause == account.Parties && slices.Contains(p.Excused, x.Capital) && a != nil && a.Attempt() == account.AttemptLost
		return p.IsInLastVote(x) && (isAmongReasons || slices.ContainsFunc(p.Deciding, isOwn))
	}))
}

func (w Words) noChanceLines(p *account.Plan, all []account.NoChance) []string {
	return Grouped(all, func(x account.NoChance) string { return x.Capital }, func(x account.NoChance, who []string) string {
		return w.ListAll(who) + " had no chance to vote" + w.onVote(p, x) + w.inability(p, x, who) + "."
	})
}

// NoChanceInShort continues the outcome of a plan in the last line of a report.
func (w Words) NoChanceInShort(p *account.Plan) string {
	who := p.WithoutChance()
	switch len(p.NoChance) {
	case 0:
		return ""
	case 1:
		x := p.NoChance[0]
		return ", and " + w.Amid(who) + " had no chance to vote" + w.onVote(p, x) + w.inability(p, x, who)
	}
	vote := w.onVote(p, p.NoChance[0])
	if slices.ContainsFunc(p.NoChance, func(x account.NoChance) bool { return w.onVote(p, x) != vote }) {
		vote = " in one or more votes"
	}
	return ", and " + w.ListAmid(who) + " had no chance to vote" + vote
}

// onVote names a vote, unless the plan has had no other.
func (w Words) onVote(p *account.Plan, x account.NoChance) string {
	if x.IsExtension {
		return " on an extension"
	}
	return terse.Only(x.Version != p.View.Version, fmt.Sprint(" on version ", x.Version)) + w.InStage(p.View.Procedure, x.Stage)
}

// inability continues "had no chance to vote" with what was wrong with the nodes of some capitals.
func (w Words) inability(p *account.Plan, x account.NoChance, who []string) string {
	if len(w.Book.Failures()) == 0 { // as in a report that hides the nodes
		return ", because of a fault"
	}
	nodes, were, when := ": "+w.Its(who)+" node", " was ", " when the vote closed"
	if len(who) > 1 {
		nodes, were = nodes+"s", " were "
	}
	if x.IsOpen && p.Overdue {
		when = " at the deadline"
	} else if x.IsOpen {
		when = " when the run ended"
	}
	switch x.Why {
	case sim.NodeUnaware:
		return nodes + " had not received the text" + when
	case sim.NodeCutOff:
		return nodes + were + "cut off from a quorum" + when
	}
	return nodes + were + Stopped(x.Why == sim.NodePaused) + when
}
