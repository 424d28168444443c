package console

import (
	"fmt"
	"runtime"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/child"
)

// KillCommand returns the command that kills a process on this system.
func KillCommand(pid int) string {
	if runtime.GOOS == "windows" {
		return fmt.Sprintf("taskkill /F /PID %d", pid)
	}
	return fmt.Sprintf("kill -9 %d", pid)
}

// StopCommand returns the command that asks a process to end. Windows can only kill it.
func StopCommand(pid int) string {
	if runtime.GOOS == "windows" {
		return KillCommand(pid)
	}
	return fmt.Sprintf("kill %d", pid)
}

// ExportCommand returns the command that sets an environment variable: in PowerShell on Windows,
// and in sh elsewhere.
func ExportCommand(name, value string) string {
	if runtime.GOOS == "windows" {
		return fmt.Sprintf("$env:%s = '%s'", name, strings.ReplaceAll(value, "'", "''"))
	}
	if strings.ContainsAny(value, " \t\n'\"\\$`&|;<>()[]{}*?!#~") {
		value = "'" + strings.ReplaceAll(value, "'", `'\''`) + "'"
	}
	return fmt.Sprintf("export %s=%s", name, value)
}

// KeepCommand returns the command that saves a cluster's moves as a scenario. The arguments choose the cluster or a backup.
func KeepCommand(source ...string) string {
	return advice.Line(append([]string{"record", "--keep", "typed.yaml"}, source...)...)
}

// KeepHint is for a user who expects a command for scenarios to read a cluster.
func KeepHint(source ...string) string {
	return "To use a cluster's moves, first save them as a scenario:\n  " + KeepCommand(source...)
}

// DataHome is the folder for conferences and classes that are started without --data. But parley up
// --dev uses a temporary folder instead.
const DataHome = "parley-data"

// FolderFlag returns the flag --data, for the folder of a conference.
func FolderFlag(usage string) cli.Flag {
	return &cli.StringFlag{Name: "data", Usage: usage, EnvVars: []string{"PARLEY_DATA"}}
}

// QuoteJoined joins words into one argument, such as north,south or a=1. It adds quotes only if a word needs them.
func QuoteJoined(separator string, words ...string) string {
	joined := strings.Join(words, separator)
	for _, word := range words {
		if child.Quote(word) != word {
			return child.Quote(joined)
		}
	}
	return joined
}
