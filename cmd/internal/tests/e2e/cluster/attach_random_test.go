//go:build unix

package cluster

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// scriptedCluster is a cluster of north, south and isle, on which a test runs files.
type scriptedCluster struct {
	harness.LocalCluster
	w *harness.Workplace
}

func upForScripts(t *testing.T, flags ...string) scriptedCluster {
	w := harness.NewWorkplace(t, "north", "south", "isle")
	w.Up("talks", append([]string{"north", "south", "isle"}, flags...)...)
	return scriptedCluster{w.At("talks"), w}
}

// file writes a scenario with the cluster's capitals.
func (m scriptedCluster) file(body string) string {
	path := m.w.Path("script.yaml")
	m.w.Check(os.WriteFile(path, []byte("format: 2\ncapitals: [north, south, isle]\n"+body+"\n"), 0o600))
	return path
}

func (m scriptedCluster) run(body string, flags ...string) harness.CommandResult {
	return harness.RunInProcess(m.w.T, append([]string{"run", m.file(body), "--data", m.Folder}, flags...)...)
}

// wantRun runs a file, and returns its output on one line.
func (m scriptedCluster) wantRun(status int, body string, texts ...string) string {
	m.T.Helper()
	got := m.run(body)
	output := strings.Join(strings.Fields(got.Out+got.Stderr), " ")
	lacks := func(text string) bool { return !strings.Contains(output, text) }
	if got.Status != status || slices.ContainsFunc(texts, lacks) || strings.Contains(output, "--on cluster") {
		m.T.Fatalf("%s\ngot status %d, want %d and %q:\n%s%s", body, got.Status, status, texts, got.Out, got.Stderr)
	}
	return output
}

func (m scriptedCluster) recordAndClocks() string {
	configs, err := host.Configs(m.Folder)
	m.w.Check(err)
	return fmt.Sprint(m.Want(0, "record"), host.SkippedIn(configs))
}

func (m scriptedCluster) wantRefusal(status int, body string, texts ...string) {
	m.T.Helper()
	before := m.recordAndClocks()
	m.wantRun(status, body, append(texts, "Nothing was changed")...)
	if after := m.recordAndClocks(); after != before {
		m.T.Fatalf("a refusal has changed the cluster from\n%s\nto\n%s", before, after)
	}
}

// scriptResults is what a run on a cluster shares with the simulator.
type scriptResults struct {
	Status int
	Plans  []struct {
		ID, Outcome string
		Version     int
		Tally       struct{ Consent, Object, Abstain, Absent []string }
		Agreement   struct{ Status string }
	}
	Expectations []struct{ Held bool }
	Moves        struct{ Recorded, Refused, Unknown int }
}

func scriptResultsOf(t *testing.T, r harness.CommandResult) (results scriptResults) {
	t.Helper()
	if err := json.Unmarshal([]byte(r.Out), &results); err != nil {
		t.Fatalf("status %d: %v\n%s%s", r.Status, err, r.Out, r.Stderr)
	}
	return results
}

// randomScript returns steps about one plan, and the hour of the last. Steps and repairs come at multiples of seven
// hours, so none meets a deadline.
func randomScript(random *rand.Rand) (script string, hour int) {
	pick := func(words ...string) string { return words[random.IntN(len(words))] }
	capital := func() string { return pick("north", "south", "isle") }
	script = "script:\n  - {propose: truce, terms: {Buffer zone: 20 km}, lasts: 3d, by: " + capital() + "}\n"
	faultAt := random.IntN(5)
	for i := range 5 {
		hour += 7 * (1 + random.IntN(2))
		if i == faultAt {
			script += fmt.Sprintf("  - {at: %dh, %s: %s, for: 7h}\n", hour, pick("crash", "isolate"), capital())
		}
		move := pick("consent: truce", "consent: truce", "consent: truce", "abstain: truce",
			"object: truce, citing: Buffer zone", fmt.Sprintf("amend: truce, set: {Buffer zone: %d km}", i+1))
		script += fmt.Sprintf("  - {at: %dh, %s, by: %s}\n", hour, move, capital())
	}
	hour += 7
	return script + fmt.Sprintf("  - {at: %dh, say: enough, by: north}\n", hour), hour
}

