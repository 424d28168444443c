package stage

import (
	"encoding/json"
	"io"
	"sync"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/scenarios/model"
)

// machine is a node's own state machine. A crash loses it.
type machine struct {
	mu      sync.Mutex
	plan    *plan
	replies []reply // to the commands that it has applied since the last call of take
	moves   []move  // all that it has applied, except reads; they stand for its state in a snapshot
}

// Apply also answers a read, so that the answer is the state at the read's own index.
func (m *machine) Apply(l *raft.Log) any {
	m.mu.Lock()
	defer m.mu.Unlock()
	command := entryOf(l).move
	m.replies = append(m.replies, m.plan.applyMove(command))
	if command.Verb != verbRead {
		m.moves = append(m.moves, command)
	}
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

// StoreConfiguration lets a snapshot end with a change of members.
func (*machine) StoreConfiguration(uint64, raft.Configuration) {}

func (m *machine) Snapshot() (raft.FSMSnapshot, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	data, err := json.Marshal(m.moves)
	return image(data), err
}

// Restore also answers the moves that the snapshot covers.
func (m *machine) Restore(from io.ReadCloser) error {
	data, err := io.ReadAll(from)
	if err != nil {
		return err
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.moves = image(data).moves()
	m.plan, m.replies = planAfter(m.plan.conference, m.moves)
	return nil
}

func planAfter(conference *model.Scenario, moves []move) (p *plan, replies []reply) {
	p = newPlan(conference)
	for _, m := range moves {
		replies = append(replies, p.applyMove(m))
	}
	return p, replies
}

// image is the data of a snapshot.
type image []byte

func (i image) moves() (all []move) {
	must(json.Unmarshal(i, &all))
	return all
}

func (i image) Release() {}

func (i image) Persist(to raft.SnapshotSink) error {
	_, err := to.Write(i)
	return err
}
