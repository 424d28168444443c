package commands

import (
	"os"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/cmdline"
	"github.com/parley-sim/parley/cmd/internal/cli/console"
)

func TestErrorsSayWhatIsWrong(t *testing.T) {
	newUser(t)
	check(t, os.Mkdir("empty", 0o700))
	cases := map[string]string{
		"run":                    "run: missing scenario file",
		"run empty":              `run: no .yaml or .yml files in directory "empty"`,
		"why a.yaml --plan oslo": `why: unknown plan "oslo" in a (available: truce)`,
	}
	for _, name := range []string{"why", "stress", "sweep", "play", "edit", "analyze", "export", "class"} {
		cases[name] = name + ": missing scenario file"
		cases[name+" a.yaml b.yaml"] = name + ": expected one scenario file, got 2"
	}
	for line, want := range cases {
		if got := parley(t, 2, line); !strings.HasPrefix(got, "parley: "+want+"\n") {
			t.Errorf("parley %s printed %q, want %q", line, got, want)
		}
	}
}

func TestOrderArgs(t *testing.T) {
	app := App(&console.Env{})
	for in, want := range map[string]string{
		"":                          "",
		"--version":                 "version --",
		"run f":                     "run -- f",
		"run f --seed 3 g --json":   "run --seed 3 --json -- f g",
		"run f --seed=3":            "run --seed=3 -- f",
		"run f -seed -3":            "run -seed -3 -- f",
		"run -- --seed":             "run -- --seed",
		"run - --quiet":             "run --quiet -- -",
		"run --json -- -h --quiet":  "run --json -- -h --quiet",
		"run f -h":                  "run --help",
		"help run":                  "run --help",
		"check f --json g":          "check --json -- f g",
		"run f --seed":              "error: flag needs an argument: -seed",
		"run f --sede 3":            `error: unknown flag --sede; did you mean --seed?`,
		"--versoin":                 `error: unknown command "--versoin"; did you mean "version"?`,
		"schem":                     `error: unknown command "schem"; did you mean "schema"?`,
		"qqqqq":                     `error: unknown command "qqqqq"; run "parley help" to list the commands`,
		"run --zzz f":               `error: unknown flag --zzz; run "parley help run" to list the flags`,
		"run --color always --on x": "run --color always --on x --",
	} {
		got, err := cmdline.OrderArgs(app, strings.Fields(in))
		line := strings.Join(got, " ")
		if err != nil {
			line = "error: " + err.Error()
		}
		if line != want {
			t.Errorf("orderArgs(%q)\n got %s\nwant %s", in, line, want)
		}
	}
}
