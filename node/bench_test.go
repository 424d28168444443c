package node

import (
	"context"
	"io"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/peers"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/terms"
)

// These benchmarks measure Submit at the leader, with and without signatures. Three capitals run in
// memory, and one move is submitted after the other.
func BenchmarkSubmitAtLeader(b *testing.B) { benchSubmit(b, false) }
func BenchmarkSubmitUnsigned(b *testing.B) { benchSubmit(b, true) }

func benchSubmit(b *testing.B, unsigned bool) {
	c := newCluster(b, "kyiv", "london", "washington")
	c.changeConfig = func(cfg *Config) {
		cfg.OnApply = nil
		if unsigned {
			cfg.Key = nil
		}
	}
	if unsigned {
		for i := range c.charter.Capitals {
			c.charter.Capitals[i].Key = nil
		}
	}
	c.start()
	defer c.stop()
	c.makeLeader("kyiv")
	c.foundConference()
	ctx := context.Background()
	b.ReportAllocs()
	for b.Loop() {
		if r, err := c.nodes["kyiv"].Submit(ctx, statement("hello")); err != nil || r.Outcome != Recorded {
			b.Fatalf("Submit returned %+v, %v, want the move recorded", r, err)
		}
	}
}

func BenchmarkReadAtLeader(b *testing.B) {
	c := newCluster(b, "kyiv", "london", "washington")
	c.start()
	defer c.stop()
	c.await("a leader", func() bool { return c.leader() != "" })
	n := c.nodes[c.leader()]
	b.ReportAllocs()
	for b.Loop() {
		if _, err := n.Read(context.Background(), Linearizable, func(*terms.State) {}); err != nil {
			b.Fatal(err)
		}
	}
}

// BenchmarkBareRaft measures Raft without Node. Raft commits the same statement again and again,
// and the state machine ignores it.
func BenchmarkBareRaft(b *testing.B) {
	c := newCluster(b, "kyiv", "london", "washington")
	rafts := map[string]*raft.Raft{}
	for _, id := range c.ids {
		cfg := c.config(id)
		if err := Bootstrap(cfg, Servers(c.charter.Capitals)); err != nil {
			b.Fatal(err)
		}
		transport, _ := peers.New(cfg.Transport, func(any) error { return nil }).Transport(false)
		r, err := raft.NewRaft(cfg.Raft(), noFSM{}, cfg.Stores.Log, cfg.Stores.Stable, cfg.Stores.Snapshots, transport)
		if err != nil {
			b.Fatal(err)
		}
		rafts[id] = r
		defer func() { _ = r.Shutdown().Error() }()
	}
	var leader *raft.Raft
	for leader == nil {
		time.Sleep(10 * time.Millisecond)
		for _, r := range rafts {
			if r.State() == raft.Leader {
				leader = r
			}
		}
	}
	_, data := c.signedStatement("kyiv", 1, "hello")
	b.ReportAllocs()
	for b.Loop() {
		if err := leader.Apply(data, time.Second).Error(); err != nil {
			b.Fatal(err)
		}
	}
}

type noFSM struct{}

func (noFSM) Apply(*raft.Log) any                 { return nil }
func (noFSM) Snapshot() (raft.FSMSnapshot, error) { return record.NewFSM(record.Options{}).Snapshot() }
func (noFSM) Restore(r io.ReadCloser) error       { return r.Close() }
