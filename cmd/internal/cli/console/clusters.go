package console

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
)

// HasCluster reports whether there is a cluster in DataHome or PARLEY_DATA.
func HasCluster() bool { return os.Getenv("PARLEY_DATA") != "" || len(ConferencesAtHome()) > 0 }

// ConferencesAtHome lists the conferences in DataHome, except unfinished ones and those that --fresh has replaced.
func ConferencesAtHome() (folders []string) {
	entries, _ := os.ReadDir(DataHome)
	for _, x := range entries {
		folder := filepath.Join(DataHome, x.Name())
		isSetAside := strings.HasPrefix(x.Name(), ".") || strings.Contains(x.Name(), ".old-")
		if !isSetAside && host.IsConference(folder) {
			folders = append(folders, folder)
		}
	}
	return folders
}

// FlagsAsTyped returns the arguments for those of some flags that a command was given.
func FlagsAsTyped(c *cli.Context, names ...string) (arguments []string) {
	for _, name := range Those(names, c.IsSet) {
		values := c.StringSlice(name)
		switch on, isSwitch := c.Value(name).(bool); {
		case on:
			arguments = append(arguments, "--"+name)
		case isSwitch:
			arguments = append(arguments, "--"+name+"=false")
		case values == nil:
			values = []string{c.String(name)}
		}
		for _, value := range values {
			arguments = append(arguments, advice.Flag(name, value)...)
		}
	}
	return arguments
}

// Choice has the flags with which a user has chosen a cluster. Advice repeats them.
type Choice struct {
	Cluster []string // --data and --context
	Node    []string // --api and --identity, which work for only one capital
	as      []string // --as, if Node needs it
}

// ChoiceOf returns the choice in a command line. It is empty if that leaves the cluster to the environment or the default.
func ChoiceOf(c *cli.Context) Choice {
	x := Choice{Cluster: FlagsAsTyped(c, "data", "context"), Node: FlagsAsTyped(c, "api", "identity")}
	if x.Node != nil {
		x.as = FlagsAsTyped(c, "as")
	}
	return x
}

// Flags returns the flags for a command that reads the cluster.
func (x Choice) Flags() []string { return slices.Concat(x.as, x.Cluster, x.Node) }
