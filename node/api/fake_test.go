package api

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// fake is a Capital without Raft. It applies its moves immediately.
type fake struct {
	id string

	mu         sync.Mutex
	state      *terms.State
	record     []terms.Entry
	changed    chan struct{}
	stats      node.Stats
	submit     func(m terms.Move) (node.Receipt, error, bool) // if the bool is true, Submit returns the other two results
	readErr    error                                          // the error of linearizable reads
	commandErr error                                          // the error of TransferLeadership and Snapshot
	broken     bool                                           // true: most methods panic
}

func newFake(t testing.TB, id string) *fake {
	f := &fake{id: id, state: terms.New(terms.Options{}), changed: make(chan struct{})}
	f.stats = node.Stats{Capital: id, State: "Leader", Leader: id, RaftTerm: 2}
	if r := f.apply(terms.Move{Verb: terms.VerbCharter, Charter: testCharter(nil)}); r.Refused {
		t.Fatal("the charter was refused:", r.Reason)
	}
	return f
}

// testCharter returns a charter. The parameter "key" returns a capital's public key, and can be
// nil.
func testCharter(key func(id string) []byte) *terms.Charter {
	c := &terms.Charter{Conference: "test", Start: 1_000_000_000,
		Terms: []terms.Term{{ID: "truce", Kind: terms.KindFlag}, {ID: "days", Kind: terms.KindDuration}}}
	for _, id := range []string{"kyiv", "london", "paris", "oslo"} {
		x := terms.Capital{ID: id, Role: terms.Mediator}
		if id == "oslo" {
			x.Role = terms.Observer
		}
		if key != nil {
			x.Key = key(id)
		}
		c.Capitals = append(c.Capitals, x)
	}
	c.Procedures = []terms.Procedure{{Name: "plain", Stages: []terms.Stage{{Name: "all", Members: []string{"kyiv", "london", "paris"},
		Rule: terms.Rule{Kind: terms.RuleUnanimous}, Window: terms.Week}}}}
	return c
}

func (f *fake) apply(m terms.Move) terms.Result {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.stats.LastIndex++
	r := f.state.Apply(&m)
	if r.Sequence > 0 && !r.Repeat {
		f.record = append(f.record, terms.Entry{Index: f.stats.LastIndex, RaftTerm: 2, Move: m, Result: r})
	}
	close(f.changed)
	f.changed = make(chan struct{})
	return r
}

// say adds moves to the record: kyiv says each of the texts.
func (f *fake) say(texts ...string) {
	for _, text := range texts {
		f.mu.Lock()
		m := terms.Move{Capital: "kyiv", Number: f.state.LastNumber("kyiv") + 1, Verb: terms.VerbSay, Text: text, Time: f.state.Now()}
		f.mu.Unlock()
		f.apply(m)
	}
}

// observe adds a Raft event to the feed, and updates the capital's leader and Raft term.
func (f *fake) observe(feed *Feed, e node.RaftEvent) {
	f.mu.Lock()
	f.stats.RaftTerm, f.stats.Leader = e.RaftTerm, e.Leader
	f.mu.Unlock()
	feed.Observe(e)
}

func (f *fake) ID() string { return f.id }

func (f *fake) Submit(ctx context.Context, m terms.Move) (node.Receipt, error) {
	f.check()
	if f.submit != nil {
		if r, err, done := f.submit(m); done {
			return r, err
		}
	}
	f.mu.Lock()
	m.Capital = f.id
	if m.Number == 0 {
		m.Number = f.state.LastNumber(f.id) + 1
	}
	f.mu.Unlock()
	r := node.Receipt{Outcome: node.Recorded, Number: m.Number, Result: f.apply(m), Via: []string{f.id}, Attempts: 1}
	r.Index = f.Stats().LastIndex
	if r.Result.Code == terms.RefusedNumber {
		r.Outcome = node.Unknown
		r.Result = terms.Result{Code: r.Result.Code, Reason: r.Result.Reason}
		return r, fmt.Errorf("%w: %w", node.ErrNotRecorded, node.ErrWrongNumber)
	}
	if r.Result.Refused {
		r.Outcome = node.Refused
	}
	return r, nil
}

