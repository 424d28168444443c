package admincmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/connect"
	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim"
)

// noLeader names the capitals that are down and the faults of lines and disks, if they may explain why there is
// no leader. Otherwise it returns "".
func noLeader(s *connect.Session, st *host.ConferenceStatus) string {
	n := st.Network
	lines := s.LinesText(n) + s.ImpairedText(n) + connect.StorageText(st.Capitals)
	switch {
	case !st.HasMajority():
		return strings.TrimSpace("the cluster has no leader. " + s.NoMajority(st) + "\n" + lines)
	case lines == "":
		return ""
	case len(n.Down) > 0:
		lines += "Down: " + console.And(n.Down) + ". " + s.DownAdvice(n.Down...) + "."
	}
	return strings.TrimSpace("the cluster has no leader. " + connect.QuorumText(n) + lines)
}

// RaftCommands returns the commands about Raft: leader, chair and snapshot.
func RaftCommands(e *console.Env) []*cli.Command {
	return []*cli.Command{{
		Name: "leader", Usage: "show which node is the Raft leader", Flags: connect.ReadFlags(),
		Description: leaderHelp,
		Action: connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
			st := s.Status(ctx, s.Reader, s.Consistency)
			if st.Leader == "" {
				return &console.Failure{Status: sim.StatusUnknown, Text: cmp.Or(noLeader(s, st),
					`no known leader. Try again in a moment, or run "parley status" to see which nodes are running`)}
			}
			return e.Output(c, map[string]any{"leader": st.Leader, "raft_term": st.RaftTerm}, st.Leader+"\n")
		}),
	}, {
		Name: "chair", Usage: "transfer Raft leadership to a capital's node", ArgsUsage: "CAPITAL",
		Description: chairHelp,
		Flags:       connect.ClusterFlags(),
		Action: connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
			to := s.CapitalCalled(ctx, c.Args().First())
			n := s.Network(ctx)
			if slices.Contains(n.Down, to) && slices.Contains(n.Voters, to) {
				return console.Usagef("%s's node is down, so it cannot become leader. %s", to, s.DownAdvice(to))
			}
			if len(n.Unreachable(to)) > 0 && (!n.CanLead(to) || n.Broken(to, n.Leader)) && slices.Contains(n.Voters, to) {
				return fmt.Errorf("%s's node cannot become leader, because it cannot reach %s. %s",
					to, console.And(n.Unreachable(to)), s.LineAdvice(n))
			}
			a, err := s.MakeLeader(ctx, to)
			if errors.Is(err, node.ErrUnavailable) || errors.Is(err, context.DeadlineExceeded) {
				return fmt.Errorf("could not confirm that %s's node became leader.\n"+
					`Check "parley status", and try again if necessary`, to)
			} else if err != nil {
				return err
			}
			text := fmt.Sprintf("%s is now the Raft leader (previously %s).\n", a.Leader, a.From)
			if a.From == a.Leader {
				text = a.Leader + " is already the Raft leader.\n"
			}
			return e.Output(c, a, text)
		}),
	}, {
		Name: "snapshot", Usage: "take a snapshot of a node's record",
		Description: snapshotHelp, Flags: connect.ClusterFlags(),
		Action: connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
			a, err := s.OwnInterface().Snapshot(ctx)
			if err != nil {
				return err
			}
			text := "'s node took a snapshot.\n"
			if !a.Taken {
				text = "'s node has nothing new to store; no snapshot was taken.\n"
			}
			return e.Output(c, a, a.Capital+text)
		}),
	}}
}
