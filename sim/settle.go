package sim

import (
	"fmt"
	"slices"
	"time"
)

const (
	// settleTimeout is how long the method settle waits at most, in Raft time, if the scenario sets
	// no other limit. An election takes one to two seconds with Raft's default settings, and may
	// have to be repeated.
	settleTimeout = 60 * time.Second

	// settlePause is the time between two checks whether the machines are idle. It is long enough
	// for the followers to learn that a move is committed: usually, the leader tells them within
	// twice commitTimeout, and the message takes up to 3 ms. Because of the extra 137 ns, a check
	// hardly ever happens at the same instant as a timer of the machines.
	settlePause = 2*commitTimeout + 4_000_137*time.Nanosecond
)

// settle waits until the machines are idle. If a majority is connected, they are idle when:
//   - one machine leads, and is connected to a majority
//   - all machines that are connected to the leader follow it, have applied its whole log, and
//     are ready for their role in Raft: see MachineStatus.NoVote
//   - every request between machines has its answer, unless a link is known to be too slow for that
//
// If no majority is connected, they are idle when no machine leads. If the machines take too long,
// settle adds this to the report and returns.
func (r *runner) settle() {
	if r.options.On == Direct { // there is nothing to wait for
		return
	}
	timeout := settleTimeout
	if d := r.scenario.Machines.SettleWithin; d > 0 {
		timeout = d
	}
	end := time.Now().Add(timeout)
	r.gaveUpSettling = false
	for !r.world.WaitIdle() {
		r.progressed()
		why := r.whyNotSettled()
		if why == "" || r.ctx.Err() != nil || r.world.Err() != nil {
			break
		}
		if time.Now().After(end) {
			r.giveUpOnLogs()
			r.gaveUpSettling = true
			r.report.Unsettled++
			r.report.Timeline = append(r.report.Timeline, Item{Kind: ItemUnsettled, At: r.now, RaftAt: r.raftTime(),
				Text: fmt.Sprintf("%s (Parley waited %v)", why, timeout)})
			break
		}
		time.Sleep(settlePause)
	}
	r.collect()
}

// whyNotSettled returns why the machines are not idle, or "" if they are.
func (r *runner) whyNotSettled() string {
	statuses := make([]MachineStatus, len(r.capitals))
	name := r.scenario.Charter.Name
	var leader *capital
	for _, c := range r.capitals {
		if c.machine == nil {
			continue
		}
		s := c.machine.Status()
		statuses[c.index] = s
		if s.Silent {
			return name(c.id) + " is not responding"
		}
		if s.Leads {
			if leader != nil {
				return "both " + name(leader.id) + " and " + name(c.id) + " claim to be leader"
			}
			leader = c
		}
	}
	if !r.majorityConnected() {
		if leader != nil {
			return name(leader.id) + " is still leader without a quorum"
		}
		return ""
	}
	if leader == nil {
		return "there is no leader"
	}
	if !r.reachesMajority(leader) {
		return name(leader.id) + " is leader but cannot reach a quorum"
	}
	lastEntry := statuses[leader.index].Last
	lastMove := r.journal.lastMove()
	for _, c := range r.capitals {
		if c.machine == nil || c != leader && !r.connected(leader, c) {
			continue
		}
		if c != leader && slices.Contains(r.inVain.log, c) {
			continue
		}
		if c == leader && statuses[c.index].Applied < lastEntry {
			return name(c.id) + " is leader but has not committed its whole log"
		}
		if statuses[c.index].Applied < lastEntry || r.journal.appliedBy(c) < lastMove {
			return name(c.id) + " has not applied all of " + name(leader.id) + "'s log"
		}
		if statuses[c.index].Leader != leader.id {
			return name(c.id) + " is not following " + name(leader.id)
		}
		if why := statuses[c.index].NoVote; why != "" {
			return name(c.id) + " cannot vote in Raft yet: " + why
		}
	}
	if n := r.world.InFlight(); n > 0 && r.awaitsReplies() {
		return fmt.Sprintf("some requests between nodes are still pending (%d)", n)
	}
	return ""
}
