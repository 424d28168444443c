package scenariocmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cli/webpage"
	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/cmd/internal/web/editor/web"
	"github.com/parley-sim/parley/cmd/internal/web/live"
	"github.com/parley-sim/parley/cmd/internal/web/page"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/trace"
)

const editHelp = `Opens a scenario in the browser editor. Drag a fault or a move on the Run
tab, and Parley reruns the scenario on real Raft. The Terms tab shows who
accepts a plan, and which value would make everyone accept it.

Examples:
  parley edit march-truce
  parley edit talks.yaml --no-open

FILE is a scenario file or the id of a built-in scenario. If all its votes
are scripted, only the Run tab is shown. External programs are not run.

The editor saves each change to the file, and picks up changes made in other
editors. If you change a built-in scenario, a copy is saved as a new file in
the current directory.

Only this machine can open the page. Press Ctrl-C to stop.

Exit status:
  0  the editor was stopped
  2  invalid arguments, or the file was not found`

func EditCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "edit",
		Usage:       "edit a scenario's moves, faults and terms in the browser",
		ArgsUsage:   "FILE",
		Description: editHelp,
		Flags:       []cli.Flag{webpage.NoOpenFlag()},
		Action: func(c *cli.Context) error {
			file, copied, err := fileToEdit(c.Args().First())
			if err != nil {
				return console.Usagef("edit: %v", err)
			}
			engine := editor.New(func(ctx context.Context, s *model.Scenario, text []byte) (*trace.Run, error) {
				runs, err := inputs.PlayTraced(ctx, e, &inputs.Source{Scenario: s, Text: text}, false, s.Seed)
				if err != nil {
					return nil, err
				}
				return runs[0], nil
			}, page.Film)
			write := func(w io.Writer, text string) error {
				opening, err := engine.Opening(c.Context, text, filepath.Base(file))
				if err != nil {
					return err
				}
				_, err = os.Stat(file)
				opening.Unsaved = err != nil
				if live.Manual() != "" {
					opening.Manual = "manual.html"
				}
				return (&web.Page{Opening: opening}).Write(w)
			}
			var p *live.Server
			if copied == nil {
				p, err = live.Edit(c.Context, file, engine, write)
			} else {
				p, err = live.EditCopy(c.Context, file, copied, engine, write)
			}
			if err != nil {
				return console.Usagef("%v", err)
			}
			defer p.Close()
			return webpage.ShowUntilInterrupted(e, c, p.Address+"\n", p.Address)
		},
	}
}

// fileToEdit returns the file that a name stands for. For a scenario of the library, that is a file which does not
// exist yet, and copied has its text.
func fileToEdit(name string) (file string, copied []byte, err error) {
	if _, err := os.Stat(name); !errors.Is(err, os.ErrNotExist) {
		return name, nil, nil
	}
	if file, copied, err = scenarios.Open(name); err != nil {
		return "", nil, err
	}
	id := strings.TrimSuffix(file, ".yaml")
	for n := 2; ; n++ {
		if _, err := os.Lstat(file); err != nil {
			return file, copied, nil
		}
		file = fmt.Sprintf("%s-%d.yaml", id, n)
	}
}
