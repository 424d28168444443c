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
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

// wantPlan checks the outcome of a plan, and how many capitals vote in its last stage.
func wantPlan(m harness.LocalCluster, plan string, outcome terms.Outcome, voters int) {
	m.T.Helper()
	var v struct {
		Outcome terms.Outcome
		Tally   terms.Tally
	}
	if err := json.Unmarshal([]byte(m.Want(0, "plan --json "+plan)), &v); err != nil {
		m.T.Fatal(err)
	}
	counted := slices.Concat(v.Tally.Consent, v.Tally.Object, v.Tally.Abstain, v.Tally.Absent)
	if v.Outcome != outcome || len(counted) != voters {
		m.T.Errorf("%s is %s with the voters %q, want %s with %d", plan, v.Outcome, counted, outcome, voters)
	}
}

func upWith(t *testing.T, arguments string) harness.LocalCluster {
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	t.Cleanup(func() { _ = harness.ParleyCommand(t, ".", "down", "--data", m.Folder).Run() })
	inOwnProcess(m, 0, strings.Fields("up --detach "+arguments)...)
	return m
}

// inOwnProcess is for commands that start nodes.
func inOwnProcess(m harness.LocalCluster, status int, args ...string) string {
	m.T.Helper()
	stdout, stderr := harness.RunParley(m.T, status, append(args, "--data", m.Folder)...)
	return stdout + stderr
}

func TestAClusterGrowsAndShrinks(t *testing.T) {
	t.Parallel()
	m := upWith(t, "kyiv london minsk")
	m.Want(0, "propose grain --set ports=3 --as kyiv")
	inOwnProcess(m, 0, "admit", "New York", "--as", "kyiv")
	m.Want(0, "say hello --as all")
	harness.WantText(t, inOwnProcess(m, 3, "veto", "grain", "--as", "new-york"), "not a member")
	m.Want(2, "admit new-yrok --as london", `there is one for "new-york"`)
	m.Eventually(0, "status", "Open proposal to admit new-york (agreed: kyiv). New plans would need: 4 of 4")
	harness.WantText(t, inOwnProcess(m, 0, "admit", "New York", "--as", "london,minsk"), "Open plans keep their voters: grain")
	if out := m.Want(0, "plan grain"); strings.Contains(out, "not recorded") {
		t.Errorf("the veto of a capital that was no member is told as lost: %s", out)
	}
	m.Want(0, "propose truce --set buffer=20 --as all", "New York consents", "yes 4/4")
	m.Want(1, "consent grain --as new-york", "proposed before its admission")
	m.Want(0, "consent grain --as london")

	m.Want(0, "expel minsk --change-voters --as kyiv", "New plans would need: 3 of 3")
	m.Want(2, "expel minsk --as london", "parley expel minsk --change-voters --as london")
	m.Want(0, "expel minsk --change-voters --as all")
	wantPlan(m, "grain", terms.Open, 3)
	const expelled = "Minsk is expelled, and cannot consent. The others can denounce truce"
	m.Want(0, "propose peace --replaces truce --set buffer=30 --as all", "yes 3/3", expelled)
	m.Want(0, "terms", expelled)
	m.Want(0, "record --keep "+filepath.Join(t.TempDir(), "kept.yaml"), "the outcome matches")

	backup := filepath.Join(t.TempDir(), "backup")
	m.Want(0, "backup -o "+backup)
	inOwnProcess(m, 0, "down")
	const rule = "3 of 3 consents (Kyiv, London, New York)"
	harness.WantText(t, inOwnProcess(m, 2, "up", "kyiv", "london", "minsk", "--rule", "majority"), rule)
	inOwnProcess(m, 0, "restore", backup, "--force")
	harness.WantText(t, inOwnProcess(m, 0, "up", "--detach"), rule)
	m.Want(0, "propose aid --set convoys=4 --as all")
	wantPlan(m, "aid", terms.Adopted, 3)
}

func TestReleasedCommandLinesKeepTheVoters(t *testing.T) {
	t.Parallel()
	m := upWith(t, "kyiv london minsk oslo --rule majority --veto oslo")
	m.Want(0, "propose truce --set buffer=20 --as kyiv,london,minsk")
	m.Want(0, "propose road --set lanes=2 --as kyiv")
	m.Want(0, "veto truce --as oslo")
	m.Want(0, "veto road --as oslo")
	const advice = "expel oslo --change-voters --as kyiv,london,minsk"
	m.Want(0, "expel oslo --as kyiv", advice)
	if out := m.Want(0, "expel oslo --as all"); strings.Count(out, advice) != 1 {
		t.Errorf("want the advice once: %s", out)
	}
	wantPlan(m, "truce", terms.Open, 4)
	m.Want(0, "plan truce", "Oslo veto")
	m.Want(0, "propose grain --set ports=3 --as kyiv,london")
	wantPlan(m, "grain", terms.Open, 4)
	m.Eventually(0, "status", "still counted by the voting rule: oslo")
	m.Want(0, advice, "New plans need: 2 of 3")

	elsewhere := filepath.Join(t.TempDir(), "cape")
	m.Want(0, "admit cape --role mediator --as all --new-folder "+elsewhere, "admit cape --change-voters")
	m.Want(0, "propose aid --set convoys=4 --as kyiv", "yes 1/3")
	m.Want(0, "admit cape --votes-like oslo --as all", "make Cape a voting member with a veto", "3 of 4", "Cape can veto")
	m.Want(0, "record --keep "+filepath.Join(t.TempDir(), "kept.yaml"), "the outcome matches")
	m.Want(0, "crash minsk")
	harness.WantText(t, inOwnProcess(m, 2, "restart"), "missing cape's data directory", "Restarted: minsk")
	m.Want(0, "say back --as minsk")
}

