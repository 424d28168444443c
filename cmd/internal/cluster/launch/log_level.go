package launch

import (
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/host"
)

const (
	defaultLogLevel = "info"
	logLevelFile    = "log-level" // in a node's directory: the level of its last process; without it, the default
)

var logLevels = []string{"debug", "info", "warn", "error"}

// LogLevelFlag returns the flag that sets how much a node logs.
func LogLevelFlag() cli.Flag {
	return console.ChoiceFlag("log-level", "minimum log level `L`: debug, info, warn or error", defaultLogLevel, logLevels...)
}

// SaveLogLevel stores a node's log level for [LastLogLevel]. The caller holds the node's lock.
func SaveLogLevel(config *host.Config, level string) error {
	if level == LastLogLevel(config) {
		return nil
	}
	return os.WriteFile(filepath.Join(config.Folder(), logLevelFile), []byte(level+"\n"), 0o600)
}

// LastLogLevel returns the log level with which a node last ran, or the default if that is not known.
func LastLogLevel(config *host.Config) string {
	saved, _ := os.ReadFile(filepath.Join(config.Folder(), logLevelFile)) // usually there is none
	if level := strings.TrimSpace(string(saved)); slices.Contains(logLevels, level) {
		return level
	}
	return defaultLogLevel
}
