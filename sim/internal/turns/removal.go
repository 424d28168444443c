package turns

import (
	"runtime"

	"github.com/hashicorp/raft"
)

// When a leader removes a peer, the replication for it selects between its end and entries that wait, and Go picks one
// at random. So the transport ends that goroutine when its next request returns. To the peer, this is as if any later
// append were lost.

// noteRemoval is called on Raft's main goroutine when the leader has removed a peer.
func (t *transport) noteRemoval(id raft.ServerID, term uint64) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.removed[id] = term
}

// exitIfRemoved ends the calling goroutine if it is the replication for a peer that was removed in its Raft term.
func (t *transport) exitIfRemoved(id raft.ServerID, term uint64) {
	t.mu.Lock()
	isRemoved := t.removed[id] == term
	if isRemoved {
		delete(t.removed, id)
		p := t.peers[id]
		p.exits++
		t.peers[id] = p
	}
	t.mu.Unlock()
	if isRemoved {
		runtime.Goexit()
	}
}

// StillReplicatesTo reports whether the node has removed a peer, and the replication for it has not ended. That can take
// ten seconds. If the peer were added again sooner, there would be two, and the seed would not decide their order.
func (n *Node) StillReplicatesTo(id string) bool {
	if n == nil {
		return false
	}
	t := n.transport.Load()
	t.mu.Lock()
	defer t.mu.Unlock()
	term, isRemoved := t.removed[raft.ServerID(id)]
	return isRemoved && !t.deposed(term)
}
