package sim

import (
	"slices"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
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
	faulted bool      // a fault was played; until then, all capitals hear everything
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
	if !h.faulted || r.brief {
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
				if opens && r.journal.appliedBy(c) < entry.Index {
					h.waiting = append(h.waiting, unaware{c, entry.Index, Unheard{Capital: c.id, Plan: e.Plan, Opened: e.Time}})
				}
			}
		}
	}
	r.stopWaiting(func(x *unaware) bool {
		x.Heard = r.journal.appliedBy(x.capital) >= x.index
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

// noteApplied tells the journal which nodes of the direct world have the whole record, as real nodes do themselves.
func (w *direct) noteApplied() {
	if w.r.brief {
		return
	}
	for _, c := range w.r.capitals {
		if m, isUp := c.machine.(*directMachine); isUp && m.behind == nil {
			w.r.journal.applied[c.index] = w.r.state.Sequence()
		}
	}
}

// ItemDropped is the kind of an [Item] with Move and Capital: a move of a policy was due while its
// machine was down, so it was not made. The move has only its subject and, unless its capital
// bargains, its verb. After a restart, the policy takes its time anew.
const ItemDropped ItemKind = "dropped"

// dropReply notes the move that a policy would make now, if its machine were not down.
func (r *runner) dropReply(c *capital, t policy.Task) {
	m := c.policy.Do(r.state, t, r.now).Move
	if m == nil || r.hasQueued(c, m) {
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

// On a line that is too slow for Raft, messages arrive but their answers come too late. The leader
// then sends the same entries for ever, and a move can wait for ever. The runner waits for each
// in full once. To do so after every step would change no move, and make a run many times as long.

// inVain has the capitals behind such lines for which the runner has waited in vain since the last fault.
type inVain struct {
	log  []*capital // their machines did not catch up with the leader
	move []*capital // their moves got no answer
}

// giveUpOnLogs notes the machines that a slow line has kept from the leader's log.
func (r *runner) giveUpOnLogs() {
	leader := r.byID[r.leader()]
	if leader == nil {
		return
	}
	last := leader.machine.Status().Last
	for _, c := range r.capitals {
		if c.machine != nil && r.isTooSlow(leader, c) && c.machine.Status().Applied < last {
			r.inVain.log = append(r.inVain.log, c)
		}
	}
}

// awaitsReplies is false once a line is known to be too slow: the leader keeps sending on it, so some request is
// always under way. A script with lossy links still waits, because its record depends on the timing of each message.
func (r *runner) awaitsReplies() bool {
	isLossy := func(step scenarios.Step) bool { return step.Fault != nil && step.Fault.Kind == scenarios.FaultDrop }
	return len(r.inVain.log) == 0 || slices.ContainsFunc(r.scenario.Script, isLossy)
}

// giveUpOnMove notes that a capital's move got no answer, if a slow line lies between it and the leader.
func (r *runner) giveUpOnMove(c *capital) {
	leader := r.byID[r.leader()]
	if leader != nil && r.isTooSlow(leader, c) && !slices.Contains(r.inVain.move, c) {
		r.inVain.move = append(r.inVain.move, c)
	}
}
