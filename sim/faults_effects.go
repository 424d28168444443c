package sim

import (
	"slices"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/core/instant"
	"github.com/parley-sim/parley/sim/policy"
)

// Unheard says that scenario time passed in which a capital's machine did not know of a vote.
type Unheard struct {
	Capital string
	Plan    string
	Opened  terms.Instant // when the text was put to the vote
	Until   terms.Instant // when the machine learnt of it; at the latest, when the vote or the run ended
	Heard   bool          // it learnt of it before that end
}

// hearing finds the capitals that a fault keeps from hearing of a vote. Such a capital makes no
// move, so nothing else tells its silence from a decision.
type hearing struct {
	read    int       // how many entries of the record were looked at
	waiting []unaware // for the votes that are open
}

// unaware is a capital that has not applied the entry that opened a vote.
type unaware struct {
	capital *capital
	index   uint64
	Unheard
}

// noteUnheard notes who knows nothing of an open vote from now until the given instant.
func (r *runner) noteUnheard(until terms.Instant) {
	h := &r.hearing
	if !r.machines.faulted || r.brief {
		return
	}
	for ; h.read < len(r.report.Record); h.read++ {
		entry := &r.report.Record[h.read]
		for _, e := range entry.Result.Events {
			opens := e.Kind == terms.EventStageOpened || e.Kind == terms.EventVersion
			if opens || e.Kind == terms.EventDecided {
				r.stopWaiting(func(x *unaware) bool { return x.Plan == e.Plan })
			}
			for _, c := range r.capitals {
				if opens && r.machines.journal.appliedBy(c) < entry.Index {
					h.waiting = append(h.waiting, unaware{c, entry.Index, Unheard{Capital: c.id, Plan: e.Plan, Opened: e.Time}})
				}
			}
		}
	}
	r.stopWaiting(func(x *unaware) bool {
		x.Heard = r.machines.journal.appliedBy(x.capital) >= x.index
		return x.Heard
	})
	for i := range h.waiting {
		h.waiting[i].Until = instant.Set(until)
	}
}

// stopWaiting moves some of the capitals that wait to the report, if they have waited at all.
func (r *runner) stopWaiting(done func(*unaware) bool) {
	r.hearing.waiting = slices.DeleteFunc(r.hearing.waiting, func(x unaware) bool {
		if !done(&x) {
			return false
		}
		if x.Until != 0 {
			r.report.Unheard = append(r.report.Unheard, x.Unheard)
		}
		return true
	})
}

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
