package wire

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/hlog"
	"github.com/parley-sim/parley/node/internal/undertest"
)

// testFSM is a state machine. For each entry that it applies, and for each snapshot that it
// restores, it sends a text to its channel.
type testFSM struct{ events chan string }

func (m *testFSM) Apply(l *raft.Log) any               { m.events <- string(l.Data); return nil }
func (m *testFSM) Snapshot() (raft.FSMSnapshot, error) { return zeroSnapshot{}, nil }
func (m *testFSM) Restore(r io.ReadCloser) error {
	b, err := io.ReadAll(r)
	m.events <- fmt.Sprintf("a snapshot of %d bytes", len(b))
	return errors.Join(err, r.Close())
}

// zeroSnapshot is a snapshot of 1 MiB in which every byte is 0.
type zeroSnapshot struct{}

func (zeroSnapshot) Persist(s raft.SnapshotSink) error {
	_, err := s.Write(make([]byte, 1<<20))
	return errors.Join(err, s.Close())
}
func (zeroSnapshot) Release() {}

// cluster runs Raft for several capitals, over any transport.
type cluster struct {
	t       testing.TB
	rafts   map[string]*raft.Raft
	fsms    map[string]*testFSM
	leaders chan string // receives the id of each new leader
}

func newCluster(t testing.TB, ids []string, transport func(id string) raft.Transport) *cluster {
	k := &cluster{t: t, rafts: map[string]*raft.Raft{}, fsms: map[string]*testFSM{}, leaders: make(chan string, 100)}
	var servers raft.Configuration
	for _, id := range ids {
		servers.Servers = append(servers.Servers, raft.Server{ID: raft.ServerID(id), Address: transport(id).LocalAddr()})
	}
	for _, id := range ids {
		k.start(id, transport(id), servers)
	}
	return k
}

func (k *cluster) start(id string, transport raft.Transport, servers raft.Configuration) {
	k.t.Helper()
	cfg := raft.DefaultConfig()
	cfg.LocalID, cfg.Logger = raft.ServerID(id), hlog.New(nil)
	cfg.HeartbeatTimeout, cfg.ElectionTimeout, cfg.LeaderLeaseTimeout = 400*time.Millisecond, 400*time.Millisecond, 300*time.Millisecond
	cfg.CommitTimeout, cfg.TrailingLogs, cfg.SnapshotInterval = 5*time.Millisecond, 1, time.Hour
	notify := make(chan bool, 100)
	cfg.NotifyCh = notify
	go func() {
		for isLeader := range notify {
			if isLeader {
				select {
				case k.leaders <- id:
				default: // many elections must not block Raft
				}
			}
		}
	}()
	store := raft.NewInmemStore()
	snapshots := raft.NewInmemSnapshotStore()
	if len(servers.Servers) > 0 {
		if err := raft.BootstrapCluster(cfg, store, store, snapshots, transport, servers); err != nil {
			k.t.Fatal(err)
		}
	}
	k.fsms[id] = &testFSM{make(chan string, 10000)}
	r, err := raft.NewRaft(cfg, k.fsms[id], store, store, snapshots, transport)
	if err != nil {
		k.t.Fatal(err)
	}
	k.rafts[id] = r
	k.t.Cleanup(func() { _ = r.Shutdown().Error(); close(notify) })
}

func TestRaftElectsAndCommits(t *testing.T) {
	ids := []string{"kyiv", "moscow", "washington"}
	c := newConference(t, ids...)
	k := newCluster(t, ids, func(id string) raft.Transport { return c.wires[id].Transport() })
	var first string
	for n := range 50 {
		first = k.commitAtAll(fmt.Sprint("move ", n), ids)
	}
	_ = k.rafts[first].Shutdown().Error() // also closes its wire
	if _, err := c.wires[first].Call(t.Context(), "kyiv", nil); !errors.Is(err, ErrClosed) {
		t.Errorf("a call after Raft has stopped: error %v, want %v", err, ErrClosed)
	}
	var rest []string
	for _, id := range ids {
		if id != first {
			rest = append(rest, id)
		}
	}
	second := k.commitAtAll("after the first leader has stopped", rest)

	// The first leader starts again with empty stores. It needs a snapshot, because the second
	// leader has deleted the old log entries.
	if err := k.rafts[second].Snapshot().Error(); err != nil {
		t.Fatal(err)
	}
	c.open(first)
	k.start(first, c.wires[first].Transport(), raft.Configuration{})
	second = k.commitAtAll("after the restart", ids)
	k.rafts[second].Stats() // lets the race detector check Stats; the result is not needed
	if err := k.rafts[second].LeadershipTransferToServer(raft.ServerID(rest[0]), "").Error(); err == nil && second == rest[0] {
		t.Error("the leader transferred the leadership to itself, want an error")
	}
}

