//go:build unix

package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/cluster/notes"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report/wording"
)

// typistIn returns a function that types a command in a folder, and checks its status and some of its words.
func typistIn(t *testing.T, dir string) func(status int, command string, texts ...string) string {
	return func(status int, command string, texts ...string) string {
		t.Helper()
		cmd := harness.ParleyCommand(t, dir, strings.Fields(command)...)
		out, _ := cmd.CombinedOutput()
		if got := cmd.ProcessState.ExitCode(); got != status {
			t.Fatalf("parley %s: exit status %d, want %d: %s", command, got, status, out)
		}
		flat := strings.Join(strings.Fields(string(out)), " ")
		harness.WantText(t, flat, texts...)
		return flat
	}
}

func TestAMoveThatOnlyOneDiskHasIsNotKept(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m, earlier := upWith(t, "north south isle"), t.TempDir()
	dataOf := func(id string) string { return filepath.Join(m.Folder, id, "data") }
	stop := func() {
		harness.AwaitApplied(t, m.Folder)
		harness.RunParley(t, 0, "down", "--data", m.Folder)
	}
	m.Want(0, "propose truce --set buffer=20km --as south,isle")
	stop()
	ids := []string{"north", "south", "isle"}
	for _, id := range ids {
		mustSucceed(t, os.CopyFS(filepath.Join(earlier, id), os.DirFS(dataOf(id))))
	}
	harness.RunParley(t, 0, "up", "--detach", "--data", m.Folder)
	m.Want(0, "consent truce --as north", "ADOPTED")
	stop()

	// All disks go back to the time before the consent, except that north's log has it.
	from, err := disk.Inspect(dataOf("north"))
	mustSucceed(t, err)
	to, err := disk.Open(filepath.Join(earlier, "north"), zap.NewNop())
	mustSucceed(t, err)
	last, err := to.Log.LastIndex()
	mustSucceed(t, err)
	for entry := (raft.Log{}); from.Log.GetLog(last+1, &entry) == nil; last++ {
		mustSucceed(t, to.Log.StoreLog(&entry))
	}
	mustSucceed(t, errors.Join(from.Close(), to.Close()))
	goBack := func(id string) {
		mustSucceed(t, errors.Join(os.RemoveAll(dataOf(id)), os.CopyFS(dataOf(id), os.DirFS(filepath.Join(earlier, id)))))
	}
	wantKept := func(outcome string, texts ...string) {
		t.Helper()
		file := filepath.Join(t.TempDir(), "kept.yaml")
		m.Want(0, "record --keep "+file, texts...)
		kept, err := os.ReadFile(file)
		mustSucceed(t, err)
		harness.WantText(t, string(kept), "outcome: "+outcome)
	}
	goBack("south")
	goBack("isle")
	wantKept("adopted") // north has noted that the consent is committed
	goBack("north")
	wantKept("open", "not known to be committed", "North's consent")
}

