package api

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"strconv"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/fault"
)

// Problem is an error that a capital sends to a client, in the format of RFC 9457. If a method of
// [Client] fails because of a Problem, the returned error wraps the Problem.
type Problem struct {
	Type   string `json:"type"`   // "urn:parley:problem:", followed by the code
	Title  string `json:"title"`  // the words of the HTTP status, such as "Not Found"
	Status int    `json:"status"` // the HTTP status, such as 404
	Detail string `json:"detail"` // what is wrong and what to do
	Code   string `json:"code"`   // for programs: one of the Code constants

	Leader string `json:"leader,omitempty"` // only with CodeNotLeader: id of the leader
	API    string `json:"api,omitempty"`    // only with CodeNotLeader: base URL of the leader's interface; "" if it is not known

	Cause string `json:"cause,omitempty"` // only with CodeExpelled: Detail without the advice, for clients that give their own

	retry time.Duration // how long the client should wait before it tries again; sent in the header Retry-After, unless it is 0
}

// The values of Problem.Code, with the status of the answer.
const (
	CodeMalformed      = "malformed"              // 400: the request cannot be read, or has a wrong parameter or field
	CodeUnknownClient  = "unknown-client"         // 403: the client has no valid certificate of a capital of this conference
	CodeClientExpelled = "client-expelled"        // 403: the client has the certificate of an expelled capital
	CodeNotYours       = "not-yours"              // 403: this path is only for clients with the certificate of the capital that answers
	CodeNotFound       = "not-found"              // 404: there is no such path or plan
	CodeMethod         = "method-not-allowed"     // 405: the path exists, but not with this method
	CodeNotLeader      = "not-leader"             // 409: only the leader can do this
	CodeAhead          = "ahead"                  // 409: the stream cannot continue after the given move, because the record ends earlier
	CodeExpelled       = "expelled"               // 409: the capital is expelled and receives no new moves; ask another one
	CodeWrongNumber    = "wrong-number"           // 409: the record does not have the move under its number: another move has the number, or an earlier number is not used yet
	CodeWrongKey       = "wrong-key"              // 409: the capital lacks the signing key that belongs to the record, so this request has not recorded the move
	CodeMustUpgrade    = "must-upgrade"           // 409: the program of a member could not read the move, so this request has not recorded it
	CodeNotFounded     = "not-founded"            // 409: the conference has no charter yet
	CodeTooLarge       = "too-large"              // 413: the body is too large
	CodeMediaType      = "unsupported-media-type" // 415: the body is not declared as JSON
	CodeInvalid        = "invalid"                // 422: the request is readable, but cannot be carried out
	CodeTooMany        = "too-many"               // 429: this client has too many requests that have not ended
	CodeInternal       = "internal"               // 500: an unexpected error; if the request was a move, the move may be recorded
	CodeUnavailable    = "unavailable"            // 503: the request did not succeed in time, usually because no leader with a majority could be reached
	CodeNotRecorded    = "not-recorded"           // 503: the move is certainly not in the record, usually because no leader with a majority could be reached
	CodeBusy           = "busy"                   // 503: the capital is closing, or its Raft could not be restarted
	CodeForked         = "forked"                 // 503: this capital's record differs from the others'; ask another one
	CodeOutdated       = "outdated"               // 503: this capital cannot read the latest entries, and must be upgraded; ask another one
)

// problem returns a Problem. format and args are the text of its Detail.
func problem(status int, code, format string, args ...any) *Problem {
	return &Problem{Type: "urn:parley:problem:" + code, Title: http.StatusText(status), Status: status, Code: code,
		Detail: fmt.Sprintf(format, args...)}
}

// retryIn sets how long the client should wait before it tries again.
func (p *Problem) retryIn(d time.Duration) *Problem {
	p.retry = d
	return p
}

// Error implements error.
func (p *Problem) Error() string { return fmt.Sprintf("%s (%d %s)", p.Detail, p.Status, p.Code) }

// Is reports whether the problem's code implies target, an error of package node. For example,
// CodeExpelled implies node.ErrExpelled. The function errors.Is calls this method.
func (p *Problem) Is(target error) bool {
	return slices.Contains(map[string][]error{
		CodeUnavailable:    {node.ErrUnavailable},
		CodeNotRecorded:    {node.ErrNotRecorded},
		CodeWrongNumber:    {node.ErrNotRecorded, node.ErrWrongNumber},
		CodeMustUpgrade:    {node.ErrMustUpgrade},
		CodeOutdated:       {node.ErrOutdated},
		CodeExpelled:       {node.ErrExpelled},
		CodeClientExpelled: {node.ErrExpelled},
		CodeNotLeader:      {node.ErrNotLeader},
		CodeForked:         {node.ErrForked},
	}[p.Code], target)
}

// problemOf returns the [Problem] that the client gets for an error.
func (s *server) problemOf(err error) *Problem {
	var p *Problem
	me, why := s.capital.ID(), fault.Why(err)
	switch {
	case errors.As(err, &p):
		return p
	case errors.Is(err, node.ErrExpelled):
		p = problem(http.StatusConflict, CodeExpelled,
			"%s. Try another node with a member's certificate, or read %s's local copy (?consistency=local)", why, me)
		p.Cause = why
		return p
	case errors.Is(err, node.ErrForked):
		return problem(http.StatusServiceUnavailable, CodeForked, "%s cannot handle the request: %s. Try another node", me, why)
	case errors.Is(err, node.ErrOutdated):
		return problem(http.StatusServiceUnavailable, CodeOutdated, "%s. To read, try another node", why)
	case errors.Is(err, node.ErrClosed):
		return problem(http.StatusServiceUnavailable, CodeBusy,
			"%s cannot handle the request: %s. Start %s again. To read, you can also try another node", me, why, me)
	case errors.Is(err, node.ErrUnavailable):
		return problem(http.StatusServiceUnavailable, CodeUnavailable, "%s could not get the latest moves from a leader: %s. "+
			"Try again, wait longer (?wait=30s), or read %s's local copy (?consistency=local)",
			me, why+s.storageNote(), me).retryIn(time.Second)
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, context.Canceled):
		return problem(http.StatusServiceUnavailable, CodeUnavailable, "%s. Try again, or wait longer (?wait=30s)", why).retryIn(time.Second)
	}
	return problem(http.StatusInternalServerError, CodeInternal, "%s", why)
}

// write sends the problem.
func (p *Problem) write(w http.ResponseWriter) {
	b, _ := json.Marshal(p) // every field of a problem can be encoded
	if p.retry > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(int(math.Ceil(p.retry.Seconds()))))
	}
	send(w, p.Status, "application/problem+json", b)
}
