package node

import (
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/internal/format"
	"github.com/parley-sim/parley/node/terms"
)

// outbox has the moves of all pending calls of Submit. Node.sendQueued puts queued moves into a
// submission and sends it until there is an answer. Then it continues with the next moves. A call
// "has left" if it no longer waits for its outcome.
//
// Each attempt sends a copy of the move, with the same number. A move gets another number only when
// no copy of it can be recorded any more. A move is sent only while a call waits for it.
type outbox struct {
	mu      sync.Mutex    // protects the fields from queue to cancel, and what they contain
	queue   []*submitCall // the calls whose moves are in no submission yet
	open    *submission   // the submission that has no answer yet; nil if there is none
	waiting int           // number of calls that still wait for their outcome
	reason  string        // why the last attempt had no answer; "" if it had one

	attemptCtx context.Context    // the context of all attempts; ends when no call waits, or a call of the open submission leaves; nil if sendQueued does not run
	cancel     context.CancelFunc // ends attemptCtx

	// Used only on the goroutine of sendQueued, or under mu while that does not run:
	numberKnown bool               // whether lastNumber is valid; false when the capital starts
	lastNumber  uint64             // number of the capital's last recorded move
	earlyCopy   uint64             // highest number of a move that was dropped, or refused as early, while a copy had no answer
	sharedCopy  uint64             // highest number of a dropped move that may still be recorded together with earlier ones
	conference  string             // name of the conference; "" if it is not known
	key         ed25519.PrivateKey // replaces Config.Key; nil while Config.Key is still used
}

// submitCall is one call of Submit.
type submitCall struct {
	move       terms.Move // if the move has no number, the method gather gives it a number
	size       int        // size of the encoded move in bytes
	format     int        // the format that the move needs; a move that must wait for an upgrade must not hold up others
	numbered   bool       // the caller gave the number, so an earlier call may have submitted the move
	left       bool       // the call no longer waits for the outcome
	isFiller   bool       // there is no caller: see filler
	why        error      // why the call no longer waits; nil while it waits
	renumbered int        // how often the move got another number

	done    chan struct{} // closed when receipt and err are set
	receipt Receipt       // Submit makes its results from receipt and err
	err     error         // why there is no answer; nil if the receipt has an answer
}

// submission is a list of moves that are signed, sent and recorded as a whole.
type submission struct {
	calls    []*submitCall // one call for each move; some calls may no longer wait for the outcome
	time     terms.Instant // the scenario time of all moves
	doubt    bool          // an attempt had no answer, so the submission may be recorded
	attempts int           // how often the submission was sent
}

// maxRenumber limits how often a move gets another number after its number was refused.
const maxRenumber = 3

// end sets the outcome of a call, unless it already has one.
func (c *submitCall) end(receipt Receipt, err error) {
	select {
	case <-c.done:
	default:
		c.receipt, c.err = receipt, err
		close(c.done)
	}
}

// filler returns a clock move that uses up a number, so that the later moves of c's submission can keep theirs.
// With other numbers, they could be recorded twice.
func (c *submitCall) filler(number uint64) *submitCall {
	move := terms.Move{Conference: c.move.Conference, Capital: c.move.Capital, Number: number, Verb: terms.VerbClock}
	return &submitCall{move: move, left: true, isFiller: true, why: context.Canceled, done: make(chan struct{})}
}

// isGivenUp reports whether c has the move of a caller who no longer waits.
func (c *submitCall) isGivenUp() bool { return c.left && !c.isFiller }

// isRepeat reports whether a new call of Submit repeats this one: this call no longer waits for its
// outcome, and the new call has the same move. The new move can lack its number and its conference.
func (c *submitCall) isRepeat(move terms.Move) bool {
	if !c.left || c.isFiller || move.Number != 0 && move.Number != c.move.Number {
		return false
	}
	if move.Number = c.move.Number; move.Conference == "" {
		move.Conference = c.move.Conference
	}
	return move.Digest() == c.move.Digest()
}

// add queues a move. The second result is true if the caller must start sendQueued. If no call waits
// and s.open has the same move, the move is not queued again: the new call gets the outcome of that move.
func (s *outbox) add(move terms.Move, encoded []byte) (c *submitCall, start bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c = &submitCall{move: move, size: len(encoded), format: format.Of(encoded), numbered: move.Number != 0, done: make(chan struct{})}
	at := -1
	if s.open != nil && s.waiting == 0 { // otherwise the move would overtake those that wait
		at = slices.IndexFunc(s.open.calls, func(c *submitCall) bool { return c.isRepeat(move) })
	}
	if at >= 0 {
		before := s.open.calls[at] // this earlier call may not have its receipt yet: see giveUp
		before.end(unknown(before.move.Number, true, s.open.attempts, before.why))
		c.move, c.numbered = before.move, c.numbered || before.numbered
		s.open.calls[at], s.open.time = c, max(s.open.time, move.Time)
	} else {
		s.queue = append(s.queue, c)
	}
	s.waiting++
	if start = s.attemptCtx == nil; start {
		s.attemptCtx, s.cancel = context.WithCancel(context.Background())
	}
	return c, start
}

