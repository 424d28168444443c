//go:build unix && !short

package cluster

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/sim/simtest/depth"
)

var fiveCapitals = []string{"north", "south", "isle", "lake", "hill"}

// drawnFault is one fault, as a command and as a step of a script.
type drawnFault struct{ command, step string }

// outage is what the faults drawn so far have broken. It only steers the drawing.
type outage struct {
	down map[string]bool
	cut  map[[2]string]bool
}

func (o outage) connected(a, b string) bool {
	return !o.down[a] && !o.down[b] && !o.cut[[2]string{a, b}]
}

func (o outage) setLines(side, other []string, cut bool) {
	for _, a := range side {
		for _, b := range other {
			o.cut[[2]string{a, b}], o.cut[[2]string{b, a}] = cut && a != b, cut && a != b
		}
	}
}

// leavesNothingToChance reports whether it is the same for all possible leaders who can record a
// move. Otherwise two runs need not agree either. If only a minority can lead, the lengths of the
// logs decide whether anybody is elected.
func (o outage) leavesNothingToChance() bool {
	var results []string
	for _, leader := range fiveCapitals {
		near := console.Those(fiveCapitals, func(id string) bool { return o.connected(leader, id) })
		if len(near) >= 3 {
			able := console.Those(fiveCapitals, func(id string) bool {
				return slices.ContainsFunc(near, func(relay string) bool { return o.connected(id, relay) })
			})
			results = append(results, strings.Join(able, " "))
		}
	}
	return len(results) == 0 || len(results) >= 3 && len(slices.Compact(results)) == 1
}

// drawFault draws a fault, and adds it to the outage. Only before the first is it known who leads.
func (o outage) drawFault(random *rand.Rand, first bool) drawnFault {
	ids := slices.Clone(fiveCapitals)
	random.Shuffle(len(ids), func(i, j int) { ids[i], ids[j] = ids[j], ids[i] })
	a, b, word := ids[0], ids[1], ids[0]
	if first && a != fiveCapitals[0] && b != fiveCapitals[0] && random.IntN(2) == 0 {
		a, word = fiveCapitals[0], "leader"
	}
	switch random.IntN(10) {
	case 0, 1:
		o.down[a] = true
		return drawnFault{"crash " + word, "crash: " + word}
	case 2:
		o.down[a], o.down[b] = true, true
		return drawnFault{"crash " + word + " " + b, "crash: [" + word + ", " + b + "]"}
	case 3:
		o.setLines([]string{a}, ids, true)
		return drawnFault{"isolate " + word, "isolate: " + word}
	case 4, 5:
		o.setLines([]string{a}, []string{b}, true)
		return drawnFault{"cut " + word + " " + b, "cut: [" + word + ", " + b + "]"}
	case 6:
		side, other := ids[:2], ids[2:4+random.IntN(2)]
		o.setLines(side, other, true)
		return drawnFault{"partition " + strings.Join(side, ",") + " " + strings.Join(other, ","),
			"partition: [[" + strings.Join(side, ", ") + "], [" + strings.Join(other, ", ") + "]]"}
	case 7:
		clear(o.down)
		return drawnFault{"restart everything", "restart: everything"}
	case 8:
		o.setLines([]string{a}, ids, false)
		return drawnFault{"heal " + word, "heal: " + word}
	}
	delete(o.down, b)
	return drawnFault{"restart " + b, "restart: " + b}
}

func drawFaults(seed uint64, count int) (faults []drawnFault) {
	random := rand.New(rand.NewPCG(seed, 0))
	now := outage{map[string]bool{}, map[[2]string]bool{}}
	for len(faults) < count {
		next := outage{maps.Clone(now.down), maps.Clone(now.cut)}
		f := next.drawFault(random, len(faults) == 0)
		changes := !maps.Equal(now.down, next.down) || slices.ContainsFunc(slices.Collect(maps.Keys(next.cut)), func(l [2]string) bool { return now.cut[l] != next.cut[l] })
		if changes && next.leavesNothingToChance() {
			now, faults = next, append(faults, f)
		}
	}
	return faults
}

// recordedInARun plays faults in virtual time. For each, it returns who has recorded a move at once.
func recordedInARun(t *testing.T, faults []drawnFault) [][]string {
	everyone := strings.Join(fiveCapitals, ", ")
	script := "scenario: faults\ncapitals: [" + everyone + "]\nscript:\n"
	for i, f := range faults {
		script += fmt.Sprintf("  - {at: %dd, %s}\n  - {at: %[1]dd1h, say: after %[1]d, by: [%[3]s]}\n", i+1, f.step, everyone)
	}
	script += "  - {at: 9d, heal: everything}\n  - {at: 9d, restart: everything}\n"
	file := filepath.Join(t.TempDir(), "faults.yaml")
	if err := os.WriteFile(file, []byte(script), 0o600); err != nil {
		t.Fatal(err)
	}
	stdout, _ := harness.RunParley(t, 0, "run", file, "--json")
	var report struct {
		Timeline []struct {
			Kind, At string
			Move     struct{ Capital, Text, Outcome, First string }
		}
	}
	if err := json.Unmarshal([]byte(stdout), &report); err != nil {
		t.Fatal(err)
	}
	recorded := make([][]string, len(faults))
	for i := range faults {
		for _, it := range report.Timeline {
			if it.Kind == "move" && it.Move.Text == fmt.Sprint("after ", i+1) && it.Move.Outcome == "recorded" && it.Move.First == it.At {
				recorded[i] = append(recorded[i], it.Move.Capital)
			}
		}
	}
	return recorded
}

