package node

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/storage"
)

// weakDisk has stores whose writes take time, one after the other, and fail if they are too large.
type weakDisk struct {
	raft.LogStore
	raft.StableStore
	turn  chan struct{}
	delay atomic.Int64 // a time.Duration
	room  atomic.Int64 // in bytes
}

const ampleRoom = 1 << 30

// withWeakDisk returns a running cluster of three voters. kyiv leads, and has the returned disk.
func withWeakDisk(t *testing.T) (*cluster, *weakDisk) {
	c := newCluster(t, "kyiv", "london", "moscow")
	s := c.stores["kyiv"]
	d := &weakDisk{LogStore: s.Log, StableStore: s.Stable, turn: make(chan struct{}, 1)}
	d.room.Store(ampleRoom)
	s.Log, s.Stable = d, d
	c.stores["kyiv"] = s
	c.start()
	c.makeLeader("kyiv")
	c.foundConference()
	return c, d
}

func (d *weakDisk) write(size int, store func() error) error {
	d.turn <- struct{}{}
	defer func() { <-d.turn }()
	for began := time.Now(); time.Since(began) < time.Duration(d.delay.Load()); {
		time.Sleep(10 * time.Millisecond)
	}
	if int64(size) > d.room.Load() {
		return errFull
	}
	return store()
}

func (d *weakDisk) StoreLogs(logs []*raft.Log) error {
	return d.write(len(logs[len(logs)-1].Data), func() error { return d.LogStore.StoreLogs(logs) })
}

func (d *weakDisk) Set(key, value []byte) error {
	return d.write(len(value), func() error { return d.StableStore.Set(key, value) })
}

func (d *weakDisk) SetUint64(key []byte, value uint64) error {
	return d.write(0, func() error { return d.StableStore.SetUint64(key, value) })
}

func TestOnlyAHungLeaderIsReplaced(t *testing.T) {
	for seed := range uint64(6) {
		synctest.Test(t, func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 0))
			c, d := withWeakDisk(t)
			defer c.stop()
			defer d.delay.Store(0)
			kyiv := c.nodes["kyiv"]
			raftTerm := kyiv.Stats().RaftTerm

			slow := time.Duration(r.Int64N(int64(storage.HangTime - time.Second)))
			d.delay.Store(int64(slow))
			c.say("kyiv", "slow", "slower")
			if s := kyiv.Stats(); s.RaftTerm != raftTerm || s.StorageError != "" || kyiv.StorageErrors() > 0 {
				t.Fatalf("seed %d: with writes of %v, kyiv is in term %d after %d, and has the error %q", seed, slow, s.RaftTerm, raftTerm, s.StorageError)
			}

			d.delay.Store(int64(time.Hour))
			began, by := time.Now(), c.ids[1+r.IntN(2)]
			c.say(by, "veto")
			if took := time.Since(began); took > 2*storage.HangTime {
				t.Errorf("seed %d: the move of %s took %v", seed, by, took)
			}
			if s := kyiv.Stats(); s.State == "Leader" || s.StorageError == "" || kyiv.StorageErrors() == 0 {
				t.Errorf("seed %d: with a hung disk, kyiv is %s and has the error %q", seed, s.State, s.StorageError)
			}

			d.delay.Store(0)
			c.await("kyiv's error to end", func() bool { return kyiv.Stats().StorageError == "" })
			c.checkStatements("slow", "slower", "veto")
		})
	}
}

func TestADiskErrorLastsUntilThereIsRoom(t *testing.T) {
	for _, size := range []int{1000, 10000} {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c, d := withWeakDisk(t)
				defer c.stop()
				kyiv := c.nodes["kyiv"]
				d.room.Store(int64(size)) // small writes still succeed
				c.say("london", strings.Repeat("x", size))
				c.isolate("kyiv", true) // so no later entry shows whether its disk works
				for range 200 {
					if s := kyiv.Stats(); s.State == "Leader" || s.StorageError == "" || kyiv.StorageErrors() == 0 {
						t.Fatalf("without room, kyiv is %s and has the error %q", s.State, s.StorageError)
					}
					time.Sleep(100 * time.Millisecond)
				}
				d.room.Store(ampleRoom)
				c.await("kyiv's error to end", func() bool { return kyiv.Stats().StorageError == "" })
				if left, _ := d.Get([]byte("parley/probe")); len(left) > 0 {
					t.Errorf("the probe has left %d bytes", len(left))
				}
			})
		})
	}
}
