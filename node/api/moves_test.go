package api

import (
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

const testTime = undertest.Patience // the time limit for the requests of a test

func TestOutcomes(t *testing.T) {
	f := newFake(t, "kyiv")
	c, _ := serve(t, f, Options{Clock: func() terms.Instant { return 5 }})
	ctx := within(t, testTime)
	a, err := c.Submit(ctx, terms.Move{Verb: terms.VerbSay, Text: "hello"})
	if err != nil || a.Outcome != node.Recorded || a.Sequence != 2 || a.Number != 1 || a.Index == 0 {
		t.Errorf("Submit of a correct move returned %+v, %v; want the outcome recorded, sequence 2, number 1 and an index", a, err)
	}
	if at := f.Record()[1].Move.Time; at != 1_000_000_000 {
		t.Errorf("the move has the time %d, want 1000000000, because the clock is behind the record", at)
	}
	a, err = c.Submit(ctx, terms.Move{Verb: terms.VerbConsent, Plan: "peace"})
	if err != nil || a.Outcome != node.Refused || a.Code != terms.RefusedUnknown || a.Sequence != 3 || a.Reason == "" {
		t.Errorf("Submit of a consent to an unknown plan returned %+v, %v; want a refusal with the code %s, a reason and sequence 3", a, err, terms.RefusedUnknown)
	}
	early := terms.Instant(7)
	a, err = c.Submit(ctx, terms.Move{Verb: terms.VerbSay, Time: early})
	if err != nil || a.Outcome != node.Refused || a.Code != terms.RefusedTime {
		t.Errorf("Submit of a move with an earlier time than the last move in the record returned %+v, %v; want a refusal with the code %s", a, err, terms.RefusedTime)
	}
	f.submit = func(terms.Move) (node.Receipt, error, bool) {
		return node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, Number: 3}, node.ErrUnknown, true
	}
	a, err = c.Submit(ctx, terms.Move{Verb: terms.VerbSay})
	if !errors.Is(err, node.ErrUnknown) || errors.Is(err, node.ErrNotRecorded) || a.Outcome != node.Unknown || a.Number != 3 || !a.MayBeRecorded {
		t.Errorf("Submit of a move that may be recorded returned %+v, %v; want ErrUnknown, MayBeRecorded = true and number 3", a, err)
	}
	f.submit = func(terms.Move) (node.Receipt, error, bool) {
		return node.Receipt{Outcome: node.Unknown}, node.ErrNotRecorded, true
	}
	a, err = c.Submit(ctx, terms.Move{Verb: terms.VerbSay})
	if !errors.Is(err, node.ErrNotRecorded) || errors.Is(err, node.ErrUnknown) || a.Outcome != node.Unknown || a.MayBeRecorded {
		t.Errorf("Submit of a move that is not recorded returned %+v, %v; want ErrNotRecorded and MayBeRecorded = false", a, err)
	}
	f.submit = nil
	a, err = c.Submit(ctx, terms.Move{Verb: terms.VerbSay, Text: "another", Number: 1})
	if !errors.Is(err, node.ErrNotRecorded) || !errors.Is(err, node.ErrWrongNumber) || !isCode(err, CodeWrongNumber) || a.MayBeRecorded {
		t.Errorf("Submit of a move with the number of another move returned %+v, %v; want ErrNotRecorded and ErrWrongNumber", a, err)
	}
}

