package clustercmd

import (
	"context"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/launch"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/node/support/advice"
)

// wantsControl reports whether to print a control link. By default, only a terminal gets one, because others
// can often read a log file.
func wantsControl(e *console.Env, c *cli.Context) (bool, error) {
	if c.Bool("control") && c.Bool("detach") {
		view := advice.CommandOn("view", "", append([]string{"--control"}, console.FlagsAsTyped(c, "data")...)...)
		return false, console.Usagef("up: --control cannot be used with --detach, which serves no page.\n"+
			"Start the cluster without --control, and then run %s", view)
	}
	if c.Bool("control") && c.Bool("no-page") {
		return false, console.Usagef("up: --control and --no-page cannot be used together; remove one of them")
	}
	if c.IsSet("control") {
		return c.Bool("control"), nil
	}
	_, isTerminal := console.Terminal(e.Stdout)
	return isTerminal, nil
}

// serveControl returns nil if the cluster cannot have controls. It says why only if the user has asked for them.
func serveControl(ctx context.Context, e *console.Env, c *cli.Context, p *live.Server, folder string) *launch.Control {
	control, err := launch.ServeControl(ctx, e, p, 0, folder, "up")
	if err != nil && c.Bool("control") {
		e.PrintErr("parley: warning: there is no control link: %v", err)
	}
	return control
}
