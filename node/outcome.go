package node

import (
	"errors"
	"fmt"
	"slices"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/terms"
)

// Outcome is what happened to a move.
type Outcome string

// The possible outcomes of a move.
const (
	Recorded Outcome = "recorded" // the move is in the record and was carried out
	Refused  Outcome = "refused"  // the rules refuse the move; Receipt.Result says why
	Unknown  Outcome = "unknown"  // a technical failure; Receipt.MayBeRecorded says more
)

// outcomeOf returns the outcome for a result. The method conclude can change Refused to Unknown.
func outcomeOf(r *terms.Result) Outcome {
	if r.Refused {
		return Refused
	}
	return Recorded
}

// Receipt says what Submit knows about a move.
type Receipt struct {
	Outcome Outcome `json:"outcome"` // what happened to the move

	// MayBeRecorded is true if the Outcome is Unknown, and the move may be in the record or get
	// there later. If the Outcome is Unknown and MayBeRecorded is false, the move is certainly not
	// recorded.
	MayBeRecorded bool `json:"may_be_recorded,omitempty"`

	// InDoubt is valid only if MayBeRecorded is true and the Result has a Code. It is true if this
	// call of Submit may have recorded the move, and false if only an earlier call may have.
	InDoubt bool `json:"-"`

	// NumberSpent is true if the move is refused outside the record, and a stand-in there has its Number.
	// Only package api sets it.
	NumberSpent bool `json:"-"`

	Number   uint64       `json:"number"`          // the capital's own number for the move; 0 if the move has none
	Index    uint64       `json:"index,omitempty"` // index of the move's entry in Raft's log; 0 if it is not known
	Result   terms.Result `json:"result,omitzero"` // the result of the move; if the Outcome is Unknown, it has at most a Code and a Reason
	Via      []string     `json:"via,omitempty"`   // ids of the capitals that passed the move on, and then of the leader
	Attempts int          `json:"attempts"`        // how often this capital has tried to record the move with this Number
}

// The most important errors of this package. They can be wrapped, so look for them with errors.Is.
var (
	// ErrNotRecorded: the move is not in the record. It will not get there unless it is submitted
	// again.
	ErrNotRecorded = errors.New("not recorded")

	// ErrUnknown: the move may be in the record, or get there later.
	ErrUnknown = errors.New("it is unknown whether the move is recorded")

	// ErrWrongNumber: another move already has the number, or an earlier number has no move yet.
	// The error also wraps ErrNotRecorded or ErrUnknown.
	ErrWrongNumber = errors.New("invalid move number")

	// ErrUnavailable: the request did not succeed in time, usually because no leader answered.
	ErrUnavailable = errors.New("no leader with a quorum could be reached")

	// ErrNotLeader: only the leader can do this, and this capital does not lead.
	ErrNotLeader = errors.New("only the leader can do this")

	// ErrClosed: the node was closed, has crashed, or could not restart Raft.
	ErrClosed = errors.New("the node is shutting down or has stopped")

	// ErrNotDelivered: the other capital has certainly not received the request. If an error of
	// Links.Call does not wrap ErrNotDelivered, the capital may have received the request.
	ErrNotDelivered = errors.New("the request was not delivered")
)

// conclude turns the answer to a move into the result of Submit. A refusal by the rules is an
// outcome. A refusal for a technical reason is an error, which says whether an earlier copy of the
// move may be recorded.
func (r Receipt) conclude() (Receipt, error) {
	if r.Outcome != Refused || r.Result.Sequence > 0 {
		return r, nil
	}
	why := errors.New(r.Result.Reason)
	switch r.Result.Code {
	case terms.RefusedTime:
		// If Index is set, every copy of the move is refused: by the state machine, or by a leader
		// that has applied all copies in its log. Otherwise an earlier copy may be recorded.
		if r.Index > 0 || !r.MayBeRecorded {
			r.MayBeRecorded = false
			return r, nil
		}
	case terms.RefusedNumber:
		why = fmt.Errorf("%w: %w", ErrWrongNumber, why)
	case refusedFormat:
		why = fault.Of(ErrMustUpgrade, why)
	case terms.RefusedNotFounded, terms.RefusedConference, terms.RefusedHistory, terms.RefusedSignature, terms.RefusedVouch:
		// These reasons are technical, so the error is returned below.
	default:
		r.MayBeRecorded = false // an earlier copy is refused as well
		return r, nil
	}
	r.Outcome, r.Result = Unknown, terms.Result{Code: r.Result.Code, Reason: r.Result.Reason}
	if r.MayBeRecorded {
		return r, fault.Of(ErrUnknown, why)
	}
	return r, fault.Of(ErrNotRecorded, why)
}

// fate says what is known about a move after one attempt to record it.
type fate uint8

const (
	inDoubt   fate = iota // the move may be stored
	notStored             // the move is certainly not stored
	answered              // there is an answer; if the request has a move, the answer has the result of the move
)

// fateNames has the word for each fate in a reply to another capital.
var fateNames = []string{inDoubt: "in-doubt", notStored: "not-stored", answered: "answered"}

// field writes the fate into a reply, or reads it from one: see terms.Codec.
func (f *fate) field(c *terms.Codec) {
	name := fateNames[*f]
	c.Text(&name)
	at := slices.Index(fateNames, name)
	if at < 0 {
		c.Refuse(fmt.Errorf("unknown outcome %.32q in the reply; run the same version of Parley on every node", name))
		at = int(inDoubt)
	}
	*f = fate(at)
}

// fateOf says what an error of Node.apply means for the move.
func fateOf(err error) fate {
	switch {
	case err == nil:
		return answered
	case errors.Is(err, errEarly):
		return notStored // Raft did not receive the move
	case errors.Is(err, raft.ErrNotLeader):
		return notStored // refused before it was logged
	case errors.Is(err, raft.ErrLeadershipTransferInProgress):
		return notStored // refused before it was logged
	case errors.Is(err, raft.ErrEnqueueTimeout):
		return notStored // it did not enter the leader's queue
	}
	// After any other error, the move may be in a log. For example, the leader lost its leadership
	// (hashicorp/raft#561), Raft stopped, a write failed, or the caller stopped waiting.
	return inDoubt
}
