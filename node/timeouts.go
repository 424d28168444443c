package node

import (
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

// yieldAfterFailure gives the other nodes time to win an election, if this one has stepped down without a commit.
// Behind a slow link, it could otherwise win again and again, and lose its lease each time. Simulated nodes keep
// Raft's own timing.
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
	case e.State == raft.Follower.String() && w.ledIn != 0 && !n.hasCommittedIn(r, w.ledIn):
		w.isYielding = true
		n.setTimeouts(r, yieldFactor*n.cfg.HeartbeatTimeout, yieldFactor*n.cfg.ElectionTimeout)
	}
	if e.State == raft.Leader.String() {
		w.ledIn = e.RaftTerm
	} else if e.Kind == EventState {
		w.ledIn = 0
	}
}

// hasCommittedIn reports whether this node knows of a committed entry of a Raft term, or of a later one.
func (n *Node) hasCommittedIn(r *raft.Raft, term uint64) bool {
	var last raft.Log
	return n.stores.Log.GetLog(r.CommitIndex(), &last) == nil && last.Term >= term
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
