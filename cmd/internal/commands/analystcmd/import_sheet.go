package analystcmd

import (
	"context"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cli/inputs"
	"github.com/parley-sim/parley/cmd/internal/web/editor"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/textfile"
)

// importSheet makes a scenario from a spreadsheet of positions.
func importSheet(e *console.Env, c *cli.Context) error {
	name, out := c.Args().First(), c.String("output")
	o, err := sheetOptions(e, c)
	if err != nil {
		return err
	}
	x, err := console.UntilInterrupted(c.Context, func() (*editor.Imported, error) { return readSheet(c.Context, name, o) })
	if err != nil {
		return err
	}
	report := map[string]any{"format": "spreadsheet", "read": []string{name}, "layout": x.Layout, "columns": x.Columns, "notes": x.Notes}
	lines := slices.Concat([]string{x.Says}, x.Columns, x.Notes)
	if o.Into != "" {
		if report["changes"] = append([]string{}, x.Changes...); x.Text == o.Into {
			lines = append(lines, "The sheet contains no changes.")
		} else if x.Changes == nil {
			lines = append(lines, "The sheet changes only the file's formatting.")
		} else {
			lines = append(lines, strings.Join(append([]string{"Changes from the sheet:"}, x.Changes...), "\n  "))
		}
	}
	if out == "" {
		report["yaml"] = x.Text
	} else {
		if err := writeImported(e, c, x.Text); err != nil {
			return err
		}
		report["file"] = out
	}
	if c.Bool("json") {
		return e.PrintJSON(report)
	}
	e.PrintErr("%s", strings.Join(lines, "\n"))
	if out == "" {
		return e.Print("%s", x.Text)
	}
	e.PrintErr("Wrote %s.", out)
	return nil
}

// writeImported writes the scenario to a new file, or over the file of --into, with that file's line ends.
func writeImported(e *console.Env, c *cli.Context, text string) error {
	out := c.String("output")
	if !console.SameFile(out, c.String("into")) || console.IsStream(out) {
		return console.WriteNew(out, text)
	}
	src, err := os.ReadFile(out)
	if err != nil {
		return console.Usagef("import: %v", err)
	}
	old, err := textfile.Decode(src)
	if err != nil {
		return console.Usagef("import: %s: %v", out, err)
	}
	if err := e.Reserve(out, console.Scenario, c.Args().First()); err != nil {
		return err
	}
	return e.WriteBytes(out, old.Encode(text))
}

func sheetOptions(e *console.Env, c *cli.Context) (o editor.ImportOptions, err error) {
	for _, flag := range []string{"format", "profile", "steps", "bargain"} {
		if c.IsSet(flag) {
			return o, console.Usagef("import: --%s applies only to domains, but %s is a spreadsheet", flag, c.Args().First())
		}
	}
	id := filepath.Base(c.Args().First())
	if c.String("output") != "" {
		id = filepath.Base(c.String("output"))
	}
	o = editor.ImportOptions{Name: strings.TrimSuffix(id, filepath.Ext(id)), Sheet: c.String("sheet"), Layout: c.String("layout"), Roles: c.StringSlice("column"), Same: c.StringSlice("same")}
	o.Command = importLine(c)
	for _, name := range c.StringSlice("new") {
		o.Same = append(o.Same, "="+name)
	}
	if !c.IsSet("into") {
		if len(o.Same) > 0 {
			err = console.Usagef("import: --same and --new require --into FILE")
		}
		return o, err
	}
	src, err := inputs.LoadOne(e, c.String("into"))
	if err == nil {
		o.Into = decoded(src.Text)
	}
	return o, err
}

// importLine returns the command that imports the sheet again, without a layout.
func importLine(c *cli.Context) []string {
	words := []string{"parley", "import", advice.File(c.Args().First())}
	for _, flag := range []string{"sheet", "into", "output"} {
		if c.IsSet(flag) {
			words = append(words, "--"+flag, c.String(flag))
		}
	}
	for _, flag := range []string{"column", "same", "new"} {
		for _, value := range c.StringSlice(flag) {
			words = append(words, "--"+flag, value)
		}
	}
	return words
}

// decoded returns the text of a scenario that has been read without a mistake.
func decoded(src []byte) string {
	f, _ := textfile.Decode(src)
	return f.Text
}

func readSheet(ctx context.Context, name string, o editor.ImportOptions) (*editor.Imported, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, console.Usagef("import: %v", err)
	}
	defer func() { _ = f.Close() }()
	src, err := io.ReadAll(io.LimitReader(f, editor.MaxSheet+1))
	if err != nil {
		return nil, console.Usagef("import: %v", err)
	}
	x, err := editor.ImportFile(ctx, name, src, o)
	if err != nil && ctx.Err() == nil {
		err = console.Usagef("import: %s:\n%v", name, err)
	}
	return x, err
}
