package clustercmd

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/host"
)

// watch prints changes of the capitals' states. It returns nil when ctx ends, and an error when all
// capitals have ended by themselves, or the folder is gone.
func watch(ctx context.Context, e *console.Env, c *host.Conference, running capitals, ended <-chan struct{}) error {
	client, err := c.Client()
	if err != nil {
		return err
	}
	defer client.Close()
	known := map[string]string{}
	goesOn := func(config *host.Config) bool {
		return config.Crashed() || connect.PIDOf(c.Configs, config.Capital) != 0
	}
	for !c.Gone() {
		addStartedNodes(client, c.Folder)
		for _, x := range client.Machines(ctx, client.Peers) {
			state := x.State
			if why, _, _ := strings.Cut(running.ExitReason(x.ID), "\n"); why != "" && !x.Answered() {
				state += "; its process exited: " + why
			}
			if ctx.Err() != nil { // then a capital can seem to be down, although it runs
				return nil
			}
			if known[x.ID] != state {
				err = errors.Join(err, e.Print("%s: %s\n", x.ID, state))
			}
			known[x.ID] = state
		}
		if err != nil {
			return err
		}
		select {
		case <-time.After(connect.WatchPause):
		case <-ctx.Done():
		case <-ended:
			if c.Gone() || slices.ContainsFunc(c.Configs, goesOn) { // parley restart can start them again, or has done so
				host.Pause(ctx, connect.WatchPause)
				continue
			}
			return fmt.Errorf("all nodes have exited; check their logs: %s", filepath.Join(c.Folder, "*", host.LogFile))
		}
	}
	return fmt.Errorf("the nodes exited because %s was deleted, moved or replaced", c.WhatIsGone())
}

// addStartedNodes tells a client of the running nodes that were added to a cluster's directory since.
func addStartedNodes(client *host.Client, folder string) {
	configs, _ := host.Configs(folder) // a directory that is being written is found the next time
	for _, x := range configs {
		isKnown := slices.ContainsFunc(client.Peers, func(p host.Peer) bool { return p.Capital == x.Capital })
		if !isKnown && connect.PIDOf(configs, x.Capital) != 0 {
			_, _ = client.AddPeer(x.Capital, "https://"+x.API.Address()) // it may have an expelled node's port
		}
	}
}

// awaitUnlocked returns when no other process holds the lock of a cluster's directory, or ctx ends.
func awaitUnlocked(ctx context.Context, folder string) {
	c := &host.Conference{Folder: folder}
	for host.Pause(ctx, connect.WatchPause) {
		lock, err := c.Lock()
		if err == nil {
			_ = lock.Close() // nothing was written
		}
		if _, isLocked := errors.AsType[*host.RunningError](err); !isLocked {
			return
		}
	}
}