// TestCommandsDoWhatAScriptDoes plays random faults in virtual time and on a local cluster. After
// each fault, the same capitals must be able to record a move, and the command must name them.
func TestCommandsDoWhatAScriptDoes(t *testing.T) {
	t.Parallel()
	sequences, length := depth.Cases(uint64(20)), 4
	if testing.Short() {
		sequences, length = 1, 2
	}
	m := harness.UpDetached(t, fiveCapitals...)
	var said []string
	for seed := uint64(1); seed <= sequences; seed++ {
		faults := drawFaults(seed, length)
		t.Logf("seed %d: %q", seed, faults)
		m.Want(0, "chair "+fiveCapitals[0])
		for i, able := range recordedInARun(t, faults) {
			var answer struct {
				CanRecord []string `json:"can_record"`
			}
			output := m.Want(0, faults[i].command+" --json")
			if err := json.Unmarshal([]byte(output[strings.Index(output, "{"):]), &answer); err != nil {
				t.Fatal(err)
			}
			if !slices.Equal(slices.Sorted(slices.Values(answer.CanRecord)), slices.Sorted(slices.Values(able))) {
				t.Errorf("seed %d: parley %s says that %v can record a move; in a run, %v can", seed, faults[i].command, answer.CanRecord, able)
			}
			var all sync.WaitGroup
			for _, id := range fiveCapitals {
				text, want, wait := fmt.Sprintf("%s-%d-%d.", id, seed, i), 3, "1s"
				if slices.Contains(able, id) {
					want, wait, said = 0, harness.Timeout.String(), append(said, text)
				}
				all.Go(func() {
					if got, output := m.Try("say", text, "--as", id, "--wait", wait); got != want {
						t.Errorf("seed %d, after %s: the move of %s has the exit status %d, want %d as in a run: %s", seed, faults[i].command, id, got, want, output)
					}
				})
			}
			all.Wait()
		}
		m.Want(0, "heal")
		m.Want(0, "restart")
	}
	m.Want(0, "record --width 200", said...)
}

// quorumClaim is what a fault command says about the cluster that it leaves.
type quorumClaim struct {
	Quorum    bool
	CanRecord []string `json:"can_record"`
}

// checkedFault injects a fault, and commits a move at each node that the command names in the quorum.
func checkedFault(t *testing.T, m harness.LocalCluster, command string) (claim quorumClaim) {
	t.Helper()
	output := m.Want(0, command+" --json")
	if err := json.Unmarshal([]byte(output[strings.Index(output, "{"):]), &claim); err != nil {
		t.Fatal(err)
	}
	t.Logf("%s: %+v", command, claim)
	for _, id := range claim.CanRecord {
		m.Want(0, "say hello --as "+id)
	}
	return claim
}

func wipeDisks(t *testing.T, m harness.LocalCluster, ids ...string) {
	t.Helper()
	m.Want(0, "crash "+strings.Join(ids, " "))
	for _, id := range ids {
		if err := os.RemoveAll(filepath.Join(m.Folder, id, "data")); err != nil {
			t.Fatal(err)
		}
	}
}

// TestNamedQuorumsCommitAndSparesAreReal cuts, wipes and crashes at random among three voters and an observer.
func TestNamedQuorumsCommitAndSparesAreReal(t *testing.T) {
	skipIfShort(t)
	t.Parallel()
	seeds, ids := max(2, depth.Cases(uint64(6))), fiveCapitals[:4]
	for seed := range seeds {
		t.Run(fmt.Sprint("seed", seed), func(t *testing.T) {
			m, file := harness.NewLocalCluster(t)
			const scenario = "capitals: {north: {}, south: {}, isle: {}, lake: {role: observer}}"
			if err := os.WriteFile(file, []byte(scenario), 0o600); err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = harness.ParleyCommand(t, ".", "down", "--data", m.Folder).Run() })
			harness.RunParley(t, 0, "up", file, "--data", m.Folder, "--detach")
			random := rand.New(rand.NewPCG(seed, 1))
			for _, kind := range random.Perm(3) {
				order := random.Perm(len(ids))
				a, b := ids[order[0]], ids[order[1]]
				command := []string{"cut " + a + " " + b, "crash " + a, "restart " + a}[kind]
				if strings.HasPrefix(command, "restart") {
					wipeDisks(t, m, a)
				}
				checkedFault(t, m, command)
				if !strings.Contains(m.Want(0, "status"), "can tolerate") {
					continue
				}
				for _, voter := range ids[:3] {
					if len(checkedFault(t, m, "crash "+voter).CanRecord) == 0 {
						t.Fatalf("status tolerates a failure, but no quorum is left without %s", voter)
					}
					m.Want(0, "restart "+voter)
				}
			}
		})
	}
}

func TestEmptyDisksAreNoQuorum(t *testing.T) {
	t.Parallel()
	m := harness.UpDetached(t, "ash", "birch", "cedar")
	wipeDisks(t, m, "birch", "cedar")
	for _, step := range [][2]string{{"birch", "parley restart"}, {"cedar", "parley restore"}} {
		if checkedFault(t, m, "restart "+step[0]).Quorum {
			t.Errorf("a quorum is reported after the restart of %s", step[0])
		}
		cause := step[0] + " has no complete record"
		m.Eventually(0, "status", cause, step[1])
		m.Eventually(3, "say hello --as ash", cause, step[1])
		m.Eventually(3, "say hello --as birch", cause, step[1])
	}
}
