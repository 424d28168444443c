package sim

import (
	"bytes"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"strings"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
)

// This file reads the lines that a program sends.

// programReply is a program's answer to a line with "type": "view".
type programReply struct {
	moves []programMove
	wake  terms.Duration // time until the program is asked again, even if nothing happens; 0: not set
}

// programMove is one move of an answer.
type programMove struct {
	move    terms.Move
	written string // as the program wrote it
	wrong   string // which value its term cannot have; "" if the move can be sent
}

// readHello returns the version of the protocol with which a program greets.
func readHello(line []byte) (int, error) {
	var h struct {
		Type     string `json:"type"`
		Protocol int    `json:"protocol"`
	}
	err := textfile.Unmarshal(line, &h)
	if err != nil || h.Type != "hello" || h.Protocol != protocol1 && h.Protocol != protocol2 {
		return 0, fmt.Errorf(`the program's first line must be {"type": "hello", "protocol": 2}, or the same with 1, but it is %#q%s`,
			clipped(string(line), quotedLength), whyUnread(line, err))
	}
	return h.Protocol, nil
}

// whyUnread returns the mistake in a JSON object, whose place the quoted start of the line may not show. For any other
// line, it returns "".
func whyUnread(line []byte, err error) string {
	mistake, ok := errors.AsType[*textfile.Error](err)
	if !ok || !bytes.HasPrefix(line, []byte("{")) {
		return ""
	}
	return " (" + clipped(mistake.Text, messageLength) + ")"
}

// How many characters of a program's text, and of a message that quotes it, go into a report.
const (
	quotedLength  = 80
	messageLength = 400
)

// clipped returns valid UTF-8 of at most the given number of characters, and "…" if s has more.
func clipped(s string, most int) string {
	s = strings.ToValidUTF8(s, "?")
	if r := []rune(s); len(r) > most {
		return string(r[:most]) + "…"
	}
	return s
}

// read parses a program's answer to a view, such as {"moves": [], "wake": "6h"}.
func (p *program) read(line []byte) (*programReply, error) {
	var a struct {
		Moves []jsontext.Value `json:"moves"`
		Wake  string           `json:"wake"`
	}
	err := textfile.Unmarshal(line, &a)
	// Other keys are ignored only beside "moves": {"error": "rate limit"} must not count as silence.
	if err == nil && (p.protocol == protocol1 || a.Moves == nil) {
		err = textfile.Unmarshal(line, &a, json.RejectUnknownMembers(true))
	}
	if err != nil {
		return nil, fmt.Errorf(`expected {"moves": [...]} or {"moves": [...], "wake": "6h"}, got %#q%s`,
			clipped(string(line), quotedLength), whyUnread(line, err))
	}
	if len(a.Moves) > maxProgramMoves {
		return nil, fmt.Errorf("it has %d moves, but at most %d are allowed", len(a.Moves), maxProgramMoves)
	}
	reply := &programReply{}
	for i, raw := range a.Moves {
		m, err := p.readMove(string(raw))
		if err != nil {
			return nil, fmt.Errorf("move %d: %s", i+1, clipped(err.Error(), messageLength))
		}
		reply.moves = append(reply.moves, m)
	}
	if a.Wake != "" {
		wake, err := scenarios.ReadDuration(a.Wake)
		if err != nil || wake < minProgramWake {
			return nil, fmt.Errorf("\"wake\" must be a duration of a minute or more, such as 6h, not %q", clipped(a.Wake, quotedLength))
		}
		reply.wake = wake
	}
	return reply, nil
}

// readMove parses one move of an answer.
func (p *program) readMove(written string) (programMove, error) {
	m, err := p.words.Move("", p.party.Capital, written)
	if err == nil || p.protocol == protocol1 {
		return programMove{move: m, written: written}, err
	}
	if m, ok := p.words.WrongValue(p.party.Capital, written); ok {
		return programMove{move: m, written: written, wrong: "invalid value for the term: " + clipped(err.Error(), messageLength)}, nil
	}
	return programMove{}, err
}
