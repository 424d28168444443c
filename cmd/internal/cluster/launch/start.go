package launch

import (
	"context"
	"os/exec"
	"path/filepath"
	"strconv"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/node/host"
)

// ChaosFlag returns the flag that allows simulated faults.
func ChaosFlag() cli.Flag {
	return console.BoolFlag("chaos", "create a cluster for simulations: allow injected faults, "+
		"and process vote deadlines only when a move arrives")
}

// ServePage serves the page of a capital's conference to browsers of this machine. If there can be
// no page, it returns nil and, unless ctx has ended, prints the reason. The caller closes the page.
func ServePage(ctx context.Context, e *console.Env, config *host.Config, typed page.Typed, others ...*host.Config) (p *live.Server) {
	charter, err := config.LoadCharter()
	var client *host.Client
	if err == nil {
		client, err = config.Client()
	}
	if err == nil {
		client.UseKeysOf(others)
		p, err = live.ServeTyped(ctx, 0, client, charter, typed)
	}
	if err != nil && ctx.Err() == nil {
		e.PrintErr("parley: cannot serve the live view: %v", err)
	}
	return p
}

// StartOptions says how to start a capital as a process of this program.
func StartOptions(e *console.Env, detach bool, logLevel string) host.StartOptions {
	return host.StartOptions{Detached: detach, Notices: e.Notices(), Command: func(config *host.Config) *exec.Cmd {
		return e.Command("node", "--config", filepath.Join(config.Folder(), host.ConfigFile), "--log-level", logLevel,
			"--log-file", filepath.Join(config.Folder(), host.LogFile), "--with-folder", "--with-parent="+strconv.FormatBool(!detach))
	}}
}
