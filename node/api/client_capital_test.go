package api

import (
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
)

type submitFunc func(*Client, context.Context, terms.Move) (MoveAnswer, error)

var waysToSubmit = []submitFunc{
	(*Client).Submit,
	(*Client).SubmitUntilKnown,
	func(c *Client, ctx context.Context, m terms.Move) (MoveAnswer, error) {
		return c.SubmitGivenAt(ctx, m, time.Now(), time.Now())
	},
}

// statusCounter serves a capital's interface, and counts the requests for its status.
type statusCounter struct {
	http.Handler
	asked    atomic.Int32
	failures int32 // how many of the first requests for the status fail
}

func (s *statusCounter) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/v1/status" && s.asked.Add(1) <= s.failures {
		http.Error(w, "down", http.StatusBadGateway)
		return
	}
	s.Handler.ServeHTTP(w, r)
}

func serveCounting(t *testing.T, f *fake, failures int32) (*Client, *statusCounter) {
	counter := &statusCounter{Handler: handlerOf(f, Options{Identify: identifyByHeader}), failures: failures}
	srv := httptest.NewServer(counter)
	t.Cleanup(srv.Close)
	client := NewClient(&http.Client{Transport: headerTransport{f.id, srv.Client().Transport}}, srv.URL)
	client.pause = func(ctx context.Context, _ int) error { return ctx.Err() }
	return client, counter
}

func TestAMoveIsNeverRecordedForAnotherCapital(t *testing.T) {
	names := []string{"kyiv", "london", "paris", "", "Kyiv", "nowhere"}
	verbs := []terms.Verb{terms.VerbSay, terms.VerbVeto, terms.VerbConsent, terms.VerbAbstain}
	for seed := range uint64(6) {
		random := rand.New(rand.NewPCG(seed, 1))
		f := newFake(t, names[random.IntN(3)])
		client, status := serveCounting(t, f, 0)
		recorded := 0
		for range 40 {
			before := len(f.Record())
			move := terms.Move{Capital: names[random.IntN(len(names))], Verb: verbs[random.IntN(len(verbs))], Text: "hello"}
			if move.Verb != terms.VerbSay {
				move.Plan, move.Version = "peace", random.IntN(2)
			}
			if random.IntN(2) == 0 {
				move.Number = uint64(before) // the charter is the only move of another author
			}
			answer, err := waysToSubmit[random.IntN(len(waysToSubmit))](client, t.Context(), move)
			added := len(f.Record()) - before
			recorded += added
			if move.Capital == "" || move.Capital == f.id {
				if err != nil {
					t.Fatalf("seed %d: %s cannot submit its own move %+v: %v", seed, f.id, move, err)
				}
			} else if added > 0 || !errors.Is(err, node.ErrNotRecorded) || errors.Is(err, node.ErrUnknown) || answer.MayBeRecorded {
				t.Fatalf("seed %d: %s submitted %+v: %d new entries, answer %+v, error %v", seed, f.id, move, added, answer, err)
			}
		}
		if asked := status.asked.Load(); asked != 1 || recorded == 0 {
			t.Errorf("seed %d: %d requests for the status and %d recorded moves; want one request and some moves", seed, asked, recorded)
		}
	}
}

func TestAnotherCapitalIsRefusedWithoutAQuorum(t *testing.T) {
	for _, submit := range waysToSubmit {
		f := newFake(t, "kyiv")
		f.readErr = node.ErrUnavailable
		client, _ := serveCounting(t, f, 0)
		_, err := submit(client, within(t, 5*time.Second), terms.Move{Capital: "paris", Verb: terms.VerbSay, Text: "hello"})
		if !errors.Is(err, node.ErrNotRecorded) || !strings.Contains(err.Error(), `"paris"`) {
			t.Errorf("got %v; want ErrNotRecorded, and the name of the other capital", err)
		}
	}
}

func TestAClientThatCannotLearnItsCapital(t *testing.T) {
	f := newFake(t, "kyiv")
	client, status := serveCounting(t, f, 4)
	move := terms.Move{Capital: "kyiv", Verb: terms.VerbSay, Text: "hello"}
	if a, err := client.Submit(t.Context(), move); !errors.Is(err, node.ErrNotRecorded) || a.MayBeRecorded {
		t.Errorf("a new move: got %+v, %v; want ErrNotRecorded", a, err)
	}
	numbered := move
	numbered.Number = 1
	if a, err := client.Submit(t.Context(), numbered); !errors.Is(err, node.ErrUnknown) || !a.MayBeRecorded || a.Number != 1 {
		t.Errorf("a move that may have been sent before: got %+v, %v; want ErrUnknown", a, err)
	}
	if _, err := client.Submit(t.Context(), terms.Move{Verb: terms.VerbSay, Text: "hello"}); err != nil || status.asked.Load() != 2 {
		t.Errorf("a move without a capital: got %v after %d requests for the status; want no third request", err, status.asked.Load())
	}
	if a, err := client.SubmitUntilKnown(t.Context(), move); err != nil || a.Outcome != node.Recorded || a.Number != 2 {
		t.Errorf("SubmitUntilKnown: got %+v, %v; want it to try until the node answers", a, err)
	}
}
