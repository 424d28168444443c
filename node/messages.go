package node

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/parley-sim/parley/node/internal/fault"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
)

// Links carries all messages between capitals except Raft's own.
type Links interface {
	// Call sends a request to a capital and returns the answer. If the error wraps ErrNotDelivered,
	// the capital has certainly not received the request. In simulations, a call that fails must
	// take some time: if callers retried at once, virtual time would not advance.
	Call(ctx context.Context, to string, body []byte) ([]byte, error)

	// Handle sets the function that answers the requests of other capitals. The ctx that
	// handler gets needs no deadline, because each request says how long the sender waits.
	Handle(handler func(ctx context.Context, from string, body []byte) []byte)

	// Peers lists the other capitals, always in the same order. If a capital cannot reach the
	// leader, it asks them in this order to pass its request on, those that answer first.
	Peers() []string
}

// The kinds of request.
const (
	kindSubmit = "submit" // record a submission: one or more moves that a capital sends together
	kindRead   = "read"   // return the log index that a linearizable read must wait for
	kindNumber = "number" // return the number of a capital's last move, the conference's name, and the id of the record's history

	kindStanding = "standing" // say whether the sender is expelled
	kindCompare  = "compare"  // return a hash of the first entries of the record, and the time of day

	// With these requests, a capital joins the conference for the first time or again: see join.go.
	kindRecall = "recall" // say which log entry the sender is known to have reached, and whether the conference has begun; also sent to see whether a capital runs
	kindFound  = "found"  // begin a new or restored conference: the request has the id of the new history
	kindLost   = "lost"   // the sender's record is not complete: take its vote in Raft away, and send it the record
	kindVote   = "vote"   // the sender has the record now: let it vote in Raft
)

// wantsLog asks for the end of the log even if the receiver has not checked its own data yet. Releases up to 0.20.0
// ignore it, and report their log after that check.
const wantsLog = 1

// kinds lists all kinds of request.
var kinds = []string{kindSubmit, kindRead, kindNumber, kindStanding, kindCompare, kindRecall, kindFound, kindLost, kindVote}

const (
	protocolVersion = 1   // version of requests and replies; package wire has its own version
	maxIDBytes      = 256 // greatest length of a capital's id
	maxVia          = 8   // greatest number of capitals that a message can have passed through
	maxHops         = 2   // greatest value of request.Hops: one hop to another capital, and one from there to the leader
	// maxRequestBytes has room for a submission and the other fields of a request, which are short.
	maxRequestBytes = terms.MaxMoveBytes + (8 << 10)
	maxReplyBytes   = 8 << 20   // more than maxRequestBytes, because the results of a move can be larger than the move
	maxWait         = time.Hour // greatest value of request.Wait
)

// request is a message from one capital to another that needs a reply. If a field is for one kind
// of request only, its comment begins with that kind.
type request struct {
	Kind    string        // one of the constants kindSubmit to kindVote
	Hops    int           // how often the request may still be passed on
	Wait    time.Duration // how long the sender waits for the answer
	Via     []string      // ids of the capital that asks, and then of those that have passed the request on; none of them gets the request again
	Move    []byte        // submit: the submission, encoded as in the log
	Capital string        // number: id of the capital whose last move is asked for
	Entries uint64        // compare: how many entries of the record to hash; recall: wantsLog or 0
	History string        // found: the id of the new history (see history.go)
}

// reply is the answer to a request. If a field is for some kinds of request only, its comment
// begins with these kinds. In the comments, "this capital" is the one that answers, and "the
// sender" is the one that has sent the request.
type reply struct {
	Fate    fate           // whether there is an answer; if there is none, whether the move may be stored
	Result  terms.Result   // a refusal, if there is one; the answer to submit has Results instead
	Results []terms.Result // submit: one for each move, or one refusal for all

	// submit: the log index of the moves.
	// read, vote: the log index up to which the sender must apply the log before it continues.
	// compare: the log index of the last entry in the record.
	// recall: the log index of the last entry that the sender is known to have stored.
	Index uint64

	// number: the number of the capital's last move.
	// submit: the same, but only if the submitted move has a wrong number.
	// compare: how many entries of the record were hashed.
	Number uint64

	Conference string   // number: the conference's name; "" before it is founded
	Via        []string // ids of the capitals that passed the request on, and then of the one that answered
	Leader     string   // id of the leader that this capital names, for standing or if there is no answer; "" if it names none
	Reason     string   // why there is no answer, for people
	History    string   // number, recall, found, lost, vote: id of the history of this capital's record; "" if it has none
	Begun      bool     // recall: whether the conference has begun, and must not be founded again
	Restored   string   // recall: hash of the state that was restored from a backup; "" if there was no restore

	// compare: the hash of the first entries of the record. The field Number says how many entries.
	// recall: an encoded voterView, if this capital has checked its data and takes part in elections, or after wantsLog.
	Hash []byte
	// In nanoseconds since 1970; 0 if the capital does not know it.
	// compare: the time of day.
	// submit, read, number: the time of the conference when the request reached the leader.
	Clock uint64
	// compare: the Raft term of this capital.
	// recall: the last Raft term in which the sender is known to have taken part.
	RaftTerm uint64
	MoveTerm uint64 // compare: the Raft term of the last entry in the record

	// Not sent:
	sent     time.Time // when the request was sent; zero if this capital has answered it itself
	received time.Time // when the answer arrived
	tooEarly bool      // the leader did not give the move to Raft: see errEarly
	doubt    bool      // an earlier copy of the request may have been carried out as well
}

