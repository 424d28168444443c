package node

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/peers"
)

// delayedLog is a log on a disk that takes 10 ms for a commit, and makes one at a time.
type delayedLog struct {
	raft.LogStore
	disk *sync.Mutex
}

func (l delayedLog) StoreLog(entry *raft.Log) error { return l.StoreLogs([]*raft.Log{entry}) }

func (l delayedLog) StoreLogs(entries []*raft.Log) error {
	l.disk.Lock()
	defer l.disk.Unlock()
	time.Sleep(10 * time.Millisecond)
	return l.LogStore.StoreLogs(entries)
}

// clusterOnSlowDisks returns five capitals that are not started, on one disk or on five.
func clusterOnSlowDisks(b *testing.B, shared bool) *cluster {
	c := newCluster(b, "berlin", "kyiv", "london", "paris", "washington")
	c.changeConfig = func(cfg *Config) { cfg.OnApply = nil }
	disk := new(sync.Mutex)
	for id, stores := range c.stores {
		if !shared {
			disk = new(sync.Mutex)
		}
		stores.Log = delayedLog{stores.Log, disk}
		c.stores[id] = stores
	}
	return c
}

// movesPerSecond lets some clients commit for three seconds, each one move after the other.
func movesPerSecond(b *testing.B, count int, commit func(client int) error) float64 {
	var moves atomic.Int64
	var clients sync.WaitGroup
	began := time.Now()
	for client := range count {
		clients.Go(func() {
			for time.Since(began) < 3*time.Second {
				if err := commit(client); err != nil {
					b.Error(err)
					return
				}
				moves.Add(1)
			}
		})
	}
	clients.Wait()
	return float64(moves.Load()) / time.Since(began).Seconds()
}

// rateOfBareRaft returns how many entries a second Raft alone commits on the stores of a cluster.
func rateOfBareRaft(b *testing.B, c *cluster, clients int) float64 {
	var all []*raft.Raft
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
		all = append(all, r)
		defer func() { _ = r.Shutdown().Error() }()
	}
	var leader *raft.Raft
	c.await("a leader", func() bool {
		for _, r := range all {
			if r.State() == raft.Leader {
				leader = r
			}
		}
		return leader != nil
	})
	_, data := c.signedStatement("kyiv", 1, "hello")
	return movesPerSecond(b, clients, func(int) error { return leader.Apply(data, time.Minute).Error() })
}

// BenchmarkSlowDisk compares Parley with Raft alone when the disk takes most of the time. The clients
// of Parley are spread over all capitals, or are all at the leader.
func BenchmarkSlowDisk(b *testing.B) {
	for _, x := range []struct {
		name    string
		shared  bool
		clients int
	}{{"one-disk", true, 64}, {"five-disks", false, 64}, {"five-disks-five-clients", false, 5}} {
		b.Run(x.name, func(b *testing.B) {
			for b.Loop() {
				bare := rateOfBareRaft(b, clusterOnSlowDisks(b, x.shared), x.clients)
				c := clusterOnSlowDisks(b, x.shared)
				c.start()
				c.makeLeader("kyiv")
				c.foundConference()
				say := func(id string) error {
					_, err := c.nodes[id].Submit(context.Background(), statement("hello"))
					return err
				}
				b.ReportMetric(bare, "bare-moves/s")
				b.ReportMetric(movesPerSecond(b, x.clients, func(client int) error { return say(c.ids[client%len(c.ids)]) })/bare, "x-spread")
				b.ReportMetric(movesPerSecond(b, x.clients, func(int) error { return say("kyiv") })/bare, "x-at-leader")
				c.stop()
			}
			b.ReportMetric(0, "ns/op")
		})
	}
}
