package clustercmd

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
)

func DownCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "down",
		Usage:       "stop a local cluster",
		Description: downHelp,
		Flags:       []cli.Flag{console.FolderFlag("stop the cluster in directory `DIR`")},
		Action: func(c *cli.Context) error {
			folder := c.String("data")
			if folder == "" {
				who, err := connect.TargetOrDefault(c)
				if err != nil {
					return err
				}
				folder = who.Data
			}
			if _, err := os.Stat(folder); errors.Is(err, os.ErrNotExist) {
				return connect.NoCluster(folder)
			}
			if err := connect.RefuseIfPlayed(c, folder); err != nil {
				return err
			}
			conference, err := host.OpenReadable(folder)
			if err != nil {
				return err
			}
			connect.WarnOfUnreadable(c, conference.Configs, conference.Unreadable)
			if len(conference.Configs) == 0 { // the locks are enough to stop the nodes, but no node can be asked
				stopped, err := conference.Stop(c.Context, e.Notices())
				if err != nil {
					return err
				}
				return printStopped(e, conference, stopped)
			}
			for _, config := range conference.Configs { // if a process was just killed, RunningPID waits until it has ended
				if _, err := config.RunningPID(c.Context); err != nil {
					return err
				}
			}
			lastCopy := lastCopyOfRecord(c.Context, conference)
			stopped, err := conference.Stop(c.Context, e.Notices())
			if err != nil {
				return err
			}
			if err := reportStrays(c.Context, e, conference); err != nil {
				return err
			}
			if len(stopped) > 0 {
				reportLostData(e, conference, lastCopy)
			}
			if elsewhere := connect.RunningElsewhere(c.Context, conference); elsewhere != nil {
				e.PrintErr("parley: %v, so it was not stopped. %s", elsewhere, connect.StopAdvice(elsewhere))
			}
			return printStopped(e, conference, stopped)
		},
	}
}

func printStopped(e *console.Env, c *host.Conference, stopped []string) error {
	if len(stopped) == 0 {
		return e.Print("no nodes were running in %s\n", c.Charter.Conference)
	}
	return e.Print("stopped %s\n", strings.Join(stopped, ", "))
}

// reportStrays looks for founders that still run on this machine, although their folders are gone,
// and prints how to stop them. parley down could not stop them, because it finds the process of a
// capital by a lock file in the capital's folder.
func reportStrays(ctx context.Context, e *console.Env, c *host.Conference) error {
	client, err := c.Client()
	if err != nil {
		return err
	}
	defer client.Close()
	missing := c.Missing()
	for _, id := range missing {
		if err := host.CheckReadable(filepath.Join(c.Folder, id)); err != nil {
			e.PrintErr("parley: %s's node may still be running: %v", id, err)
		}
	}
	strays := slices.DeleteFunc(slices.Clone(client.Peers), func(p host.Peer) bool {
		return !slices.Contains(missing, p.Capital) || !host.IsLoopback(p.API)
	})
	for _, x := range client.Machines(ctx, strays) {
		if x.Answered() && !host.IsConference(filepath.Dir(x.Data)) { // otherwise it has a folder, elsewhere
			e.PrintErr(`parley: %s's node is still running, but its directory is gone. To stop it, run %s`,
				x.ID, advice.Quoted(console.StopCommand(x.PID)))
		}
	}
	return nil
}