// TestSubmitWithoutAnswer checks what Submit returns if no capital answers: ErrNotRecorded if the
// move was certainly never sent, and ErrUnknown otherwise.
func TestSubmitWithoutAnswer(t *testing.T) {
	gone := httptest.NewServer(http.NotFoundHandler())
	gone.Close()
	a, err := clientOf(t, "kyiv", gone.URL).Submit(within(t, testTime), terms.Move{Verb: terms.VerbSay})
	if !errors.Is(err, node.ErrNotRecorded) || a.MayBeRecorded {
		t.Errorf("without a server, Submit returned %+v, %v; want ErrNotRecorded and MayBeRecorded = false", a, err)
	}
	a, err = clientOf(t, "kyiv", gone.URL).Submit(within(t, testTime), terms.Move{Verb: terms.VerbSay, Number: 4})
	if !errors.Is(err, node.ErrUnknown) || !a.MayBeRecorded || a.Number != 4 {
		t.Errorf("without a server, for a move that may have been sent before, Submit returned %+v, %v; want ErrUnknown, MayBeRecorded = true and number 4", a, err)
	}
	for name, h := range map[string]http.HandlerFunc{
		"no answer":         func(http.ResponseWriter, *http.Request) { panic(http.ErrAbortHandler) },
		"incomplete answer": func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte(`{"outcome":"reco`)) },
		"answer of a proxy": func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "bad gateway", http.StatusBadGateway) },
	} {
		srv := httptest.NewServer(h)
		c := NewClient(srv.Client(), srv.URL)
		a, err := c.Submit(within(t, testTime), terms.Move{Verb: terms.VerbSay})
		if !errors.Is(err, node.ErrUnknown) || errors.Is(err, node.ErrNotRecorded) || a.Outcome != node.Unknown || !a.MayBeRecorded {
			t.Errorf("%s: Submit returned %+v, %v; want ErrUnknown and MayBeRecorded = true", name, a, err)
		}
		srv.Close()
	}
}

func TestSubmitUntilKnownRecordsOnce(t *testing.T) {
	f := newFake(t, "kyiv")
	c, _ := serve(t, f, Options{})
	requests := 0
	c.http = &http.Client{Transport: lossyTransport{c.http.Transport, func(r *http.Request) bool {
		requests++
		return r.Method == "POST" && requests%3 != 0
	}}}
	for _, text := range []string{"a", "b", "c"} {
		a, err := c.SubmitUntilKnown(within(t, testTime), terms.Move{Verb: terms.VerbSay, Text: text})
		if err != nil || a.Outcome != node.Recorded {
			t.Fatalf("SubmitUntilKnown of the move %q returned %+v, %v; want the outcome recorded", text, a, err)
		}
	}
	// Before the move "d" is recorded, another client of the same capital uses the number of "d".
	used := false
	f.submit = func(terms.Move) (node.Receipt, error, bool) {
		if !used {
			used = true
			f.say("thief")
		}
		return node.Receipt{}, nil, false
	}
	if a, err := c.SubmitUntilKnown(within(t, testTime), terms.Move{Verb: terms.VerbSay, Text: "d"}); err != nil || a.Outcome != node.Recorded {
		t.Fatalf(`SubmitUntilKnown of the move "d" returned %+v, %v; want the outcome recorded`, a, err)
	}
	var said []string
	for _, e := range f.Record()[1:] {
		said = append(said, e.Move.Text)
	}
	if got := strings.Join(said, " "); got != "a b c thief d" {
		t.Errorf(`the record has the moves %q, want "a b c thief d"`, got)
	}
	// This move gets a number, but is never sent. So SubmitUntilKnown must return ErrNotRecorded.
	c.http = &http.Client{Transport: refusingTransport{c.http.Transport}}
	c.pause = func(context.Context, int) error { return context.DeadlineExceeded }
	if a, err := c.SubmitUntilKnown(within(t, testTime), terms.Move{Verb: terms.VerbSay}); !errors.Is(err, node.ErrNotRecorded) || a.MayBeRecorded {
		t.Errorf("SubmitUntilKnown of a move that was never sent returned %+v, %v; want ErrNotRecorded", a, err)
	}
	c, _ = serve(t, f, Options{Identify: func(*http.Request) (string, error) { return "london", nil }})
	if _, err := c.SubmitUntilKnown(within(t, testTime), terms.Move{Verb: terms.VerbSay}); !isCode(err, CodeNotYours) {
		t.Errorf("SubmitUntilKnown of a move of london at the interface of kyiv returned the error %v, want the code %s", err, CodeNotYours)
	}
}

