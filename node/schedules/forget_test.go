package schedules

import (
	"cmp"
	"math/rand"
	"slices"
	"sync"
	"time"

	"github.com/parley-sim/parley/node/storage"
)

// forgetSchedule returns a random schedule in which a node forgets moves that only the leader also has,
// and returns while the leader is down. Some schedules copy the whole cluster instead.
func forgetSchedule(seed int64) schedule {
	r := rand.New(rand.NewSource(seed))
	s := schedule{seed: seed, capitals: pick(r, 3, 3, 5), trailing: pick[uint64](r, 0, 10240), batch: pick(r, 4, 256),
		every: pick(r, 200*ms, 1000*ms)}
	fault := pick(r, "old-copy", "old-copy", "bad-header", "bad-header", "roll-back", "copy-all")
	lags := 500*ms + randomTime(r, 1000*ms)
	crash := lags + 500*ms + randomTime(r, 2000*ms)
	back := crash + 100*ms + randomTime(r, 1000*ms)
	copied := randomTime(r, crash)
	for _, id := range capitalIDs[s.capitals/2+1 : s.capitals] {
		s.steps = append(s.steps, step{fault: "crash", capital: id, at: lags, duration: back - lags + randomTime(r, 500*ms)})
	}
	s.steps = append(s.steps,
		step{fault: fault, capital: "london", at: copied, duration: back - copied},
		step{fault: "crash", capital: "kyiv", at: crash, duration: 2000*ms + randomTime(r, 6000*ms)})
	if s.mayLose = fault == "roll-back"; !s.mayLose {
		for range r.Intn(4) { // for example another crash before the node has caught up
			s.steps = append(s.steps, step{fault: pick(r, "crash", "crash", "isolate", "snapshot"), at: back + randomTime(r, 5000*ms),
				capital: pick(r, "london", randomCapital(r, s.capitals)), duration: 50*ms + randomTime(r, 2000*ms)})
		}
	}
	slices.SortStableFunc(s.steps, func(a, b step) int { return cmp.Compare(a.at, b.at) })
	return s
}

// forget begins one of the faults that set a disk back, and returns the function that ends it.
func (w *world) forget(c *capital, fault string) (end func()) {
	_, d := c.current()
	old := w.copyOf(d.Stores)
	if fault == "bad-header" {
		c.beforeWrite.Store(new(func(content storage.Stores) {
			old = w.copyOf(content)
			old.Snapshots, old.Committed = content.Snapshots, content.Committed // they are in other files
		}))
	}
	return func() {
		if fault != "roll-back" && !w.allowLoss(c, true) { // not earlier, because the voters may change meanwhile
			c.beforeWrite.Store(nil)
			return
		}
		c.crash()
		c.waitStopped()
		c.beforeWrite.Store(nil)
		if fault != "roll-back" {
			_ = old.SetForgotten(fault) // memory accepts every write
		}
		c.restartOn(old)
	}
}

// copyAll stops all capitals, and starts them on copies of their disks.
func (w *world) copyAll() {
	for _, c := range w.capitals {
		c.crash()
	}
	for _, c := range w.capitals {
		c.waitStopped()
		_, d := c.current()
		_ = d.SetForgotten("copy-all") // memory accepts every write
		w.start(c)
	}
}

func (w *world) copyOf(content storage.Stores) storage.Stores {
	copied, err := copyStores(content)
	if err != nil {
		w.ledger.fail("no copy: cannot copy a disk: %v", err)
	}
	return copied
}

// awaitReports gives a node that has applied a lost move the time to notice that, before any further move.
func (w *world) awaitReports() {
	if !w.schedule.mayLose {
		return
	}
	time.Sleep(20 * time.Second)
	leader := w.find("leader").record()
	for _, c := range w.capitals {
		if own := c.record(); len(own) > len(leader) {
			w.ledger.fail("unreported: %s has %d moves and the leader %d, but it has not set its record aside", c.id, len(own), len(leader))
		}
	}
}

// emptyStores returns the content of a new disk.
func emptyStores() storage.Stores {
	s := storage.Memory()
	s.Committed = &memoryNote{}
	return s
}

// memoryNote is a [storage.CommitNote] in memory.
type memoryNote struct {
	mu              sync.Mutex
	index, raftTerm uint64
}

func (m *memoryNote) Raise(index, raftTerm uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if index > m.index {
		m.index, m.raftTerm = index, raftTerm
	}
}

func (m *memoryNote) Position() (index, raftTerm uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.index, m.raftTerm
}
