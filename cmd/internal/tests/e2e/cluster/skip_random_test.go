//go:build unix

package cluster

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// outcomesIn lists the outcomes of the plans in the JSON of a command.
func outcomesIn(t testing.TB, output string) string {
	var answer struct {
		Plans []struct{ ID, Outcome string }
	}
	if err := json.Unmarshal([]byte(output), &answer); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	var outcomes []string
	for _, p := range answer.Plans {
		outcomes = append(outcomes, p.ID+": "+p.Outcome)
	}
	slices.Sort(outcomes)
	return strings.Join(outcomes, ", ")
}

func outcomesOfRun(t testing.TB, scenario string) string {
	stdout, _ := harness.RunParley(t, 0, "run", scenario, "--json")
	return outcomesIn(t, stdout)
}

func outcomesOfCluster(m harness.LocalCluster) string {
	stdout, _ := harness.RunParley(m.T, 0, "status", "--json", "--data", m.Folder, "--wait", harness.Timeout.String())
	return outcomesIn(m.T, stdout)
}

// typedStep is a step of a script, with the command that does the same.
type typedStep struct {
	hour          int
	step, command string
	by            string   // who makes the move; "" for a fault
	out           []string // after a fault: who cannot record a move
}

const talksOfThree = `scenario: typed
capitals: [north, south, isle]
procedures:
  silent: {stages: [{members: [south, isle], rule: unanimous, window: 3d, silence: consent}]}
  spoken: {stages: [{members: [south, isle], rule: unanimous, window: 4d}]}
plans:
  first: {procedure: silent}
  second: {procedure: spoken}
script:
`

// drawScript draws answers to two plans, and a fault that may keep some out until after a deadline. No
// step falls on the hour of a deadline, so the real seconds that the commands take decide nothing.
func drawScript(seed uint64) []typedStep {
	random := rand.New(rand.NewPCG(seed, 86))
	move := func(hour int, verb, plan, by string) typedStep {
		return typedStep{hour: hour, step: fmt.Sprintf("%s: %s, by: %s", verb, plan, by), command: verb + " " + plan + " --as " + by, by: by}
	}
	steps := []typedStep{move(0, "propose", "first", "north"), move(0, "propose", "second", "north")}
	days := random.Perm(4)
	for i, by := range []string{"south", "isle"} {
		steps = append(steps, move(24*days[i]+12, []string{"consent", "veto"}[random.IntN(2)], "first", by))
		steps = append(steps, move(24*days[2+i]+12, []string{"consent", "consent", "consent", "veto"}[random.IntN(4)], "second", by))
	}
	who := []string{"south", "isle"}[random.IntN(2)]
	begin := 24*random.IntN(2) + 6
	end := begin + 24*(1+random.IntN(4))
	heal := typedStep{hour: end, step: "heal: everything", command: "heal"}
	restart := typedStep{hour: end, step: "restart: everything", command: "restart"}
	everyone := []string{"north", "south", "isle"}
	steps = append(steps, [][]typedStep{
		{{hour: begin, step: "isolate: " + who, command: "isolate " + who, out: []string{who}}, heal},
		{{hour: begin, step: "crash: " + who, command: "crash " + who, out: []string{who}}, restart},
		{{hour: begin, step: "partition: [[north], [south], [isle]]", command: "partition north south isle", out: everyone}, heal},
	}[seed%3]...)
	slices.SortStableFunc(steps, func(a, b typedStep) int { return a.hour - b.hour })
	return steps
}

// typeScript types the steps, with skip between them. A move that was not recorded is typed again once
// its node has a quorum.
func typeScript(m harness.LocalCluster, steps []typedStep) {
	var waiting []typedStep
	var out []string
	hour := 0
	for _, s := range steps {
		if s.hour > hour {
			m.Want(0, fmt.Sprintf("skip %dh", s.hour-hour))
			hour = s.hour
		}
		due := []typedStep{s}
		if s.by == "" {
			m.Want(0, s.command)
			due, waiting, out = waiting, nil, s.out
		}
		for _, move := range due {
			if slices.Contains(out, move.by) {
				m.Want(3, move.command+" --wait 100ms")
				waiting = append(waiting, move)
			} else if status, output := m.Try(strings.Fields(move.command)...); status > 1 { // the rules may refuse it
				m.T.Fatalf("parley %s: exit status %d: %s", move.command, status, output)
			}
		}
	}
	m.Want(0, "skip 5d")
}

// TestAClusterWithSkipGivesTheOutcomesOfARun plays random scripts in virtual time, and types them on real processes.
func TestAClusterWithSkipGivesTheOutcomesOfARun(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	for seed := range depth.Cases(uint64(10)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			steps, script := drawScript(seed), talksOfThree
			for _, s := range steps {
				script += fmt.Sprintf("  - {at: %dh, %s}\n", s.hour, s.step)
			}
			file := filepath.Join(t.TempDir(), "typed.yaml")
			if err := os.WriteFile(file, []byte(script), 0o600); err != nil {
				t.Fatal(err)
			}
			m := upOf(t, file)
			typeScript(m, steps)
			got, want := outcomesOfCluster(m), outcomesOfRun(t, file)
			if t.Log(got); got != want || got == "" {
				t.Errorf("the cluster has %q, and the run %q:\n%s", got, want, script)
			}
		})
	}
}
