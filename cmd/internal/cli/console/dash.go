package console

import (
	"os"
	"slices"

	"github.com/urfave/cli/v2"
)

// WatchDash returns a function that warns if the command has since written to an output named "-".
// It looks at the file, because some commands take that name for standard input or standard output.
func (e *Env) WatchDash(c *cli.Context) (warn func()) {
	isDash := func(flag string) bool { return c.String(flag) == "-" }
	if !slices.ContainsFunc(c.LocalFlagNames(), isDash) && !slices.Contains(c.Args().Slice(), "-") {
		return func() {}
	}
	before, err := os.Stat("-")
	existed := err == nil
	return func() {
		after, err := os.Stat("-")
		if err != nil || existed && after.ModTime().Equal(before.ModTime()) {
			return
		}
		e.PrintErr(`parley: warning: "-" is not standard output here; the output is in ./-`)
	}
}
