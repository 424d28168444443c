package bench_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/identity"
	"github.com/parley-sim/parley/node/record"
	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
)

// These benchmarks run five processes. Each reports medians, and with PARLEY_BASELINE also their
// ratios to those of that program, which runs in alternate rounds.

const longRecord = 100_000

// figures has measurements by unit, for each program.
type figures map[string]*[2][]float64

func (f figures) add(unit string, program int, value float64) {
	if f[unit] == nil {
		f[unit] = &[2][]float64{}
	}
	f[unit][program] = append(f[unit][program], value)
}

func (f figures) report(b *testing.B) {
	median := func(v []float64) float64 { return slices.Sorted(slices.Values(v))[len(v)/2] }
	b.ReportMetric(0, "ns/op")
	for unit, values := range f {
		b.ReportMetric(median(values[0]), unit)
		if len(values[1]) > 0 {
			b.ReportMetric(median(values[0])/median(values[1]), "x-"+unit)
		}
	}
}

// BenchmarkFailover measures the time from killing the leader's process until a move is recorded.
func BenchmarkFailover(b *testing.B) {
	var clusters []*cluster
	for _, program := range programs(b) {
		clusters = append(clusters, startCluster(b, program, 5))
	}
	f := figures{}
	for round := 0; b.Loop(); round++ {
		for i, c := range clusters {
			leader := round % 5
			for _, config := range c.configs {
				commit(b, config)
			}
			makeLeader(b, c.configs[leader])
			time.Sleep(2 * time.Second) // a cluster at rest
			began := time.Now()
			c.kill(leader)
			commit(b, c.configs[(leader+1)%5])
			f.add("s", i, time.Since(began).Seconds())
			c.run(b, c.program, leader)
		}
	}
	f.report(b)
}

// BenchmarkRestart kills a follower with a long record, and measures its start until a move is recorded
// through it. Then it measures its memory, and the processor time for reading the whole record.
// Both programs take turns on the same data folder, in a cluster of the new one. The moves are first
// in the log, and then in a snapshot, as they are after some minutes.
func BenchmarkRestart(b *testing.B) {
	const follower = 4
	all := programs(b)
	c := startCluster(b, all[len(all)-1], 5)
	for _, config := range c.configs {
		commit(b, config)
	}
	for i := range c.configs {
		c.kill(i)
	}
	lengthen(b, c.configs)
	for i := range c.configs {
		c.run(b, all[0], i)
	}
	makeLeader(b, c.configs[0])
	for _, config := range c.configs {
		commit(b, config)
	}
	client, err := c.configs[follower].Client()
	must(b, err)
	defer client.Close()
	measure := func(b *testing.B) {
		f := figures{}
		for b.Loop() {
			for i, program := range all {
				c.kill(follower)
				began := time.Now()
				c.run(b, program, follower)
				commit(b, c.configs[follower])
				f.add("s", i, time.Since(began).Seconds())
				pid := c.pids()[follower:]
				time.Sleep(time.Second) // for what a node does after its start
				started := processorTime(b, pid)
				f.add("cpu-s", i, started.Seconds())
				f.add("MiB", i, residentMiB(b, pid[0]))
				for from := uint64(1); from > 0; {
					page, err := client.OwnInterface().Record(b.Context(), from, 1000, node.Local)
					must(b, err)
					from = page.Next
				}
				f.add("read-cpu-s", i, (processorTime(b, pid) - started).Seconds())
				f.add("read-MiB", i, residentMiB(b, pid[0]))
			}
		}
		f.report(b)
	}
	b.Run("log", measure)
	_, err = client.OwnInterface().Snapshot(b.Context())
	must(b, err)
	b.Run("snapshot", measure)
}

// commit waits until a move is recorded through a node.
func commit(b *testing.B, config *host.Config) {
	client, err := config.Client()
	must(b, err)
	defer client.Close()
	ctx, cancel := context.WithTimeout(b.Context(), 5*time.Minute)
	defer cancel()
	for {
		answer, err := client.OwnInterface().Submit(ctx, statement)
		if err == nil && answer.Outcome == node.Recorded {
			return
		}
		if !host.Pause(ctx, 10*time.Millisecond) {
			b.Fatalf("got %+v, %v, want the move recorded", answer, err)
		}
	}
}

// lengthen gives stopped nodes a long record, each move with a signature of its own. Submitting
// the moves would take minutes.
func lengthen(b *testing.B, configs []*host.Config) {
	var stores []storage.Stores
	var keys []*identity.Capital
	var log []*raft.Log // the longest
	for _, config := range configs {
		s, err := disk.Open(config.DataFolder(), nil)
		must(b, err)
		defer func() { must(b, s.Close()) }()
		k, err := identity.Load(config.IdentityFolder())
		must(b, err)
		stores, keys = append(stores, s), append(keys, k)
		for entry := new(raft.Log); s.Log.GetLog(uint64(len(log)+1), entry) == nil; entry = new(raft.Log) {
			log = append(log, entry)
		}
	}
	f := record.NewFSM(record.Options{Terms: terms.Options{Verify: func(*terms.Submission, []byte) bool { return true }}})
	f.ApplyBatch(log)
	for i := range longRecord {
		m, by := statement, i%len(configs)
		m.Capital, m.Vouch = configs[by].Capital, f.Vouch()
		f.View(func(s *terms.State) {
			m.Conference, m.History, m.Number, m.Time = s.Charter().Conference, s.History(), s.LastNumber(m.Capital)+1, s.Now()
		})
		m.Sign(keys[by].Signing.Ed25519())
		data, err := m.AsSubmission().Encode()
		must(b, err)
		log = append(log, &raft.Log{Index: uint64(len(log) + 1), Term: log[len(log)-1].Term, Data: data, AppendedAt: time.Now()})
		f.Apply(log[len(log)-1])
	}
	if f.Moves().Len() < longRecord {
		b.Fatalf("only %d moves were recorded", f.Moves().Len())
	}
	for i, s := range stores {
		for some := range slices.Chunk(log, 10_000) {
			must(b, s.Log.StoreLogs(some))
		}
		safe := storage.NewSafeStores(s, zap.NewNop())
		_, err := safe.ProtectApplied(f.AppliedIndex)
		must(b, err)
		safe.SaveApplied()
		must(b, s.SetChecked(f.Note(keys[i].Signing.Ed25519())))
	}
}
