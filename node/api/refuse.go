package api

import (
	"context"
	"errors"
	"fmt"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

// A move with a number may have been sent before, also by an earlier process. A copy can be on its way or
// uncommitted for any time, and no read shows it. But the record has one move for each number. So before
// the API refuses such a move, it records a stand-in with that number: whichever comes first in the log holds.

// standIn returns the move that takes the number of a refused one. A clock move says nothing for its
// capital, and every release reads it. The text lets a later process recognise a retry.
func standIn(refused terms.Move) terms.Move {
	key := keyOf(refused)
	return terms.Move{Verb: terms.VerbClock, Number: refused.Number, Text: fmt.Sprintf("refused:%x", key[:8])}
}

// wasRefused reports whether the record has the stand-in of a move.
func (s *server) wasRefused(ctx context.Context, m terms.Move) bool {
	recorded := s.ownMove(ctx, m.Number)
	return recorded != nil && keyOf(*recorded) == keyOf(standIn(m))
}

// lacksProof reports whether the leader has refused the time of a move by the clocks alone, while another
// copy may exist. That can arrive when its time has come.
func (s *server) lacksProof(r *node.Receipt, asked *MoveRequest) bool {
	return r.Index == 0 && (r.MayBeRecorded || asked.Number != 0 && s.opt.Restarted)
}

// refuse makes a refusal final. If a copy of the move comes first, it returns the result of that instead.
// While the log has decided neither, the outcome is unknown.
func (s *server) refuse(ctx context.Context, m terms.Move, number uint64, why terms.Result) (node.Receipt, error) {
	m.Number, why.Refused = number, true
	refusal := node.Receipt{Outcome: node.Refused, Number: number, Result: why}
	if number == 0 { // no copy has left
		return refusal, nil
	}
	receipt, submitErr := s.submitWithTime(ctx, &MoveRequest{Move: standIn(m)})
	if receipt.Result.Sequence == 0 {
		if !errors.Is(submitErr, node.ErrWrongNumber) {
			return undecided(receipt, number, submitErr)
		}
		if _, err := s.capital.Read(ctx, node.Linearizable, func(*terms.State) {}); err != nil {
			return undecided(receipt, number, err)
		}
		switch first := s.ownMove(ctx, number); {
		case first == nil: // the number is too high
			return receipt, submitErr
		case keyOf(*first) == keyOf(m) && (m.Version == 0 || m.Version == first.Version):
			m.Version = first.Version
			return s.submitWithTime(ctx, &MoveRequest{Move: m}) // a repeat gets the first result
		}
	}
	s.texts.forget(m)
	return refusal, nil
}

// undecided is the result of a move whose stand-in is not known to be recorded. It keeps what only an operator can mend.
func undecided(ofStandIn node.Receipt, number uint64, cause error) (node.Receipt, error) {
	if ofStandIn.Result.Code == terms.RefusedSignature || errors.Is(cause, node.ErrMustUpgrade) {
		return ofStandIn, cause
	}
	return notSent(number, true, errors.New("the log has not decided yet whether an earlier copy of the move counts"), cause)
}
