package node

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/terms"
)

// stallingLog takes longer to store entries than a stopping node waits for Raft's answers.
type stallingLog struct {
	raft.LogStore
	stalls atomic.Bool
}

func (l *stallingLog) StoreLogs(logs []*raft.Log) error {
	if l.stalls.Load() {
		time.Sleep(2 * (drainTimeout + lastMovesTimeout))
	}
	return l.LogStore.StoreLogs(logs)
}

// TestCloseWhileRaftHasAQueue closes a leader that waits for its disk, with a call in one of Raft's queues.
// Raft then chooses by chance whether it takes the call or stops first, so each is tried several times.
func TestCloseWhileRaftHasAQueue(t *testing.T) {
	for name, call := range map[string]func(*Node){
		"a move":     func(n *Node) { _, _ = n.Submit(context.Background(), statement("queued")) },
		"a read":     func(n *Node) { _, _ = n.Read(context.Background(), Linearizable, func(*terms.State) {}) },
		"a transfer": func(n *Node) { _ = n.TransferLeadership(context.Background(), "london") },
	} {
		t.Run(name, func(t *testing.T) {
			for range 10 {
				synctest.Test(t, func(t *testing.T) {
					c := newCluster(t, "kyiv", "london", "washington")
					stores := c.stores["kyiv"]
					disk := &stallingLog{LogStore: stores.Log}
					stores.Log = disk
					c.stores["kyiv"] = stores
					c.start()
					c.makeLeader("kyiv")
					c.foundConference()
					c.say("kyiv", "before")

					leader := c.nodes["kyiv"]
					disk.stalls.Store(true)
					var calls sync.WaitGroup
					calls.Go(func() { _ = leader.commit(context.Background()) })
					synctest.Wait()
					calls.Go(func() { call(leader) })
					synctest.Wait()
					c.stop() // fails the test if Close returns an error
					calls.Wait()
				})
			}
		})
	}
}

// TestCloseWaitsAsLongAsItsCallerAllows closes a node with a task that takes long, as on a stalled disk.
func TestCloseWaitsAsLongAsItsCallerAllows(t *testing.T) {
	const task = 2 * lastCallsTimeout
	for limit, endsInTime := range map[time.Duration]bool{0: false, task / 4: false, 2 * task: true} {
		synctest.Test(t, func(t *testing.T) {
			n := foundedCluster(t, "kyiv").nodes["kyiv"]
			n.group.run(func() { time.Sleep(task) })
			ctx := context.Background()
			if limit > 0 {
				ctx = withTimeout(t, limit)
			}
			if err := n.Close(ctx); (err == nil) != endsInTime {
				t.Errorf("with a task of %v and a limit of %v, Close returns %v", task, limit, err)
			}
			time.Sleep(task) // a bubble must not end before its goroutines
		})
	}
}
