package cluster

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/commands"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

// moveArguments has the commands that make a move. They fail in every state of TestOneNextStepInEachState.
var moveArguments = map[string]string{
	"propose": "other --set zone=narrow", "amend": "truce --set zone=narrow", "consent": "truce", "object": "truce",
	"abstain": "truce", "veto": "truce", "lift": "truce", "call": "truce", "withdraw": "truce", "denounce": "truce",
	"pledge": "troops --value 5", "unpledge": "troops", "leave": "", "return": "", "do": "pullback", "confirm": "pullback",
	"report": "shots --of truce --against south", "extend": "truce --for 2d", "say": "hello",
	"admit": "oak", "expel": "south", "rotate": "key",
}

// otherUses has a command's exit status in each state of TestOneNextStepInEachState, in order.
// A dash stands where the command would end that state.
var otherUses = []struct{ line, statuses string }{
	{"status", "000332"},
	{"log", "000332"},
	{"record", "003332"},
	{"record --at MOVER", "333332"},
	{"plans", "003332"},
	{"terms", "003332"},
	{"plan truce", "003332"},
	{"leader", "003332"},
	{"chair isle", "222222"},
	{"chair north", "003222"},
	{"snapshot --as MOVER", "330332"},
	{"backup -o FILE --at MOVER", "333332"},
	{"crash leader", "--3332"},
	{"restart", "3---22"},
	{"pause leader", "--3332"},
	{"resume", "-00002"},
	{"isolate isle", "300002"},
	{"cut north isle", "300002"},
	{"partition north,south isle", "300002"},
	{"slow isle --by 1ms", "300002"},
	{"drop isle --rate 1%", "300002"},
	{"heal", "300002"},
	{"skip", "---222"},
	{"skip 1h", "000022"},
}

// notInTable has the commands with --data that start or stop nodes, need none, or serve until they are interrupted.
// "run" has no --wait, and refuses any cluster with a fault: see TestScriptRefusalsChangeNothing.
var notInTable = []string{"up", "down", "node", "view", "restore", "verify", "context", "bench", "class", "run"}

// clusterCommands returns the names of the application's commands that address a cluster's nodes.
func clusterCommands() (names []string) {
	selectsCluster := func(f cli.Flag) bool { return slices.Contains(f.Names(), "data") }
	for _, c := range commands.App(&console.Env{}).Commands {
		if slices.ContainsFunc(c.Flags, selectsCluster) && !slices.Contains(notInTable, c.Name) {
			names = append(names, c.Name)
		}
	}
	return names
}

func TestTheTableOfStatesHasEveryCommand(t *testing.T) {
	known := map[string]bool{}
	for _, use := range otherUses {
		known[strings.Fields(use.line)[0]] = true
	}
	for _, name := range clusterCommands() {
		if _, isMove := moveArguments[name]; !isMove && !known[name] {
			t.Errorf("add %q to moveArguments or otherUses", name)
		}
	}
}

const statesScenario = `scenario: faults
capitals: [north, south, isle]
terms: {zone: {choice: [narrow, wide]}, troops: {quantity: 0..9}}
procedures: {signing: {stages: [{rule: unanimous}]}}
plans:
  truce: {terms: {zone: wide}}
  pact: {terms: {troops: 3}, steps: {pullback: {by: isle, within: 2d}}}
`

var rawNetworkError = regexp.MustCompile(`dial tcp|api: |/v1/|deadline exceeded|connection re(fused|set)|EOF`)