// stepTimes returns each move, fault and repair in the table of a report as its time and its capital or text.
func stepTimes(t *testing.T, r harness.CommandResult) (steps []string) {
	t.Helper()
	head := regexp.MustCompile(`(?m)^(.*AT +)INDEX +WHO.*\n((?:.+\n)+)`).FindStringSubmatch(r.Out)
	if head == nil {
		t.Fatalf("status %d, and no table:\n%s%s", r.Status, r.Out, r.Stderr)
	}
	step := regexp.MustCompile(`^ *(?:\d+|waits|refused) +(North|South|Isle)|^── ((?:fault|repair): [^─]+)`)
	width, at := len(head[1]), ""
	for row := range strings.Lines(head[2]) {
		at = cmp.Or(strings.TrimSpace(row[:width]), at) // a row leaves out the time of the row above
		if found := step.FindStringSubmatch(strings.TrimSpace(row[width:])); found != nil {
			steps = append(steps, at+": "+found[1]+strings.TrimSpace(found[2]))
		}
	}
	slices.Sort(steps)
	return steps
}

// wantTimesOfSimulator runs a file on a new cluster, whose clock shows the present time of day.
func wantTimesOfSimulator(t *testing.T, rule, body, simulated string) {
	m := upForScripts(t, "--rule", rule, "--window", "2d")
	want := stepTimes(t, harness.RunInProcess(t, "run", m.file(simulated), "--width", "200"))
	result := m.run(body, "--width", "200")
	if got := stepTimes(t, result); len(want) < 5 || !slices.Equal(got, want) {
		t.Errorf("the cluster has\n%q\nbut the simulator has\n%q", got, want)
	}
	if !regexp.MustCompile(`is \d{4}-\d\d-\d\d.\d\d:\d\d.UTC on the cluster`).MatchString(result.Out) {
		t.Errorf("the cluster's date is missing:\n%s", result.Out)
	}
}

func TestScriptOnClusterIsRefusedOrAgreesWithSimulator(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: it plays many runs")
	}
	t.Parallel()
	for _, seed := range depth.Seeds(uint64(30)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 1))
			rule := []string{"unanimous", "majority"}[random.IntN(2)]
			script, lastHour := randomScript(random)
			body := "procedure: {rule: " + rule + ", window: 2d}\n" + script
			simulated := body + fmt.Sprintf("horizon: %dh", lastHour)
			if random.IntN(2) == 0 {
				body += "expect: [{plan: truce, outcome: adopted}, {recorded: consent, by: south}, {refused: consent}]"
				simulated = body
			}
			t.Log(body)
			t.Run("times", func(t *testing.T) {
				t.Parallel()
				start := []string{"start: 2025-03-01 10:30\n", "", ""}[seed%3]
				wantTimesOfSimulator(t, rule, start+body, start+simulated)
			})
			m := upForScripts(t, "--rule", rule, "--window", "2d")
			if isUsed := seed%2 == 0; isUsed {
				m.Want(0, "propose earlier --set buffer-zone=wide --lasts 20d --as south")
				m.Want(0, "skip 1d")
				m.wantRefusal(2, body, "deadline of earlier")
				m.Want(0, []string{"skip", "consent earlier --version 1 --as north,isle"}[random.IntN(2)])
				m.Want(0, "chair isle")
			}
			want := scriptResultsOf(t, harness.RunInProcess(t, "run", m.file(simulated), "--json"))
			if got := scriptResultsOf(t, m.run(body, "--json")); !reflect.DeepEqual(got, want) {
				t.Fatalf("the cluster has\n%+v\nbut the simulator has\n%+v", got, want)
			}
			m.wantMovesShownOnce(t, want)
			if strings.Contains(m.Want(0, "record"), "earlier has EXPIRED") {
				t.Error("the run has ended an earlier agreement")
			}
			plan := want.Plans[0]
			m.Want(0, "plan truce", fmt.Sprintf("v%d: %s", plan.Version, strings.ToUpper(plan.Outcome)))
			m.wantRefusal(2, body, "already has the plan truce")
		})
	}
}
