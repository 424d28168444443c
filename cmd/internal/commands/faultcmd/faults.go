package faultcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/typed"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

// faultKinds has an item for each fault of a script that is also a command.
var faultKinds = []struct {
	kind      model.FaultKind
	usage     string
	arguments string
	example   string
}{
	{model.FaultCrash, "kill nodes, keeping their data", "CAPITAL [CAPITAL...]", "leader"},
	{model.FaultRestart, "restart crashed nodes (default: all)", "[CAPITAL... | everything]", "kyiv"},
	{model.FaultPause, "freeze nodes, keeping their memory and role", "CAPITAL [CAPITAL...]", "leader"},
	{model.FaultResume, "resume paused nodes (default: all)", "[CAPITAL... | everything]", "kyiv"},
	{model.FaultIsolate, "disconnect nodes from all others", "CAPITAL [CAPITAL...]", "kyiv"},
	{model.FaultCut, "cut the link between two nodes in both directions", "CAPITAL CAPITAL", "kyiv moscow"},
	{model.FaultPartition, "split the network into two or more sides", "SIDE SIDE [SIDE...]", "kyiv,paris london,moscow,ankara"},
	{model.FaultSlow, "delay messages on one link or all of a node's links", "CAPITAL [CAPITAL]", "kyiv moscow --by 200ms"},
	{model.FaultDrop, "drop some messages on one link or all of a node's links", "CAPITAL [CAPITAL]", "kyiv moscow --rate 30%"},
	{model.FaultHeal, "repair one link, a node's links or all links", "[everything | CAPITAL | CAPITAL CAPITAL]", "kyiv moscow"},
}

// faultDetails has the help of the flag that says how bad a fault is.
var faultDetails = map[model.FaultKind]string{
	model.FaultSlow: "delay each message by `TIME`, such as 200ms",
	model.FaultDrop: "drop `SHARE` of the messages, such as 30%",
}

func FaultCommands(e *console.Env) (all []*cli.Command) {
	for _, x := range faultKinds {
		example := exampleOf(string(x.kind))
		var own []cli.Flag
		detail, hasDetail := faultDetails[x.kind]
		if hasDetail {
			own = append(own, &cli.StringFlag{Name: x.kind.Traits().Detail, Usage: detail})
		}
		all = append(all, &cli.Command{
			Name: string(x.kind), Usage: x.usage, ArgsUsage: x.arguments, Flags: console.WithText(connect.ClusterFlags(own...)...),
			Description: purposes[x.kind] + "\nExamples:\n  " + example + "\n\n" + FaultsHelp,
			Action: connect.InCluster(func(ctx context.Context, c *cli.Context, s *connect.Session) error {
				return causeFault(ctx, e, c, s, x.kind)
			}),
		})
	}
	return all
}

// TypedFault reads the fault of a command. It can still name the leader.
func TypedFault(e *console.Env, c *cli.Context, charter *terms.Charter) (*model.Fault, error) {
	return readFault(c, charter, func(warning string) { e.PrintErr("parley: warning: %s", warning) })
}

// clusterFault is like TypedFault, but leaves out the warning that a link is too slow. That warning has the limit
// of a simulation, and the command reports the effect on the cluster itself.
func clusterFault(e *console.Env, c *cli.Context, charter *terms.Charter) (*model.Fault, error) {
	if c.Command.Name == string(model.FaultSlow) {
		return readFault(c, charter, nil)
	}
	return TypedFault(e, c, charter)
}

func readFault(c *cli.Context, charter *terms.Charter, warn func(string)) (*model.Fault, error) {
	line, err := typed.Read(c, typed.Names{Charter: charter})
	if errors.As(err, &typed.FormError{}) {
		return nil, console.Usagef("%s: %v\nExample: %s", c.Command.Name, err, exampleOf(c.Command.Name))
	}
	if err != nil {
		return nil, console.Usagef("%s: %v", c.Command.Name, err)
	}
	f, err := line.Fault(warn)
	if err != nil {
		return nil, console.Usagef("%v", err)
	}
	if what, why := sim.UnsupportedFault(f, sim.Cluster); what != "" {
		return nil, console.Usagef("%s: a cluster does not support %s: %s", c.Command.Name, what, why)
	}
	return f, nil
}

func exampleOf(command string) string {
	for _, x := range faultKinds {
		if string(x.kind) == command {
			return "parley " + command + " " + x.example
		}
	}
	return ""
}

