package clustercmd

import (
	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/cluster/attach"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/scenarios/model"
)

// scriptCommand returns the command that runs the script of a cluster's scenario on that cluster, or "" if the
// command would be refused. It always has --data, because "parley run" has no default cluster.
func scriptCommand(e *console.Env, c *cli.Context, conference *host.Conference, s *model.Scenario) string {
	if s == nil || len(s.Script) == 0 {
		return ""
	}
	source, ownCopy, err := host.Scenario(conference.Folder)
	if err != nil || !attach.CanRun(c.Context, e, conference.Folder, &inputs.Source{Scenario: s, Text: source}) {
		return ""
	}
	file := scenarioFile(c, conference)
	if !inputs.CanReadAgain(file) {
		file = ownCopy
	}
	return advice.LineOn("run", file, advice.Flag("data", conference.Folder)...)
}
