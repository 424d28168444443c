package storage

import (
	"bytes"
	"fmt"
	"io"
	"sync"

	"github.com/hashicorp/raft"
)

// Memory returns empty stores in memory. To simulate a restart after a crash, give the same stores
// to another node.
func Memory() Stores {
	store := raft.NewInmemStore()
	return Stores{Log: memoryLog{store}, Stable: store, Snapshots: &memorySnapshots{}}
}

// memoryLog is a log in memory that Raft can clear while it is empty.
type memoryLog struct{ *raft.InmemStore }

// DeleteRange leaves out index 0, which no entry has. Raft passes it as the first index of an empty
// log, and InmemStore would then set its last index to 0 - 1, which wraps around.
func (l memoryLog) DeleteRange(low, high uint64) error {
	return l.InmemStore.DeleteRange(max(low, 1), high)
}

// memorySnapshots keeps the latest snapshot in memory. It replaces raft.InmemSnapshotStore, which
// lists a snapshot before it is complete. After a crash, a capital could not start from an
// incomplete snapshot.
type memorySnapshots struct {
	mu       sync.Mutex         // protects the fields below
	meta     *raft.SnapshotMeta // describes the latest complete snapshot; nil if there is none
	contents []byte             // the data of that snapshot
	begun    int                // number of snapshots that were begun; part of each id, so that all ids differ
}

// Create begins a snapshot, and returns a sink that receives its content. List shows the snapshot
// only after the sink was closed.
func (m *memorySnapshots) Create(version raft.SnapshotVersion, index, term uint64, conf raft.Configuration,
	confIndex uint64, _ raft.Transport) (raft.SnapshotSink, error) {
	if version != 1 {
		return nil, fmt.Errorf("the snapshot has version %d; only version 1 is supported", version)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.begun++
	return &memorySink{store: m, meta: raft.SnapshotMeta{
		Version: version, ID: fmt.Sprintf("%d-%d-%d", term, index, m.begun), Index: index, Term: term,
		Configuration: conf, ConfigurationIndex: confIndex,
	}}, nil
}

// List returns the latest snapshot, if there is one.
func (m *memorySnapshots) List() ([]*raft.SnapshotMeta, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.meta == nil {
		return nil, nil
	}
	meta := *m.meta
	return []*raft.SnapshotMeta{&meta}, nil
}

// Open returns the latest snapshot, if that has the given id. Earlier snapshots are not kept.
func (m *memorySnapshots) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.meta == nil || m.meta.ID != id {
		return nil, nil, fmt.Errorf("unknown snapshot %q", id)
	}
	meta := *m.meta
	return &meta, io.NopCloser(bytes.NewReader(m.contents)), nil
}

// memorySink receives the content of a new snapshot. Only one goroutine may use it.
type memorySink struct {
	store  *memorySnapshots
	meta   raft.SnapshotMeta
	buffer bytes.Buffer
	done   bool // true after Close or Cancel
}

func (s *memorySink) ID() string                        { return s.meta.ID }
func (s *memorySink) Write(b []byte) (n int, err error) { return s.buffer.Write(b) }

// Cancel discards the snapshot.
func (s *memorySink) Cancel() error {
	s.done = true
	return nil
}

// Close completes the snapshot. If the store already has a later snapshot, Close discards this one.
func (s *memorySink) Close() error {
	if s.done {
		return nil
	}
	s.done = true
	s.store.mu.Lock()
	defer s.store.mu.Unlock()
	if latest := s.store.meta; latest != nil && latest.Index > s.meta.Index {
		return nil
	}
	s.meta.Size = int64(s.buffer.Len())
	s.store.meta, s.store.contents = &s.meta, s.buffer.Bytes()
	return nil
}
