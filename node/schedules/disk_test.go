package schedules

import (
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
)

// The kinds of writes to a disk.
const (
	writeLog      = "log"      // stores log entries
	writeDeletion = "deletion" // deletes log entries
	writeTerm     = "term"     // stores the Raft term
	writeVote     = "vote"     // stores the candidate or the Raft term of a vote
	writeValue    = "value"    // stores another value, such as the capital's role in Raft
	writeSnapshot = "snapshot" // completes a snapshot
)

var writeKinds = []string{writeLog, writeDeletion, writeTerm, writeVote, writeValue, writeSnapshot}

// disk is a capital's disk between a start and the next crash. Each write takes virtual time, and
// waits for the previous one, as in a bolt database.
type disk struct {
	storage.Stores               // its content
	crashed        chan struct{} // closed by the crash: nothing is written after that
	writing        chan struct{} // contains a value during a write
	base           time.Duration // how long a write takes if the disk is not slow

	// mu protects the fields below. Virtual time stops while somebody waits for mu, so never sleep
	// while you hold it.
	mu      sync.Mutex
	slow    time.Duration // additional time of each write
	stalled chan struct{} // closed when writes continue; nil if they are not stalled
	crashAt step          // a crash before or after the next write of the kind crashAt.write
	crash   func()        // crashes the capital

	beforeWrite *atomic.Pointer[func(storage.Stores)] // see capital.beforeWrite
}

func newDisk(content storage.Stores, base time.Duration, crash func()) *disk {
	return &disk{Stores: content, crashed: make(chan struct{}), writing: make(chan struct{}, 1), base: base, crash: crash}
}

// stores returns the stores for the capital's node. Their writes use disk.write.
func (d *disk) stores() (storage.Stores, error) {
	log, err := raft.NewLogCache(512, &diskLog{d.Log, d}) // as package disk does
	return storage.Stores{Log: log, Stable: &diskStable{d.Stable, d}, Snapshots: &diskSnapshots{d.Snapshots, d}, Committed: d.Committed}, err
}

// servers returns the latest configuration on the disk: for each member of Raft, whether it votes.
func (d *disk) servers() map[string]bool {
	var latest raft.Configuration
	var covered uint64
	if snapshot, _ := d.LatestSnapshot(); snapshot != nil {
		latest, covered = snapshot.Configuration, snapshot.Index
	}
	for i, _ := d.Log.LastIndex(); i > covered; i-- {
		var l raft.Log
		if d.Log.GetLog(i, &l) == nil && l.Type == raft.LogConfiguration {
			latest = raft.DecodeConfiguration(l.Data)
			break
		}
	}
	votes := map[string]bool{}
	for _, s := range latest.Servers {
		votes[string(s.ID)] = s.Suffrage == raft.Voter
	}
	return votes
}

func (d *disk) hasCrashed() bool {
	select {
	case <-d.crashed:
		return true
	default:
		return false
	}
}

// change locks d.mu and calls the function set, which changes the faults of the disk.
func (d *disk) change(set func()) {
	d.mu.Lock()
	defer d.mu.Unlock()
	set()
}

// write waits as long as a write takes, and then calls the function store. If the capital crashes
// before that call, write returns storage.ErrCrashed instead.
func (d *disk) write(kind string, store func() error) error {
	d.writing <- struct{}{}
	defer func() { <-d.writing }()
	d.mu.Lock()
	stalled, duration := d.stalled, d.base+d.slow
	d.mu.Unlock()
	if stalled != nil {
		select {
		case <-stalled:
		case <-d.crashed:
		}
	}
	timer := time.NewTimer(duration)
	defer timer.Stop()
	select {
	case <-timer.C:
	case <-d.crashed:
	}
	d.mu.Lock()
	when := ""
	if d.crashAt.write == kind {
		when, d.crashAt = d.crashAt.when, step{}
	}
	d.mu.Unlock()
	if when == "before" {
		d.crash()
	}
	if d.hasCrashed() {
		return storage.ErrCrashed
	}
	if observe := d.beforeWrite.Load(); observe != nil && kind != writeSnapshot {
		(*observe)(d.Stores)
	}
	err := store()
	if when == "after" {
		d.crash()
	}
	return err
}

type diskLog struct {
	raft.LogStore
	disk *disk
}

func (l *diskLog) StoreLog(log *raft.Log) error { return l.StoreLogs([]*raft.Log{log}) }

func (l *diskLog) StoreLogs(logs []*raft.Log) error {
	return l.disk.write(writeLog, func() error { return l.LogStore.StoreLogs(logs) })
}

func (l *diskLog) DeleteRange(first, last uint64) error {
	return l.disk.write(writeDeletion, func() error { return l.LogStore.DeleteRange(first, last) })
}

type diskStable struct {
	raft.StableStore
	disk *disk
}

func kindOf(key []byte) string {
	switch string(key) {
	case "CurrentTerm":
		return writeTerm
	case "LastVoteTerm", "LastVoteCand":
		return writeVote
	}
	return writeValue
}

func (s *diskStable) Set(key, value []byte) error {
	return s.disk.write(kindOf(key), func() error { return s.StableStore.Set(key, value) })
}

func (s *diskStable) SetUint64(key []byte, value uint64) error {
	return s.disk.write(kindOf(key), func() error { return s.StableStore.SetUint64(key, value) })
}

type diskSnapshots struct {
	raft.SnapshotStore
	disk *disk
}

func (s *diskSnapshots) Create(version raft.SnapshotVersion, index, term uint64, conf raft.Configuration, confIndex uint64,
	trans raft.Transport) (raft.SnapshotSink, error) {
	sink, err := s.SnapshotStore.Create(version, index, term, conf, confIndex, trans)
	return &diskSink{sink, s.disk}, err
}

type diskSink struct {
	raft.SnapshotSink
	disk *disk
}

func (s *diskSink) Close() error { return s.disk.write(writeSnapshot, s.SnapshotSink.Close) }

// copyStores copies the content of a disk. It leaves out old snapshots, and values that only a
// restored capital has.
func copyStores(from storage.Stores) (storage.Stores, error) {
	to := emptyStores()
	to.Committed.Raise(from.Committed.Position())
	first, _ := from.Log.FirstIndex()
	last, _ := from.Log.LastIndex()
	for i := first; i <= last && i > 0; i++ {
		var l raft.Log
		if from.Log.GetLog(i, &l) == nil { // there may be a gap
			if err := to.Log.StoreLog(&l); err != nil {
				return to, err
			}
		}
	}
	for _, key := range []string{"CurrentTerm", "LastVoteTerm", "parley/role", "parley/applied"} {
		if n, err := from.Stable.GetUint64([]byte(key)); err == nil {
			_ = to.Stable.SetUint64([]byte(key), n) // memory accepts every write
		}
	}
	for _, key := range []string{"LastVoteCand", "parley/history", storage.ForgottenKey} {
		if v, err := from.Stable.Get([]byte(key)); err == nil {
			_ = to.Stable.Set([]byte(key), v)
		}
	}
	list, err := from.Snapshots.List()
	if err != nil || len(list) == 0 {
		return to, err
	}
	meta, content, err := from.Snapshots.Open(list[0].ID)
	if err != nil {
		return to, err
	}
	sink, err := to.Snapshots.Create(meta.Version, meta.Index, meta.Term, meta.Configuration, meta.ConfigurationIndex, nil)
	if err != nil {
		return to, err
	}
	if _, err := io.Copy(sink, content); err != nil {
		return to, fmt.Errorf("copy a snapshot: %w", err)
	}
	return to, sink.Close()
}
