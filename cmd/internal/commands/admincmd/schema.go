package admincmd

import (
	"fmt"
	"io"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/scenarios"
)

func SchemaCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "schema",
		Usage:       "print the JSON Schema for scenario files",
		Description: schemaHelp,
		Flags:       []cli.Flag{console.OutFlag("write the schema to `FILE`")},
		Action: func(c *cli.Context) error {
			write := func(w io.Writer) error {
				_, err := fmt.Fprintln(w, strings.TrimSpace(string(scenarios.Schema())))
				return err
			}
			if c.String("out") == "" {
				return write(e.Stdout)
			}
			if err := e.Reserve(c.String("out"), console.Schema); err != nil {
				return err
			}
			return e.WriteFile(c.String("out"), write)
		},
	}
}
