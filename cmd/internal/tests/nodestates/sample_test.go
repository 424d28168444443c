// Package nodestates_test compares what the nodes of a run hold with what its report and its page say.
package nodestates_test

import (
	"context"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/bubble"
	"github.com/parley-sim/parley/sim/network"
	"github.com/parley-sim/parley/sim/observe/peek"
)

func init() { bubble.EnableSeed() } // as the command does

// Own is what a machine holds, read from its node and its disk.
type Own struct {
	Role                   raft.RaftState // Shutdown while it is down
	Term, Commit, Snapshot uint64
	NoVote                 bool
	Log                    map[uint64]uint64 // the Raft term of each entry, by index
	Applied                int               // moves
}

// Ballot is what else a machine holds that decides its vote.
type Ballot struct {
	Leader, VotedFor string
	VotedIn          uint64 // the Raft term of VotedFor
	SnapshotTerm     uint64
}

// Sample is what all machines held at the end of an instant of Raft time.
type Sample struct {
	At      time.Duration
	Own     []Own
	Ballots []Ballot
}

// PlaySampled plays a scenario in virtual time. One nanosecond after each instant in which anything
// was reported, when all goroutines wait, it reads what the machines hold. o needs Watch and Trace.
func PlaySampled(s *model.Scenario, seed int64, o sim.Options) (report *sim.Report, samples []Sample, err error) {
	var run peek.Run
	var mu sync.Mutex
	last := time.Duration(-1)
	plan := func() {
		mu.Lock()
		defer mu.Unlock()
		if at := run.RaftTime(); at > last {
			last = at
			time.AfterFunc(1, func() {
				if machines := run.Machines(); machines != nil {
					sample := Sample{at, ownState(machines), ballots(machines)}
					mu.Lock()
					defer mu.Unlock()
					samples = append(samples, sample)
				}
			})
		}
	}
	report, err = sim.PlayVariant(peek.Into(context.Background(), &run), s, sim.Options{
		Seed:  &seed,
		Watch: func(e sim.Event) { o.Watch(e); plan() },
		Trace: func(m network.Message) { o.Trace(m); plan() },
	})
	return report, samples, err
}

func ownState(machines []peek.Machine) (all []Own) {
	for _, m := range machines {
		disk := m.Disk
		own := Own{Role: raft.Shutdown, Log: map[uint64]uint64{}}
		own.Term, _ = disk.Stable.GetUint64([]byte("CurrentTerm"))
		if m.Node != nil {
			p := m.Node.Progress()
			own.Role, own.Term, own.Commit, own.NoVote, own.Applied = p.State, p.RaftTerm, p.CommitIndex, m.Node.NoVoteReason() != "", len(m.Node.Record())
		}
		if list, _ := disk.Snapshots.List(); len(list) > 0 {
			own.Snapshot = list[0].Index
		}
		last, _ := disk.Log.LastIndex()
		if last > 1<<32 { // raft.InmemStore returns the largest number once an empty log was compacted
			last = own.Snapshot + 100
		}
		var e raft.Log
		for i := uint64(1); i <= last; i++ {
			if disk.Log.GetLog(i, &e) == nil {
				own.Log[i] = e.Term
			}
		}
		all = append(all, own)
	}
	return all
}

func ballots(machines []peek.Machine) (all []Ballot) {
	for _, m := range machines {
		disk := m.Disk
		chosen, _ := disk.Stable.Get([]byte("LastVoteCand"))
		b := Ballot{VotedFor: string(chosen)}
		b.VotedIn, _ = disk.Stable.GetUint64([]byte("LastVoteTerm"))
		if m.Node != nil {
			b.Leader = m.Node.Progress().Leader
		}
		if list, _ := disk.Snapshots.List(); len(list) > 0 {
			b.SnapshotTerm = list[0].Term
		}
		all = append(all, b)
	}
	return all
}
