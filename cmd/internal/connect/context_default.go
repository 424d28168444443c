package connect

import (
	"os"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/console"
	"github.com/parley-sim/parley/node/child"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/report/text"
)

// TargetOrDefault is like TargetOf. If nothing says where the conference is, it takes the only one in DataHome,
// or the only one there that runs.
func TargetOrDefault(c *cli.Context) (Target, error) {
	who, err := TargetOf(c)
	if err != nil || who.Data != "" || who.API != "" || who.Identity != "" {
		return who, err
	}
	switch all := console.ConferencesAtHome(); {
	case len(all) == 1:
		who.Data = all[0]
	case len(all) > 1:
		if running := console.Those(all, isRunning); len(running) == 1 {
			who.Data = running[0]
			break
		}
		return who, console.Usagef("found %d clusters; select one with --data: %s", len(all), text.Join(all, "or"))
	}
	return who, nil
}

// isRunning reports whether a node of a conference has a process. In doubt it has, so that no move goes to another.
func isRunning(folder string) bool {
	configs, err := host.Configs(folder)
	return err != nil || slices.ContainsFunc(configs, func(config *host.Config) bool {
		pid, err := config.PID()
		return pid != 0 || err != nil
	})
}

// DataFlag returns what a command needs at its end to reach a conference. That is nothing for the one in
// PARLEY_DATA, and for the only one in DataHome.
func DataFlag(folder string) string {
	flag := " --data " + child.Quote(folder)
	all := console.ConferencesAtHome()
	saved, err := LoadContexts()
	isNamed := err != nil || saved.Current != "" || os.Getenv("PARLEY_CONTEXT") != ""
	if exported := os.Getenv("PARLEY_DATA"); exported != "" { // it overrides a context
		all, isNamed = []string{exported}, false
	}
	if len(all) != 1 || isNamed {
		return flag
	}
	one, _ := os.Stat(all[0])
	other, _ := os.Stat(folder)
	if os.SameFile(one, other) {
		return ""
	}
	return flag
}
