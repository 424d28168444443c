package stage

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"
)

// disk is what a node keeps through a crash. It also keeps the entries that a snapshot has replaced,
// so that all logs of the stage begin at index 1.
type disk struct {
	*raft.InmemStore
	mu  sync.Mutex
	log []entry // from index 1; an element is never overwritten, so that a copy of the slice stays true

	snapshots *raft.InmemSnapshotStore
	compacted atomic.Uint64 // the last index of its snapshot
	owner     atomic.Pointer[raft.Raft]
}

func (d *disk) StoreLog(l *raft.Log) error { return d.StoreLogs([]*raft.Log{l}) }

func (d *disk) StoreLogs(logs []*raft.Log) error {
	if logs[0].Type == raft.LogNoop {
		// A new leader starts to send before it stores this entry. Without a pause, chance would decide
		// whether its first messages have the entry. Now they never have: see Stage.greet.
		time.Sleep(time.Nanosecond)
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, l := range logs {
		e := entryOf(l)
		e.members = configurationAfter(d.log, l)
		e.isRepeat = e.kind == raft.LogCommand && slices.ContainsFunc(d.log, func(old entry) bool { return old.move == e.move })
		d.log = append(d.log, e)
	}
	return d.InmemStore.StoreLogs(logs)
}

// DeleteRange compacts a log, or cuts off its end. Entry 1 never conflicts.
func (d *disk) DeleteRange(first, last uint64) error {
	if first == 1 {
		d.compacted.Store(last)
		return nil
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.log = slices.Clip(d.log[:first-1])
	return d.InmemStore.DeleteRange(first, last)
}

func (d *disk) entries() []entry {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.log
}

// GetLog hides compacted entries from a leader, so that the library itself decides to send its snapshot.
// A follower can read them, or the library would refuse every request that overlaps its snapshot.
func (d *disk) GetLog(index uint64, l *raft.Log) error {
	owner := d.owner.Load()
	leads := owner != nil && owner.State() == raft.Leader
	if leads && index <= d.compacted.Load() {
		return raft.ErrLogNotFound
	}
	return d.InmemStore.GetLog(index, l)
}

// replace discards the whole log for the entries that another disk's snapshot covers.
func (d *disk) replace(from *disk, index uint64) {
	must(d.InmemStore.DeleteRange(1, uint64(len(d.entries()))))
	for i := range index {
		var l raft.Log
		must(from.InmemStore.GetLog(i+1, &l))
		must(d.InmemStore.StoreLog(&l))
	}
	d.mu.Lock()
	defer d.mu.Unlock()
	d.log = slices.Clip(from.entries()[:index])
}
