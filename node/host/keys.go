package host

import (
	"context"
	"crypto/ed25519"
	"errors"
	"slices"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/terms"
)

// A restored record can name a signing key that its capital has replaced since, perhaps because it was stolen.
// Only a stopped node can be restored, so each node checks this once after its start.

// newerKey returns the key that has replaced the one which a record's members have for this capital, or nil.
func (c *Config) newerKey(members []terms.Capital) (ed25519.PublicKey, error) {
	i := slices.IndexFunc(members, func(x terms.Capital) bool { return x.ID == c.Capital })
	if i < 0 {
		return nil, nil
	}
	return identity.NewerSigningKey(c.IdentityFolder(), members[i].Key)
}

// renewKey records the capital's latest signing key if the record has an earlier one. It tries until it has an outcome.
func (h *Host) renewKey() {
	for {
		err := h.recordNewerKey()
		if err == nil || !Pause(h.ctx, checkInterval) {
			return
		}
		h.sparseLog.Warn("could not make sure that the record has this capital's latest signing key; retrying", zap.Error(err))
	}
}

func (h *Host) recordNewerKey() error {
	ctx, cancel := context.WithTimeout(h.ctx, taskTime)
	defer cancel()
	move, hasLeft := terms.Move{Verb: terms.VerbRekey}, false
	for _, consistency := range []node.Consistency{node.Local, node.Linearizable} { // its own record may only lag
		var members []terms.Capital
		_, err := h.node.Read(ctx, consistency, func(s *terms.State) {
			members, move.Time, hasLeft = s.Members(), s.Now(), s.HasLeft(h.config.Capital)
		})
		if err != nil {
			return err
		}
		if move.Key, err = h.config.newerKey(members); err != nil || move.Key == nil {
			return err
		}
	}
	if hasLeft { // the rules would refuse the move
		return errors.New("the capital has left the talks, and its key can be changed only after it returns")
	}
	if h.config.KeepsTime { // otherwise only the capitals' own moves advance the time
		move.Time = max(move.Time, terms.Instant(h.node.Now().Unix()))
	}
	receipt, err := h.node.Submit(ctx, move)
	switch {
	case err != nil:
		return err
	case receipt.Outcome == node.Recorded:
		h.log.Warn("the record had a signing key that this capital had replaced, so this node has recorded the latest key again")
	case receipt.Result.Code == terms.RefusedNoChange:
	case receipt.Result.Sequence == 0: // it is not in the record, so another attempt costs nothing
		return errors.New(receipt.Result.Reason)
	default:
		h.log.Error("the record has a signing key that this capital had replaced, and the latest key was refused; rotate the key",
			zap.String("reason", receipt.Result.Reason))
	}
	return nil
}

// AwaitKeys waits a few seconds at most, until the given capitals' nodes have recorded their latest signing keys.
// It returns the capitals whose replaced keys are still valid.
func (c *Conference) AwaitKeys(ctx context.Context, client *Client, ids []string) (pending []string) {
	ctx, cancel := context.WithTimeout(ctx, 2*taskTime)
	defer cancel()
	for {
		charter, err := client.Interfaces(client.Peers...).Charter(ctx, node.Linearizable)
		if err != nil || charter == nil {
			return pending
		}
		pending = nil
		for _, config := range c.Configs {
			if key, _ := config.newerKey(charter.Capitals); key != nil && slices.Contains(ids, config.Capital) { // its node logs an error
				pending = append(pending, config.Capital)
			}
		}
		if len(pending) == 0 || !Pause(ctx, retryPause) {
			return pending
		}
	}
}