// causeFault carries out a fault, and says what is now so.
func causeFault(ctx context.Context, e *console.Env, c *cli.Context, s *connect.Session, kind model.FaultKind) error {
	s.UseKeysOf(s.Configs)
	open := host.OpenConference
	if kind == model.FaultRestart { // one node's settings do not keep the others from starting
		open = host.OpenReadable
	}
	conference, notAllowed := conferenceForFaults(s, open)
	known, err := s.ReadCharter(ctx)
	if err != nil {
		return cmp.Or(notAllowed, err)
	}
	charter := connect.WithCapitalsOf(*known, s.Configs) // while all are down, it has only the founders
	if kind == model.FaultRestart && c.NArg() > 0 {      // a restart can name an admitted capital whose directory is lost
		for _, id := range s.MissingDirectories() {
			charter = connect.WithCapitalsOf(*charter, []*host.Config{{Capital: id}})
		}
	}
	f, err := clusterFault(e, c, charter)
	if err != nil || notAllowed != nil {
		return cmp.Or(err, notAllowed)
	}
	if f, err = withLeader(ctx, s, f, charter); err != nil {
		return err
	}
	note := connect.BeginNote(ctx, s.Client, connect.ClockOf(s.Config))
	var done string
	switch {
	case kind.Traits().OnLinks:
		done, err = changeLines(ctx, c, s, conference, f)
	case kind == model.FaultPause, kind == model.FaultResume:
		done, err = pauseOrResume(ctx, s, conference, f)
	default:
		done, err = crashOrRestart(ctx, e, c, s, conference, f)
	}
	if errors.As(err, &partlyDone{}) && len(f.Capitals) > 0 {
		connect.NoteFault(e, s, note, f, s.AwaitNetwork(ctx, (*host.Network).Settled))
	}
	if err != nil {
		return err
	}
	if f.Leader != "" {
		done += " The leader was " + f.Leader + "."
	}
	s.AwaitNetwork(ctx, (*host.Network).Settled)
	n := s.Status(c.Context, nil, node.Local).Network // also after the time of --wait
	connect.NoteFault(e, s, note, f, n)
	text := done + "\n" + expelledText(n, f) + connect.QuorumText(n) + s.LinesText(n) + s.ImpairedText(n) +
		connect.StorageText(n.Machines()) + s.DownText(n)
	result := map[string]any{"fault": kind, "leader_before": f.Leader, "leader": n.Leader, "quorum": n.HasQuorum(),
		"can_record": console.Those(n.Running, n.CanRecord), "cut_off": console.Those(n.Running, n.CutOff),
		"down": append([]string{}, n.Down...)}
	if len(n.Paused) > 0 {
		result["paused"] = n.Paused
	}
	if n.BlockedElection != nil {
		result["blocked_election"] = n.BlockedElection
	}
	return e.Output(c, result, e.Wrap(c, text))
}

// conferenceForFaults returns the conference, if all its capitals allow faults.
func conferenceForFaults(s *connect.Session, open func(folder string) (*host.Conference, error)) (*host.Conference, error) {
	if s.Folder == "" {
		return nil, console.Usagef("injecting faults requires the whole cluster's directory; specify it with --data DIR")
	}
	conference, err := open(s.Folder)
	if err != nil {
		return nil, err
	}
	for _, config := range conference.Configs {
		if !config.Chaos {
			return nil, console.Usagef("this cluster does not allow faults.\n"+
				`To allow them, set "chaos": true in %s and restart the nodes`,
				filepath.Join(s.Folder, "*", host.ConfigFile))
		}
	}
	return conference, nil
}

// withLeader puts the capital that leads in the place of the word leader.
func withLeader(ctx context.Context, s *connect.Session, f *model.Fault,
	charter *terms.Charter) (*model.Fault, error) {
	if !f.NamesLeader(charter) {
		return f, nil
	}
	n := s.AwaitNetwork(ctx, func(n *host.Network) bool { return n.Leader != "" || !n.CanElect() })
	if n.Leader == "" {
		return nil, fmt.Errorf("the cluster has no leader, so nothing was changed. %s",
			connect.QuorumText(n)+s.LinesText(n)+s.DownText(n))
	}
	f, ok := f.WithLeader(n.Leader)
	if !ok {
		return nil, console.Usagef("%s's node is the leader, so both ends of the link are the same; choose a different capital",
			n.Leader)
	}
	return f, nil
}
