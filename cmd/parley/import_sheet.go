package main

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node/textfile"
	"github.com/parley-sim/parley/sim/workbench"
)

// isSheet reports whether the argument of import names a spreadsheet, and not a domain.
func isSheet(name string) bool {
	return slices.Contains([]string{".csv", ".tsv", ".txt", ".md", ".xlsx", ".xlsm", ".xls", ".ods"}, strings.ToLower(filepath.Ext(name)))
}

// importSheet makes a scenario from a spreadsheet of positions.
func (e *env) importSheet(c *cli.Context) error {
	name, out := c.Args().First(), c.String("output")
	o, err := e.sheetOptions(c)
	if err != nil {
		return err
	}
	x, err := untilInterrupted(c.Context, func() (*workbench.Imported, error) { return readSheet(c.Context, name, o) })
	if err != nil {
		return err
	}
	report := map[string]any{"format": "spreadsheet", "read": []string{name}, "layout": x.Layout, "columns": x.Columns, "notes": x.Notes}
	lines := slices.Concat([]string{x.Says}, x.Columns, x.Notes)
	if o.Into != "" {
		if report["changes"] = append([]string{}, x.Changes...); x.Text == o.Into {
			lines = append(lines, "The sheet changes nothing.")
		} else if x.Changes == nil {
			lines = append(lines, "The sheet changes only how the file is written.")
		} else {
			lines = append(lines, strings.Join(append([]string{"The sheet changes this:"}, x.Changes...), "\n  "))
		}
	}
	if out == "" {
		report["yaml"] = x.Text
	} else {
		f, err := createNew(out)
		if err != nil {
			return err
		}
		_, err = f.WriteString(x.Text)
		if err := errors.Join(err, f.Close()); err != nil {
			return err
		}
		report["file"] = out
	}
	if c.Bool("json") {
		return e.printJSON(report)
	}
	e.printErr("%s", strings.Join(lines, "\n"))
	if out == "" {
		return e.print("%s", x.Text)
	}
	e.printErr("%s is written.", out)
	return nil
}

func (e *env) sheetOptions(c *cli.Context) (o workbench.ImportOptions, err error) {
	for _, flag := range []string{"format", "profile", "steps", "bargain"} {
		if c.IsSet(flag) {
			return o, usagef("import: --%s is for domains, and %s is a spreadsheet: leave it out", flag, c.Args().First())
		}
	}
	id := filepath.Base(c.Args().First())
	if c.String("output") != "" {
		id = filepath.Base(c.String("output"))
	}
	o = workbench.ImportOptions{Name: strings.TrimSuffix(id, filepath.Ext(id)), Sheet: c.String("sheet"), Layout: c.String("layout"), Roles: c.StringSlice("column"), Same: c.StringSlice("same")}
	o.Command = importLine(c)
	for _, name := range c.StringSlice("new") {
		o.Same = append(o.Same, "="+name)
	}
	if !c.IsSet("into") {
		if len(o.Same) > 0 {
			err = usagef("import: --same and --new compare a sheet with a scenario: name that with --into")
		}
		return o, err
	}
	src, err := e.loadOne(c.String("into"))
	if err == nil {
		o.Into = decoded(src.text)
	}
	return o, err
}

// importLine returns the command that imports the sheet again, without a layout.
func importLine(c *cli.Context) []string {
	words := []string{"parley", "import", c.Args().First()}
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

func readSheet(ctx context.Context, name string, o workbench.ImportOptions) (*workbench.Imported, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, usagef("import: %v", err)
	}
	defer func() { _ = f.Close() }()
	src, err := io.ReadAll(io.LimitReader(f, workbench.MaxSheet+1))
	if err != nil {
		return nil, usagef("import: %v", err)
	}
	x, err := workbench.ImportFile(ctx, name, src, o)
	if err != nil && ctx.Err() == nil {
		err = usagef("import: %s:\n%v", name, err)
	}
	return x, err
}

// untilInterrupted does work that only reads, and abandons it at Ctrl-C.
func untilInterrupted[T any](ctx context.Context, work func() (*T, error)) (*T, error) {
	var result *T
	done := make(chan error, 1)
	go func() {
		var err error
		result, err = work()
		done <- err
	}()
	select {
	case err := <-done:
		return result, err
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}
