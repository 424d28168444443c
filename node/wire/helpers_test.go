package wire

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"
	"go.uber.org/zap/zaptest/observer"

	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/internal/undertest"
)

// addressBook has the addresses of the capitals. Tests change the addresses while wires read them.
type addressBook struct {
	mu        sync.Mutex
	addresses map[string]string // by capital
}

func (b *addressBook) Peers() (peers []Peer) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, id := range slices.Sorted(maps.Keys(b.addresses)) {
		peers = append(peers, Peer{id, b.addresses[id]})
	}
	return peers
}

func (b *addressBook) address(id string) string {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.addresses[id]
}

func (b *addressBook) set(id, address string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.addresses[id] = address
}

func (b *addressBook) remove(id string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.addresses, id)
}

// conference has the wires of several capitals.
type conference struct {
	t         testing.TB
	authority *identity.Authority
	book      *addressBook
	wires     map[string]*Wire
	logs      map[string]*observer.ObservedLogs
	change    func(*Options) // if set, changes the options of each new wire
}

func newConference(t testing.TB, ids ...string) *conference {
	t.Helper()
	a, err := identity.NewAuthority("truce")
	if err != nil {
		t.Fatal(err)
	}
	c := &conference{t: t, authority: a, book: &addressBook{addresses: map[string]string{}}, wires: map[string]*Wire{}, logs: map[string]*observer.ObservedLogs{}}
	c.open(ids...)
	return c
}

func (c *conference) newIdentity(id string) *identity.Identity {
	c.t.Helper()
	return newIdentity(c.t, c.authority, id, identity.ValidFor(time.Hour))
}

func newIdentity(t testing.TB, a *identity.Authority, id string, v identity.Validity) *identity.Identity {
	t.Helper()
	capital, err := identity.NewCapital(a, id, nil, v)
	if err != nil {
		t.Fatal(err)
	}
	return openIdentity(t, capital)
}

// openIdentity saves the files of a capital in a temporary folder, and opens them.
func openIdentity(t testing.TB, capital *identity.Capital) *identity.Identity {
	t.Helper()
	folder := t.TempDir()
	if err := capital.Save(folder); err != nil {
		t.Fatal(err)
	}
	i, err := identity.Open(folder, nil)
	if err != nil {
		t.Fatal(err)
	}
	return i
}

// open opens a wire for each capital. If a capital had a wire before, the port stays the same.
func (c *conference) open(ids ...string) {
	c.t.Helper()
	for _, id := range ids {
		core, logs := observer.New(zapcore.WarnLevel)
		c.logs[id] = logs
		listen := cmp.Or(c.book.address(id), "127.0.0.1:0")
		o := Options{Identity: c.newIdentity(id), Listen: listen, Peers: c.book.Peers, Logger: zap.New(core)}
		if c.change != nil {
			c.change(&o)
		}
		w, err := Listen(o)
		if err != nil {
			c.t.Fatal(err)
		}
		c.t.Cleanup(func() {
			if err := w.Close(); err != nil {
				c.t.Error(err)
			}
		})
		c.wires[id] = w
		c.book.set(id, w.Address())
	}
}

// newFaultyConference returns a conference whose messages can have faults.
func newFaultyConference(t testing.TB, ids ...string) *conference {
	c := newConference(t)
	c.change = func(o *Options) { o.Chaos = true }
	c.open(ids...)
	return c
}

// answerRaft answers Raft's requests to a capital, except snapshots. The channel that it returns
// receives the Raft term of each request, or 0 for a TimeoutNowRequest, which has no Raft term.
func (c *conference) answerRaft(id string) <-chan uint64 {
	w := c.wires[id]
	got := make(chan uint64, 1000)
	go func() {
		for {
			select {
			case rpc := <-w.Transport().Consumer():
				switch q := rpc.Command.(type) {
				case *raft.AppendEntriesRequest:
					got <- q.Term
					rpc.Respond(&raft.AppendEntriesResponse{Term: q.Term, Success: true}, nil)
				case *raft.RequestVoteRequest:
					got <- q.Term
					rpc.Respond(&raft.RequestVoteResponse{Term: q.Term}, nil)
				case *raft.RequestPreVoteRequest:
					got <- q.Term
					rpc.Respond(&raft.RequestPreVoteResponse{Term: q.Term}, nil)
				case *raft.TimeoutNowRequest:
					got <- 0
					rpc.Respond(&raft.TimeoutNowResponse{}, nil)
				}
			case <-w.ctx.Done():
				return
			}
		}
	}()
	return got
}

// sendEntry sends a log entry of the given Raft term from one capital to another.
func (c *conference) sendEntry(from, to string, term uint64) error {
	var resp raft.AppendEntriesResponse
	req := &raft.AppendEntriesRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: 3, ID: []byte(from)}, Term: term,
		Entries: []*raft.Log{{Index: term, Data: []byte("x")}}}
	err := c.wires[from].Transport().AppendEntries(raft.ServerID(to), "", req, &resp)
	if err == nil && (resp.Term != term || !resp.Success) {
		return fmt.Errorf("the answer is %+v, want success in Raft term %d", resp, term)
	}
	return err
}

func receive[T any](t testing.TB, ch <-chan T, what string) (v T) {
	t.Helper()
	select {
	case v = <-ch:
	case <-time.After(undertest.Patience):
		t.Fatal("received nothing in time, want " + what)
	}
	return v
}

func withTimeout(t testing.TB, d time.Duration) context.Context {
	ctx, cancel := context.WithTimeout(context.Background(), d)
	t.Cleanup(cancel)
	return ctx
}

// echo answers a call with the caller's id and the caller's message.
func echo(_ context.Context, from string, body []byte) []byte {
	return fmt.Appendf(nil, "%s says %s", from, body)
}

// limitsWith returns the default limits with a change.
func limitsWith(change func(*limits)) limits {
	l := defaultLimits()
	change(&l)
	return l
}

// set replaces the faults of the messages to a capital.
func (f *Faults) set(to string, l Line) { f.Change(to, func(now *Line) { *now = l }) }

// healAll ends all faults.
func (c *conference) healAll() {
	for _, w := range c.wires {
		for id := range c.wires {
			w.Faults().set(id, Line{})
		}
	}
}

// countHeld returns how many messages to a capital are held.
func (f *Faults) countHeld(to string) int {
	f.mu.Lock()
	defer f.mu.Unlock()
	if l := f.lines[to]; l != nil {
		return len(l.waiting)
	}
	return 0
}

// waitForClose waits until all connections that one capital has opened to another are closed.
func (c *conference) waitForClose(from, to string) {
	c.t.Helper()
	w := c.wires[from]
	w.mu.Lock()
	all := slices.Clone(w.conns)
	w.mu.Unlock()
	for _, x := range all {
		if x.peer == to && x.dialed {
			receive(c.t, x.ctx.Done(), "the end of the connection")
		}
	}
}
