package commands

import (
	"runtime"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/packaging/build"
)

const versionHelp = `Prints Parley's version, the Go version it was built with, and the platform.

Examples:
  parley version

Exit status:
  0  the version was printed
  2  invalid arguments`

func versionCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "version",
		Usage:       "print Parley's version",
		Description: versionHelp,
		Action: func(*cli.Context) error {
			return e.Print("parley %s %s %s/%s\n", build.Version(), runtime.Version(), runtime.GOOS, runtime.GOARCH)
		},
	}
}
