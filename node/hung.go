package node

import (
	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/peers"
	"github.com/parley-sim/parley/node/storage"
)

// quietWhenHung sends neither heartbeats nor entries while the node's disk hangs, so that the followers elect another
// leader. Raft's main loop waits for the write, and cannot step down (hashicorp/raft#503).
type quietWhenHung struct {
	peers.Transport
	node *Node
}

func (t quietWhenHung) AppendEntries(id raft.ServerID, at raft.ServerAddress,
	req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse) error {
	if t.node.safe.Hangs() {
		return storage.ErrHung
	}
	return t.Transport.AppendEntries(id, at, req, resp)
}

// StorageErrors returns how many writes of this node have failed or hung: see [storage.SafeStores.Errors].
func (n *Node) StorageErrors() uint64 { return n.safe.Errors() }
