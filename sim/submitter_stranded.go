package sim

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// A try carries the time at which it began. If it waited in its node for a leader, the move would count from a time
// at which nothing could be committed. So in an exact minute, such a move waits in the runner instead.

const waitsForElection = "no leader is available"

// awaitsLeader reports whether a capital's next move must wait for an election.
func (sub *submitter) awaitsLeader(c *capital) bool {
	ms := sub.machines
	return sub.hasNodes && ms.isHurried() && ms.leader() == "" && ms.canRecord(c)
}

// isStranded reports whether a try has been under way for a while, and has no way to a leader now.
func (sub *submitter) isStranded(c *capital, t *try) bool {
	ms := sub.machines
	isOld := t != nil && !t.hasEnded() && sub.raftTime()-t.raftAt > unreachableTimeout+briefWait
	return isOld && (ms.leader() == "" || !ms.canRecord(c)) && ms.isHurried()
}

// hasStrandedTry reports whether endStrandedTries has something to do.
func (sub *submitter) hasStrandedTry() bool {
	for _, c := range sub.capitals {
		if c.hasUnreadTry() && sub.isStranded(c, c.queue[0].try) {
			return true
		}
	}
	return sub.isStranded(sub.ticking, sub.tick)
}

// endStrandedTries ends the stranded tries of moves, and that of a clock move.
func (sub *submitter) endStrandedTries() {
	if !sub.hasNodes {
		return
	}
	for _, c := range sub.capitals {
		if c.hasUnreadTry() && sub.isStranded(c, c.queue[0].try) {
			sub.recall(c)
		}
	}
	if sub.isStranded(sub.ticking, sub.tick) {
		sub.tick.end()
		sub.machines.finishCalls()
	}
}

// recall ends the try of a capital's first move. If only a leader is missing, that does not count as a failure.
func (sub *submitter) recall(c *capital) {
	p := c.queue[0]
	t := p.try
	if t.end(); !t.result.isUnknown() || !sub.awaitsLeader(c) {
		sub.awaitTry(c, p)
		return
	}
	p.noteTry(&t.result)
	sub.moves.showWaiting(p, waitsForElection, t.result.receipt.MayBeRecorded, sub.present())
}

// noteTry notes that a try is over, and keeps the number of a move that may be in the record.
func (p *pending) noteTry(s *tryResult) {
	p.try, p.number = nil, 0
	if s.receipt.MayBeRecorded {
		p.number = s.receipt.Number
	}
}

// isOvertaken reports whether the record has refused a try because it has moved on to a later second.
func (p *pending) isOvertaken(now terms.Instant) bool {
	return p.triedAt < now && p.try.result.receipt.Result.Code == terms.RefusedTime
}

// hasHope reports whether a move or a deadline is left for which only time is missing, and no quorum.
func (sub *submitter) hasHope() bool {
	hasWork := func(c *capital) bool { return (len(c.queue) > 0 || sub.stalled) && sub.machines.canRecord(c) }
	return slices.ContainsFunc(sub.capitals, hasWork)
}
