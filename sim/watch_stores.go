package sim

import (
	"context"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// wrap makes the stores and the links of a node report to the watcher.
func (w *watcher) wrap(cfg *node.Config, s *shared) {
	cfg.Stores.Log = &watchedLog{cfg.Stores.Log, cfg.ID, w, s}
	cfg.Stores.Snapshots = &watchedSnapshots{cfg.Stores.Snapshots, cfg.ID, w}
	cfg.Stores.Stable = &stirringStore{cfg.Stores.Stable, cfg.ID, w}
	cfg.Links = &stirringLinks{cfg.Links, cfg.ID, w}
}

// stirringStore stirs a node before it stores a number, such as its Raft term.
type stirringStore struct {
	raft.StableStore
	capital string
	watch   *watcher
}

func (s *stirringStore) SetUint64(key []byte, value uint64) error {
	s.watch.stir(s.capital)
	return s.StableStore.SetUint64(key, value)
}

// stirringLinks stir a node when one of its calls ends, which can be at a timeout.
type stirringLinks struct {
	node.Links
	capital string
	watch   *watcher
}

func (l *stirringLinks) Call(ctx context.Context, to string, body []byte) ([]byte, error) {
	defer l.watch.stir(l.capital)
	return l.Links.Call(ctx, to, body)
}

// Content says what an entry of a Raft log is.
type Content struct {
	Type   string       `json:"type"`             // as in hashicorp/raft: LogCommand, LogNoop, LogBarrier or LogConfiguration
	Moves  []LoggedMove `json:"moves,omitempty"`  // of a command: the moves that a capital has sent together
	Voters []string     `json:"voters,omitempty"` // of a configuration: the ids of the capitals that vote in Raft
}

// LoggedMove names a move in a Raft log. It need not ever get into the record.
type LoggedMove struct {
	Capital string     `json:"capital,omitempty"`
	Number  uint64     `json:"number,omitempty"` // a move that is sent again keeps its number
	Verb    terms.Verb `json:"verb"`
	Plan    string     `json:"plan,omitempty"`
}

// entryID identifies an entry in all logs.
type entryID struct{ index, raftTerm uint64 }

// watchedLog is a capital's log that emits an event when entries are added or removed.
type watchedLog struct {
	raft.LogStore
	capital string
	watch   *watcher
	shared  *shared
}

func (l *watchedLog) StoreLog(entry *raft.Log) error { return l.StoreLogs([]*raft.Log{entry}) }

func (l *watchedLog) StoreLogs(entries []*raft.Log) error {
	if err := l.LogStore.StoreLogs(entries); err != nil {
		return err
	}
	standIn := false // such an entry is stored alone: see storage.Stores.AlignLog
	for _, e := range entries {
		standIn = l.introduce(e) != e.Type
	}
	for i := 0; i < len(entries); {
		j := i
		for j+1 < len(entries) && entries[j+1].Term == entries[i].Term {
			j++
		}
		l.watch.emit(Event{Kind: EventStored, Capital: l.capital, First: entries[i].Index, Index: entries[j].Index, RaftTerm: entries[i].Term, StandIn: standIn})
		i = j + 1
	}
	return nil
}

// introduce says what an entry is, unless a machine has stored it before. It returns the type that
// the entry had on the first machine.
func (l *watchedLog) introduce(e *raft.Log) raft.LogType {
	w, id := l.watch, entryID{e.Index, e.Term}
	w.mu.Lock()
	defer w.mu.Unlock()
	if first, known := w.entries[id]; known {
		return first
	}
	if w.entries == nil {
		w.entries = map[entryID]raft.LogType{}
	}
	w.entries[id] = e.Type
	w.advance(l.capital)
	w.watch(Event{At: w.instant, Kind: EventEntry, Index: e.Index, RaftTerm: e.Term, Content: l.contentOf(e)})
	return e.Type
}

func (l *watchedLog) contentOf(e *raft.Log) *Content {
	c := &Content{Type: e.Type.String()}
	switch e.Type {
	case raft.LogConfiguration:
		for _, s := range raft.DecodeConfiguration(e.Data).Servers {
			if s.Suffrage == raft.Voter {
				c.Voters = append(c.Voters, string(s.ID))
			}
		}
	case raft.LogCommand:
		if s, err := l.shared.decode(e.Data); err == nil {
			for i := range s.Moves {
				m := &s.Moves[i]
				c.Moves = append(c.Moves, LoggedMove{m.Capital, m.Number, m.Verb, m.Plan})
			}
		}
	}
	return c
}

func (l *watchedLog) DeleteRange(low, high uint64) error {
	last, err := l.LastIndex()
	if err != nil {
		return err
	}
	if err := l.LogStore.DeleteRange(low, high); err != nil {
		return err
	}
	switch {
	case low > last:
	case high >= last: // the log has lost its end, or, after a snapshot, all its entries
		l.watch.emit(Event{Kind: EventTruncated, Capital: l.capital, Index: max(low, 1) - 1})
	default:
		l.watch.emit(Event{Kind: EventCompacted, Capital: l.capital, First: low, Index: high})
	}
	return nil
}

// watchedSnapshots are a capital's snapshots. They emit an event when a new one is complete.
type watchedSnapshots struct {
	raft.SnapshotStore
	capital string
	watch   *watcher
}

func (s *watchedSnapshots) Create(version raft.SnapshotVersion, index, raftTerm uint64, members raft.Configuration,
	membersIndex uint64, transport raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(version, index, raftTerm, members, membersIndex, transport)
	if err != nil {
		return nil, err
	}
	return &watchedSink{sink, s}, nil
}

type watchedSink struct {
	raft.SnapshotSink
	store *watchedSnapshots
}

func (s *watchedSink) Close() error {
	if err := s.SnapshotSink.Close(); err != nil {
		return err
	}
	all, err := s.store.List() // the store can have a later snapshot than this one
	if len(all) > 0 {
		s.store.watch.emit(Event{Kind: EventSnapshot, Capital: s.store.capital, Index: all[0].Index})
	}
	return err
}
