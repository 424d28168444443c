package commands

import (
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cmdline"
	"github.com/parley-sim/parley/cmd/internal/console"
)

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
		"run f --sede 3":            `error: there is no flag --sede; did you mean --seed?`,
		"--versoin":                 `error: there is no command "--versoin"; did you mean version?`,
		"schem":                     `error: there is no command "schem"; did you mean schema?`,
		"qqqqq":                     `error: there is no command "qqqqq"; parley help lists the commands`,
		"run --zzz f":               `error: there is no flag --zzz; parley help run lists the flags`,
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
