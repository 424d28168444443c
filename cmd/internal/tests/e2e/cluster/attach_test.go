//go:build unix

package cluster

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/check"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

func TestScriptRefusalsChangeNothing(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upForScripts(t)
	m.Want(0, "propose earlier --set buffer=wide --as all")
	m.Want(0, "chair isle")
	const proposal = "script:\n- {propose: truce, terms: {buffer: wide}, by: north}\n"
	for body, reasons := range map[string][]string{
		proposal + "- {wipe: isle}\n- {drop: isle, rate: 0.1}\nprocedure: {rule: majority}": {"wipe", "drop", "2 of 3"},

		proposal + "- {at: day 6, consent: truce, by: south}":            {"could be late"},
		proposal + "- {at: day 6, crash: [south, isle]}":                 {"fault at a deadline"},
		proposal + "- {when: {buffer: wide}, say: good, by: isle}":       {"earlier plan already meets"},
		proposal + "expect: [{at: day 6, plan: truce, outcome: lapsed}]": {"checked at a deadline"},
		proposal + "expect: [{elections: 1}]":                            {"elections of its own"},
		proposal + "terms: {buffer: {choice: [wide, narrow]}}":           {"accepts any terms"},
		"script: [{at: 2025-03-01, say: hello, by: north}]":              {"fixed dates"},
		"script: [{consent: earlier, by: north}]":                        {"cannot vote on a plan"},
	} {
		m.wantRefusal(2, body, reasons...)
	}

	long := strings.Repeat("word ", 1000)
	for body, limit := range map[string]string{
		"script: [{propose: truce, terms: {annex: " + long + "}, by: north}]":      "4096 bytes",
		proposal + "- {amend: truce, set: {annex: " + long + "}, by: south}":       "4096 bytes",
		"script: [{propose: truce, terms: {? " + long[:1200] + ": x}, by: north}]": "1024 bytes",
	} {
		output := m.wantRun(2, body, "a limit of the cluster", limit, "Nothing was changed")
		if strings.Contains(output, "--fresh") {
			t.Errorf("a new cluster would have the same limit: %s", output)
		}
	}

	refusal := m.run(proposal, "--rule", "majority").Stderr
	harness.WantText(t, refusal, "With {rule: majority}, a plan needs 2 of 3", "Change the file or the flags")

	before := m.recordAndClocks()
	simulation := harness.ParleyCommand(t, ".", "run", m.file(proposal))
	simulation.Env = append(simulation.Environ(), "PARLEY_DATA="+m.Folder)
	m.w.Check(simulation.Run())
	if m.recordAndClocks() != before {
		t.Error("PARLEY_DATA has sent a run to the cluster")
	}

	m.wantRun(0, "script: [{propose: pause, lasts: 2d, by: [north, south, isle]}]", "ADOPTED")
	m.wantRefusal(2, "script: [{at: day 4, say: hello, by: north}]", "deadline of pause", "can end the agreement")

	m.Want(0, "leave --as isle")
	pasteAll(t, ".", m.wantRun(2, proposal, "Isle has left the talks", "parley return"))
	m.wantRun(0, "script: [{say: back, by: isle}]")

	m.Want(0, "cut north south")
	m.wantRefusal(3, proposal, "parley heal")
	m.w.Down("talks")
	m.wantRun(3, proposal, "Nothing was changed", "parley up")
}

func TestScriptLeavesItsFaultsAndLostMoves(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upForScripts(t)
	output := m.wantRun(0, `script:
  - {propose: truce, by: north}
  - {at: day 2, isolate: isle}
  - {at: day 3, consent: truce, by: [south, isle]}`, "OPEN", "parley heal", "Not checked", "log-matching")
	if strings.Contains(output, "horizon") {
		t.Errorf("the file has no horizon: %s", output)
	}
	if strings.Contains(output, `"expect"`) {
		t.Errorf("following this advice would close the vote: %s", output)
	}
	m.Want(0, "plan truce", "consent not recorded")
	m.Want(0, "record --keep "+m.w.Path("kept.yaml"), "3 moves and 1 fault", "outcome matches")
	m.Want(0, "heal")
	m.Want(0, "consent truce --version 1 --as isle")
	m.Want(0, "plan truce", "ADOPTED")

	const statement = "script: [{say: hello, by: north}]"
	var run struct {
		Cluster sim.LiveCluster
		Checks  []check.Result
	}
	m.w.Check(json.Unmarshal([]byte(m.run(statement, "--json").Out), &run))
	if run.Cluster.Directory != m.Folder || len(run.Cluster.OmittedChecks) != 2 || len(run.Checks) != 4 {
		t.Errorf("want the directory, two omitted checks and four others, got %+v", run)
	}
	m.wantRun(3, "script: [{crash: isle}]\nexpect: [{logs: equal}]", "DIFFERENT", "without --data", "parley restart")
}

