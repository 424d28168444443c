package clustercmd

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/cmd/internal/cluster/launch"
	"github.com/parley-sim/parley/node/host"
)

// canJoin reports whether the holder of a cluster's lock has started it in this container, with a process for each node.
func canJoin(c *host.Conference, holder *host.RunningError) bool {
	wasStarted := func(x *host.Config) bool {
		pid := connect.PIDOf(c.Configs, x.Capital)
		return pid != holder.PID && (pid != 0 || x.Crashed())
	}
	if holder.NoPID != nil || !slices.ContainsFunc(c.Configs, wasStarted) {
		return false
	}
	lock, err := c.LockInMemory() // parley up --dev holds this one, too
	return err == nil && lock.Close() == nil
}

// checkStart returns an error if the cluster is known to be unable to start. It changes nothing.
func checkStart(ctx context.Context, c *host.Conference) (wasRunning bool, err error) {
	if err := checkCopy(ctx, c); err != nil {
		return false, err
	}
	for _, config := range c.Configs {
		pid, err := config.RunningPID(ctx)
		if err != nil {
			return false, err
		}
		wasRunning = wasRunning || pid != 0
	}
	s, err := connect.SessionOf(c)
	if err != nil {
		return false, err
	}
	defer s.Close()
	if why := s.WhyCannotStart(ctx); why != "" {
		return false, errors.New("up: nothing was started. " + why)
	}
	return wasRunning, nil
}

func rebuildLost(e *console.Env, c *host.Conference) error {
	s, err := connect.SessionOf(c)
	if err != nil {
		return err
	}
	defer s.Close()
	launch.RebuildLost(e, s, c)
	return nil
}

// start starts the nodes that are not running, except expelled ones. With --dev, they run in this process.
func start(ctx context.Context, e *console.Env, c *cli.Context, conference *host.Conference, background bool) (capitals, error) {
	if !c.Bool("dev") {
		s, err := connect.SessionOf(conference)
		if err != nil {
			return nil, err
		}
		defer s.Close()
		options := launch.StartOptions(e, background, c.String("log-level"))
		options.LeaveDown = s.Removed(ctx)
		return conference.Start(ctx, options)
	}
	if err := endFaults(ctx, e, conference); err != nil { // a node in this process stops if it is marked as crashed
		return nil, err
	}
	return startInProcess(ctx, e, conference)
}

// awaitWritableWithout waits until a move can be recorded. It does not wait if that needs nodes that could not start.
func awaitWritableWithout(ctx context.Context, c *host.Conference, failed []string) error {
	if len(failed) == 0 {
		return c.AwaitWritable(ctx)
	}
	s, err := connect.SessionOf(c)
	if err != nil {
		return err
	}
	defer s.Close()
	if voters := s.Network(ctx).Voters; len(voters) > 0 && !host.HasQuorumWithout(voters, failed) {
		return fmt.Errorf("up: there is no quorum without %s, which could not start", console.And(failed))
	}
	return c.AwaitWritable(ctx)
}

// stopAll stops the nodes that the cluster's directory has now, so also those that were admitted since the start.
func stopAll(ctx context.Context, e *console.Env, atStart *host.Conference) error {
	now, unread := host.OpenReadable(atStart.Folder)
	if unread != nil {
		now = atStart
	}
	_, err := now.StopCapitals(ctx, e.Notices())
	return errors.Join(err, unread)
}

func endFaults(ctx context.Context, e *console.Env, c *host.Conference) error {
	healed, err := c.EndFaults(ctx)
	if healed && err == nil {
		e.PrintErr("parley: healed all injected network faults")
	}
	return err
}
