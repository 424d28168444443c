package record

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"sync"

	"github.com/parley-sim/parley/node/terms"
)

// hashes keeps the hashes of a record that were already computed.
type hashes struct {
	mu  sync.Mutex // protects the field all
	all [][32]byte // all[i] is the hash of the entries up to place i
}

// Hash returns the hash of the moves. If two capitals have the same hash for the same number of
// moves, these moves are equal, and have the same indexes in Raft's log.
func (m Moves) Hash() [32]byte {
	if m.length == 0 {
		return [32]byte{}
	}
	h := m.hashes
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, e := range m.From(len(h.all)) {
		h.add(e)
	}
	return h.all[m.length-1]
}

// add hashes the next entry. The caller holds h.mu.
func (h *hashes) add(e *terms.Entry) {
	var before [32]byte
	if len(h.all) > 0 {
		before = h.all[len(h.all)-1]
	}
	h.all = append(h.all, hashEntry(before, e))
}

// addAt hashes entries that begin at a place, if they are the next ones. Then Hash need not decode them.
func (h *hashes) addAt(place int, entries []terms.Entry) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for i := 0; i < len(entries) && len(h.all) == place+i; i++ {
		h.add(&entries[i])
	}
}

func (h *hashes) clone() *hashes {
	h.mu.Lock()
	defer h.mu.Unlock()
	return &hashes{all: slices.Clip(h.all)}
}

// hashEntry returns the hash of an entry and all earlier entries. before is the hash of the earlier
// entries.
func hashEntry(before [32]byte, e *terms.Entry) [32]byte {
	var buf [128]byte
	digest := e.Move.Digest()
	b := append(append(buf[:0], before[:]...), digest[:]...)
	b = binary.BigEndian.AppendUint64(b, uint64(e.Move.Time))
	b = binary.BigEndian.AppendUint64(b, e.Index)
	b = binary.BigEndian.AppendUint64(b, e.RaftTerm)
	return sha256.Sum256(append(b, e.Result.Code...))
}