// TestOneNextStepInEachState takes one cluster through the states, in order.
func TestOneNextStepInEachState(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m, file := harness.NewLocalCluster(t)
	mustSucceed(t, os.WriteFile(file, []byte(statesScenario), 0o600))
	down := func() { harness.RunParley(t, 0, "down", "--data", m.Folder) }
	t.Cleanup(func() { _ = harness.ParleyCommand(t, ".", "down", "--data", m.Folder).Run() })
	harness.RunParley(t, 0, "up", file, "--data", m.Folder, "--detach")
	m.Want(0, "propose pact --as north")
	m.Want(0, "consent pact --version 1 --as south,isle")
	m.Want(0, "propose truce --as north")
	m.Want(0, "admit oak --role observer --as north --new-folder "+filepath.Join(t.TempDir(), "oak"))
	m.Want(0, "chair north")
	harness.AwaitApplied(t, m.Folder)
	c, _ := openCluster(t, m.Folder)
	pid, err := configOf(c, "isle").PID()
	mustSucceed(t, err)
	data := " --data " + m.Folder
	remove := func(name string) { mustSucceed(t, os.RemoveAll(filepath.Join(m.Folder, name))) }
	for i, state := range []struct {
		name, step, mover string
		move              int // exit status
		enter             func()
	}{
		{"frozen", fmt.Sprint(pid, `", then…parley restart`, data), "isle", 3,
			func() { sendSignal(t, configOf(c, "isle"), sigStop) }},
		{"down", `To start isle, run…parley restart` + data, "isle", 3, func() { m.Want(0, "crash isle") }},
		{"no quorum", `To start south and isle, run…parley restart` + data, "north", 3,
			func() { m.Want(0, "crash south") }},
		{"stopped", `The cluster is stopped. To start it, run…parley up` + data, "north", 3, down},
		{"directories missing", "--without south,isle", "north", 3, func() {
			m.Want(0, "restart", "Restarted: north, south and isle") // it works on a stopped cluster
			down()
			remove("south")
			remove("isle")
		}},
		{"none yet", `run…parley up north south isle` + data, "north", 2, func() { remove("") }},
	} {
		state.enter()
		fill := strings.NewReplacer("MOVER", state.mover, "FILE", filepath.Join(t.TempDir(), "backup"))
		check := func(line string, status int) {
			t.Run(state.name+": "+line, func(t *testing.T) {
				var steps []string
				if status != 0 || line == "status" || line == "log" {
					steps = strings.Split(state.step, "…") // a long command has no quotation marks
				}
				out := harness.LocalCluster{T: t, Folder: m.Folder}.Eventually(status, fill.Replace(line), steps...)
				if rawNetworkError.MatchString(out) {
					t.Errorf("a raw network error is shown: %s", out)
				}
			})
		}
		for _, use := range otherUses {
			if status := use.statuses[i]; status != '-' {
				check(use.line, int(status-'0'))
			}
		}
		var moves sync.WaitGroup // they only wait, so they can do that together
		for _, name := range clusterCommands() {
			if arguments, isMove := moveArguments[name]; isMove {
				moves.Go(func() { check(name+" "+arguments+" --as MOVER", state.move) })
			}
		}
		moves.Wait()
	}
}

// blockElection leaves cora and dunmore running, two of three voters. Cora does not know that dunmore votes.
func blockElection(t *testing.T) harness.LocalCluster {
	m := harness.UpDetached(t, "alba", "brenn", "cora")
	m.Want(0, "admit dunmore --as alba --role mediator --new-folder "+filepath.Join(m.Folder, "dunmore"))
	m.Want(0, "admit dunmore --as brenn,cora")
	m.Want(0, "expel brenn --as cora")
	m.Want(0, "crash cora")
	m.Want(0, "restart dunmore")
	m.Eventually(0, "status", "3 of 4 voting nodes")
	m.Want(0, "expel brenn --as alba,dunmore")
	m.Eventually(0, "status", "2 of 3 voting nodes")
	m.Want(0, "say before --as dunmore") // so dunmore has the last configuration
	m.Want(0, "crash alba")
	m.Want(0, "restart cora")
	return m
}

func TestAMissedExpulsionBlocksNoElection(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "ash", "birch", "cedar", "dale")
	m.Want(0, "chair ash")
	m.Want(0, "expel dale --as cedar")
	m.Want(0, "crash cedar")
	m.Want(0, "expel dale --as ash,birch")
	m.Eventually(0, "status", "2 of 3 voting nodes")
	m.Want(0, "say before --as birch")
	m.Want(0, "crash dale ash")
	m.Want(0, "restart cedar")
	m.Want(0, "say after --as birch")
	m.Want(0, "record", "“before”", "“after”")
}

const blockedCause = "leader can be elected: cora missed a change of members, and cannot vote for dunmore"

func TestABlockedElectionNamesTheNodeToStart(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := blockElection(t)
	for line, status := range map[string]int{
		"status": 0, "restart cora": 0, "crash alba": 0, "leader": 3, "record": 3, "say hello --as dunmore": 3,
	} {
		m.Eventually(status, line, blockedCause, "To start alba, run", "parley restart", "If alba's disk is lost")
	}
	m.Eventually(0, "status --json", `"blocked_election"`)
	m.Eventually(0, "crash alba --json", `"blocked_election"`)
	m.Want(0, "crash brenn dunmore") // they forget what is committed
	m.Eventually(0, "restart brenn dunmore", blockedCause)
	m.Want(0, "restart")
	m.Want(0, "say after --as cora")
}

func TestABlockedElectionNamesTheRestore(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := blockElection(t)
	mustSucceed(t, os.RemoveAll(filepath.Join(m.Folder, "alba", "data")))
	m.Eventually(0, "restart", blockedCause, "The record is lost on alba", "--without alba")
	m.Eventually(0, "status", blockedCause, "To continue with")
	advice, _ := harness.RunParley(t, 0, "status", "--data", m.Folder, "--width", "1000")
	_, advice, _ = strings.Cut(strings.ReplaceAll(advice, "\n", " "), "To continue with")
	for _, command := range regexp.MustCompile(`"parley ([^"]+)"`).FindAllStringSubmatch(advice, 3) {
		args := strings.Fields(command[1])
		if args[0] == "up" {
			args = append(args, "--detach")
		}
		harness.RunParley(t, 0, args...)
	}
	m.Want(0, "say after --as alba")
	m.Want(0, "record", "“before”", "“after”")
}
