package node

import (
	"context"
	"crypto/ed25519"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/terms"
)

// A rekey move gives a capital another signing key. The old key signs this move. When the move is
// recorded, only the new key is valid, and the capital uses it. But the capital may crash before it
// learns that the move is recorded. So when one of its signatures is refused, it reads from the
// record which key is valid.
//
// The functions below run only on the goroutine of sendQueued, so outbox.key needs no mutex.

// key returns the private key that signs this capital's moves now.
func (n *Node) key() ed25519.PrivateKey {
	if n.outbox.key != nil {
		return n.outbox.key
	}
	return n.cfg.Key
}

// sign writes the id of the current history and the vouch into the moves of a submission. Then it signs
// the submission, if this capital has a key. The founding move belongs to no capital, so it is not
// signed.
func (n *Node) sign(s *terms.Submission) {
	history := n.History()
	if history == "" { // this capital may have no record yet, while the leader has one
		history = n.leaderHistory.get()
	}
	signs := n.cfg.Key != nil && !s.Moves[0].Verb.HasNoCapital()
	var vouch *terms.Vouch
	if signs && (n.cfg.Vouch || n.latest().Vouched()) {
		vouch = n.latest().Vouch()
	}
	for i := range s.Moves {
		s.Moves[i].History, s.Moves[i].Vouch = history, vouch
	}
	if signs {
		s.Sign(n.key())
	}
}

// adoptKey reads from the record which key of this capital is valid, and makes the capital sign
// with it. It returns false if the capital keeps its old key.
func (n *Node) adoptKey(ctx context.Context) bool {
	if n.cfg.Keys == nil {
		return false
	}
	var named []byte
	if _, err := n.Read(ctx, Linearizable, func(s *terms.State) {
		if c := s.Charter(); c != nil {
			if me := c.Capital(n.cfg.ID); me != nil {
				named = me.Key
			}
		}
	}); err != nil || len(named) == 0 {
		return false
	}
	return n.useKey(named)
}

// useKey finds the private key that belongs to a public one, and makes the capital sign with it. It
// returns false if the capital keeps its old key.
func (n *Node) useKey(public []byte) bool {
	if n.cfg.Keys == nil || len(public) != ed25519.PublicKeySize ||
		n.key().Public().(ed25519.PublicKey).Equal(ed25519.PublicKey(public)) {
		return false
	}
	key, err := n.cfg.Keys(public)
	if err == nil && len(key) == ed25519.PrivateKeySize {
		n.outbox.key = key
		n.log.Info("this node now signs moves with a different key")
		return true
	}
	n.log.Warn("this node's moves will be refused because it cannot load the signing key listed in the record; "+
		"copy the latest signing.key back into its directory", zap.Error(err))
	return false
}
