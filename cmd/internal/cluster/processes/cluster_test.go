package processes_test

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/parley-sim/parley/cmd/internal/cluster/processes"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// If the first argument is one of these, the test binary does not run the tests.
const (
	nodeArgument = "run-a-capital"     // run a capital, like parley node; the next argument is the path of its config.json
	playArgument = "play-on-a-cluster" // play the scenario file in the next argument until this process is killed
)

func TestMain(m *testing.M) {
	roles := map[string]func(file string) error{nodeArgument: runCapital, playArgument: playUntilKilled}
	if len(os.Args) == 3 && roles[os.Args[1]] != nil {
		if err := roles[os.Args[1]](os.Args[2]); err != nil {
			fmt.Fprintln(os.Stderr, err)
			fmt.Println(host.FormatFailure(err))
			os.Exit(1)
		}
		os.Exit(0)
	}
	os.Exit(m.Run())
}

// playUntilKilled starts a scenario on a cluster, prints a line, and waits until it is killed.
func playUntilKilled(file string) error {
	src, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	s, err := scenarios.Parse(file, src)
	if err != nil {
		return err
	}
	_, err = sim.Play(context.Background(), s, sim.Options{On: sim.Cluster, World: processes.World([]string{os.Args[0], nodeArgument}),
		Progress: func(float64, float64) { fmt.Println("playing"); select {} }})
	return err
}

// exitFileVariable is the name of an environment variable. The variable has the path of a file. If
// standard input ends before a capital is killed, the capital writes this file.
const exitFileVariable = "PARLEY_TEST_EXIT_FILE"

// runCapital runs a capital until standard input ends.
func runCapital(file string) error {
	config, err := host.LoadConfig(file)
	if err != nil {
		return err
	}
	h, err := host.Start(context.Background(), config, host.Options{})
	if err != nil {
		return err
	}
	_, _ = io.Copy(io.Discard, os.Stdin)
	if exitFile := os.Getenv(exitFileVariable); exitFile != "" {
		if err := os.WriteFile(exitFile, nil, 0o600); err != nil {
			return err
		}
	}
	return h.Close(context.Background())
}

// clusterOptions returns the options for a run on a cluster. After the test, it calls checkCleanup.
func clusterOptions(t *testing.T) sim.Options {
	t.Helper()
	if testing.Short() {
		t.Skip("this test starts processes")
	}
	path, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Setenv("TMPDIR", t.TempDir()) // for os.TempDir
	t.Cleanup(func() { checkCleanup(t) })
	return sim.Options{On: sim.Cluster, World: processes.World([]string{path, nodeArgument})}
}

// checkCleanup fails the test if a capital still runs, or if the folder of a cluster is left.
func checkCleanup(t *testing.T) {
	t.Helper()
	if left, _ := filepath.Glob(filepath.Join(os.TempDir(), "parley-cluster-*")); len(left) > 0 {
		t.Errorf("these folders still exist after the run: %v", left)
	}
	if left := runningCommands(); len(left) > 0 {
		t.Errorf("after the run, these processes have not ended: %q", left)
	}
}

// processes returns the command lines of the capitals that run. Without /proc, it returns none.
func runningCommands() (running []string) {
	commands, _ := filepath.Glob("/proc/[0-9]*/cmdline")
	for _, file := range commands {
		if b, err := os.ReadFile(file); err == nil && strings.Contains(string(b), nodeArgument+"\x00"+os.TempDir()) {
			running = append(running, string(b))
		}
	}
	return running
}

// play plays a scenario. It fails the test if a check of the run failed or compared nothing.
func play(t *testing.T, s *model.Scenario, o sim.Options) *sim.Report {
	t.Helper()
	r, err := sim.Play(context.Background(), s, o)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range r.Checks {
		if !c.Held || c.Compared == 0 {
			t.Errorf("check %s: held is %t after %d comparisons, want true after at least 1: %s", c.Name, c.Held, c.Compared, c.Detail)
		}
	}
	return r
}

