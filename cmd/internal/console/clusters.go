package console

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/parley-sim/parley/node/host"
)

// KeepCommand saves a cluster's moves as a scenario.
const KeepCommand = "parley record --keep typed.yaml"

// KeepHint is for a user who expects a command for scenarios to read a cluster.
const KeepHint = "To use a cluster's moves, first save them as a scenario:\n  " + KeepCommand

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
