package admincmd

import (
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/bench"
	"github.com/parley-sim/parley/sim/text"
)

func BenchCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "bench",
		Usage:       "compare Parley's throughput with bare Raft",
		Description: benchHelp,
		Flags: []cli.Flag{
			&cli.IntFlag{Name: "capitals", Usage: "run `N` nodes in each cluster", Value: 5},
			&cli.IntFlag{Name: "clients", Usage: "run `N` clients, each sending one move at a time", Value: 64},
			&cli.IntFlag{Name: "rounds", Usage: "measure both clusters `N` times", Value: 5},
			&cli.DurationFlag{Name: "time", Usage: "run each measurement for duration `D`", Value: 2 * time.Second},
			&cli.StringFlag{Name: "through", Usage: "`WHICH` nodes Parley's clients connect to: all, leader or followers",
				Value: bench.All},
			&cli.StringFlag{Name: "data", Usage: "store the nodes' data in `DIR`, to measure that disk",
				DefaultText: "a temporary directory"},
			console.JSONFlag(),
		},
		Action: func(c *cli.Context) (err error) {
			o := bench.Options{Capitals: c.Int("capitals"), Clients: c.Int("clients"), Rounds: c.Int("rounds"),
				Time: c.Duration("time"), Through: c.String("through")}
			if err := o.Validate(); err != nil {
				return console.Usagef("bench: %v", err)
			}
			folder, err := os.MkdirTemp(c.String("data"), "parley-bench-")
			if err != nil {
				return console.Usagef("bench: cannot create a data directory: %v.\nChoose a different location with --data", err)
			}
			defer func() { err = errors.Join(err, os.RemoveAll(folder)) }()
			stop := e.CountSeconds("measuring")
			result, err := bench.Run(c.Context, folder, o)
			stop()
			if err != nil {
				return fmt.Errorf("bench: %w", err)
			}
			return e.Output(c, result, BenchText(result))
		},
	}
}

// BenchText describes the result of a measurement for a person.
func BenchText(r *bench.Result) string {
	at := map[string]string{bench.All: "", bench.Leader: " at the leader", bench.Followers: " at followers"}[r.Through]
	row := func(name string, s bench.Speed) []string {
		return []string{name, fmt.Sprintf("%9.0f", s.Commits), fmt.Sprintf("%.1f ms", s.P50), fmt.Sprintf("%.1f ms", s.P99)}
	}
	rows := [][]string{{"", "moves/s", "p50 latency", "p99 latency"}, row("bare raft", r.BareRaft), row("parley", r.Parley)}
	s := fmt.Sprintf("%s, %s%s, signed moves, on disk in %s\n\n%s\n"+
		"ratio_to_bare_raft %.2f (Parley's throughput divided by bare Raft's", text.Count(r.Capitals, "node"),
		text.Count(r.Clients, "client"), at, r.Folder, console.Table(rows), r.Ratio)
	if len(r.Ratios) > 1 {
		s += fmt.Sprintf("; median of %d rounds, from %.2f to %.2f", len(r.Ratios), slices.Min(r.Ratios), slices.Max(r.Ratios))
	}
	return s + ")\n"
}