// pausedScript starts a long script that crashes Isle's node, and pauses its process after the proposal.
func (m scriptedCluster) pausedScript(plan string) *harness.Process {
	script := "script:\n- {at: day 1, crash: isle}\n- {at: day 1, propose: " + plan + ", by: north}\n" +
		strings.Repeat("- {at: day 1, say: after "+plan+", by: north}\n", 400) + "- {at: 1h, consent: " + plan + ", by: south}"
	p := harness.StartParley(m.T, "run", m.file(script), "--data", m.Folder, "--json")
	m.Eventually(0, "record", "after "+plan) // then the proposal is a finished step
	m.w.Check(p.Cmd.Process.Signal(syscall.SIGSTOP))
	return p
}

// wantLastStep checks that a stopped pausedScript names its proposal or a statement, in its message and in JSON.
func wantLastStep(t *testing.T, p *harness.Process) {
	t.Helper()
	output := strings.Join(p.Output, "\n")
	var run struct {
		Status int
		Error  string
	}
	if err := json.Unmarshal([]byte(output), &run); err != nil || run.Status != 3 {
		t.Fatalf("want JSON with status 3, got %v: %s", err, output)
	}
	named := regexp.MustCompile(`last step that finished was line \d+: "(propose \w+|say)" by north at day 1\.`)
	if !named.MatchString(run.Error) || !named.MatchString(p.Stderr.String()) {
		t.Errorf("the last step is not named: %s%s", output, &p.Stderr)
	}
}

func TestDisturbedScriptStops(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	disturbances := []struct{ command, reason string }{
		{"cut south isle", "changed the link"},
		{"say more --as north", "made a move"},
		{"skip 5min", "set the clocks ahead"},
		{"restart isle", "restarted isle's node"},
		{"crash south; restart south", "restarted south's node"},
		{"cut south isle; heal", "injected a fault"},
		{"crash south", "south's node stopped responding"},
	}
	for _, d := range depth.Sample(disturbances) {
		t.Run(d.command, func(t *testing.T) {
			t.Parallel()
			m := upForScripts(t)
			p := m.pausedScript("truce")
			for command := range strings.SplitSeq(d.command, ";") {
				m.Want(0, command)
			}
			m.w.Check(p.Cmd.Process.Signal(syscall.SIGCONT))
			p.WaitForExit(3)
			if !strings.Contains(p.Stderr.String(), d.reason) {
				t.Errorf("want %q, got %s", d.reason, &p.Stderr)
			}
			wantLastStep(t, p)
			m.Want(0, "plan truce --local --at north", "1 of the 3")
		})
	}
}

func TestAdviceToStartOverWorksWithFlagsForTheVote(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upForScripts(t)
	m.Want(0, "propose truce --set buffer=wide --as all")
	const script = "procedure: {rule: majority}\nscript: [{propose: truce, by: [north, south]}]"
	refusal := m.run(script, "--rule", "unanimous", "--window", "5d").Stderr
	harness.WantText(t, refusal, "already has the plan truce", "--fresh", "leave out --rule, --veto and --window")

	m.w.Up("talks", m.file(script), "--fresh")
	m.wantRun(0, script, "ADOPTED")
}

// The followers of a leader that has just died still name it, and so do not seem to be cut off.
func TestDisturbedScriptNamesAllNodesWithoutAQuorum(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upForScripts(t)
	script := "script:\n- {at: day 1, isolate: isle}\n- {at: day 1, propose: truce, by: north}\n" +
		strings.Repeat("- {at: day 1, say: more, by: north}\n", 400)
	p := harness.StartParley(t, "run", m.file(script), "--data", m.Folder)
	m.Eventually(0, "plan truce")
	m.w.Check(p.Cmd.Process.Signal(syscall.SIGSTOP))
	configs, err := host.Configs(filepath.Join(m.Folder, "north"))
	m.w.Check(err)
	pid, err := configs[0].PID()
	m.w.Check(err)
	m.w.Check(syscall.Kill(pid, syscall.SIGKILL))
	m.w.Check(p.Cmd.Process.Signal(syscall.SIGCONT))
	p.WaitForExit(3)
	harness.WantText(t, p.Stderr.String(), "Cannot reach a quorum to commit moves: south and isle.")
}