func readScenario(t testing.TB, file string) *model.Scenario {
	t.Helper()
	src, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	s, err := scenarios.Parse(file, src)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// parseScript parses a script for the capitals a to e. Three consents adopt the plan.
func parseScript(t *testing.T, script string) *model.Scenario {
	t.Helper()
	src := `scenario: inline
start: 2025-03-02T15:00:00Z
horizon: 10d
capitals: {a: , b: , c: , d: , e: }
terms: {x: {flag: true}, y: {choice: [red, blue]}}
procedures:
  vote: {stages: [{name: vote, rule: {yes: 3}, window: 3d}]}
plans: {deal: {title: The deal, terms: {x: true, y: red}}}
` + script
	s, err := scenarios.Parse("inline.yaml", []byte(src))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// compareWithVirtual plays a scenario on a cluster and in virtual time (on simulated machines), and
// compares the political results. It returns the report of the cluster.
func compareWithVirtual(t *testing.T, s *model.Scenario, o sim.Options) *sim.Report {
	t.Helper()
	virtual, real := play(t, s, sim.Options{}), play(t, s, o)
	if len(virtual.Plans) == 0 {
		t.Error("the scenario has no plans")
	}
	for i := range virtual.Plans {
		a, b := virtual.Plans[i], real.Plans[i]
		if a.ID != b.ID || a.Outcome != b.Outcome || a.Version != b.Version || a.DecidedAt != b.DecidedAt {
			t.Errorf("in virtual time, %s is %s (version %d, decided at %s), but on a cluster, %s is %s (version %d, decided at %s)",
				a.ID, a.Outcome, a.Version, a.DecidedAt, b.ID, b.Outcome, b.Version, b.DecidedAt)
		}
	}
	for _, f := range real.Findings {
		if !f.Held {
			t.Errorf("line %d: the expectation %q failed: %s", f.Pos.Line, f.Text, f.Found)
		}
	}
	if real.Unsettled > 0 {
		t.Errorf("Parley waited in vain %d times for the nodes to become idle, want 0", real.Unsettled)
	}
	if virtual.RecordHash != real.RecordHash {
		t.Errorf("the records differ. In virtual time:\n%s\non a cluster:\n%s", recordText(virtual), recordText(real))
	}
	return real
}

func recordText(r *sim.Report) string {
	var b strings.Builder
	for _, e := range r.Record {
		fmt.Fprintf(&b, "move %d of %s: %s %s%s at %s, refusal %q\n", e.Move.Number, e.Move.Capital, e.Move.Verb, e.Move.Plan, e.Move.Term,
			e.Move.Time, e.Result.Code)
	}
	return b.String()
}

// TestClusterOutcomes checks that scenarios with crashes, cut lines, relayed moves and deadlines
// have the same results on a cluster as in virtual time.
func TestClusterOutcomes(t *testing.T) {
	for _, name := range []string{"one-month-truce", "oval-office-rift", "minerals-and-backstop", "temporary-pause"} {
		t.Run(name, func(t *testing.T) {
			compareWithVirtual(t, readScenario(t, "../../../../scenarios/talks/"+name+".yaml"), clusterOptions(t))
		})
	}
}

// A cluster wants signatures, which the moves that the runner only tries do not have.
func TestADelayedVetoIsLateOnACluster(t *testing.T) {
	s, err := scenarios.Parse("late.yaml", []byte(`capitals: [north, south, isle]
procedure: {members: [north, south], rule: unanimous, silence: consent, window: 2d}
plans: {truce: {title: Truce, lasts: 10d}}
script:
  - {at: 0h, propose: truce, by: north}
  - {at: 1h, isolate: south, for: 3d}
  - {at: 1d, veto: truce, by: south}
`))
	if err != nil {
		t.Fatal(err)
	}
	compareWithVirtual(t, s, clusterOptions(t))
}

func TestEveryFault(t *testing.T) {
	s := readScenario(t, "../../../../sim/testdata/every-fault.yaml")
	virtual, real := play(t, s, sim.Options{}), compareWithVirtual(t, s, clusterOptions(t))
	if real.RelayedMoves == 0 { // the number depends on which capital leads after a crash
		t.Error("no move reached the leader through another capital, want at least one")
	}
	if a, b := waitsText(virtual), waitsText(real); a == "" || a != b {
		t.Errorf("no move had to wait, or the moves that had to wait differ. On a cluster:\n%s\nin virtual time:\n%s", b, a)
	}
	for i := range virtual.Timeline { // if the cluster could not play a fault, the fault has another text
		if a := virtual.Timeline[i]; a.Kind == sim.ItemFault && !slices.ContainsFunc(real.Timeline, func(b sim.Item) bool {
			return b.Kind == sim.ItemFault && b.Text == a.Text && b.At == a.At
		}) {
			t.Errorf("the timeline of the cluster has no fault %q at %s", a.Text, a.At)
		}
	}
}

// TestRestartKeepsCutLines checks that the lines from e stay cut when e restarts. The process of e
// has the cuts only in memory.
func TestRestartKeepsCutLines(t *testing.T) {
	s := parseScript(t, `
script:
  - {at: 0h, chair: a}
  - {at: 1h, propose: deal, by: a}
  - {at: 2h, cut: [{from: e, to: a}, {from: e, to: b}, {from: e, to: c}, {from: e, to: d}]}
  - {at: 3h, crash: e}
  - {at: 4h, restart: e}
  - {at: 5h, consent: deal, by: e}
  - {at: 1d, heal: e}
  - {at: 2d, consent: deal, by: b}
expect: [{plan: deal, outcome: adopted}]
`)
	// The record is not compared with that of virtual time, because it depends on whether e has
	// already applied the proposal again when it consents.
	r := play(t, s, clusterOptions(t))
	if !r.Held() {
		t.Errorf("an expectation or a check failed: %+v", r.Findings)
	}
	if len(r.Waits) != 1 || r.Waits[0].Capital != "e" || r.Waits[0].Until != s.Start.Add(terms.Day) {
		t.Errorf("got the waits %+v, want one by e until %s", r.Waits, s.Start.Add(terms.Day))
	}
}

func waitsText(r *sim.Report) string {
	var b strings.Builder
	for _, w := range r.Waits {
		fmt.Fprintf(&b, "%s %s %s%s from %s to %s: %s\n", w.Capital, w.Verb, w.Plan, w.Term, w.Since, w.Until, w.Why)
	}
	return b.String()
}

func TestLostAnswer(t *testing.T) {
	r := compareWithVirtual(t, readScenario(t, "../../../../sim/testdata/lost-answer.yaml"), clusterOptions(t))
	if len(r.Waits) != 1 || r.Waits[0].Tries < 2 || r.Waits[0].Until != r.Waits[0].Since || r.Waits[0].Answered == 0 {
		t.Errorf("got the waits %+v, want one move, tried at least twice, recorded at once and answered later", r.Waits)
	}
}

// TestLeaderCrashDuringMove checks that the record has a move exactly once, even if the leader
// crashes before it has answered. In each case, the leader crashes at another time. So the move can
// be in no log, only in that of the leader, or also in others.
func TestLeaderCrashDuringMove(t *testing.T) {
	o := clusterOptions(t)
	for _, c := range []struct {
		hold string
		wait int // number of steps before the crash; each takes the time of a request
	}{
		{"[[a, b], [a, c], [a, d], [a, e]]", 0},
		{"[{from: b, to: a}, {from: c, to: a}, {from: d, to: a}, {from: e, to: a}]", 20},
		{"[{from: b, to: a}, {from: c, to: a}, {from: d, to: a}, {from: e, to: a}]", 60},
	} {
		r := play(t, parseScript(t, `
script:
  - {at: 0h, say: 'I know how many moves I have made, without asking', by: a}
  - {at: 1h, propose: deal, by: b}
  - {at: 2h, hold: `+c.hold+`, settle: false}
  - {at: 2h, consent: deal, by: a, settle: false}
`+strings.Repeat("  - {at: 2h, release: {from: b, to: c}, settle: false}\n", c.wait)+`
  - {at: 2h, crash: a}
  - {at: 4h, heal: everything}
  - {at: 6h, restart: a}
  - {at: 7h, say: I am back, by: a}
  - {at: 8h, consent: deal, by: c}
expect:
  - {plan: deal, outcome: adopted}
  - {recorded: consent, by: a}
  - {recorded: say, by: a}
`), o)
		if !r.Held() {
			t.Errorf("crash after %d steps: an expectation or a check failed: %+v", c.wait, r.Findings)
		}
		n := 0
		for _, e := range r.Record {
			if e.Move.Capital == "a" && e.Move.Verb == terms.VerbConsent {
				n++
			}
		}
		if n != 1 {
			t.Errorf("crash after %d steps: the record has the consent of a %d times, want once", c.wait, n)
		}
	}
}

// TestTakenPort checks that the capitals get new ports if another process has taken one.
func TestTakenPort(t *testing.T) {
	o := clusterOptions(t)
	// This script starts a capital. But the first starts of b fail, as if its port were in use: b
	// can start only after at least seven calls of the script.
	const wrapper = `at=$(dirname "$2"); echo >>"$0"; case "$at" in */b) [ -e "$0.b" ] || { echo "[port_in_use] another process has that port"; [ $(wc -l <"$0") -lt 7 ] || touch "$0.b"; exit 3; };; esac; exec "$1" run-a-capital "$2"`
	o.World = processes.World([]string{"/bin/sh", "-c", wrapper, filepath.Join(t.TempDir(), "starts"), os.Args[0]})
	r := play(t, parseScript(t, `
script:
  - {at: 1h, propose: deal, by: a}
  - {at: 5h, consent: deal, by: [b, c]}
expect: [{plan: deal, outcome: adopted}]
`), o)
	if !r.Held() {
		t.Errorf("an expectation or a check failed: %+v", r.Findings)
	}
}

// TestCrashAndWipe checks that a crash kills the process of a capital and keeps its disk, and that
// a wipe deletes the disk.
func TestCrashAndWipe(t *testing.T) {
	o := clusterOptions(t)
	startFile, exitFile := filepath.Join(t.TempDir(), "starts"), filepath.Join(t.TempDir(), "mark")
	t.Setenv(exitFileVariable, exitFile)
	// This script writes the name of a capital, and whether its disk exists, to startFile. Then it
	// starts the capital.
	const wrapper = `at=$(dirname "$2"); disk=none; [ -d "$at/data" ] && disk=kept; echo "$(basename "$at") $disk" >>"$0"; exec "$1" run-a-capital "$2"`
	o.World = processes.World([]string{"/bin/sh", "-c", wrapper, startFile, os.Args[0]})
	r := play(t, parseScript(t, `
script:
  - {at: 1h, propose: deal, by: a}
  - {at: 2h, crash: b}
  - {at: 3h, wipe: c}
  - {at: 4h, restart: [b, c]}
  - {at: 5h, consent: deal, by: [b, c]}
expect: [{plan: deal, outcome: adopted}]
`), o)
	if !r.Held() {
		t.Errorf("an expectation or a check failed: %+v", r.Findings)
	}
	if _, err := os.Stat(exitFile); err == nil {
		t.Error("a capital ended by itself, but each process must be killed")
	}
	b, err := os.ReadFile(startFile)
	if err != nil {
		t.Fatal(err)
	}
	started := strings.Split(strings.TrimSpace(string(b)), "\n")
	slices.Sort(started)
	if want := []string{"a none", "b kept", "b none", "c none", "c none", "d none", "e none"}; !slices.Equal(started, want) {
		t.Errorf("the capitals started with the disks %q, want %q", started, want)
	}
}

// stalledScript is a script in which the consent of d is never recorded, because three of the five
// machines are down.
const stalledScript = "script:\n  - {at: 1h, propose: deal, by: a}\n  - {at: 2h, crash: [a, b, c]}\n  - {at: 3h, consent: deal, by: d}\n"

func TestPlayStopsWithContext(t *testing.T) {
	for _, after := range []time.Duration{0, 100 * time.Millisecond} { // the result must not depend on this time
		o := clusterOptions(t)
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		o.Progress = func(done, _ float64) {
			if after == 0 {
				cancel()
			} else if done > 0 {
				time.AfterFunc(after, cancel)
			}
		}
		if _, err := sim.Play(ctx, parseScript(t, stalledScript), o); !errors.Is(err, context.Canceled) {
			t.Errorf("cancelled after %v: Play returned the error %v, want context.Canceled", after, err)
		}
		checkCleanup(t)
	}
}

// TestKilledParent checks that the capitals end if the process that started them is killed.
func TestKilledParent(t *testing.T) {
	clusterOptions(t) // for its TMPDIR and its cleanup
	if _, err := os.Stat("/proc/self/cmdline"); err != nil {
		t.Skip("without /proc, the test cannot find the processes")
	}
	parent := exec.Command(os.Args[0], playArgument, "../../../../scenarios/talks/one-month-truce.yaml")
	parent.Stderr = os.Stderr
	out, err := parent.StdoutPipe()
	if err == nil {
		err = parent.Start()
	}
	if err != nil {
		t.Fatal(err)
	}
	line, err := bufio.NewReader(out).ReadString('\n') // the parent prints this line when the capitals run
	if err != nil || len(runningCommands()) < 5 {
		t.Errorf("the process printed %q (error: %v) while %d capitals ran, want at least 5", line, err, len(runningCommands()))
	}
	if err := parent.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	_ = parent.Wait() // the error only says that the process was killed
	for deadline := time.Now().Add(depth.Patience); len(runningCommands()) > 0 && time.Now().Before(deadline); {
		time.Sleep(10 * time.Millisecond) // the test cannot call Wait for the capitals, since they are not its children
	}
	if left := runningCommands(); len(left) > 0 {
		t.Errorf("their parent was killed 30 s ago, but %d capitals still run: %q", len(left), left)
	}
	folders, err := filepath.Glob(filepath.Join(os.TempDir(), "parley-cluster-*"))
	if err != nil || len(folders) != 1 {
		t.Errorf("found the folders %v (error: %v), want the one of the killed process", folders, err)
	}
	for _, folder := range folders {
		if _, err := os.Stat(filepath.Join(folder, ".temporary")); err != nil {
			t.Errorf("the folder has no marker, so no later run would remove it: %v", err)
		}
		if err := os.RemoveAll(folder); err != nil {
			t.Error(err)
		}
	}
}

func TestFailedProcess(t *testing.T) {
	o := clusterOptions(t)
	o.World = processes.World([]string{"/bin/sh", "-c", "echo the dog ate it >&2; exit 7"})
	_, err := sim.Play(context.Background(), parseScript(t, "script: []\n"), o)
	if err == nil || !strings.Contains(err.Error(), "the dog ate it") || !strings.Contains(err.Error(), "exit status 7") {
		t.Errorf("got the error %v, want one with the output and the exit status of the process", err)
	}
}

// TestAgreementMoves checks that moves about an agreement reach the capitals with all their fields.
func TestAgreementMoves(t *testing.T) {
	for _, file := range []string{"agreement-example", "agreement-lockstep"} {
		t.Run(file, func(t *testing.T) {
			compareWithVirtual(t, readScenario(t, "../../../../sim/testdata/"+file+".yaml"), clusterOptions(t))
		})
	}
}

func TestTheLogOfACrashedProcessIsUnknown(t *testing.T) {
	s, err := scenarios.Parse("logs.yaml", []byte(`format: 2
capitals: [north, south, isle]
script: [{at: day 2, crash: isle}]
expect:
  - {node: isle, role: down}
  - {node: [north, south], logs: equal}
  - {node: [north, south], raft_term: 2..99, uncommitted: 0}
  - {logs: conflict, not: true}
  - {node: isle, uncommitted: 0}`))
	if err != nil {
		t.Fatal(err)
	}
	r, err := sim.Play(t.Context(), s, clusterOptions(t))
	if err != nil {
		t.Fatal(err)
	}
	for i, isKnown := range []bool{true, true, true, false, false} {
		if f := r.Findings[i]; f.Held != isKnown || f.Unjudged == isKnown {
			t.Errorf("%s: found %s", f.Text, f.Found)
		}
	}
}

func TestAFailoverOfProcessesIsTimed(t *testing.T) {
	s := parseScript(t, `script: [{at: 1h, crash: leader}, {at: 2h, say: Hello, by: c}]
expect: [{slowest: failover, under: 60s}, {slowest: failover, under: 1ms, not: true}, {slowest: commit, under: 60s}]`)
	r, err := sim.Play(t.Context(), s, clusterOptions(t))
	if err != nil {
		t.Fatal(err)
	}
	if !r.Held() {
		t.Errorf("got the failovers %+v and the commits %+v", r.Failovers, r.Commits)
	}
}