// TestRaftWithFaults checks that a leader steps down or is replaced if the messages from this
// leader, or those to this leader, do not arrive.
func TestRaftWithFaults(t *testing.T) {
	ids := []string{"kyiv", "moscow", "washington"}
	c := newFaultyConference(t, ids...)
	k := newCluster(t, ids, func(id string) raft.Transport { return c.wires[id].Transport() })
	leader := k.commitAtAll("before the faults", ids)
	for round, cut := range []func(a, b string){
		func(a, b string) { c.wires[a].Faults().set(b, Line{Cut: true}) },
		func(a, b string) { c.wires[b].Faults().set(a, Line{Cut: true}) },
		func(a, b string) { c.wires[a].Faults().set(b, Line{Hold: true}) },
	} {
		for _, id := range ids {
			if id != leader {
				cut(leader, id)
			}
		}
		if round == 1 { // the others still receive the leader's heartbeats, so they elect no other leader yet
			for k.rafts[leader].State() == raft.Leader {
				receive(t, k.rafts[leader].LeaderCh(), "the leader to step down")
			}
		} else {
			others := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return id == leader })
			k.commitAtAll(fmt.Sprint("round ", round), others)
		}
		c.healAll()
		leader = k.commitAtAll(fmt.Sprint("healed ", round), ids)
	}
}

// commitAtAll commits an entry at whichever of the capitals leads, waits until they all have applied it,
// and returns the leader.
func (k *cluster) commitAtAll(entry string, ids []string) string {
	k.t.Helper()
	for end := time.Now().Add(undertest.Patience); time.Now().Before(end); {
		for _, id := range ids {
			r := k.rafts[id]
			if r.State() == raft.Leader && r.Apply([]byte(entry), time.Second).Error() == nil {
				for _, to := range ids {
					for receive(k.t, k.fsms[to].events, fmt.Sprintf("the entry %q at %s", entry, to)) != entry {
					}
				}
				return id
			}
		}
		select {
		case <-k.leaders:
		case <-time.After(10 * time.Millisecond):
		}
	}
	k.t.Fatalf("no leader committed the entry %q in time", entry)
	return ""
}

func TestFaultsOfRaftMessages(t *testing.T) {
	c := newFaultyConference(t, "kyiv", "moscow")
	got := c.answerRaft("moscow")
	kyiv, moscow := c.wires["kyiv"].Faults(), c.wires["moscow"].Faults()
	kyiv.pace = undertest.Patience // long enough for each answer, so that held messages arrive in order
	send := func(term uint64) error { return c.sendEntry("kyiv", "moscow", term) }
	if err := send(1); err != nil || receive(t, got, "message 1") != 1 {
		t.Fatal("a message without faults failed:", err)
	}
	kyiv.set("moscow", Line{Cut: true})
	if err := send(2); !errors.Is(err, context.DeadlineExceeded) || len(got) != 0 {
		t.Errorf("a lost message: error %v, want %v; moscow received %d messages, want 0", err, context.DeadlineExceeded, len(got))
	}
	kyiv.set("moscow", Line{})
	moscow.set("kyiv", Line{Cut: true})
	if err := send(3); err == nil || receive(t, got, "message 3") != 3 {
		t.Errorf("a lost answer: error %v, want any error", err)
	}
	moscow.set("kyiv", Line{})
	moscow.set("kyiv", Line{Delay: 30 * time.Millisecond})
	began := time.Now()
	if err, took := send(4), time.Since(began); err != nil || took < 30*time.Millisecond || receive(t, got, "message 4") != 4 {
		t.Errorf("an answer with a delay of 30 ms: error %v after %v, want no error after 30 ms or more", err, took)
	}
	moscow.set("kyiv", Line{Delay: time.Hour})
	if err := send(5); err == nil || receive(t, got, "message 5") != 5 {
		t.Errorf("an answer after the time limit: error %v, want any error", err)
	}
	c.healAll()

	kyiv.set("moscow", Line{Hold: true})
	for term := range uint64(3) {
		if err := send(10 + term); !errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("a held message: error %v, want %v", err, context.DeadlineExceeded)
		}
	}
	if len(got) != 0 || kyiv.countHeld("moscow") != 3 {
		t.Errorf("moscow received %d messages, and %d are held; want 0 and 3", len(got), kyiv.countHeld("moscow"))
	}
	kyiv.set("moscow", Line{})
	for term := range uint64(3) {
		if n := receive(t, got, "a held message"); n != 10+term {
			t.Errorf("moscow received a held message of Raft term %d, want %d", n, 10+term)
		}
	}
	kyiv.set("moscow", Line{Hold: true})
	done := make(chan error, 1)
	go func() { done <- send(20) }()
	for kyiv.countHeld("moscow") == 0 {
		time.Sleep(time.Millisecond)
	}
	kyiv.set("moscow", Line{})
	if err := receive(t, done, "the answer"); err != nil || receive(t, got, "message 20") != 20 {
		t.Error("a message that was held for a short time failed:", err)
	}

	kyiv.set("moscow", Line{Drop: 0.5})
	lost, arrived := 0, 0
	for term := uint64(100); term < 140 && (lost == 0 || arrived == 0); term++ {
		if send(term) != nil {
			lost++
		} else {
			receive(t, got, "a message that was not lost")
			arrived++
		}
	}
	if lost == 0 || arrived == 0 {
		t.Errorf("with Drop 0.5, %d messages were lost, and %d arrived; want at least one of each", lost, arrived)
	}
	c.healAll()
	if err := send(200); err != nil {
		t.Error("a message after the end of all faults failed:", err)
	}
}