// giveUp is called when a call stops waiting. If its move is only queued and other calls still wait,
// the call gets its receipt now. Otherwise the attempts end, and then attemptContext gives the call its receipt.
func (s *outbox) giveUp(c *submitCall, why error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	select {
	case <-c.done: // the outcome arrived at the same moment
		return
	default:
	}
	c.left, c.why = true, why
	s.waiting--
	if at := slices.Index(s.queue, c); at >= 0 && s.waiting > 0 {
		s.queue = slices.Delete(s.queue, at, at+1)
		c.end(unknown(c.move.Number, c.numbered, 0, fmt.Errorf("this request ended before the move was sent to the leader: %w", why)))
	} else {
		s.cancel()
	}
}

// attemptContext returns the context for the next attempts to send moves. If no call waits, it
// returns nil, and sendQueued ends. If the previous context has ended, the calls that no longer
// wait get their receipts. Their moves are dropped. But while no call waits, a submission that may
// already be recorded stays open, so that add can recognise a retry. If resends is true,
// it stays open in any case: see Config.ResendUntilAbandoned.
func (s *outbox) attemptContext(resends bool) context.Context {
	s.mu.Lock()
	defer s.mu.Unlock()
	mustDrop := !resends && s.open != nil && slices.ContainsFunc(s.open.calls, (*submitCall).isGivenUp)
	if s.waiting > 0 && s.attemptCtx.Err() == nil && !mustDrop {
		return s.attemptCtx
	}
	end := func(c *submitCall, mayBeRecorded bool, attempts int) {
		why := c.why
		if s.reason != "" {
			why = fault.Of(why, errors.New(s.reason))
		}
		c.end(unknown(c.move.Number, mayBeRecorded, attempts, why))
	}
	if o := s.open; o != nil {
		for _, c := range o.calls {
			if c.left {
				end(c, o.doubt || c.numbered, o.attempts)
			}
		}
		if !o.doubt {
			s.open = nil
			s.requeue(o.calls)
		} else if s.waiting > 0 && mustDrop {
			s.dropGivenUp(o)
		}
	}
	s.queue = slices.DeleteFunc(s.queue, func(c *submitCall) bool {
		if c.left {
			end(c, c.numbered, 0)
		}
		return c.left
	})
	s.cancel()
	s.attemptCtx, s.reason = nil, ""
	if s.waiting > 0 {
		s.attemptCtx, s.cancel = context.WithCancel(context.Background())
	}
	return s.attemptCtx
}

// dropGivenUp takes the moves for which nobody waits out of the open submission, of which a copy may still be
// recorded. Fillers or later moves compete with that copy for its numbers. The caller holds s.mu.
func (s *outbox) dropGivenUp(o *submission) {
	for i, c := range o.calls {
		if !c.isGivenUp() {
			continue
		}
		s.numberKnown = false // only the leader knows whether the number is taken
		s.earlyCopy = max(s.earlyCopy, c.move.Number)
		if i > 0 {
			s.sharedCopy = max(s.sharedCopy, c.move.Number)
		}
		o.calls[i] = c.filler(c.move.Number)
	}
	for len(o.calls) > 0 && o.calls[len(o.calls)-1].isFiller {
		o.calls = o.calls[:len(o.calls)-1]
	}
	if len(o.calls) == 0 {
		s.open = nil
	}
}

// abandon drops the open submission: see [Node.Abandon].
func (s *outbox) abandon(number uint64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.attemptCtx != nil || s.open == nil {
		return
	}
	if calls := s.open.calls; len(calls) == 1 && calls[0].move.Number == number {
		s.open, s.numberKnown = nil, false // only the leader knows whether the number is taken
	}
}

// requeue puts moves back at the beginning of the queue. Call it only if no copy of these moves can
// be recorded any more. The caller holds s.mu.
func (s *outbox) requeue(calls []*submitCall) {
	s.queue = append(slices.Clone(calls), s.queue...)
}