func TestTheLostVetoIsKept(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	const folder = "parley-data/lost-veto"
	dir, wait := t.TempDir(), " --wait "+harness.Timeout.String()
	want := typistIn(t, dir)
	t.Cleanup(func() { _ = harness.ParleyCommand(t, dir, "down", "--data", folder).Run() })
	want(0, "up lost-veto --detach", "Next parley propose truce --as london")
	want(0, "propose truce --as london"+wait)
	want(0, "backup -o before"+wait)
	want(0, "partition london,kyiv moscow"+wait)
	want(3, "veto truce --as moscow --wait 2s")
	want(0, "skip"+wait, "ADOPTED")
	want(0, "record --keep typed.yaml"+wait, "typed.yaml with 2 moves and 1 fault. When simulated, the outcome matches the cluster's.")
	want(0, "why typed.yaml", "a partition kept Moscow's veto from counting")
	want(2, "record --keep typed.yaml", "already exists")
	want(3, "object truce --as moscow --wait 2s", "NOT RECORDED",
		"The move will not be retried automatically. The vote on truce has closed")
	want(0, "down")
	want(3, "abstain truce --as kyiv")
	want(0, "record --keep stopped.yaml", "3 moves and 1 fault", "entered while nodes were stopped")
	want(0, "record before --keep backup.yaml", "1 move and 0 faults", "backups contain only committed moves")
	for _, command := range []string{"why", "view --no-open", "import"} {
		want(2, command+" before", "is a backup", "parley record --keep typed.yaml before")
		want(2, command+" "+folder, console.KeepCommand("--data", folder))
	}
	want(0, "why "+folder+"/scenario.yaml", "did not run the script")

	noted := notes.File(filepath.Join(dir, folder))
	whole, _ := os.ReadFile(noted)
	_ = os.WriteFile(noted, []byte(strings.Replace(string(whole), `"Kind"`, "", 1)), 0o600)
	want(1, "record --keep torn.yaml", "in the simulator, it has the outcome rejected", "is damaged")
	_ = os.WriteFile(noted, whole, 0o600)

	want(2, "restore before --force", "--data")
	want(0, "restore before --force --data "+folder, "will close immediately")
	want(0, "record --keep restored.yaml", "1 move and 0 faults")
	want(0, "up --detach --data "+folder)
	want(0, "record --keep restarted.yaml"+wait, "1 move and 0 faults")

	_ = os.Remove(noted)
	_ = os.Mkdir(noted, 0o700)
	want(0, "isolate kyiv"+wait, "cannot log this command")
	want(0, "say hello --as moscow"+wait)
	want(0, "record --keep unnoted.yaml"+wait, "Faults and unrecorded moves may be missing")
	want(0, "init lost-veto -o parley-data/second")
	want(0, "down", "stopped")
	want(2, "down", "2 clusters")
}

func TestAdviceOnACluster(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir := t.TempDir()
	file := `capitals: {north: {policy: consent}, south: {}, isle: {}}
start: 2021-03-01
terms: {flow: {quantity: 1..9}}
procedure: {proposers: [isle], members: [north, south], rule: unanimous, window: 5d}
plans: {deal: {starts: 2021-03-10, steps: {aid: {by: [north, south], every: 1d}}}, road: {}}`
	if err := os.WriteFile(filepath.Join(dir, "dam.yaml"), []byte(file), 0o600); err != nil {
		t.Fatal(err)
	}
	m := harness.LocalCluster{T: t, Folder: filepath.Join(dir, "talks")}
	t.Cleanup(func() { _ = harness.ParleyCommand(t, dir, "down", "--data", m.Folder).Run() })
	typistIn(t, dir)(0, "up dam.yaml -d --data talks", "also enter the votes for north.", `2021-03-10 ("starts" in deal)`, "propose deal --as isle --data talks")
	for _, command := range []string{"propose deal --as isle", "amend deal --set flow=2 --version 1 --as isle", "plans --at north", "crash north", "restart"} {
		m.Want(0, command)
	}
	north := harness.LocalCluster{T: t, Folder: filepath.Join(m.Folder, "north")}
	_, advice, _ := strings.Cut(north.Want(1, "amend deal --set flow=3"), "Then retry: parley ")
	north.Want(0, strings.ReplaceAll(advice, "'", ""))
	m.Want(0, "consent deal --version 3 --as south")
	if told := m.Want(0, "skip 100d", "100 times"); strings.Count(told, "→") != 2 {
		t.Errorf("want one line for each party: %s", told)
	}
	m.Want(0, "propose road --as isle")
	m.Want(0, "plans --at north")
	m.Want(0, "crash isle south")
	m.Want(0, "skip 6d", "The new time is not recorded yet")
	m.Want(3, "object road --as north --wait 2s", "NOT RECORDED", "The voting deadline has passed")
	m.Want(0, "record --keep "+filepath.Join(dir, "typed.yaml"), "6 moves and 2 faults")
}

