package stress

import (
	"context"

	"golang.org/x/sync/errgroup"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// cores shares out work. Its capacity is the number of processors, and it holds a token for each job of [cores.start].
type cores chan struct{}

// start waits until there are fewer such jobs than processors, and then does one in the background.
// The jobs of [cores.each] do not count, so they can call it. With one processor, it does the job at once.
func (c cores) start(job func()) {
	if cap(c) == 1 {
		job()
		return
	}
	c <- struct{}{}
	go func() {
		defer func() { <-c }()
		job()
	}()
}

// limit lets a player play only one run for each processor at a time, since each can take a process and its memory.
func (c cores) limit(play Player) Player {
	if play == nil {
		return nil // runs in this process wait for each other
	}
	playing := make(chan struct{}, cap(c))
	return func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
		playing <- struct{}{}
		defer func() { <-playing }()
		return play(ctx, s)
	}
}

// each does n jobs, one on each processor, until one fails.
func (c cores) each(n int, do func(i int) error) error {
	all, ctx := errgroup.WithContext(context.Background())
	all.SetLimit(cap(c))
	for i := 0; i < n && ctx.Err() == nil; i++ {
		all.Go(func() error {
			if ctx.Err() != nil { // a job has failed while this one waited for a processor
				return nil
			}
			return do(i)
		})
	}
	return all.Wait()
}
