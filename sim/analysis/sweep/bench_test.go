package sweep_test

import (
	"context"
	"errors"
	"io"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/edit"
	"github.com/parley-sim/parley/sim/analysis/sweep"
)

// longSweep returns a sweep of [sweep.MaxRuns] runs, which are played without Raft.
func longSweep(tb testing.TB, vary ...string) *sweep.Sweep {
	tb.Helper()
	w, err := newSweep(tb, sweep.MaxRuns, 1, true, vary...)
	if err != nil {
		tb.Fatal(err)
	}
	return w
}

// BenchmarkDirect measures how fast two workers play runs without Raft. This includes the time to
// encode the results as JSON and to add them up.
func BenchmarkDirect(b *testing.B) {
	w := longSweep(b, "seed", "london.walk_away=3..12", "moscow.red_lines=on,off", "force=un,coalition")
	sum := w.NewSum(sweep.Shard{})
	write, err := w.NewWriter("runs.jsonl", sweep.Shard{}, io.Discard)
	if err != nil {
		b.Fatal(err)
	}
	b.ReportAllocs()
	ctx, stop := context.WithCancel(b.Context())
	defer stop()
	played := make(chan struct{}) // receives a value for each run
	done := make(chan error, 1)
	go func() {
		done <- w.PlayAll(ctx, sweep.Shard{}, 2, w.OnStateMachine, func(r *sweep.Result) error {
			sum.Add(r)
			if err := write(r); err != nil {
				return err
			}
			select {
			case played <- struct{}{}:
				return nil
			case <-ctx.Done():
				return ctx.Err()
			}
		})
	}()
	for b.Loop() {
		<-played
	}
	b.ReportMetric(float64(b.N)/b.Elapsed().Seconds(), "runs/s")
	stop()
	<-done
}

// TestPlayAllStops checks that PlayAll ends after the first error that play, emit or ctx gives, and
// returns this error.
func TestPlayAllStops(t *testing.T) {
	w := longSweep(t, "seed", "london.walk_away=3..12")
	broken := errors.New("broken")
	play := func(ctx context.Context, run int) (*sweep.Result, error) {
		if run == 40 {
			return nil, broken
		}
		return w.OnStateMachine(ctx, run)
	}
	emitted := 0
	count := func(*sweep.Result) error { emitted++; return nil }
	if err := w.PlayAll(t.Context(), sweep.Shard{}, 3, play, count); !errors.Is(err, broken) || emitted != 39 {
		t.Errorf("play failed in run 40: PlayAll returned the error %v after %d results, want %q after 39", err, emitted, broken)
	}
	fail := func(*sweep.Result) error { return broken }
	if err := w.PlayAll(t.Context(), sweep.Shard{}, 3, w.OnStateMachine, fail); !errors.Is(err, broken) {
		t.Errorf("emit failed: PlayAll returned the error %v, want %q", err, broken)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := w.PlayAll(ctx, sweep.Shard{}, 3, w.OnStateMachine, count); !errors.Is(err, context.Canceled) {
		t.Errorf("ctx was cancelled: PlayAll returned the error %v, want %q", err, context.Canceled)
	}
}

// BenchmarkMonth measures single runs of one-month-truce in which only the seed varies.
func BenchmarkMonth(b *testing.B) {
	file, text, err := scenarios.Open("one-month-truce")
	if err != nil {
		b.Fatal(err)
	}
	s, err := scenarios.Parse(file, edit.WithEarlierFormat(text))
	if err != nil {
		b.Fatal(err)
	}
	w, err := sweep.New(sweep.Config{Runs: sweep.MaxRuns, Seed: 1, Direct: true}, s)
	if err != nil {
		b.Fatal(err)
	}
	for run := 1; b.Loop(); run++ {
		if _, err := w.OnStateMachine(b.Context(), run); err != nil {
			b.Fatal(err)
		}
	}
}