func TestARestartOfAStoppedClusterLeavesOutTheExpelled(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upWith(t, "ash birch cedar dale")
	m.Want(0, "expel dale --as all")
	m.Eventually(0, "status", "2 of 3 voting nodes")
	inOwnProcess(m, 0, "down")
	harness.WantText(t, inOwnProcess(m, 0, "restart"), "Restarted: ash, birch and cedar.")
	harness.WantText(t, inOwnProcess(m, 0, "restart", "dale"), "Restarted: dale.")
}

func TestOnlyAShortAdmissionStartsItsNode(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upWith(t, "kyiv london minsk")
	folder := filepath.Join(m.Folder, "rome")
	m.Want(0, "crash minsk")
	m.Eventually(3, "admit rome --as minsk", "NOT RECORDED", "removed directory")
	if _, err := os.Stat(folder); err == nil {
		t.Error("an admission that was not recorded has left its directory")
	}
	inOwnProcess(m, 0, "restart")
	inOwnProcess(m, 0, "admit", "oslo", "--change-voters=false", "--weight", "people=5", "--as", "all")
	m.Want(0, "admit rome --role mediator --change-voters --as kyiv --new-folder "+folder)
	harness.WantText(t, inOwnProcess(m, 0, "admit", "rome", "--as", "all"), "4 of 4 consents (Kyiv, London, Minsk, Rome)")
	if harness.IsFile(filepath.Join(folder, host.LogFile)) {
		t.Error("an admission with --new-folder has started the node")
	}
	m.Want(0, "admit bern --as kyiv")
	harness.WantText(t, inOwnProcess(m, 0, "up", "--detach"), "5 capitals", "bern not admitted")
}

// TestOutputsCountTheVotersOfTheProposal changes the members at random, and proposes a plan after each change.
func TestOutputsCountTheVotersOfTheProposal(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	for _, seed := range depth.Seeds(uint64(3)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random, m := rand.New(rand.NewPCG(seed, 0)), upWith(t, "a b c d")
			voters, counts := 4, map[string]int{}
			for _, i := range random.Perm(4) {
				verb, id := []string{"expel", "admit"}[i/2], "cdef"[i:i+1]
				changes := random.IntN(3) > 0
				inOwnProcess(m, 0, verb, id, fmt.Sprint("--change-voters=", changes), "--as", "all")
				if changes {
					voters += map[string]int{"expel": -1, "admit": 1}[verb]
				}
				counts["plan-"+id] = voters
				m.Want(0, "propose plan-"+id+" --set x=1 --as a", fmt.Sprint("yes 1/", voters))
			}
			for plan, n := range counts {
				wantPlan(m, plan, terms.Open, n)
				m.Want(0, "record", fmt.Sprintf("proposes %s v1, and consents 1/%d", plan, n))
			}
		})
	}
}

func TestUpWatchesAndStopsAnAdmittedNode(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	for _, flag := range []string{"--dev", "--dev=false"} {
		t.Run(flag, func(t *testing.T) { admitWhileUpWatches(t, flag) })
	}
}

func admitWhileUpWatches(t *testing.T, flag string) {
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	t.Cleanup(func() { _ = harness.ParleyCommand(t, ".", "down", "--data", m.Folder).Run() })
	up := harness.StartParley(t, "up", "a", "b", "c", "--rule", "majority", "--veto", "c", "--data", m.Folder, flag)
	up.WaitFor(": leader")
	m.Want(0, "expel c --as all")
	_, carried, _ := strings.Cut(inOwnProcess(m, 0, "admit", "rome", "--as", "all"), "is admitted")
	if !strings.Contains(carried, "New plans need") || strings.Contains(carried, "veto") {
		t.Errorf("want the new rule, without the veto of an expelled capital: %s", carried)
	}
	up.WaitFor("\nrome: ")
	up.Interrupt()
	up.WaitForExit(0)
	m.Want(3, "status --as rome")
}

func TestAnExpelledCapitalHasNoVetoAndIsNotCounted(t *testing.T) {
	t.Parallel()
	m := upWith(t, "ash birch cedar dale --rule majority --veto ash")
	m.Want(0, "propose truce --set buffer=20 --as birch")
	m.Want(0, "expel ash --as all")
	told := m.Want(0, "status", "New plans need: 3 of 4") + m.Want(0, "plan truce", "more than 50%")
	m.Want(0, "crash ash")
	told += inOwnProcess(m, 0, "up", "--detach")
	harness.WantText(t, told, "3 capitals")
	if words := strings.Join(strings.Fields(told), " "); strings.Contains(words, "can veto") || strings.Contains(words, "objection from") {
		t.Errorf("an expelled capital has a veto: %s", told)
	}
}

func TestAStaleNodeDoesNotHideANewVoter(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	m := upWith(t, "ash birch cedar dale --rule majority")
	m.Want(0, "expel ash --change-voters --as all")
	m.Want(0, "chair birch")
	m.Want(0, "cut birch cedar")
	inOwnProcess(m, 0, "admit", "rome", "--as", "all")
	m.Want(0, "record", "New plans need: 3 of 4 consents")
	m.Want(0, "propose truce --set buffer=20 --as birch")
	m.Want(0, "consent truce --version 1 --as cedar", "needs 1 of Dale and Rome")
}
