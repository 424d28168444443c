package admincmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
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
	case lines == "" && n.BlockedElection == nil && len(n.Hindered()) == 0:
		return ""
	}
	return strings.TrimSpace("the cluster has no leader. " + connect.QuorumText(n) + lines + s.DownText(n))
}

// RaftCommands returns the commands about Raft: leader, chair and snapshot.
func RaftCommands(e *console.Env) []*cli.Command {
	return []*cli.Command{{
		Name: "leader", Usage: "show which node is the Raft leader", Flags: connect.ReadFlags(),
		Description: leaderHelp,
		Action: connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
			st := s.Status(ctx, s.Reader, s.Consistency)
			for st.Leader == "" && c.IsSet("wait") && host.Pause(ctx, connect.WatchPause) {
				if next := s.Status(ctx, s.Reader, s.Consistency); next.Leader != "" || ctx.Err() == nil { // afterwards, all seem down
					st = next
				}
			}
			if st.Leader == "" {
				return &console.Failure{Status: sim.StatusUnknown, Text: cmp.Or(noLeader(s, st),
					"no known leader. Try again in a moment, or run "+s.Command("status")+" to see which nodes are running")}
			}
			return e.Output(c, map[string]any{"leader": st.Leader, "raft_term": st.RaftTerm}, st.Leader+"\n")
		}),
	}, {
		Name: "chair", Usage: "transfer Raft leadership to a capital's node", ArgsUsage: "CAPITAL",
		Description: chairHelp,
		Flags:       connect.ClusterFlags(),
		Action: connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
			to := s.CapitalCalled(ctx, c.Args().First())
			a, err := transferLeadership(ctx, c, s, to)
			if err != nil {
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
			chosen := s.DefaultNode(ctx)
			s.At = chosen.Capital // the node to diagnose if there is no response
			a, err := s.Interfaces(chosen).Snapshot(ctx)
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

// transferLeadership makes a capital's node the leader, or says what in the cluster's state prevents that.
func transferLeadership(ctx context.Context, c *cli.Context, s *connect.Session, to string) (api.LeaderAnswer, error) {
	var none api.LeaderAnswer
	n := s.Network(ctx)
	if slices.Contains(n.Down, to) {
		return none, notResponding(s, n, to)
	}
	if len(n.Unreachable(to)) > 0 && (!n.CanLead(to) || n.Broken(to, n.Leader)) && slices.Contains(n.Voters, to) {
		return none, fmt.Errorf("%s's node cannot become leader, because it cannot reach %s. %s",
			to, console.And(n.Unreachable(to)), s.LineAdvice(n))
	}
	if slow := n.TooSlow(to); len(slow) > 0 && n.Counts(to) && (!n.CanLead(to) || slices.Contains(slow, n.Leader)) {
		return none, fmt.Errorf("%s's node cannot become leader, because its links to %s are too slow.\n%s",
			to, console.And(slow), s.ImpairedText(n))
	}
	a, err := s.MakeLeader(ctx, to)
	_, isDown := errors.AsType[*host.InputError](err)
	switch {
	case isDown && slices.Contains(n.Expelled, to):
		return none, console.Usagef("%s has been expelled, so its node cannot become leader", to)
	case isDown:
		return none, notResponding(s, s.Network(c.Context), to)
	case errors.Is(err, node.ErrUnavailable), errors.Is(err, context.DeadlineExceeded):
		cause := cmp.Or(s.Diagnose(c.Context, to), "check "+s.Command("status")+", and try again if necessary")
		return none, fmt.Errorf("could not confirm that %s's node became leader: %s", to, cause)
	}
	return a, err
}

func notResponding(s *connect.Session, n *host.Network, id string) error {
	return console.Usagef("%s's node is not responding, so it cannot become leader. %s", id, s.DownAdvice(n.Down...))
}
