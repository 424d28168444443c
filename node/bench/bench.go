// Package bench measures how many moves a conference of Parley records in a second. For comparison,
// it also measures hashicorp/raft alone on the same machine.
// This package serves the parley command. To talk to a cluster, use [github.com/parley-sim/parley/node/api].
package bench

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/parley-sim/parley/node/support/textfile"
)

// Options are the settings of a measurement.
type Options struct {
	Capitals int           // number of capitals in the conference
	Clients  int           // number of clients that submit moves at the same time
	Rounds   int           // number of rounds; each measures both systems: Parley, and Raft alone
	Time     time.Duration // how long each system is measured in a round
	Through  string        // the capitals that receive the clients' moves: All, Leader or Followers
}

// The values of Options.Through.
const (
	All       = "all"       // the clients are spread over all capitals
	Leader    = "leader"    // all clients send their moves to the leader
	Followers = "followers" // the clients are spread over all capitals except the leader
)

// Validate returns an error if an option is wrong. The error names the flag of parley bench.
func (o *Options) Validate() error {
	for _, f := range []struct {
		name       string
		value, max int
	}{{"capitals", o.Capitals, 101}, {"clients", o.Clients, 10_000}, {"rounds", o.Rounds, 1000}} {
		if f.value < 1 || f.value > f.max {
			return fmt.Errorf("--%s must be a number from 1 to %d, not %d", f.name, f.max, f.value)
		}
	}
	switch {
	case !slices.Contains([]string{All, Leader, Followers}, o.Through):
		return fmt.Errorf(`--through must be "all", "leader" or "followers", not %.40q`, o.Through)
	case o.Through == Followers && o.Capitals == 1:
		return errors.New("--through followers needs --capitals 2 or more")
	case o.Time < time.Millisecond || o.Time > time.Hour:
		return fmt.Errorf("--time must be a duration from 1ms to 1h, not %s", textfile.Duration(o.Time))
	}
	return nil
}

// Result is the result of a measurement. parley bench --json prints it.
type Result struct {
	Capitals int     `json:"capitals"` // number of capitals in the conference
	Clients  int     `json:"clients"`  // number of clients that submitted moves at the same time
	Through  string  `json:"through"`  // the capitals that received the clients' moves
	Rounds   int     `json:"rounds"`   // number of rounds; each measured both systems: Parley, and Raft alone
	Seconds  float64 `json:"seconds"`  // how long each system was measured in a round
	Folder   string  `json:"folder"`   // the folder to which both systems wrote their data

	Parley   Speed `json:"parley"`    // the speed of Parley
	BareRaft Speed `json:"bare_raft"` // the speed of Raft alone

	// Ratio is the median of Ratios.
	Ratio  float64   `json:"ratio_to_bare_raft"`
	Ratios []float64 `json:"ratios"` // for each round: Parley's commits per second, divided by those of Raft alone
}

// Speed says how fast one system was in one round. The system is either Parley, or Raft without
// Parley. In a Result, each number is the median of all rounds.
type Speed struct {
	Commits float64 `json:"commits_per_second"` // number of moves that were committed in a second
	P50     float64 `json:"p50_ms"`             // half of the commits took at most this time, in milliseconds
	P99     float64 `json:"p99_ms"`             // 99 % of the commits took at most this time, in milliseconds
}

// Run measures two systems in each round, one after the other: Parley, and Raft alone. Their order
// changes from round to round. Both write their data to the folder.
func Run(ctx context.Context, folder string, o Options) (r *Result, err error) {
	parley, err := startParley(ctx, folder, o.Capitals, o.Through)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, parley.stop()) }()
	bare, err := startBare(ctx, folder, o.Capitals)
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, bare.stop()) }()
	r = &Result{Capitals: o.Capitals, Clients: o.Clients, Through: o.Through, Rounds: o.Rounds, Seconds: o.Time.Seconds(), Folder: folder}
	systems, results := [2]system{parley, bare}, [2][]Speed{}
	for round := range o.Rounds + 1 {
		d := o.Time
		if round == 0 {
			d = min(d, 500*time.Millisecond) // this round only opens connections and fills caches, and does not count
		}
		for turn := range 2 {
			i := (turn + round) % 2
			speed, err := runClients(ctx, systems[i], o.Clients, d)
			if err != nil {
				return nil, err
			}
			if round > 0 {
				results[i] = append(results[i], speed)
			}
		}
	}
	for i := range o.Rounds {
		r.Ratios = append(r.Ratios, results[0][i].Commits/results[1][i].Commits)
	}
	r.Parley, r.BareRaft, r.Ratio = medians(results[0]), medians(results[1]), median(r.Ratios)
	return r, nil
}

// system is one of the compared systems: Parley, or Raft alone.
type system interface {
	// commit submits a move, and returns when the move is committed. The parameter "client" says
	// which client submits the move: 0 is the first.
	commit(ctx context.Context, client int) error
}

// runClients measures how fast a system commits moves. For the time d, each client submits one move
// after the other.
func runClients(ctx context.Context, measured system, clients int, d time.Duration) (Speed, error) {
	ctx, cancel := context.WithTimeout(ctx, d+time.Minute)
	defer cancel()
	times, errs := make([][]time.Duration, clients), make([]error, clients)
	began := time.Now()
	var all sync.WaitGroup
	for i := range clients {
		all.Go(func() {
			for start := began; start.Sub(began) < d; {
				if errs[i] = measured.commit(ctx, i); errs[i] != nil {
					return
				}
				now := time.Now()
				times[i] = append(times[i], now.Sub(start))
				start = now
			}
		})
	}
	all.Wait()
	took := time.Since(began)
	for _, err := range errs {
		if err != nil { // all clients usually have the same error, so the first error is enough
			return Speed{}, err
		}
	}
	latencies := slices.Concat(times...)
	slices.Sort(latencies)
	percentile := func(part float64) float64 {
		return latencies[int(part*float64(len(latencies)-1))].Seconds() * 1000
	}
	return Speed{Commits: float64(len(latencies)) / took.Seconds(), P50: percentile(0.5), P99: percentile(0.99)}, nil
}

// medians returns a Speed in which each field is the median of that field in the given speeds.
func medians(speeds []Speed) Speed {
	var commits, p50, p99 []float64
	for _, s := range speeds {
		commits, p50, p99 = append(commits, s.Commits), append(p50, s.P50), append(p99, s.P99)
	}
	return Speed{Commits: median(commits), P50: median(p50), P99: median(p99)}
}

func median(v []float64) float64 {
	v = slices.Sorted(slices.Values(v))
	if len(v)%2 == 1 {
		return v[len(v)/2]
	}
	return (v[len(v)/2-1] + v[len(v)/2]) / 2
}
