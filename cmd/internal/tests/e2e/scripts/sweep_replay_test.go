//go:build unix

package scripts

import (
	"fmt"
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

// uncertainLeader fails whenever c wins the election.
const uncertainLeader = `format: 2
capitals: [a, b, c]
script: [{at: day 2, crash: leader}]
expect: [{leader: b}]
`

// uncertainVote fails whenever South answers late. On nodes it always fails, because South's node is down.
const uncertainVote = `format: 2
capitals: {north: , isle: , south: {policy: {replies_in: 1d..7d}}}
procedure: {rule: unanimous, window: 4d}
plans: {truce: {terms: {buffer: 20 km}}}
script:
  - {at: day 1, crash: south}
  - {at: day 1, propose: truce, by: north}
  - {at: day 1, consent: truce, by: isle}
expect: [{plan: truce, is: adopted}]
`

var failedRow = regexp.MustCompile(`(?m)^- run (\d+)`)

// failedInFile returns the numbers of the failed runs in a results file.
func (d desk) failedInFile(name string) (runs []string) {
	results, err := os.ReadFile(filepath.Join(d.dir, name))
	if err != nil {
		d.t.Fatal(err)
	}
	for _, match := range regexp.MustCompile(`(?m)^\{"run":(\d+),.*"expected":"failed"`).FindAllSubmatch(results, -1) {
		runs = append(runs, string(match[1]))
	}
	return runs
}

// replayOf runs a sweep, checks its status and the runs that it names, and returns the command that it prints.
func (d desk) replayOf(status int, args ...string) string {
	d.t.Helper()
	out, got := d.output(exec.Command("parley", append([]string{"sweep", "--verbose", d.width()}, args...)...))
	var named []string
	for _, match := range failedRow.FindAllStringSubmatch(out, -1) {
		named = append(named, match[1])
	}
	failed, commands := d.failedInFile("runs.jsonl"), slices.Compact(harness.PrintedCommands(out))
	namesRuns := slices.Equal(named, failed[:min(5, len(failed))])
	namesCase := named == nil && strings.Contains(out, "\n- south.replies_in 6d\n") // the failed case of a list
	if got != status || !namesRuns && !namesCase || len(commands) != 1 {
		d.t.Fatalf("sweep %q: want status %d, the failed case or the first five of the runs %v, and one command; got status %d:\n%s",
			args, status, failed, got, out)
	}
	return commands[0]
}

func TestSweepPrintsACommandThatReplaysAFailure(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		scenario, verb string
		flags          []string
	}{
		"seed":        {uncertainLeader, "run", nil},
		"seed direct": {uncertainVote, "run", []string{"--on=direct"}},
		"faults":      {uncertainLeader, "sweep", []string{"--vary=seed", "--vary=cuts=0.1/d for 1h"}},
		"list direct": {uncertainVote, "sweep", []string{"--direct", "--vary=south.replies_in=1d,6d"}},
	} {
		for _, seed := range depth.Seeds(uint64(5)) {
			t.Run(fmt.Sprint(name, "/seed=", seed), func(t *testing.T) {
				t.Parallel()
				d := desk{t, t.TempDir(), rand.New(rand.NewPCG(seed, uint64(len(name))))}
				file := d.write(d.name(".yaml"), c.scenario)
				flags := append([]string{"--runs=16", fmt.Sprint("--seed=", -d.r.IntN(1000)), "--out=runs.jsonl"}, c.flags...)
				status := 1
				if name == "list direct" { // some cases are meant to fail
					status = 0
				}
				replay := d.replayOf(status, slices.Concat(flags, []string{"--html=page.html", "--", file})...)
				if resumed := d.replayOf(1, slices.Concat(flags, []string{"--resume", "--strict", "--", file})...); resumed != replay {
					t.Errorf("after --resume the command is\n%s\nwant\n%s", resumed, replay)
				}
				merged := d.replayOf(1, "merge", "runs.jsonl", "--strict")
				d.write("FILE", c.scenario)

				// The command must play the failed run itself, and not another one that happens to fail.
				results, _ := os.ReadFile(filepath.Join(d.dir, "runs.jsonl"))
				line := regexp.MustCompile(`(?m)^\{"run":` + d.failedInFile("runs.jsonl")[0] + `,.*`).FindString(string(results))
				for i, command := range []string{replay, merged} {
					if !strings.HasPrefix(command, "parley "+c.verb+" ") || placeholder.MatchString(command) != (command == merged) {
						t.Fatalf("want parley %s, with FILE only after merge; got %s", c.verb, command)
					}
					again := fmt.Sprint("again", i, ".jsonl")
					more := map[string]string{"run": " --json", "sweep": " --out " + again}[c.verb]
					out, status := d.output(exec.Command("sh", "-c", command+more))
					if status != 1 {
						t.Fatalf("%s exits with %d, want 1:\n%s", command, status, out)
					}
					if c.verb == "sweep" {
						replayed, _ := os.ReadFile(filepath.Join(d.dir, again))
						if _, runs, _ := strings.Cut(string(replayed), "\n"); runs != line+"\n" {
							t.Errorf("%s plays\n%swant\n%s", command, runs, line)
						}
						continue
					}
					runSeed := regexp.MustCompile(`"seed":(\d+)`).FindStringSubmatch(line)[1]
					if !strings.Contains(out, `"seed": `+runSeed) || strings.Contains(out, `"on": "direct"`) != (c.flags != nil) {
						t.Errorf("%s does not play %s with the flags %q:\n%s", command, line, c.flags, out)
					}
				}
			})
		}
	}
}
