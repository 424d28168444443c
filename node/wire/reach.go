package wire

import (
	"context"
	"errors"
)

// Reaches reports whether a request gets to a capital and is answered, before ctx ends. A capital
// that refuses this one for its version of the protocol or its history is reached: the network is not the cause.
func (w *Wire) Reaches(ctx context.Context, capital string) bool {
	if w.faults.Blocks(capital) {
		return false
	}
	err := w.Connect(ctx, capital)
	return err == nil || errors.Is(err, ErrOtherVersion) || errors.Is(err, ErrOtherHistory)
}

// Blocks reports whether no message to a capital arrives now. f may be nil.
func (f *Faults) Blocks(to string) bool {
	l := f.Line(to)
	return l.Cut || l.Hold || l.Drop >= 1
}

// Line returns the faults of the messages to a capital. f may be nil.
func (f *Faults) Line(to string) Line {
	if f == nil {
		return Line{}
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	if l := f.lines[to]; l != nil {
		return l.Line
	}
	return Line{}
}
