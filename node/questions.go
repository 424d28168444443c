package node

import (
	"bytes"
	"context"
	"errors"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/terms"
)

// A question goes straight to one capital, and has an encoding of its own that begins with its name.
// So questions can be added without a new version of the protocol.

// ask sends a question to a capital and reads the answer.
func (n *Node) ask(ctx context.Context, to string, timeout time.Duration, question, answer func(*terms.Codec)) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	body, err := n.send(ctx, to, terms.Encode(question))
	if err != nil {
		return err
	}
	return terms.Decode(body, answer)
}

// answerQuestion answers the body of a call if it is a question. An empty answer is a refusal.
func (n *Node) answerQuestion(from string, body []byte) (answer []byte, isQuestion bool) {
	switch {
	case bytes.HasPrefix(body, []byte(clocksForm+"\n")):
		return n.clock.encode(), true
	case bytes.HasPrefix(body, []byte(goneForm+"\n")):
		return n.answerGone(body), true
	case !bytes.HasPrefix(body, []byte(fetchForm+"\n")):
		return nil, false
	}
	ctx, end, err := n.begin(n.ctx)
	if err != nil {
		return nil, true
	}
	defer end()
	ctx, cancel := context.WithTimeout(ctx, n.cfg.AttemptTimeout/2) // so that the answer arrives in time
	defer cancel()
	if answer, err = n.answerFetch(ctx, from, body); err != nil {
		n.log.Debug("this node will not send moves to "+from, zap.Error(err))
	}
	return answer, true
}

// send calls a capital, and remembers whether it has answered.
func (n *Node) send(ctx context.Context, to string, body []byte) ([]byte, error) {
	answer, err := n.cfg.Links.Call(ctx, to, body)
	switch {
	case err == nil:
		n.silent.Delete(to)
		n.heard.Store(to, time.Now())
	case n.cfg.CompareInterval == 0: // without comparisons, nothing would show that a link works again
	case !errors.Is(ctx.Err(), context.Canceled):
		n.silent.Store(to, true)
	}
	return answer, err
}

// isSilent reports whether the last call to a capital had no answer.
func (n *Node) isSilent(capital string) bool {
	_, silent := n.silent.Load(capital)
	return silent
}

// relays returns the other capitals, the silent ones last. Each of these costs an AttemptTimeout, and
// after three of them the leader would refuse a move for its time. A slow relay can seem silent, so of these
// the one that has answered last comes first.
func (n *Node) relays() []string {
	var answering, silent []string
	for _, id := range n.cfg.Links.Peers() {
		if n.isSilent(id) {
			silent = append(silent, id)
		} else {
			answering = append(answering, id)
		}
	}
	heard := func(id string) time.Time {
		at, _ := n.heard.Load(id)
		t, _ := at.(time.Time)
		return t
	}
	slices.SortStableFunc(silent, func(a, b string) int { return heard(b).Compare(heard(a)) })
	return slices.Concat(answering, silent)
}
