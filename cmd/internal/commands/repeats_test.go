package commands

import (
	"strings"
	"testing"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

func TestARepeatedFlagAddsUpOrIsAnError(t *testing.T) {
	app := App(&console.Env{})
	for _, command := range app.Commands {
		for _, f := range command.Flags {
			first, last := "1", "2"
			switch f.(type) {
			case *cli.BoolFlag:
				first, last = "true", "false"
			case *cli.DurationFlag:
				first, last = "1s", "2s"
			}
			_, addsUp := f.(*cli.StringSliceFlag)
			for _, name := range f.Names() {
				isRefused := func(second string) bool {
					_, err := cmdline.OrderArgs(app, []string{command.Name, "--" + name + "=" + first, "word", "-" + name + "=" + second})
					return err != nil && strings.Contains(err.Error(), "--"+name+" is repeated")
				}
				if name != "help" && name != "h" && (isRefused(last) == addsUp || isRefused(first)) {
					t.Errorf("%s --%s: two values are refused: %v; one value twice: %v", command.Name, name, isRefused(last), isRefused(first))
				}
			}
		}
	}
	_, err := cmdline.OrderArgs(app, strings.Fields("veto truce --as south --as isle --json"))
	if err == nil || !strings.Contains(err.Error(), "--as south,isle") {
		t.Errorf("a veto with two --as has the error %v, want the list as advice", err)
	}
}
