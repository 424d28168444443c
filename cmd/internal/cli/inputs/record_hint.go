package inputs

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/scenarios"
)

// CheckNoRecord returns an error that leads to a scenario, if a path is the folder of a conference or a backup.
func CheckNoRecord(path string) error {
	const message = "%s is %s, not a scenario. To convert it, run: %s"
	switch {
	case path != "" && host.IsConference(path):
		return fmt.Errorf(message, path, "a cluster's data directory", console.KeepCommand("--data", path))
	case IsBackup(path):
		return fmt.Errorf(message, path, "a backup", console.KeepCommand(advice.File(path)))
	}
	return nil
}

func IsBackup(path string) bool {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() { // a pipe can be read only once
		return false
	}
	f, err := os.Open(path)
	if err != nil {
		return false
	}
	defer func() { _ = f.Close() }() // the file was only read
	beginning := make([]byte, 64)
	n, _ := f.Read(beginning)
	return bytes.HasPrefix(beginning[:n], []byte(`{"format":"parley-backup"`))
}

// warnOfUnplayedScript warns if a file is the copy that a conference has of its scenario.
func warnOfUnplayedScript(e *console.Env, path string) {
	folder := filepath.Dir(path)
	if !host.IsConference(folder) {
		return
	}
	if _, own, _ := host.Scenario(folder); own == filepath.Clean(path) {
		e.PrintErr(`warning: "parley up" did not run the script in %s. `+
			"To save the cluster's actual moves as a scenario, run: %s",
			path, console.KeepCommand("--data", folder))
	}
}

// hintAtCluster says how to use the cluster's moves, if a name is no scenario and so may be one of the cluster's plans.
func hintAtCluster(e *console.Env, names []string) {
	isUnknown := func(name string) bool {
		_, err := os.Stat(name)
		return err != nil && name != "-" && !console.IsYAML(name) && !slices.Contains(scenarios.All(), name)
	}
	if slices.ContainsFunc(names, isUnknown) && console.HasCluster() {
		e.PrintErr("%s", console.KeepHint())
	}
}