func TestKilledScriptLeavesAnOrdinaryCluster(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upForScripts(t)
	const statement = "script: [{say: hello, by: isle}]"
	for i, signal := range []syscall.Signal{syscall.SIGKILL, syscall.SIGINT} {
		plan := fmt.Sprint("truce", i)
		p := m.pausedScript(plan)
		m.wantRun(2, statement, "Another script is running", "Nothing was changed")
		m.w.Check(p.Cmd.Process.Signal(signal))
		_ = p.Cmd.Process.Signal(syscall.SIGCONT) // a killed process can be gone already
		<-p.Ended
		if signal == syscall.SIGINT && !strings.Contains(p.Stderr.String(), "parley restart") {
			t.Errorf("the repair is not named: %s", &p.Stderr)
		}
		if signal == syscall.SIGINT {
			wantLastStep(t, p)
		}
		m.Want(0, "record --keep "+m.w.Path(plan+".yaml"), fmt.Sprintf("and %d fault", i+1))
		m.Want(0, "restart")
		m.Want(0, "consent "+plan+" --version 1 --as south,isle", "ADOPTED")
		m.wantRun(0, statement)
	}
	m.Want(0, "backup -o "+m.w.Path("saved"))
	harness.RunParley(t, 0, "verify", m.w.Path("saved"), "--data", m.Folder)
}

func TestUpPrintsTheScriptCommandOnlyIfItRuns(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	w := harness.NewWorkplace(t, "north", "south", "isle")
	file := w.Path("policies.yaml")
	w.Check(os.WriteFile(file, []byte(`format: 2
capitals:
  north: {policy: consent}
  south: {policy: {red_lines: [{Buffer zone: 20 km}]}}
  isle: {policy: consent}
script:
  - {propose: truce, terms: {Buffer zone: 20 km}, by: north}
  - {when: {recorded: veto}, after: 1d, amend: truce, set: {Buffer zone: 10 km}, by: north}
expect: [{plan: truce, outcome: adopted, terms: {Buffer zone: 10 km}}]
`), 0o600))
	arguments := []string{"run", file, "--data", w.Path("talks")}
	output := w.Up("talks", file)
	if !strings.Contains(output, advice.Line(arguments...)) {
		t.Fatalf("the command is missing: %s", output)
	}
	harness.RunParley(t, 0, arguments...)
	output = w.Up("talks", file)
	if strings.Contains(output, "parley run") {
		t.Errorf("a second run would be refused: %s", output)
	}
}

func TestScriptKeepsTheRandomDelaysOfPolicies(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upForScripts(t)
	file := m.w.Path("delays.yaml")
	m.w.Check(os.WriteFile(file, []byte(`format: 2
capitals:
  north: {policy: consent}
  south: {policy: {replies_in: 1h..4d}}
  isle: {policy: {replies_in: 1h..4d}}
script: [{propose: truce, by: north}]
`), 0o600))
	lengthOf := func(flags ...string) int {
		var run struct {
			Seconds int `json:"scenario_seconds"`
		}
		output, _ := harness.RunParley(t, 0, append([]string{"run", file, "--json"}, flags...)...)
		m.w.Check(json.Unmarshal([]byte(output), &run))
		return run.Seconds
	}
	got, want := lengthOf("--data", m.Folder), lengthOf()
	if got != want {
		t.Errorf("the last reply comes after %d seconds, but after %d in the simulator", got, want)
	}
}

func TestScriptLeavesEarlierVotesOpen(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upForScripts(t)
	m.Want(0, "propose earlier --set buffer=wide --as north")
	got := m.run(`script: [{propose: truce, by: north}, {consent: truce, by: [south, isle]}]
horizon: 30d
expect: [{plan: truce, outcome: adopted}]`, "--json")
	if got.Status != 0 || !strings.Contains(got.Out, `"earlier_plans"`) || !strings.Contains(got.Stderr, "parley terms") {
		t.Errorf("want status 0, and a note that earlier plans are left out, got %+v", got)
	}
	m.Want(0, "plan earlier", "OPEN")
}