// stalledReader returns the content of the field "first". After that, Read waits until the channel
// "end" is closed.
type stalledReader struct {
	first *bytes.Reader
	end   chan struct{}
}

func (s stalledReader) Read(b []byte) (int, error) {
	if n, err := s.first.Read(b); err == nil {
		return n, nil
	}
	<-s.end
	return 0, io.EOF
}

func TestStalledSnapshotTimesOut(t *testing.T) {
	c := newConference(t)
	c.change = func(o *Options) { // the sender's limit is also that for connecting
		o.limits = limitsWith(func(l *limits) {
			l.rpcTime = map[string]time.Duration{"kyiv": undertest.Patience, "moscow": 500 * time.Millisecond}[o.Identity.Capital()]
		})
	}
	c.open("kyiv", "moscow")
	end, sent := make(chan struct{}), make(chan error, 1)
	go func() { // with Raft's own transport, which sends while it reads
		at := raft.ServerAddress("moscow@" + c.wires["moscow"].Address())
		req := &raft.InstallSnapshotRequest{RPCHeader: raft.RPCHeader{ProtocolVersion: 3, ID: []byte("kyiv")}, Size: 10 << 20}
		sent <- c.wires["kyiv"].Transport().NetworkTransport.InstallSnapshot("moscow", at, req, &raft.InstallSnapshotResponse{},
			stalledReader{bytes.NewReader(make([]byte, 1<<20)), end})
	}()
	rpc := receive(t, c.wires["moscow"].Transport().Consumer(), "the snapshot")
	n, err := io.Copy(io.Discard, rpc.Reader)
	if err == nil || n == 0 || n > 1<<20 {
		t.Errorf("moscow read %d bytes of the snapshot, then the error %v; want 1 byte to 1 MiB, then an error", n, err)
	}
	rpc.Respond(nil, err)
	close(end)
	if err := receive(t, sent, "the result of InstallSnapshot"); err == nil {
		t.Error("InstallSnapshot succeeded with an incomplete snapshot, want an error")
	}
}

// TestSnapshotNeedsTime checks that the sender of a snapshot waits longer for the answer than the
// sender of another message.
func TestSnapshotNeedsTime(t *testing.T) {
	c := newConference(t)
	c.change = func(o *Options) { o.limits = limitsWith(func(l *limits) { l.rpcTime = 2 * time.Second }) }
	c.open("kyiv", "moscow")
	header, from, received := raft.RPCHeader{ProtocolVersion: 3, ID: []byte("kyiv")}, c.wires["kyiv"].Transport(), c.wires["moscow"].Transport().Consumer()
	installed, voted := make(chan error, 1), make(chan error, 1)
	go func() {
		b := make([]byte, 300<<10)
		installed <- from.InstallSnapshot("moscow", "", &raft.InstallSnapshotRequest{RPCHeader: header, Size: int64(len(b))},
			&raft.InstallSnapshotResponse{}, bytes.NewReader(b))
	}()
	snapshot := receive(t, received, "the snapshot")
	if _, err := io.Copy(io.Discard, snapshot.Reader); err != nil {
		t.Fatal(err)
	}
	go func() {
		voted <- from.RequestVote("moscow", "", &raft.RequestVoteRequest{RPCHeader: header}, &raft.RequestVoteResponse{})
	}()
	receive(t, received, "the request for a vote")
	if err := receive(t, voted, "the result of RequestVote"); err == nil {
		t.Error("RequestVote succeeded without an answer, want an error")
	}
	snapshot.Respond(&raft.InstallSnapshotResponse{Success: true}, nil)
	if err := receive(t, installed, "the result of InstallSnapshot"); err != nil {
		t.Errorf("the sender did not wait for the answer to its snapshot: %v", err)
	}
}
