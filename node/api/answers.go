package api

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/terms"
)

// A move that a client leaves without a time means "now". This file keeps that true if the move has
// to wait. seen.go gives a yes its version.

// catchUpTime is how long a capital that is connected may need to receive the newest moves.
const catchUpTime = time.Second

// maxTimings limits how often submitWithTime gives a move a time.
const maxTimings = 5

// answersText reports whether a move is an answer to the text of a plan.
func answersText(m *terms.Move) bool {
	return (m.IsAnswer() || m.Verb == terms.VerbLift) && m.Plan != "" && m.Step == "" && m.Incident == ""
}

// submitWithTime submits a move. If the client has set no time, the move gets the later of two
// times: that of the clock, and that of the last move in the record. If the leader or the record
// refuses this time, submitWithTime tries again with a new one. It writes the version of a yes into
// the request.
func (s *server) submitWithTime(ctx context.Context, asked *MoveRequest) (node.Receipt, error) {
	arrived, move, inDoubt := asked.Move, asked.Move, false
	lacksVersion := LacksVersion(&move) && !s.opt.AnswerUnseen
	given := s.answerGiven(0)
	switch refusal, err := s.checkNamedVersion(ctx, &move); {
	case err != nil:
		return notSent(move.Number, false, fmt.Errorf("%s has not received that version of the plan", s.capital.ID()), err)
	case refusal != "":
		return s.refuse(ctx, arrived, move.Number, unseen(refusal))
	}
	known := 0
	if move.Verb == terms.VerbAmend && move.NoConsent {
		known = s.versionAmended(ctx, move, given)
	}
	for tries := 1; ; tries++ {
		if lacksVersion {
			refusal, err := s.chooseVersion(ctx, &move, &given)
			s.texts.noteSent(move, given)
			if err != nil {
				return notSent(move.Number, inDoubt, fmt.Errorf("%s could not determine which version the move refers to",
					s.capital.ID()), err)
			}
			if refusal != "" {
				return s.refuse(ctx, arrived, move.Number, unseen(refusal))
			}
			given.waited = true
			if !given.early { // a retry that names the version is not checked again
				asked.Version = move.Version
			}
		}
		if err := s.setTime(ctx, &move, asked.Time, tries == 1); err != nil {
			return notSent(move.Number, inDoubt, fmt.Errorf("%s could not read the time of the last move in the record", s.capital.ID()), err)
		}
		receipt, err := s.capital.Submit(ctx, move)
		inDoubt = inDoubt || receipt.InDoubt
		receipt.InDoubt = inDoubt
		s.texts.noteOutcome(move, &receipt, given, known)
		wrongNumber := errors.Is(err, node.ErrWrongNumber) && !receipt.MayBeRecorded
		wrongTime := receipt.Result.Code == terms.RefusedTime
		switch {
		case wrongNumber && asked.Number == 0 && tries < maxTimings:
			move.Number, inDoubt = 0, false // another move has taken the number, so no earlier copy can be recorded
		case wrongNumber && lacksVersion && tries == 1: // the record may have this move, with the version of an earlier request
		case wrongTime && asked.Time != nil && s.lacksProof(&receipt, asked):
			return s.refuse(ctx, arrived, receipt.Number, receipt.Result)
		case !wrongTime || asked.Time != nil:
			if lacksVersion && !given.early {
				explainVersion(&receipt.Result)
			}
			return receipt, err
		case tries == maxTimings:
			why := fmt.Errorf("%s tried %d timestamps for the move, and none was accepted. "+
				"Check the nodes for clock skew, which the cluster's status shows", s.capital.ID(), tries)
			if !receipt.MayBeRecorded && !s.lacksProof(&receipt, asked) {
				return notSent(0, false, why, nil)
			}
			return notSent(receipt.Number, inDoubt, why, nil)
		case inDoubt: // an earlier copy had no answer: with the same number, only one is recorded
			move.Number = receipt.Number
		}
		s.refresh(ctx)
	}
}

// setTime gives a move the time that its client has asked for, or else the present one.
func (s *server) setTime(ctx context.Context, m *terms.Move, asked *terms.Instant, isFirstTry bool) error {
	if asked != nil {
		m.Time = *asked
		return nil
	}
	opensWindow := m.Verb == terms.VerbPropose || m.Verb == terms.VerbAmend
	if isFirstTry && opensWindow { // the answer has the leader's time
		s.refresh(ctx)
	}
	_, err := s.capital.Read(ctx, node.Local, func(state *terms.State) { m.Time = max(s.opt.Clock(), state.Now()) })
	return err
}

// notSent returns the result for a move that submitWithTime gives up. If the move has a number, an
// earlier copy may be recorded.
func notSent(number uint64, inDoubt bool, why, cause error) (node.Receipt, error) {
	if cause != nil {
		why = fault.Of(why, cause)
	}
	return node.Receipt{Outcome: node.Unknown, MayBeRecorded: number != 0, InDoubt: inDoubt, Number: number}, fault.Of(node.ErrNotRecorded, why)
}

// refresh gives the capital a moment to get the newest moves and the leader's time. A move can do
// without them, so it does not matter if that fails.
func (s *server) refresh(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, catchUpTime)
	defer cancel()
	_, _ = s.capital.Read(ctx, node.Linearizable, func(*terms.State) {})
}

// addVersion writes into the answer which version of a text a recorded move has answered. A
// follower learns a moment after the leader that a move is committed.
func (s *server) addVersion(ctx context.Context, m *terms.Move, a *MoveAnswer) {
	if a.Outcome != node.Recorded || !answersText(m) {
		return
	}
	a.Version = m.Version
	before := max(a.Sequence, 1) - 1
	if uint64(s.capital.Moves().Len()) < before {
		s.refresh(ctx)
	}
	if moves := s.capital.Moves(); uint64(moves.Len()) >= before {
		text := moves.First(int(before)).TextOf(m.Plan)
		a.Version = text.Version
		if text.Made != nil && text.Made.Move.Verb == terms.VerbAmend {
			a.AmendedBy = text.Made.Move.Capital
		}
	}
}
