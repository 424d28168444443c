package cluster

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestPauseAndResume(t *testing.T) {
	t.Parallel()
	m := harness.UpDetached(t, "north", "south", "isle")
	m.Want(0, "chair north")
	m.Want(0, "propose truce --as south")
	m.Want(0, "resume", "No nodes were paused.")
	m.Want(0, "pause leader", "Paused: north.", "Quorum: south and isle;", "parley resume")
	m.Want(0, "pause north", "Already paused: north.")
	m.Want(0, "status", "north - paused")
	m.Want(0, "status --json", `"state": "paused"`)
	m.Want(0, "log", "North (paused)")
	m.Want(3, "consent truce --version 1 --as north --wait 2s", "NOT RECORDED", "Node north is paused")

	// The process learns of a change to its links only when it resumes.
	m.Want(0, "slow {from: north, to: south} --by 20ms")
	m.Want(0, "resume north", "Resumed: north.", "delayed by 20ms: from north to south")
	m.Want(0, "pause north")
	m.Want(0, "heal")
	if got := m.Want(0, "resume", "Quorum: north, south and isle;"); strings.Contains(got, "delayed") {
		t.Errorf("the node has missed the repair of its link: %s", got)
	}

	m.Want(0, "pause south isle")
	m.Want(0, "crash south", "Crashed: south.")
	m.Want(0, "pause south", "Not running: south.")
	m.Want(0, "restart", "Restarted: south and isle.")
	m.Want(0, "consent truce --version 1 --as north,isle", "ADOPTED")
	m.Want(0, "pause everyone")
	harness.RunParley(t, 0, "up", "--detach", "--data", m.Folder)
	m.Want(0, "pause isle")
	harness.RunParley(t, 0, "down", "--data", m.Folder)
	file := filepath.Join(t.TempDir(), "kept.yaml")
	m.Want(0, "record --keep "+file, "the outcome matches")
	kept, err := os.ReadFile(file)
	mustSucceed(t, err)
	harness.WantText(t, string(kept), "pause: north}", "resume: north}", "restart: south}", "resume: isle}")
}

func TestResumeContinuesAFrozenNode(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	c, _ := openCluster(t, m.Folder)
	sendSignal(t, configOf(c, "isle"), sigStop)
	m.Eventually(0, "status", "Node isle is running but not responding", "parley resume")
	m.Want(0, "resume", "Resumed: isle.")
	m.Want(0, "say Hello --as isle")
}

// wantOfNamed runs a command that may start nodes by its own path, and returns its output.
func wantOfNamed(t *testing.T, status int, args ...string) string {
	t.Helper()
	cmd := namedParley(t, t.TempDir(), args...)
	out, _ := cmd.CombinedOutput()
	if got := cmd.ProcessState.ExitCode(); got != status {
		t.Fatalf("%q: exit status %d, want %d:\n%s", args, got, status, out)
	}
	return string(out)
}

// The node is isolated too, or messages that have waited for it could update it before the read.
const pausesAndReads = `procedure: {rule: unanimous, window: 5d}
script:
  - {at: day 1, propose: truce, terms: {buffer: wide}, by: south}
  - {at: day 2, isolate: isle, for: 2d}
  - {at: day 2, pause: isle, for: 1d}
  - {at: day 2 12:00, amend: truce, set: {buffer: narrow}, by: south}
  - {at: day 2 13:00, consent: truce, by: [north, isle]}
  - {at: day 3 12:00, read: isle, local: true}
  - {at: day 3 13:00, read: isle}
  - {at: day 5, read: isle}
  - {at: day 6, pause: leader}
  - {at: day 6 12:00, slow: everything, by: 1ms}
horizon: 7d
expect:
  - {at: day 2 14:00, node: isle, role: [follower, candidate]}
  - {node: isle, reads: [stale, failed, fresh]}
  - {plan: truce, outcome: adopted, version: 2}`

func TestScriptsPauseAndReadProcesses(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upForScripts(t)
	wantOfNamed(t, 0, "run", m.file(pausesAndReads), "--on", "cluster")
	m.wantRun(0, pausesAndReads, "3 of 3 expectations", "is paused. To resume")
	m.Want(0, "status", "- paused")
	m.wantRun(3, "script: [{say: hello, by: north}]", "only on a cluster without faults", "parley resume")
	m.Want(0, "resume", "Resumed:")
	m.Want(0, "record --keep "+m.w.Path("kept.yaml"), "the outcome matches")
}

func TestWhatProcessesCannotDoIsRefusedFirst(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upForScripts(t)
	for body, what := range map[string]string{
		"script: [{snapshot: north}]":                    `"snapshot"`,
		"script: [{slow: north, by: 1ms..5ms}]":          "a range",
		"script: [{cut: [north, isle], only: entries}]":  "only: entries",
		"machines: {pre_vote: false}":                    "pre_vote",
		"machines: {snapshot_threshold: 2}":              "snapshot_threshold",
		"machines: {snapshot_interval: 10ms}":            "snapshot_interval",
		"machines: {trailing_logs: 100}":                 "trailing_logs",
		"expect: [{node: isle, snapshots_installed: 0}]": "snapshots_installed",
	} {
		if !strings.HasPrefix(body, "script") {
			body += "\nscript: [{say: hello, by: north}]"
		}
		for _, command := range [][]string{{"run", "--on", "cluster"}, {"play"}, {"run", "--data", m.Folder}} {
			harness.WantText(t, wantOfNamed(t, 2, append(command, m.file(body))...), "does not support", what)
		}
	}
	_, stderr := harness.RunParley(t, 2, "run", "--on", "wall", m.file("script: [{pause: north}]"))
	harness.WantText(t, stderr, `line 3: --on wall does not support "pause"`)
	m.Want(2, "slow north --by 1ms..5ms", "does not support a range")
	m.Want(2, "pause", "expected a capital")
	m.Want(2, "freeze north", "parley pause CAPITAL")
}

func TestPauseAtThePrompt(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir := t.TempDir()
	script := "format: 2\ncapitals: [north, south, isle]\nscript: [{propose: truce, terms: {buffer: wide}, by: north}]\n"
	mustSucceed(t, os.WriteFile(filepath.Join(dir, "talks.yaml"), []byte(script), 0o600))
	out := playPiped(t, dir, 0, "talks.yaml", "pause north", "status", "resume", "pause isle", "quit")
	harness.WantText(t, strings.Join(strings.Fields(out), " "), "north - paused", `type "resume"`, "North's node resumes")
}
