package record

import "slices"

// Clone returns an FSM with the same record and state, which goes on by itself. It calls none of the
// functions that report a change.
func (f *FSM) Clone() *FSM {
	f.mu.RLock()
	defer f.mu.RUnlock()
	c := NewFSM(f.forReading())
	c.state, c.record, c.applied, c.term = f.state.Clone(), f.record, f.applied, f.term
	c.record.parts, c.record.hashes = slices.Clip(f.record.parts), f.record.hashes.clone()
	c.record.index = &index{}
	c.format.Store(f.format.Load())
	c.vouched.Store(f.Vouched())
	return c
}
