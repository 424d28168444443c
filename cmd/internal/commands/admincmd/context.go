package admincmd

import (
	"cmp"
	"maps"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/connect"
	"github.com/parley-sim/parley/node/support/child"
)

func ContextCommand(e *console.Env) *cli.Command {
	return &cli.Command{
		Name:        "context",
		Usage:       "save defaults for --as and --data",
		ArgsUsage:   "[list | use NAME | set NAME | remove NAME]",
		Description: contextHelp,
		Flags:       append(connect.TargetFlags(true)[:4], console.BoolFlag("json", "print the contexts as JSON")),
		Action: func(c *cli.Context) error {
			all, err := connect.LoadContexts()
			if err != nil {
				return err
			}
			do, name := c.Args().Get(0), c.Args().Get(1)
			if do == "" || do == "list" {
				return printContexts(e, c, all)
			}
			if !slices.Contains([]string{"use", "set", "remove"}, do) || name == "" || c.NArg() > 2 {
				return console.Usagef("context: invalid arguments %q; expected list, use NAME, set NAME or remove NAME",
					strings.Join(c.Args().Slice(), " "))
			}
			if _, known := all.Contexts[name]; !known && do != "set" {
				return all.Unknown(name)
			}
			switch do {
			case "use":
				all.Current = name
			case "remove":
				delete(all.Contexts, name)
				if all.Current == name {
					all.Current = ""
				}
			case "set":
				w := connect.GivenTarget(c)
				if w == (connect.Target{}) {
					return console.Usagef("context set: nothing to save; specify --as ID and --data DIR")
				}
				for _, path := range []*string{&w.Data, &w.Identity} {
					if *path != "" {
						*path, err = filepath.Abs(*path)
					}
					if err != nil {
						return err
					}
				}
				all.Contexts[name], all.Current = w, cmp.Or(all.Current, name)
			}
			if err := all.Save(); err != nil {
				return err
			}
			return printContexts(e, c, all)
		},
	}
}

func printContexts(e *console.Env, c *cli.Context, all *connect.Contexts) error {
	if len(all.Contexts) == 0 {
		e.PrintErr(`no saved contexts. To create one, run "parley context set NAME --as ID --data DIR"`)
	}
	text := ""
	for _, name := range slices.Sorted(maps.Keys(all.Contexts)) {
		mark, w := " ", all.Contexts[name]
		if name == all.Current {
			mark = "*"
		}
		text += mark + " " + name + ":"
		for _, f := range [][2]string{{"as", w.As}, {"data", w.Data}, {"api", w.API}, {"identity", w.Identity}} {
			if f[1] != "" {
				text += " --" + f[0] + " " + child.Quote(f[1])
			}
		}
		text += "\n"
	}
	return e.Output(c, all, text)
}
