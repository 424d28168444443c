package console

import (
	"os"
	"path/filepath"
	"strings"

	"github.com/parley-sim/parley/node/host"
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