func TestASecondSkipAddsToTheFirst(t *testing.T) {
	t.Parallel()
	s, _ := scenarios.Parse("dam.yaml", []byte("capitals: [north]"))
	places, _ := host.Loopback([]string{"north"})
	c, err := host.CreateConference(filepath.Join(t.TempDir(), "talks"), &s.Charter, nil, places, false)
	if err != nil || c.AllowFaults() != nil {
		t.Fatal(err)
	}
	for _, d := range []terms.Duration{terms.Day, 2 * terms.Day} {
		if _, err := c.Skip(t.Context(), func(now terms.Instant) terms.Instant { return now.Add(d) }); err != nil {
			t.Fatal(err)
		}
	}
	if got := terms.Duration(host.SkippedIn(c.Configs).Seconds); got != 3*terms.Day {
		t.Errorf("the clocks are %v ahead, want 3d", got)
	}
}

// BenchmarkTypedMove makes a move with a command, where faults are allowed.
func BenchmarkTypedMove(b *testing.B) {
	m := harness.UpDetached(b, "north", "south", "isle")
	for b.Loop() {
		m.Want(0, "say hello --as north")
	}
}

func TestAFailedMoveIsToldWithItsStage(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upOfText(t, damTalks)
	m.Want(0, "propose deal --as hill")
	m.Want(1, "veto deal --as south")
	m.Want(0, "plans --at north")
	m.Want(0, "crash hill lake isle")
	m.Want(3, "veto deal --as hill --wait 1s", "Hill's earlier vote still counts")
	m.Want(0, "skip 3d")
	m.Want(3, "veto deal --as south --wait 1s", "The deadline for stage “experts” has passed")
	m.Want(0, "restart")
	m.Want(0, "skip 3d", "ADOPTED", "its veto in an earlier stage was refused")
	m.Want(0, "plans --at south")
	m.Want(0, "veto deal --as south", "only counts as a vote against an extension")
}

func TestALostVetoGetsNoComfortAboutSilence(t *testing.T) {
	s, err := scenarios.Parse("dam.yaml", []byte("capitals: [north, south, isle]\nprocedure: {rule: majority, veto: north, window: 3d}"))
	if err != nil {
		t.Fatal(err)
	}
	if got := wording.WordsIn(s).VoteGoesOn(nil, "north"); got != "If the vote is open, it does not wait for this move." {
		t.Errorf("got %q", got)
	}
}

func TestAReplacementSurvivesARestartAndIsKept(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	dir, on := t.TempDir(), " --data talks --wait "+harness.Timeout.String()
	want := typistIn(t, dir)
	t.Cleanup(func() { _ = harness.ParleyCommand(t, dir, "down", "--data", "talks").Run() })
	want(0, "up north south isle --detach --data talks")
	want(0, "terms"+on, "No terms are in force.")
	want(0, "propose Truce! --set buffer=10km --lasts 30d --as north"+on) // a file needs another id
	want(1, "propose early --replaces Truce! --set buffer=30km --as north"+on, "has not been adopted")
	want(2, "propose early --replaces early --set buffer=30km --as north"+on, "cannot replace itself")
	want(0, "consent Truce! --as south,isle"+on)
	want(0, "propose peace --replaces Truce! --set buffer=30km --as north"+on)
	want(0, "terms"+on, "buffer 10km")
	want(0, "consent peace --as south,isle"+on, "REPLACED by peace")
	want(0, "down --data talks")
	want(0, "terms --local"+on, "buffer 30km peace v1")
	want(0, "up --detach --data talks")
	want(0, "terms --json"+on, `"value": "30km"`, `"contradictions": []`)
	want(0, "backup -o after"+on)
	want(0, "verify after")
	want(0, "record --keep kept.yaml"+on, "the outcome matches")
	want(0, "run kept.yaml --json", `"replaced_by": "peace"`)
}