// failed returns the reply to a request that could not be answered. f says what is known about the
// move in the request.
func failed(f fate, why error) reply {
	return reply{Fate: f, Reason: fault.Why(why)}
}

// decodeRequest reads and validates another capital's request.
func decodeRequest(body []byte) (*request, error) {
	if len(body) > maxRequestBytes {
		return nil, fmt.Errorf("the request has %d bytes; at most %d are allowed", len(body), maxRequestBytes)
	}
	q := &request{}
	if err := terms.Decode(body, q.fields); err != nil {
		return nil, fmt.Errorf("the request cannot be decoded: %w", err)
	}
	switch {
	case q.Hops < 0 || q.Hops > maxHops:
		return nil, fmt.Errorf("invalid hop limit %d in the request; expected 0 to %d", q.Hops, maxHops)
	case q.Wait <= 0 || q.Wait > maxWait:
		return nil, fmt.Errorf("invalid timeout %v in the request; expected a positive duration of at most %v",
			textfile.Duration(q.Wait), textfile.Duration(maxWait))
	case !slices.Contains(kinds, q.Kind):
		return nil, fmt.Errorf("unknown request kind %.32q; run the same version of Parley on every node", q.Kind)
	case q.Kind == kindSubmit && len(q.Move) == 0:
		return nil, errors.New("the request to record a move has no move")
	case q.Kind != kindSubmit && len(q.Move) > 0:
		return nil, fmt.Errorf("the request has a move, but its kind is %s: only a request of the kind \"submit\" can have a move", q.Kind)
	case q.Kind == kindNumber && q.Capital == "":
		return nil, errors.New("the request for a capital's last move number is missing the capital")
	case q.Kind != kindNumber && q.Capital != "":
		return nil, fmt.Errorf("the request names a capital, but its kind is %s: only a request of the kind \"number\" can name a capital", q.Kind)
	}
	if q.Kind == kindFound && !storage.IsHistory(q.History) {
		return nil, fmt.Errorf("the request to create or restore the cluster has an invalid history id: %.32q", q.History)
	}
	if len(q.Capital) > maxIDBytes {
		return nil, fmt.Errorf("the capital in the request has a name of %d bytes; at most %d are allowed", len(q.Capital), maxIDBytes)
	}
	if err := checkVia(q.Via); err != nil {
		return nil, err
	}
	return q, nil
}

// decodeReply reads and validates another capital's reply.
func decodeReply(body []byte) (reply, error) {
	var a reply
	if len(body) > maxReplyBytes {
		return a, fmt.Errorf("the reply has %d bytes; at most %d are allowed", len(body), maxReplyBytes)
	}
	if err := terms.Decode(body, a.fields); err != nil {
		return a, fmt.Errorf("the reply cannot be decoded: %w", err)
	}
	if a.History != "" && !storage.IsHistory(a.History) {
		return a, fmt.Errorf("the reply has an invalid history id: %.32q", a.History)
	}
	if len(a.Leader) > maxIDBytes {
		return a, fmt.Errorf("the leader in the reply has a name of %d bytes; at most %d are allowed", len(a.Leader), maxIDBytes)
	}
	return a, checkVia(a.Via)
}

// checkVia checks the list of the capitals that have passed a message on. It returns an error if
// the list is too long, or if a name in it is not valid.
func checkVia(via []string) error {
	if len(via) > maxVia {
		return fmt.Errorf("the message passed through %d nodes; at most %d are allowed", len(via), maxVia)
	}
	for _, id := range via {
		if id == "" || len(id) > maxIDBytes {
			return errors.New("the message passed through a node without a valid name")
		}
	}
	return nil
}

// Requests and replies use the encoding of package terms, with the fields in the order of the
// functions below. If you change the fields, raise the constant "version" in package wire. Capitals
// with different values of this constant do not connect, so you need not raise protocolVersion.

// version writes the version of the protocol, or reads it and refuses other versions.
func version(c *terms.Codec) {
	v := protocolVersion
	if c.Fields(&v); v != protocolVersion {
		c.Refuse(fmt.Errorf("the message uses protocol version %d, but the node that received it uses version %d; "+
			"run the same version of Parley on every node", v, protocolVersion))
	}
}

func (q *request) encode() []byte { return terms.Encode(q.fields) }

// fields gives all fields of a request to the codec c, which writes or reads them.
func (q *request) fields(c *terms.Codec) {
	wait := uint64(q.Wait)
	version(c)
	c.Fields(&q.Kind, &q.Hops, &wait, &q.Via, &q.Move, &q.Capital, &q.Entries, &q.History)
	q.Wait = time.Duration(wait)
}

func (a *reply) encode() []byte { return terms.Encode(a.fields) }

// fields lets the codec c write or read the fields of a reply, except those under "Not sent".
func (a *reply) fields(c *terms.Codec) {
	version(c)
	a.Fate.field(c)
	c.Result(&a.Result)
	c.Fields(&a.Index, &a.Number, &a.Conference, &a.Via, &a.Leader, &a.Reason)
	terms.List(c, &a.Results, c.Result)
	c.Fields(&a.History, &a.Begun, &a.Restored, &a.Hash, &a.Clock, &a.RaftTerm, &a.MoveTerm)
}
