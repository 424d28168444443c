package scenariocmd

import (
	"sync"
	"sync/atomic"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

// stressProgress shows a bar or, in a pipe, a line every 30 s: build servers end a job that stays silent.
func stressProgress(e *console.Env) (set func(done, all int), shortest func(string), finish func()) {
	if bar := e.NewProgress("trying faults", 1); bar != nil {
		set = func(done, all int) { bar.Set(0, float64(done)/float64(all)) }
		shortest = func(finding string) { bar.SetNote("Shortest so far: " + finding) }
		return set, shortest, bar.Done
	}
	var percent atomic.Int64
	var teller sync.WaitGroup
	finished := make(chan struct{})
	teller.Go(func() {
		for {
			select {
			case <-finished:
				return
			case <-time.After(30 * time.Second):
				e.PrintErr("stress: %d %% done", percent.Load())
			}
		}
	})
	set = func(done, all int) { percent.Store(100 * int64(done) / int64(all)) }
	return set, nil, func() {
		close(finished)
		teller.Wait()
	}
}
