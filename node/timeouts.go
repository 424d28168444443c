package node

import (
	"errors"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"
)

// startupTimeouts raises the timeouts of a Raft that starts, if they are shorter than
// Config.StartupTimeout.
func (n *Node) startupTimeouts(c *raft.Config) {
	c.HeartbeatTimeout = max(c.HeartbeatTimeout, n.cfg.StartupTimeout)
	c.ElectionTimeout = max(c.ElectionTimeout, n.cfg.StartupTimeout)
	if n.joining.holdsElections.Load() {
		c.HeartbeatTimeout, c.ElectionTimeout = heldTimeout, heldTimeout
	}
}

// heldTimeout never ends in practice: see holdElections.
const heldTimeout = 10 * 365 * 24 * time.Hour

// heartbeatsPerTimeout is fixed in hashicorp/raft: a leader waits a tenth of its HeartbeatTimeout
// or longer before it sends the next regular heartbeat to a follower.
const heartbeatsPerTimeout = 10

// adjustTimeouts sets Raft's timeouts when this capital starts to lead or to follow: see
// Config.StartupTimeout and HeartbeatInterval. If this capital was expelled and has a leader again,
// adjustTimeouts also ends the long timeouts that CheckExpelled has set.
func (n *Node) adjustTimeouts(r *raft.Raft, e *RaftEvent) {
	if e.Leader != "" {
		n.resumeElections(r)
	}
	if n.cfg.StartupTimeout <= n.cfg.HeartbeatTimeout && n.cfg.HeartbeatInterval == 0 {
		return
	}
	heartbeat, election := n.cfg.HeartbeatTimeout, n.cfg.ElectionTimeout
	switch {
	case e.State == raft.Leader.String():
		if n.cfg.HeartbeatInterval > 0 {
			heartbeat = heartbeatsPerTimeout * n.cfg.HeartbeatInterval
		}
		election = max(election, heartbeat) // Raft refuses an election timeout that is shorter than the heartbeat timeout
	case e.Leader == "" || e.Leader == n.cfg.ID:
		return
	}
	n.setTimeouts(r, heartbeat, election)
}

// yieldFactor is how many times longer than usual a node waits before it stands again: see yieldAfterFailure.
const yieldFactor = 5

// yieldAfterFailure gives the other nodes time to win an election, if this one has led twice without a commit.
// Behind a slow link, it could otherwise win again and again, and lose its lease each time. After a single failure,
// a pause would often delay the only node that can win. Simulated nodes keep Raft's own timing.
func (w *watch) yieldAfterFailure(r *raft.Raft, e *RaftEvent) {
	n := w.node
	if n.cfg.CompareInterval == 0 {
		return
	}
	hasWaited := e.State == raft.Candidate.String() || e.Leader != ""
	switch {
	case w.isYielding && hasWaited:
		w.isYielding = false
		n.setTimeouts(r, n.cfg.HeartbeatTimeout, n.cfg.ElectionTimeout)
	case e.State == raft.Follower.String() && w.ledIn != 0 && w.ledBefore != 0 && !n.hasCommittedSince(w.ledBefore, r.CommitIndex()):
		w.isYielding = true
		n.setTimeouts(r, yieldFactor*n.cfg.HeartbeatTimeout, yieldFactor*n.cfg.ElectionTimeout)
	}
	if e.State == raft.Leader.String() {
		w.ledIn = e.RaftTerm
	} else if e.Kind == EventState && w.ledIn != 0 {
		w.ledBefore, w.ledIn = w.ledIn, 0
	}
}

// hasCommittedSince reports whether the last committed entry is of a Raft term, or of a later one. A compacted entry counts as such.
func (n *Node) hasCommittedSince(term, commitIndex uint64) bool {
	var last raft.Log
	err := n.stores.Log.GetLog(commitIndex, &last)
	if errors.Is(err, raft.ErrLogNotFound) {
		return commitIndex != 0
	}
	return err == nil && last.Term >= term
}

// setTimeouts changes the timeouts of a running Raft.
func (n *Node) setTimeouts(r *raft.Raft, heartbeat, election time.Duration) {
	n.timeouts.Lock()
	defer n.timeouts.Unlock()
	if n.joining.holdsElections.Load() {
		heartbeat, election = heldTimeout, heldTimeout
	}
	c := r.ReloadableConfig()
	if c.HeartbeatTimeout == heartbeat && c.ElectionTimeout == election {
		return
	}
	c.HeartbeatTimeout, c.ElectionTimeout = heartbeat, election
	if err := r.ReloadConfig(c); err != nil { // fails only if HeartbeatInterval is less than a tenth of LeaderLeaseTimeout
		n.log.Error("Raft did not accept the new timeouts", zap.Error(err))
	}
}
