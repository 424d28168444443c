package connect

import (
	"cmp"
	"os"
	"slices"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/text"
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

// IsDefault reports whether a command without flags finds a cluster, whether or not that is running.
func IsDefault(folder string) bool {
	one, _ := os.Stat(defaultFolder())
	other, _ := os.Stat(folder)
	return os.SameFile(one, other)
}

// defaultFolder returns the directory in PARLEY_DATA, that of the context, or the only one in DataHome. It can be "".
func defaultFolder() string {
	if exported := os.Getenv("PARLEY_DATA"); exported != "" {
		return exported
	}
	saved, err := LoadContexts()
	if err != nil {
		return ""
	}
	if name := cmp.Or(os.Getenv("PARLEY_CONTEXT"), saved.Current); name != "" {
		return saved.Contexts[name].Data
	}
	if all := console.ConferencesAtHome(); len(all) == 1 {
		return all[0]
	}
	return ""
}
