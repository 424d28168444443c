package schedules

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"net/http/httptrace"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
	"github.com/parley-sim/parley/node/terms"
)

// interfaceOf returns the HTTP interface of a node, for the clients of its own capital.
func interfaceOf(n *node.Node, restarted bool) http.Handler {
	handler, _ := api.New(n, api.Options{
		Identify:     func(*http.Request) (string, error) { return n.ID(), nil },
		Clock:        func() terms.Instant { return terms.Instant(n.Now().Unix()) },
		InterfaceURL: func(string) string { return "" },
		Feed:         api.NewFeed(), Limits: api.DefaultLimits(), Logger: zap.NewNop(), Restarted: restarted,
	})
	return handler
}

// RoundTrip gives a request to the capital's interface, without a network.
func (c *capital) RoundTrip(r *http.Request) (*http.Response, error) {
	c.mu.Lock()
	n, d, handler := c.node, c.disk, c.handler
	c.mu.Unlock()
	if n == nil {
		return nil, errors.New("the connection was refused")
	}
	if trace := httptrace.ContextClientTrace(r.Context()); trace != nil {
		trace.WroteHeaders()
	}
	answer := httptest.NewRecorder()
	handler.ServeHTTP(answer, r.Clone(r.Context()))
	if d.hasCrashed() {
		return nil, errors.New("the connection was lost")
	}
	return answer.Result(), nil
}

func (c *capital) client() *api.Client {
	return api.NewClient(&http.Client{Transport: c}, "http://"+c.id)
}

// say submits a move without a number, and again for as long as it is certainly not recorded.
func (c *capital) say(ctx context.Context, move terms.Move) node.Outcome {
	for {
		a, err := c.client().Submit(ctx, move)
		if a.MayBeRecorded && a.Number != 0 {
			move.Number = a.Number
		}
		if a.Outcome == node.Refused {
			c.world.ledger.fail("refused: the statement %q: %s", move.Text, a.Reason)
		}
		if errors.Is(err, node.ErrWrongNumber) {
			move.Number = 0
		}
		if err == nil || ctx.Err() != nil || a.MayBeRecorded && a.Number == 0 {
			return a.Outcome
		}
		time.Sleep(100*ms + timerOffset)
	}
}

// retryAsDocumented does what the reference tells a client of POST /v1/moves: after 202 it sends the
// same body with the number and the version of the answer. It gives up if it gets no answer to a move
// without a number.
func (c *capital) retryAsDocumented(ctx context.Context, move terms.Move) (api.MoveAnswer, error) {
	for {
		a, err := c.client().Submit(ctx, move)
		if !a.MayBeRecorded || a.Number == 0 || ctx.Err() != nil {
			return a, err
		}
		move.Number = a.Number
		if a.Version != 0 {
			move.Version = a.Version
		}
		time.Sleep(200*ms + timerOffset)
	}
}

// retryUnchanged numbers a move itself, and sends the same body until it has an outcome. It never names a version.
func (c *capital) retryUnchanged(ctx context.Context, move terms.Move) (a api.MoveAnswer, err error) {
	n, _ := c.current()
	if n == nil {
		return a, node.ErrNotRecorded
	}
	_, _ = n.Read(ctx, node.Local, func(s *terms.State) { move.Number = s.LastNumber(c.id) + 1 })
	return c.sendUntilKnown(ctx, move)
}

func (c *capital) sendUntilKnown(ctx context.Context, move terms.Move) (a api.MoveAnswer, err error) {
	for {
		if a, err = c.client().Submit(ctx, move); !a.MayBeRecorded || ctx.Err() != nil {
			return a, err
		}
		time.Sleep(200*ms + timerOffset)
	}
}
