package storage

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/raft"
)

// HangTime is how long writes must wait, while none of them ends, before the disk counts as hung.
// It leaves several seconds for each of the two flushes of one write.
const HangTime = 8 * time.Second

// ErrHung is the failure of a disk that hangs.
var ErrHung = fmt.Errorf("a write has hung for more than %v", HangTime)

// Failure is a write that has failed or hangs. Raft only logs it, and its clients see a lack of a leader.
type Failure struct {
	Err error
	At  time.Time
}

// LastFailure returns nil if the disk works. After a failed write, it works again once a move is stored, or a Probe
// succeeds. Other writes do not count: on a full disk, small ones still find room inside the data file.
func (s *SafeStores) LastFailure() *Failure {
	if s.Hangs() {
		return &Failure{ErrHung, time.Now()}
	}
	return s.failure.Load()
}

// Hangs reports whether writes have waited for HangTime.
func (s *SafeStores) Hangs() bool {
	_, current := s.pending.hangs()
	return current > 0
}

// Errors returns how many writes have failed since the start. One that hangs counts once for each HangTime.
func (s *SafeStores) Errors() uint64 {
	past, current := s.pending.hangs()
	return s.failed.Load() + past + current
}

// noteFailure keeps the error of a write, and returns it.
func (s *SafeStores) noteFailure(err error) error {
	if err == nil || errors.Is(err, ErrCrashed) {
		return err
	}
	failure := &Failure{err, time.Now()}
	if cause, found := errors.AsType[*fs.PathError](err); found { // which write it was does not help anybody
		failure.Err = cause
	}
	s.failure.Store(failure)
	s.failed.Add(1)
	return err
}

// noteRefused keeps the size of entries that could not be stored, for Probe.
func (s *SafeStores) noteRefused(entries []*raft.Log) {
	var size int
	for _, l := range entries {
		size += len(l.Data)
	}
	s.refusedBytes.Store(int64(size))
}

// noteStored forgets the last failure if the stored entries have a move.
func (s *SafeStores) noteStored(entries []*raft.Log) {
	if slices.ContainsFunc(entries, func(l *raft.Log) bool { return l.Type == raft.LogCommand }) {
		s.failure.Store(nil)
	}
}

// probeMargin covers what a data file writes again with new entries: the earlier ones in the same page.
const probeMargin = 256 << 10

// Probe forgets the last failure if a write succeeds that is larger than the entries that were refused last.
// A node that is not ready may get no more moves, which would show that its disk works again.
func (s *SafeStores) Probe() {
	key, failure := []byte(probeKey), s.failure.Load()
	if failure != nil && s.Set(key, make([]byte, probeMargin+s.refusedBytes.Load())) != nil {
		return
	}
	if left, _ := s.Get(key); len(left) > 0 && s.Set(key, nil) == nil { // it can also be from before a crash
		s.failure.CompareAndSwap(failure, nil)
	}
}

// pendingWrites measures for how long no write has ended. The age of a write would not do, because on a slow
// disk it also waits for those before it.
type pendingWrites struct {
	mu    sync.Mutex
	count int
	since time.Time // when the last write has ended, or the first of those in progress has begun
	past  uint64    // see hangs
}

func (p *pendingWrites) begin() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.count++; p.count == 1 {
		p.since = time.Now()
	}
}

func (p *pendingWrites) end() {
	p.mu.Lock()
	defer p.mu.Unlock()
	waited := time.Since(p.since)
	p.count, p.since, p.past = p.count-1, p.since.Add(waited), p.past+uint64(waited/HangTime)
}

// hangs returns how often HangTime has passed in earlier waits, and in the current one.
func (p *pendingWrites) hangs() (past, current uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.count == 0 {
		return p.past, 0
	}
	return p.past, uint64(time.Since(p.since) / HangTime)
}