// lossyTransport sends each request, but loses the answer if lose returns true.
type lossyTransport struct {
	next http.RoundTripper
	lose func(*http.Request) bool
}

func (l lossyTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	answer, err := l.next.RoundTrip(r)
	if err == nil && l.lose(r) {
		_ = answer.Body.Close()
		return nil, errors.New("the answer was lost")
	}
	return answer, err
}

// refusingTransport does not send moves, and returns an error for them.
type refusingTransport struct{ next http.RoundTripper }

func (r refusingTransport) RoundTrip(q *http.Request) (*http.Response, error) {
	if q.Method == http.MethodPost {
		return nil, errors.New("connection refused")
	}
	return r.next.RoundTrip(q)
}

// TestSubmitWithoutSigningKey checks that SubmitUntilKnown returns at once if the capital lacks the
// signing key that belongs to the record: to send the move again would not help.
func TestSubmitWithoutSigningKey(t *testing.T) {
	f := newFake(t, "kyiv")
	c, _ := serve(t, f, Options{})
	inDoubt := false
	f.submit = func(m terms.Move) (node.Receipt, error, bool) {
		r := node.Receipt{Outcome: node.Unknown, MayBeRecorded: true, InDoubt: inDoubt, Number: m.Number, Result: terms.Result{Code: terms.RefusedSignature}}
		inDoubt = false
		return r, node.ErrUnknown, true
	}
	a, err := c.SubmitUntilKnown(within(t, testTime), terms.Move{Verb: terms.VerbSay})
	if !errors.Is(err, node.ErrNotRecorded) || !isCode(err, CodeWrongKey) || a.MayBeRecorded {
		t.Errorf("SubmitUntilKnown returned %+v, %v; want ErrNotRecorded and the code %s", a, err, CodeWrongKey)
	}
	inDoubt = true // then the first attempt may have recorded the move
	a, err = c.SubmitUntilKnown(within(t, testTime), terms.Move{Verb: terms.VerbSay})
	if !errors.Is(err, node.ErrUnknown) || !isCode(err, CodeWrongKey) || !a.MayBeRecorded {
		t.Errorf("after an attempt without an answer, SubmitUntilKnown returned %+v, %v; want ErrUnknown and the code %s", a, err, CodeWrongKey)
	}
}

// TestMoveRefusedForItsTime lets the leader refuse a move as early. If a copy may still be on its way,
// the refusal must keep that out.
func TestMoveRefusedForItsTime(t *testing.T) {
	for _, c := range []struct{ inDoubt, restarted bool }{{}, {inDoubt: true}, {restarted: true}} {
		f := newFake(t, "kyiv")
		client, _ := serve(t, f, Options{Clock: stoppedClock, Restarted: c.restarted})
		f.submit = func(m terms.Move) (r node.Receipt, err error, done bool) {
			r = node.Receipt{Outcome: node.Refused, Number: 1, Result: terms.Result{Code: terms.RefusedTime}}
			if c.inDoubt {
				r.Outcome, r.MayBeRecorded, r.InDoubt, err = node.Unknown, true, true, node.ErrUnknown
			}
			return r, err, m.Time > stoppedClock()
		}
		early := terms.Move{Verb: terms.VerbSay, Time: stoppedClock() + 60}
		if a, err := client.SubmitUntilKnown(within(t, testTime), early); err != nil || a.Code != terms.RefusedTime {
			t.Errorf("%+v: got %+v, %v; want it refused for its time", c, a, err)
		}
		early.Capital, early.Number = "kyiv", 1
		if isKeptOut := f.apply(early).Refused; isKeptOut != (c.inDoubt || c.restarted) {
			t.Errorf("%+v: a later copy is kept out: %v", c, isKeptOut)
		}
	}
}
