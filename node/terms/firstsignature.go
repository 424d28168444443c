package terms

import (
	"crypto/ed25519"
	"crypto/sha256"
)

// Before there were submissions and histories, each move had a signature of its own, over other
// bytes. Records of that time keep these signatures, because only the capitals could make new ones.

// hasFirstSignature reports whether the submission is one move with a valid signature of that kind.
func (s *Submission) hasFirstSignature(key []byte) bool {
	if len(s.Moves) != 1 || s.Moves[0].History != "" || s.Moves[0].Vouch != nil {
		return false
	}
	signed, fits := s.Moves[0].firstSignedBytes()
	signature := s.Signature
	if len(signature) > ed25519.SignatureSize && fits {
		signed, fits = signedRoot(signed, signature[ed25519.SignatureSize:])
		signature = signature[:ed25519.SignatureSize]
	}
	return fits && ed25519.Verify(key, signed, signature)
}

// firstSignedBytes returns the bytes that such a signature covers. fits is false if the move has
// later fields, which these bytes would leave unsigned.
func (m *Move) firstSignedBytes() (signed []byte, fits bool) {
	c := &Codec{}
	c.Form("parley move 1")
	c.Fields(&m.Conference, &m.Capital, &m.Number, &m.Time)
	c.action(m)
	return c.b, c.needs == 0
}

// signedRoot returns what was signed for up to 256 moves at once: the root of a hash tree over them.
// The path has the move's place among the leaves in one byte, and then the hash of the sibling on
// each level, from the leaves upwards.
func signedRoot(move, path []byte) (signed []byte, valid bool) {
	place, siblings := path[0], path[1:]
	if len(siblings) == 0 || len(siblings) > 8*sha256.Size || len(siblings)%sha256.Size != 0 {
		return nil, false
	}
	node := sha256.Sum256(append([]byte{0}, move...))
	for ; len(siblings) > 0; siblings, place = siblings[sha256.Size:], place>>1 {
		left, right := node[:], siblings[:sha256.Size]
		if place&1 == 1 {
			left, right = right, left
		}
		node = sha256.Sum256(append(append([]byte{1}, left...), right...))
	}
	return append([]byte("parley moves 1\n"), node[:]...), place == 0
}
