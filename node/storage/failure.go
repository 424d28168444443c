package storage

import (
	"errors"
	"io/fs"
	"slices"
	"time"

	"github.com/hashicorp/raft"
)

// Failure is a write that has failed. Raft only logs it, and its clients see a lack of a leader.
type Failure struct {
	Err error
	At  time.Time
}

// LastFailure returns the last write that has failed, or nil if a move was stored since. Other writes
// do not count: on a full disk, small ones still find room inside the data file.
func (s *SafeStores) LastFailure() *Failure { return s.failure.Load() }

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
	return err
}

// noteStored forgets the last failure if the stored entries have a move.
func (s *SafeStores) noteStored(entries []*raft.Log) {
	if slices.ContainsFunc(entries, func(l *raft.Log) bool { return l.Type == raft.LogCommand }) {
		s.failure.Store(nil)
	}
}