// gather returns the open submission: the one that has no answer yet. If there is none, gather puts
// the first queued move into a new submission, with the following moves that can join it. It
// returns nil if no move is queued, or if learnNumber must run first.
func (s *outbox) gather() *submission {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.open != nil || len(s.queue) == 0 {
		return s.open
	}
	first, n, size := s.queue[0], 1, s.queue[0].size
	if first.move.Verb != terms.VerbCharter && !s.numberKnown { // learnNumber ran before the move was queued, and must run again
		return nil
	}
	for ; n < min(len(s.queue), terms.MaxMoves) && first.canJoin(s.queue[n]); n++ {
		if size += s.queue[n].size; size > maxSubmissionBytes {
			break
		}
	}
	s.open = &submission{calls: slices.Clone(s.queue[:n]), time: first.move.Time}
	s.queue = slices.Delete(s.queue, 0, n)
	for i, c := range s.open.calls {
		if c.move.Verb == terms.VerbCharter {
			continue
		}
		if !c.numbered {
			c.move.Number = s.lastNumber + 1 + uint64(i)
		}
		if c.move.Conference == "" {
			c.move.Conference = s.conference
		}
	}
	if first.numbered && first.move.Number <= s.sharedCopy {
		// Sent alone, the retry would be refused for a gap before its number, which the earlier copy can still close.
		for number := first.move.Number - 1; number > s.lastNumber; number-- {
			s.open.calls, s.open.doubt = slices.Insert(s.open.calls, 0, first.filler(number)), true
		}
	}
	return s.open
}

// maxSubmissionBytes limits the total size of several moves in one submission. A larger move is
// sent alone.
const maxSubmissionBytes = terms.MaxMoveBytes / 2

// canJoin reports whether the moves of two calls can be in one submission.
func (c *submitCall) canJoin(other *submitCall) bool {
	for _, x := range []*submitCall{c, other} {
		if x.numbered || x.move.Verb == terms.VerbCharter || x.move.Verb == terms.VerbRekey {
			return false
		}
	}
	return c.move.Time == other.move.Time && c.move.Conference == other.move.Conference && c.format == other.format
}

// finish gives a receipt to each call of Submit whose move is in the submission o. But a move that
// gets another number goes back into the queue, and its call keeps waiting.
func (s *outbox) finish(o *submission, a *reply) {
	s.mu.Lock()
	defer s.mu.Unlock()
	isTaken := a.Results[0].Code == terms.RefusedNumber && o.calls[0].move.Number <= a.Number
	if isTaken && o.calls[0].isFiller { // an earlier copy may have come first, with the other moves: ask for their results
		o.calls = o.calls[1:]
		return
	}
	s.open = nil
	// final is true if no copy of the submission can be recorded later. Either it is known what
	// became of every attempt, or the record already has a move with the number of the first move.
	// Then the other moves cannot be recorded either: a submission is recorded as a whole.
	final := !o.doubt || a.Results[0].Sequence > 0 || o.calls[0].move.Number <= a.Number
	var again []*submitCall
	for i, c := range o.calls {
		result := a.Results[min(i, len(a.Results)-1)] // a single refusal applies to all moves
		receipt := Receipt{Outcome: outcomeOf(&result), Number: c.move.Number, Index: a.Index, Result: result,
			MayBeRecorded: o.doubt || c.numbered, InDoubt: o.doubt, Via: a.Via, Attempts: o.attempts}
		switch {
		case result.Sequence > 0: // every other copy gets the same result
			receipt.MayBeRecorded = false
			s.lastNumber = max(s.lastNumber, c.move.Number)
			if !result.Repeat { // the first number of every earlier submission is taken now
				s.sharedCopy = 0
			}
		case result.Code == terms.RefusedNumber:
			s.numberKnown = false
			receipt.MayBeRecorded = !final
			if final && !c.numbered && !c.left && c.renumbered < maxRenumber {
				c.renumbered++
				again = append(again, c)
				continue
			}
		case result.Code == terms.RefusedTime && a.Clock != 0 && o.time.Time().After(time.Unix(0, int64(a.Clock))):
			if o.doubt { // the move is early, and a delayed copy can arrive when its time has come
				s.earlyCopy = max(s.earlyCopy, c.move.Number)
				s.numberKnown = false
			}
			receipt.MayBeRecorded = a.Index == 0 && (o.doubt || c.numbered && c.move.Number <= s.earlyCopy)
		case o.doubt || c.numbered:
			s.numberKnown = false // an earlier copy may be recorded
		}
		if !c.left {
			s.waiting--
		}
		c.end(receipt, nil)
	}
	s.requeue(again)
}
