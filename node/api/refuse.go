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
// A barrier would not do, because it cannot exclude a copy that arrives after it.
//
// A new move whose number has a stand-in gets the next number. Later numbers are not shifted, since a second, equal
// move would then pass for a retry. If a client retries the refused vote and adds a version, the node cannot tell that
// from a new vote. So it gets the next number, and counts for that version.

// standIn returns the move that takes the number of a refused one. Every release reads a clock move. Its text
// lets a later process recognise it, and is always the same, since all capitals can read it.
func standIn(number uint64) terms.Move {
	return terms.Move{Verb: terms.VerbClock, Number: number, Text: "unused number"}
}

// wasRefused reports whether the record has a stand-in with the number of a move.
func (s *server) wasRefused(ctx context.Context, m terms.Move) bool {
	return isStandIn(s.ownMove(ctx, m.Number))
}

func isStandIn(m *terms.Move) bool { return m != nil && keyOf(*m) == keyOf(standIn(m.Number)) }

// submitPastStandIns gives a new move the next number if a stand-in has its own: up to release 0.10.0, a refusal
// left its number free. The record alone decides on that number, so a retry finds the move there.
// A request of a kind that refuse answers is never passed on, since it can be the refused one.
func (s *server) submitPastStandIns(ctx context.Context, asked *MoveRequest) (node.Receipt, error) {
	canPass := asked.Number != 0 && asked.Time == nil && !LacksVersion(&asked.Move)
	for ; ; asked.Number++ {
		receipt, err := s.submitWithTime(ctx, asked)
		if !canPass || !errors.Is(err, node.ErrWrongNumber) || receipt.MayBeRecorded {
			return receipt, err
		}
		holder := s.ownMove(ctx, asked.Number)
		if holder == nil { // this node can be behind
			if _, readErr := s.capital.Read(ctx, node.Linearizable, func(*terms.State) {}); readErr != nil {
				return undecided(receipt, asked.Number, readErr)
			}
			holder = s.findOwnMove(asked.Number)
		}
		if !isStandIn(holder) {
			return receipt, err
		}
	}
}

// lacksProof reports whether the leader has refused the time of a move by the clocks alone, while another
// copy may exist. That can arrive when its time has come.
func (s *server) lacksProof(r *node.Receipt, asked *MoveRequest) bool {
	return r.Index == 0 && (r.MayBeRecorded || asked.Number != 0 && s.opt.Restarted && !s.texts.hasRecorded())
}

// refuse makes a refusal final. If a copy of the move comes first, it returns the result of that instead.
// While the log has decided neither, the outcome is unknown. What it submits has no time, and is no yes or
// a recorded one, so submitWithTime does not call it again.
func (s *server) refuse(ctx context.Context, m terms.Move, number uint64, why terms.Result) (node.Receipt, error) {
	m.Number, why.Refused = number, true
	refusal := node.Receipt{Outcome: node.Refused, Number: number, Result: why}
	if number == 0 { // no copy has left
		return refusal, nil
	}
	receipt, submitErr := s.submitWithTime(ctx, &MoveRequest{Move: standIn(m.Number)})
	if receipt.Result.Code == terms.RefusedNotAllowed { // the capital is expelled, so no copy can be recorded
		return receipt, submitErr
	}
	if receipt.Result.Sequence == 0 {
		if !errors.Is(submitErr, node.ErrWrongNumber) {
			return undecided(receipt, number, submitErr)
		}
		if _, err := s.capital.Read(ctx, node.Linearizable, func(*terms.State) {}); err != nil {
			return undecided(receipt, number, err)
		}
		switch first := s.ownMove(ctx, number); {
		case first == nil: // the number is too high
			s.texts.forget(m)
			return receipt, submitErr
		case keyOf(*first) == keyOf(m) && (m.Version == 0 || m.Version == first.Version):
			m.Version = first.Version
			return s.submitWithTime(ctx, &MoveRequest{Move: m}) // a repeat gets the first result
		}
	}
	s.texts.forget(m)
	refusal.NumberSpent = receipt.Result.Sequence > 0 // otherwise another move had the number
	refusal.Result.Reason += fmt.Sprintf(". Number %d is now taken; give a new move the next number, or omit the number", number)
	return refusal, nil
}

// undecided is the result of a move whose stand-in is not known to be recorded. It keeps what only an operator can mend.
func undecided(ofStandIn node.Receipt, number uint64, cause error) (node.Receipt, error) {
	needsUpgrade := errors.Is(cause, node.ErrMustUpgrade) || errors.Is(cause, node.ErrOutdated)
	if needsUpgrade || ofStandIn.Result.Code == terms.RefusedSignature {
		return ofStandIn, cause
	}
	return notSent(number, true, errors.New("it is not yet known whether an earlier copy of the move will be committed"), cause)
}

// isExpelledBefore reports whether the log has put the capital's expulsion before its move with a number.
func (s *server) isExpelledBefore(ctx context.Context, number uint64) (is bool) {
	me := s.capital.ID()
	_, _ = s.capital.Read(ctx, node.Local, func(state *terms.State) { is = state.IsExpelled(me) && state.LastNumber(me) < number })
	return is
}
