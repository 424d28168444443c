package connect

import (
	"context"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

// topic is a piece of advice that several parts of one output can lead to.
type topic int

const (
	toHeal topic = iota
	toCheckNetwork
	toStartNodes
	toRestore
	toCheckStatus
)

// advised has the topics on which a command has given advice.
type advised map[topic]bool

type advisedKey struct{}

// ShareAdvice keeps the sessions that a command opens from now on from repeating each other's advice.
// With --json it does nothing, because each result must be complete.
func ShareAdvice(c *cli.Context) {
	if !c.Bool("json") {
		c.Context = context.WithValue(c.Context, advisedKey{}, advised{})
	}
}

// once returns a piece of advice, or "" if the command has given advice on that topic already.
func (s *Session) once(t topic, sentences string) string {
	if s.advised[t] || sentences == "" {
		return ""
	}
	if s.advised == nil {
		s.advised = advised{}
	}
	s.advised[t] = true
	return sentences
}

// Sentences joins those sentences that are not empty. They have no full stop at the end, and nor has the result.
func Sentences(all ...string) string {
	return strings.Join(console.Those(all, func(sentence string) bool { return sentence != "" }), ". ")
}

// Paragraph is like [Sentences], but ends the text with a full stop and a newline, unless it is empty.
func Paragraph(all ...string) string {
	if joined := Sentences(all...); joined != "" {
		return joined + ".\n"
	}
	return ""
}
