package sweep

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync"
)

// Shard is a part of a sweep. Shard 2/8 (Index 2, Of 8) has every eighth run, beginning with run 2:
// the runs 2, 10, 18 and so on. The zero value is the whole sweep.
type Shard struct {
	Index int // which part this is, from 1 to Of; 0 if Of is 0
	Of    int // the number of parts; 0 or 1 for the whole sweep
}

// ParseShard reads "2/8": the second of eight parts.
func ParseShard(s string) (Shard, error) {
	i, n, _ := strings.Cut(s, "/")
	index, err1 := strconv.Atoi(i)
	of, err2 := strconv.Atoi(n)
	switch {
	case err1 != nil || err2 != nil || of < 1:
		return Shard{}, fmt.Errorf("invalid shard %.80q; expected NUMBER/TOTAL, such as 1/8 for the first of eight", s)
	case of > MaxRuns:
		return Shard{}, fmt.Errorf("a sweep can have at most %s shards, not %s", withCommas(MaxRuns), withCommas(of))
	case index < 1 || index > of:
		return Shard{}, fmt.Errorf("shard %d/%d is out of range; expected 1/%d to %d/%d", index, of, of, of, of)
	}
	return Shard{index, of}, nil
}

// String writes a shard as ParseShard reads it, such as "2/8". For the whole sweep, it returns "".
func (s Shard) String() string {
	if s.Of <= 1 {
		return ""
	}
	return fmt.Sprintf("%d/%d", s.Index, s.Of)
}

// parts returns into how many shards the sweep is divided.
func (s Shard) parts() int { return max(s.Of, 1) }

// First returns the shard's first run, counted from 1.
func (s Shard) First() int { return max(s.Index, 1) }

// Count returns how many of the sweep's runs the shard has.
func (s Shard) Count(runs int) int { return max(0, runs-s.First()+s.parts()) / s.parts() }

// Player plays a run. Several goroutines may call it at the same time. If it returns an error, the
// sweep ends.
type Player func(ctx context.Context, run int) (*Result, error)

// OnStateMachine is a [Player] that plays without Raft.
func (w *Sweep) OnStateMachine(_ context.Context, run int) (*Result, error) {
	return w.playDirect(run), nil
}

// PlayAll plays the runs of a shard and calls emit with each result, in the order of the runs.
// Several workers play at the same time. When all have ended, PlayAll returns the first error that
// play, emit or ctx gave.
func (w *Sweep) PlayAll(ctx context.Context, s Shard, workers int, play Player, emit func(*Result) error) error {
	return w.PlayRest(ctx, s, 0, workers, play, emit)
}

// PlayRest is PlayAll without the first runs of the shard, which are played already.
func (w *Sweep) PlayRest(ctx context.Context, s Shard, played, workers int, play Player, emit func(*Result) error) error {
	playNext := func(ctx context.Context, i int) (*Result, error) { return play(ctx, s.First()+(played+i)*s.parts()) }
	return InOrder(ctx, s.Count(w.Runs)-played, workers, playNext, emit)
}

// InOrder is [Sweep.PlayAll] for any n runs, which are counted from 0. Its memory does not depend on n.
func InOrder[T any](ctx context.Context, n, workers int, play func(context.Context, int) (T, error), emit func(T) error) error {
	type outcome struct {
		result T
		err    error
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	type job struct {
		run   int
		ended chan outcome
	}
	jobs := make(chan job, 16*workers)
	started := make(chan chan outcome, 16*workers) // one channel for each run, in the order of the runs
	var all sync.WaitGroup
	all.Go(func() {
		defer close(started)
		defer close(jobs)
		for i := 0; i < n && ctx.Err() == nil; i++ {
			ended := make(chan outcome, 1)
			started <- ended
			jobs <- job{i, ended}
		}
	})
	for range workers { // a new goroutine for each run would have to grow its stack each time
		all.Go(func() {
			for j := range jobs {
				var o outcome
				if ctx.Err() == nil {
					o.result, o.err = play(ctx, j.run)
				}
				j.ended <- o
			}
		})
	}
	for ended := range started {
		o := <-ended
		if o.err == nil && ctx.Err() == nil {
			o.err = emit(o.result)
		}
		if o.err != nil {
			cancel(o.err) // and read on, until all workers have ended
		}
	}
	all.Wait()
	return context.Cause(ctx)
}
