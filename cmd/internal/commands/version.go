package commands

import (
	"runtime"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/build"
	"github.com/parley-sim/parley/cmd/internal/console"
)

func versionCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:  "version",
		Usage: "print the version of this program",
		Action: func(*cli.Context) error {
			return e.Print("parley %s %s %s/%s\n", build.Version(), runtime.Version(), runtime.GOOS, runtime.GOARCH)
		},
	}
}