func (f *fake) Read(ctx context.Context, c node.Consistency, see func(*terms.State)) (uint64, error) {
	return f.ReadExclusive(ctx, c, see)
}

func (f *fake) ReadExclusive(_ context.Context, c node.Consistency, see func(*terms.State)) (uint64, error) {
	f.check()
	f.mu.Lock()
	defer f.mu.Unlock()
	if c == node.Linearizable && f.readErr != nil {
		return 0, f.readErr
	}
	see(f.state)
	return f.stats.LastIndex, nil
}

func (f *fake) Record() []terms.Entry {
	f.check()
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.record[:len(f.record):len(f.record)]
}

func (f *fake) Moves() record.Moves { return record.MovesOf(f.Record()) }

func (f *fake) Changed() <-chan struct{} {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.changed
}

func (f *fake) Stats() node.Stats {
	f.check()
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.stats
}

func (f *fake) TransferLeadership(context.Context, string) error { f.check(); return f.commandErr }
func (f *fake) Snapshot(context.Context) error                   { f.check(); return f.commandErr }

func (f *fake) Backup(_ context.Context, c node.Consistency) (*record.Backup, error) {
	f.check()
	if c == node.Linearizable && f.readErr != nil {
		return nil, f.readErr
	}
	return &record.Backup{}, nil
}

func (f *fake) check() {
	if f.broken {
		panic("the fake is broken")
	}
}

// headerClient is a request header that names the client's capital. It replaces a certificate.
const headerClient = "Test-Client"

func identifyByHeader(r *http.Request) (string, error) {
	client := r.Header.Get(headerClient)
	if client == "stranger" {
		return "", errors.New("it belongs to another cluster")
	}
	return client, nil
}

// headerTransport adds the header headerClient to every request.
type headerTransport struct {
	client string
	next   http.RoundTripper
}

func (t headerTransport) RoundTrip(r *http.Request) (*http.Response, error) {
	r = r.Clone(r.Context())
	r.Header.Set(headerClient, t.client)
	return t.next.RoundTrip(r)
}

// serve starts the interface of a capital, and returns a client of this capital.
func serve(t testing.TB, capital Capital, o Options) (*Client, *httptest.Server) {
	t.Helper()
	if o.Identify == nil {
		o.Identify = identifyByHeader
	}
	srv := httptest.NewServer(handlerOf(capital, o))
	t.Cleanup(func() {
		srv.CloseClientConnections()
		srv.Close()
	})
	return clientOf(t, capital.ID(), srv.URL), srv
}

// clientOf returns a client of a capital. The client sends its requests to these base URLs, and
// compares every answer with openapi.json.
func clientOf(t testing.TB, capital string, bases ...string) *Client {
	t.Helper()
	transport := &http.Transport{}
	t.Cleanup(transport.CloseIdleConnections)
	c := NewClient(&http.Client{Transport: &checkingTransport{t: t, doc: loadDocument(t), next: headerTransport{capital, transport}}}, bases...)
	c.pause = func(ctx context.Context, _ int) error { return ctx.Err() }
	return c
}

func within(t testing.TB, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), d)
	t.Cleanup(cancel)
	return ctx
}

// changedLimits calls change with the default limits, and returns the changed limits.
func changedLimits(change func(*Limits)) Limits {
	l := DefaultLimits()
	change(&l)
	return l
}

// handlerOf returns the interface of a capital.
func handlerOf(capital Capital, o Options) http.Handler {
	all, _ := New(capital, withDefaults(o))
	return all
}

// withDefaults sets the required options that a test has left out. The logger writes nothing.
func withDefaults(o Options) Options {
	if o.Identify == nil {
		o.Identify = func(*http.Request) (string, error) { return "", nil }
	}
	if o.Clock == nil {
		o.Clock = func() terms.Instant { return terms.Instant(time.Now().Unix()) }
	}
	if o.Feed == nil {
		o.Feed = NewFeed()
	}
	if o.InterfaceURL == nil {
		o.InterfaceURL = func(string) string { return "" }
	}
	if o.CertificateUntil == nil {
		o.CertificateUntil = func() time.Time { return time.Unix(2_000_000_000, 0) }
	}
	if o.Limits == (Limits{}) {
		o.Limits = DefaultLimits()
	}
	o.Logger = zap.NewNop()
	return o
}
