package movecmd

import (
	"slices"
	"strings"
	"testing"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/node/terms"
)

func TestEveryVerbHasACommandWithHelp(t *testing.T) {
	hasCommand := map[terms.Verb]bool{}
	for _, kind := range moveKinds {
		hasCommand[kind.verb] = true
	}
	for _, verb := range terms.Verbs() {
		if !hasCommand[verb] {
			t.Errorf("%s has no command: add it to moveKinds", verb)
		}
		if purposes[verb] == "" {
			t.Errorf("%s has no help: add it to purposes", verb)
		}
	}
}

func TestARepeatedFlagAddsUpOrGetsAWarning(t *testing.T) {
	commands := func() []*cli.Command { return append(MoveCommands(nil), MemberCommands(nil)...) }
	run := func(verb, flag, first, last string) (kept []string, warning string) {
		var stderr strings.Builder
		app := &cli.App{Commands: commands(), ErrWriter: &stderr}
		command := app.Command(verb)
		command.HideHelp, command.Flags = true, append(command.Flags, console.HelpFlag())
		command.Action = func(c *cli.Context) error {
			kept = c.StringSlice(flag)
			return nil
		}
		args, err := cmdline.OrderArgs(app, []string{verb, "--" + flag + "=" + first, "-" + flag + "=" + last})
		if err == nil {
			err = cmdline.Run(t.Context(), app, args)
		}
		if err != nil {
			t.Fatalf("%s --%s: %v", verb, flag, err)
		}
		return kept, stderr.String()
	}
	special := map[string][]string{"wait": {"1s", "2s"}, "color": {"always", "never"}, "role": {"observer", "mediator"}}
	for _, command := range commands() {
		for _, f := range command.Flags {
			for _, name := range f.Names() {
				values := special[name]
				if _, isSwitch := f.(*cli.BoolFlag); isSwitch {
					values = []string{"true", "false"}
				} else if values == nil {
					values = []string{"1", "2"}
				}
				kept, warning := run(command.Name, name, values[0], values[1])
				if slices.Equal(kept, values) == strings.Contains(warning, `ignoring "`+values[0]) {
					t.Errorf("%s --%s keeps %q, with the warning %q", command.Name, name, kept, warning)
				}
				if _, warning := run(command.Name, name, values[0], values[0]); warning != "" {
					t.Errorf("%s --%s with the same value twice: %s", command.Name, name, warning)
				}
			}
		}
	}
}
