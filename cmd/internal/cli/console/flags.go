package console

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report"
)

func BoolFlag(name, usage string, aliases ...string) cli.Flag {
	return &cli.BoolFlag{Name: name, Aliases: aliases, Usage: usage, DisableDefaultText: true}
}

func JSONFlag() cli.Flag { return BoolFlag("json", "print JSON") }

func NoMachinesFlag() cli.Flag {
	return BoolFlag("no-machines", "hide the technical details about nodes")
}

func ForFlag() cli.Flag {
	return &cli.StringFlag{Name: "for", Usage: "redact the output for capital `ID`: hide node details and other capitals' limits; " +
		"--for everyone hides all capitals' limits",
		DefaultText: "nothing is hidden"}
}

// SimulatedFlag returns --simulated, for a command with --for.
func SimulatedFlag() cli.Flag {
	return &cli.BoolFlag{Name: "simulated", Usage: "with --for: include the other parties' simulated moves, " +
		"which can reveal their red lines and needs", DisableDefaultText: true, Action: func(c *cli.Context, on bool) error {
		if on && !c.IsSet("for") {
			return Usagef("%s: --simulated requires --for; your own output always includes the simulated moves", c.Command.Name)
		}
		return nil
	}}
}

// CheckFor returns an error if --for names no capital of the scenario. An empty value is one, too:
// a script with an unset variable must not get everybody's secrets.
func CheckFor(c *cli.Context, s *model.Scenario) error {
	if !c.IsSet("for") {
		return nil
	}
	if _, err := (&report.Run{Scenario: s}).For(PartyOf(c.String("for"), s)); err != nil {
		return Usagef("%s: --for: %v", c.Command.Name, err)
	}
	return nil
}

// PrintOutgoing prints the sender's list on standard error, so that it never becomes part of the copy.
func (e *Env) PrintOutgoing(list report.Outgoing) {
	if lines := list.String(); lines != "" {
		e.PrintErr("%s", lines)
	}
}

// PartyOf returns the id that a value of --for means in a scenario.
func PartyOf(word string, s *model.Scenario) string {
	return scenarios.MatchID(word, append(CapitalIDs(&s.Charter), model.Everyone))
}

func SeedFlag() cli.Flag {
	return &cli.Int64Flag{Name: "seed", Usage: "use random seed `N`", DefaultText: "the scenario's"}
}

// SeedOf returns the value of --seed. Without this flag, it returns the scenario's own seed.
func SeedOf(c *cli.Context, s *model.Scenario) int64 {
	if c.IsSet("seed") {
		return c.Int64("seed")
	}
	return s.Seed
}

// CheckValue returns the Action of a flag: package cli calls it with the value that the user has
// given. If test returns false for this value, the Action returns an error, such as "--width: expected
// 1 to 10000, got 0". In this example, the parameter "allowed" is "1 to 10000".
func CheckValue[T any](name, allowed string, test func(T) bool) func(*cli.Context, T) error {
	return func(_ *cli.Context, value T) error {
		if test(value) {
			return nil
		}
		got := fmt.Sprint(value)
		if d, isDuration := any(value).(time.Duration); isDuration {
			got = textfile.Duration(d)
		}
		return Usagef("--%s: expected %s, got %s", name, allowed, got)
	}
}

// CountFlag returns a flag for a whole number from 1 to limit. If defaultText is not empty, the
// help shows it instead of defaultValue.
func CountFlag(name, usage string, defaultValue, limit int, defaultText string) cli.Flag {
	return &cli.IntFlag{Name: name, Usage: usage, Value: defaultValue, DefaultText: defaultText,
		Action: CheckValue(name, fmt.Sprintf("1 to %d", limit), func(n int) bool { return n >= 1 && n <= limit })}
}

// TimeFlag returns a flag for a duration, which must be more than 0.
func TimeFlag(name, usage string, defaultValue time.Duration) cli.Flag {
	return &cli.DurationFlag{Name: name, Usage: usage, Value: defaultValue, DefaultText: textfile.Duration(defaultValue),
		Action: CheckValue(name, "a positive duration such as 30s", func(d time.Duration) bool { return d > 0 })}
}

// ChoiceFlag returns a flag for which the user must write one of the choices.
func ChoiceFlag(name, usage, defaultValue string, choices ...string) cli.Flag {
	return &cli.StringFlag{Name: name, Usage: usage, Value: defaultValue, Action: func(_ *cli.Context, s string) error {
		if !slices.Contains(choices, s) {
			return Usagef("--%s: invalid value %q (available: %s)%s", name, s, strings.Join(choices, ", "), DidYouMean(s, choices, ""))
		}
		return nil
	}}
}

// DirectFlag returns --direct, for a command with --on. Both spellings work in run and in sweep.
func DirectFlag() cli.Flag {
	return &cli.BoolFlag{Name: "direct", Usage: "the same as --on direct: apply the voting rules without Raft", DisableDefaultText: true, Action: func(c *cli.Context, direct bool) error {
		if !direct {
			return nil
		}
		if c.IsSet("on") && c.String("on") != string(sim.Direct) {
			return Usagef("--direct and --on %s cannot be used together", c.String("on"))
		}
		return c.Set("on", string(sim.Direct))
	}}
}

// OnFlag returns --on, for a command with --direct.
func OnFlag() cli.Flag {
	return &cli.StringFlag{Name: "on", Usage: "run on backend `KIND`: virtual, " +
		"or direct (the same as --direct)", Value: string(sim.Virtual), Action: func(c *cli.Context, on string) error {
		switch {
		case on == string(sim.Direct):
			return c.Set("direct", "true")
		case on != string(sim.Virtual):
			return Usagef("%s: --on: invalid value %q (available: virtual, direct)", c.Command.Name, on)
		case c.Bool("direct"):
			return Usagef("--direct and --on %s cannot be used together", on)
		}
		return nil
	}}
}

// WithText adds --width and --color, for a command that prints text for people.
func WithText(flags ...cli.Flag) []cli.Flag {
	return append(flags,
		CountFlag("width", "wrap text at `N` columns", 0, 10_000, "terminal width up to 100, or 80"),
		ChoiceFlag("color", "`WHEN` to use color: always, never or auto", "auto", "auto", "always", "never"))
}

// ValueOf returns the value of a flag, such as --as, or of its environment variable, such as
// PARLEY_AS.
func ValueOf(c *cli.Context, flag string) string {
	if c.IsSet(flag) {
		return c.String(flag)
	}
	return os.Getenv("PARLEY_" + strings.ToUpper(flag))
}

func RefuseFlags(c *cli.Context, why string, names ...string) error {
	if i := slices.IndexFunc(names, c.IsSet); i >= 0 {
		return Usagef("%s: --%s %s", c.Command.Name, names[i], why)
	}
	return nil
}

// WarnIgnored prints a warning for each of some flags that the command was given, but does not use.
func (e *Env) WarnIgnored(c *cli.Context, where string, names ...string) {
	for _, name := range Those(names, c.IsSet) {
		e.PrintErr("parley: warning: --%s has no effect %s", name, where)
	}
}

func HelpFlag() cli.Flag { return BoolFlag("help", "show help", "h") }

// OutFlag returns the flag -o. It is better than > because Windows PowerShell changes the encoding
// of what a program prints.
func OutFlag(usage string) cli.Flag {
	return &cli.StringFlag{Name: "out", Aliases: []string{"o"}, Usage: usage}
}
