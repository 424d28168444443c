package connect

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"regexp"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/sim"
)

// UserError returns an error of a capital's interface in plain words.
func (s *Session) UserError(err error) error {
	if tooOld := OldNodeError("the node", err); tooOld != nil {
		return tooOld
	}
	p := &api.Problem{}
	errors.As(err, &p)
	switch p.Code {
	case api.CodeNotFound:
		return &console.Failure{Status: sim.StatusFailed, Text: p.Detail}
	case api.CodeUnknownClient, api.CodeClientExpelled, api.CodeNotYours, api.CodeMalformed, api.CodeInvalid, api.CodeTooLarge:
		return console.Usagef("%s", p.Detail)
	}
	switch {
	case errors.Is(err, node.ErrUnavailable), p.Code == api.CodeNotRecorded:
		return fmt.Errorf("timed out waiting for a leader. Run %s to check for a quorum; "+
			"if there is one, allow more time with --wait", s.Command("status"))
	case errors.Is(err, context.DeadlineExceeded):
		return fmt.Errorf("timed out waiting for a response. Check %s and try again, or allow more time with --wait", s.Command("status"))
	case p.Code == api.CodeExpelled && p.Cause != "":
		return errors.New(p.Cause + ". Use a current member's directory, or read this node's own copy with --local")
	case p.Detail != "":
		return errors.New(p.Detail)
	case IsUnreachable(err):
		return fmt.Errorf("cannot reach any of the queried nodes. Run %s for details, or start them with %s",
			s.Command("status", "--json"), s.startCommand("up"))
	case IsUnanswered(err):
		return fmt.Errorf("the node closed the connection before it responded. Check %s, and try again", s.Command("status"))
	}
	return err
}

// unknownField matches the error of encoding/json that a node passes on. Released nodes have no code for it.
var unknownField = regexp.MustCompile(`: unknown field ("[^"]+")$`)

// OldNodeError advises an upgrade if a node has refused a field that this program sent. Otherwise it returns nil.
func OldNodeError(which string, err error) error {
	p, isProblem := errors.AsType[*api.Problem](err)
	if !isProblem || p.Code != api.CodeMalformed {
		return nil
	}
	field := unknownField.FindStringSubmatch(p.Detail)
	if field == nil {
		return nil
	}
	return console.Usagef("%s refused the request, because it runs an older version of Parley that does not support %s.\n"+
		"Upgrade all nodes, and try again", which, field[1])
}

// IsUnanswered reports whether an error means that the time ran out, or that a connection broke before the response.
func IsUnanswered(err error) bool {
	if op, is := errors.AsType[*net.OpError](err); is && (op.Op == "read" || op.Op == "write") {
		return true
	}
	_, isOfRequest := errors.AsType[*url.Error](err)
	isCutShort := errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
	return isOfRequest && isCutShort || errors.Is(err, context.DeadlineExceeded)
}

// IsUnreachable reports whether an error means that no connection could be made.
func IsUnreachable(err error) bool {
	var op *net.OpError
	return errors.As(err, &op) && op.Op == "dial"
}
