package teachcmd

import (
	"os"
	"path/filepath"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/webpage"
	"github.com/parley-sim/parley/cmd/internal/web/editor/web"
	"github.com/parley-sim/parley/cmd/internal/web/live"
)

const stageHelp = `Opens the Raft visualizer, which runs real Raft nodes one click at a time.
Choose which timer fires, which link is cut and which message is lost, or
play a prepared scene.

Examples:
  parley stage
  parley stage timeouts    open a scene: why election timeouts are random
  parley stage puzzles     open the list of puzzles
  parley stage 'LINK'      open a link from the Copy link button
  parley stage --no-open   print the URL without opening a browser

Click Puzzles for eighteen student puzzles. Progress is saved to
parley/puzzles.json in your configuration directory.

Only this machine can open the page. Press Ctrl-C to stop.

Exit status:
  0  the visualizer was stopped
  2  invalid arguments, or the server could not start`

func StageCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "stage",
		Usage:       "open the interactive Raft visualizer",
		ArgsUsage:   "[SCENE | LINK]",
		Description: stageHelp,
		Flags:       []cli.Flag{webpage.NoOpenFlag()},
		Action: func(c *cli.Context) error {
			if c.NArg() > 1 {
				return console.Usagef("stage: too many arguments; expected one scene")
			}
			scene, err := live.AddressIn(c.Args().First())
			if err != nil {
				return console.Usagef("stage: %v", err)
			}
			p, err := live.StageWithProgress(c.Context, web.WriteStage, progressFile())
			if err != nil {
				return console.Usagef("%v", err)
			}
			defer p.Close()
			address := p.Address
			if scene != "" {
				address += "#stage=" + scene
			}
			return webpage.ShowUntilInterrupted(e, c, address+"\n", address)
		},
	}
}

// progressFile returns where the puzzles are kept. Without a home it returns "", and the page says so.
func progressFile() string {
	folder, err := os.UserConfigDir()
	if err != nil {
		return ""
	}
	return filepath.Join(folder, "parley", "puzzles.json")
}
