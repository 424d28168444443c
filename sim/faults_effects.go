package sim

import (
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/policy"
)

// ItemDropped is the kind of an [Item] with Move and Capital: a move of a policy was due while its
// machine was down, so it was not made. The move has only its subject and, unless its capital
// bargains, its verb. After a restart, the policy takes its time anew.
const ItemDropped ItemKind = "dropped"

// dropReply notes the move that a policy would make now, if its machine were not down.
func (r *runner) dropReply(c *capital, t policy.Task) {
	m := c.policy.Do(r.state, t, r.now).Move
	if m == nil || r.moves.hasQueued(c, m) {
		return
	}
	dropped := terms.Move{Verb: m.Verb, Plan: t.Matter.Plan, Term: m.Term}
	if m.Verb == terms.VerbSay { // it would have held back, and a statement names no plan
		dropped.Verb = ""
	}
	r.drop(c, dropped)
}

// dropTurn notes the answers that a bargainer owes, whose turn has come while its machine is down.
func (r *runner) dropTurn(c *capital) {
	for plan := range r.state.Unanswered(c.id) {
		r.drop(c, terms.Move{Plan: plan.ID})
	}
}

func (r *runner) drop(c *capital, m terms.Move) {
	m.Capital, m.Time = c.id, r.now
	played := &Played{Move: m, Outcome: string(node.Unknown), First: r.now, Policy: true}
	played.Fate = Fate{Is: FateLost, Due: r.now, Stalled: true}
	r.report.Timeline = append(r.report.Timeline, Item{Kind: ItemDropped, At: r.now, RaftAt: r.raftTime(), Move: played, Capital: c.id})
}
