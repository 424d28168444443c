package record

import (
	"crypto/ed25519"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// A node checks each signature once. It signs a note of the record that it has checked. At its next
// start, it takes the signatures up to the end of that record as valid, and then compares: the result
// must be the noted record, byte for byte. Otherwise it begins again, and checks all. If the result
// still lacks the noted record, the stores are damaged.
//
// An entry that stays out of the record changes nothing, whatever its signature. If a forged one
// gets in, the comparison fails.

// checked is the content of a note. The zero value covers nothing.
type checked struct {
	record terms.Vouch
	index  uint64 // log index of the record's last move; record.Hash covers it

	// badSignatures has the log indexes of entries that were refused for their signature. These are
	// checked again, since they would make the comparison fail.
	badSignatures []uint64
}

// maxBadSignatures limits the size of a note. With more of them in the log, a start checks all signatures.
const maxBadSignatures = 256

func (n *checked) fields(c *terms.Codec) {
	c.Form("parley checked 1")
	c.Fields(&n.record.Length, &n.record.Hash, &n.index)
	terms.List(c, &n.badSignatures, func(index *uint64) { c.Fields(index) })
}

func (n *checked) covers(index uint64) bool {
	return index <= n.index && !slices.Contains(n.badSignatures, index)
}

// Note returns a signed note for Resume, which says that the signatures of the present record were checked.
func (f *FSM) Note(key ed25519.PrivateKey) []byte {
	f.mu.RLock()
	n := checked{record: *f.vouch(), index: f.record.End().Index, badSignatures: f.badSignatures}
	f.mu.RUnlock()
	content := terms.Encode(n.fields)
	return append(ed25519.Sign(key, content), content...)
}

// readNote returns the content of a note, if the key has signed it.
func readNote(note []byte, key ed25519.PrivateKey) (n checked, valid bool) {
	if key == nil || len(note) < ed25519.SignatureSize {
		return n, false
	}
	signature, content := note[:ed25519.SignatureSize], note[ed25519.SignatureSize:]
	valid = ed25519.Verify(key.Public().(ed25519.PublicKey), content, signature) && terms.Decode(content, n.fields) == nil
	return n, valid
}

// Resume is Load for a node's own stores, on a new FSM. It saves the signatures that the note in the
// stores covers, and returns [storage.ErrDamaged] unless it reaches that record. key is that of [FSM.Note], or nil.
func (f *FSM) Resume(stores storage.Stores, upTo uint64, key ed25519.PrivateKey) error {
	f.hashesEach = true
	reports := f.OnApply != nil || f.OnRestore != nil // nobody may see a move before the comparison
	note, valid := readNote(stores.Checked(), key)
	if !valid {
		_, err := f.Load(stores, upTo)
		return err
	}
	upTo = max(upTo, note.index) // the note can be stored although the write of the applied index has failed
	if !reports {
		o := f.forReading()
		o.checked = note
		read := NewFSM(o)
		if _, err := read.Load(stores, upTo); err == nil && read.beginsWith(&note.record) {
			f.take(read, read.restored)
			return nil
		}
	}
	_, err := f.Load(stores, upTo)
	if err == nil && !f.beginsWith(&note.record) {
		return fmt.Errorf("%w: the log no longer gives the %d moves that this node has noted as recorded, up to entry %d",
			storage.ErrDamaged, note.record.Length, note.index)
	}
	return err
}

// beginsWith reports whether the record begins with the one that v names. Nobody else may have f yet.
func (f *FSM) beginsWith(v *terms.Vouch) bool {
	f.chain.extend(f.record)
	return f.chain.has(v)
}
