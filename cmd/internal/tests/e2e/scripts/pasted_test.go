//go:build unix

package scripts

import (
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// namePieces make up the names of files. If a shell runs one of them, a file named marker appears.
var namePieces = []string{
	"one-month-truce", "the exchange at six o'clock", "  ", "'$(touch marker)'", `"; touch marker; "`, "`touch marker`",
	"\ntouch marker\n", "\t", "\u00a0", "\u2011", "東京", `\`, "%s", "*", "a,b", "#",
}

// failingTalks has a failing expectation.
const failingTalks = `capitals: [north, south, isle]
procedure: {rule: majority, veto: [south], window: 5d}
plans:
  one-month-truce: {terms: {buffer: 20 km}}
script:
  - {at: day 1, propose: one-month-truce, by: north}
  - {at: day 2, consent: one-month-truce, by: [north, isle]}
  - {at: day 2 12:00, veto: one-month-truce, by: south}
expect: [{plan: one-month-truce, outcome: adopted}]
`

// doubtfulTalks has more warnings than a run shows.
const doubtfulTalks = `scenario: doubts
capitals: {a: , b: {scores: {x: {true: 5}}}, c: {scores: {x: {true: 5}}}, d: {scores: {x: {true: 5}}}}
terms: {x: {flag: true}}
procedures: {plan: {stages: [{rule: unanimous}]}}
plans: {p: {terms: {x: true}}}
script: [{at: 0h, propose: p, by: a}]
`

const programTalks = `capitals: [north, south, {isle: {policy: {program: [sh, -c, "exit 0"]}}}]
plans: {truce: {terms: {buffer: 20 km}}}
script: [{at: day 1, propose: truce, by: north}]
`

// desk is a directory in which a user types commands, and pastes those that Parley prints.
type desk struct {
	t   *testing.T
	dir string
	r   *rand.Rand
}

func (d desk) name(extension string) string {
	name := []string{"", "-"}[d.r.IntN(2)]
	for range 1 + d.r.IntN(4) {
		name += namePieces[d.r.IntN(len(namePieces))]
	}
	return name + fmt.Sprint(d.r.IntN(1000)) + extension
}

func (d desk) write(name, content string) string {
	if err := os.WriteFile(filepath.Join(d.dir, name), []byte(content), 0o600); err != nil {
		d.t.Fatal(err)
	}
	return name
}

func (d desk) width() string { return fmt.Sprint("--width=", 40+d.r.IntN(61)) }

// output runs a process in the directory, and returns all that it has printed, and its exit status.
func (d desk) output(cmd *exec.Cmd) (string, int) {
	cmd.Dir = d.dir
	out, err := cmd.CombinedOutput()
	if cmd.ProcessState == nil {
		d.t.Fatal(err)
	}
	return string(out), cmd.ProcessState.ExitCode()
}

// follow types a command, and pastes each command that it prints. One of them must begin with the wanted words.
func (d desk) follow(want string, args ...string) {
	d.t.Helper()
	out, _ := d.output(exec.Command("parley", args...))
	commands := harness.PrintedCommands(out)
	if !slices.ContainsFunc(commands, func(command string) bool { return strings.HasPrefix(command, "parley "+want) }) {
		d.t.Errorf("parley %q does not advise parley %s:\n%s", args, want, out)
	}
	for _, command := range commands {
		if problem := d.paste(command); problem != "" {
			d.t.Errorf("parley %q advises a command that %s\n%s\nin:\n%s", args, problem, command, out)
		}
	}
}

var (
	placeholder    = regexp.MustCompile(` (FILE|DIR)\b`)
	waitsForPerson = regexp.MustCompile(`^parley (edit|stage) `)
)

// paste gives a command to sh, and says what is wrong with it.
func (d desk) paste(command string) (problem string) {
	switch {
	case strings.Contains(command, "\n"):
		return "is split"
	case placeholder.MatchString(command):
		return "has a placeholder"
	case waitsForPerson.MatchString(command):
		command = `parley() { [ $# = 2 ] && { [ "$1" = stage ] || cat "$2"; } || return 2; }; ` + command
	}
	if out, status := d.output(exec.Command("sh", "-c", command)); status == 2 || status > 3 {
		return fmt.Sprintf("exits with %d: %s", status, out)
	}
	return ""
}

// errands lead to each kind of advice about files.
var errands = map[string]func(d desk){
	"new": func(d desk) { d.follow("run", "new", "--", d.name(".yaml")) },
	"run": func(d desk) {
		d.follow("why", "run", "--seed=7", d.width(), "--", d.write(d.name(".yaml"), failingTalks))
	},
	"warnings": func(d desk) { d.follow("check", "run", "--direct", "--", d.write(d.name(".yaml"), doubtfulTalks)) },
	"flags":    func(d desk) { d.follow("sweep", "run", "./"+d.write(d.name(".yaml"), failingTalks), "--runs=2") },
	"seeds":    func(d desk) { d.follow("run", "run", "./"+d.write(d.name(".yaml"), failingTalks), "--seeds=2") },
	"stress": func(d desk) {
		const step = `--with={at: day 3, say: "it's $(touch marker)", by: isle}`
		d.follow("run", "stress", step, d.width(), "--", d.write(d.name(".yaml"), failingTalks))
	},
	"sweep": func(d desk) {
		d.follow("run", "sweep", "--runs=3", "--vary=crashes=2/d for 5d", "--examples="+d.name(""), d.width(),
			"--", d.write(d.name(".yaml"), failingTalks))
	},
	"programs": func(d desk) {
		command := []string{"why", "stress", "sweep"}[d.r.IntN(3)]
		d.follow("run", command, "--", d.write(d.name(".yaml"), programTalks))
	},
	"sheet": func(d desk) {
		const sheet = "Article,Value,Draft,North,South\nTerritory,Deferred,x,,refuses\n,Returned,,refuses,\n"
		d.follow("import", []string{"check", "run", "why"}[d.r.IntN(3)], "--", d.write(d.name(".csv"), sheet))
	},
	"import": func(d desk) {
		d.follow("import", "import", "--", d.write(d.name(".csv"), "Wer,Was,Wie\nAa,Eld,1\nBb,Fen,2\n"))
	},
	"lesson": func(d desk) {
		dir := d.name("")
		d.output(exec.Command("parley", "lesson", "--", "start", "1", dir))
		d.write(filepath.Join(dir, "answers.yaml"), "stored: 5\nconsents: 1\noutcome: lapsed\n")
		d.follow("lesson hint", "lesson", d.width(), "--", "check", dir)
		for range 5 { // more than the exercise has hints
			d.output(exec.Command("parley", "lesson", "--", "hint", dir))
		}
		d.follow("lesson solution", "lesson", d.width(), "--", "hint", dir)
		if err := os.Remove(filepath.Join(d.dir, dir, "truce.yaml")); err != nil {
			d.t.Fatal(err)
		}
		d.follow("lesson start", "lesson", d.width(), "--", "check", dir)
	},
	"hint": func(d desk) {
		for _, exercise := range []string{"13", "14"} {
			dir := d.name("")
			d.output(exec.Command("parley", "lesson", "--", "start", exercise, dir))
			d.follow("log", "lesson", d.width(), "--", "hint", dir)
		}
	},
	"exercise": func(d desk) {
		dir := d.name("")
		d.follow("lesson check", "lesson", "--", "new", dir)
		d.follow("lesson pack", "lesson", d.width(), "--", "check", dir)
		d.follow("lesson start", "lesson", "--", "pack", dir)
	},
}

func TestAdviceAboutFilesCanBePasted(t *testing.T) {
	t.Parallel()
	for _, kind := range depth.Share(t, slices.Sorted(maps.Keys(errands))) {
		for _, seed := range depth.Seeds(uint64(5)) {
			t.Run(fmt.Sprint(kind, "/seed=", seed), func(t *testing.T) {
				t.Parallel()
				top := t.TempDir()
				d := desk{t, filepath.Join(top, "my files"), rand.New(rand.NewPCG(seed, uint64(len(kind))))}
				if err := os.Mkdir(d.dir, 0o700); err != nil {
					t.Fatal(err)
				}
				errands[kind](d)
				err := filepath.WalkDir(top, func(path string, _ fs.DirEntry, err error) error {
					if filepath.Base(path) == "marker" {
						return fmt.Errorf("a name was run as shell code, and created %q", path)
					}
					return err
				})
				if err != nil {
					t.Error(err)
				}
			})
		}
	}
}
