package stage

import (
	"errors"
	"io"
	"sync"

	"github.com/hashicorp/raft"
)

// machine is a node's own state machine. A crash loses it.
type machine struct {
	mu      sync.Mutex
	plan    *plan
	replies []reply // to the commands that it has applied since the last call of take
}

// Apply also answers a read, so that the answer is the state at the read's own index.
func (m *machine) Apply(l *raft.Log) any {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.replies = append(m.replies, m.plan.applyMove(entryOf(l).move))
	return nil
}

// take returns the present state, and the replies since the last call.
func (m *machine) take() (*Truce, []reply) {
	m.mu.Lock()
	defer m.mu.Unlock()
	replies := m.replies
	m.replies = nil
	return m.plan.truce, replies
}

var errNoSnapshots = errors.New("the visualizer does not support snapshots")

func (*machine) Snapshot() (raft.FSMSnapshot, error) { return nil, errNoSnapshots }
func (*machine) Restore(io.ReadCloser) error         { return errNoSnapshots }
