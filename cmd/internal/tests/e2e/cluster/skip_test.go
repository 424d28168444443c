//go:build unix

package cluster

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// upOf starts a local cluster for a scenario.
func upOf(t *testing.T, scenario string) harness.LocalCluster {
	m := harness.LocalCluster{T: t, Folder: filepath.Join(t.TempDir(), "talks")}
	t.Cleanup(func() { _ = harness.ParleyCommand(t, ".", "down", "--data", m.Folder).Run() })
	harness.RunParley(t, 0, "up", scenario, "--data", m.Folder, "--detach")
	return m
}

// wantAhead checks the clocks of all nodes, which must run, and that a new move has that time.
func wantAhead(m harness.LocalCluster, ahead terms.Duration, nodes int) {
	m.T.Helper()
	stdout, _ := harness.RunParley(m.T, 0, "status", "--json", "--data", m.Folder)
	var st host.ConferenceStatus
	if err := json.Unmarshal([]byte(stdout), &st); err != nil || len(st.Capitals) != nodes {
		m.T.Fatalf("want the status of %d nodes: %v: %s", nodes, err, stdout)
	}
	for _, x := range st.Capitals {
		if x.SkippedSeconds != int64(ahead) {
			m.T.Errorf("the clock of %s is %d s ahead, want %v", x.ID, x.SkippedSeconds, ahead)
		}
	}
	earliest := terms.Instant(host.Skip{Seconds: int64(ahead)}.Now().Unix() - 2)
	m.Want(0, "say now --as "+st.Capitals[nodes-1].ID)
	if now := m.Status().Now; now < earliest {
		m.T.Errorf("a new move has the time %v, want %v or later", now, earliest)
	}
}

func TestSkipTellsTheLostVeto(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upOf(t, "lost-veto")
	m.Want(2, "skip", "no plan or agreement has an upcoming deadline")
	m.Want(0, "propose truce --as london")
	m.Want(0, "skip 1d", "1 day ahead", "No deadlines passed")
	m.Eventually(0, "status", `The clock is 1 day ahead because of "parley skip" or a script.`)
	m.Want(0, "record", "The clock advances.")
	if log := m.Want(0, "log", "clock"); strings.Contains(log, "deadline") {
		t.Errorf("nothing fell due, but the log has a deadline: %s", log)
	}
	m.Want(0, "consent truce --as kyiv")
	m.Want(0, "partition london,kyiv moscow")
	m.Want(3, "veto truce --as moscow --wait 1s")
	m.Want(0, "skip", "5 days ahead", "ADOPTED", "silence counted as consent; veto not recorded")
	m.Want(0, "log", "deadline")
	m.Want(0, "heal")
	m.Try("veto", "truce", "--as", "moscow")
	if got, want := outcomesOfCluster(m), outcomesOfRun(t, "lost-veto"); got != want || got != "truce: adopted" {
		t.Errorf("the cluster has %q, and the run %q", got, want)
	}
}

func TestSkipRefuses(t *testing.T) {
	t.Parallel()
	m := harness.UpDetached(t, "north", "south")
	for _, length := range []string{"0d", "soon", "-- -1d", "101y"} {
		m.Want(2, "skip "+length)
	}
	harness.LocalCluster{T: t, Folder: filepath.Join(m.Folder, "north")}.Want(2, "skip 1d", "the whole cluster's directory")
	m.Want(0, "skip 60y")
	m.Want(2, "skip 60y", "at most 100 years")

	config, err := host.LoadConfig(filepath.Join(m.Folder, "south", host.ConfigFile))
	if err != nil {
		t.Fatal(err)
	}
	config.Chaos = false
	if err := config.Save(config.Folder()); err != nil {
		t.Fatal(err)
	}
	m.Want(2, "skip 1d", "does not allow faults")
}

func TestTheSkippedTimeIsNeverLost(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upOf(t, "lost-veto")
	beside := func(name string) string { return filepath.Join(filepath.Dir(m.Folder), name) }
	do := func(m harness.LocalCluster, args ...string) string {
		t.Helper()
		stdout, _ := harness.RunParley(t, 0, append(args, "--data", m.Folder)...)
		return strings.Join(strings.Fields(stdout), " ")
	}
	m.Want(0, "propose truce --as london")
	do(m, "backup", "-o", beside("early"))
	m.Want(0, "crash kyiv moscow")
	m.Want(0, "skip 6d", "6 days ahead", "The new time is not recorded yet")
	m.Want(0, "restart")
	wantAhead(m, 6*terms.Day, 3)
	m.Want(0, "plan truce", "ADOPTED")

	do(m, "backup", "-o", beside("late"))
	harness.WantText(t, do(m, "verify", beside("late")), "The record is 6 days ahead", `6 days ahead because of "parley skip"`)
	do(m, "down")
	m.Want(0, "skip 1d", "7 days ahead", "The new time is not recorded yet")
	do(m, "restore", beside("early"), "--force")
	do(m, "up", "--detach")
	wantAhead(m, 7*terms.Day, 3)

	m.Want(0, "admit oslo --as london --role observer --new-folder "+beside("oslo"))
	for _, id := range []string{"kyiv", "moscow"} {
		m.Want(0, "admit oslo --as "+id)
	}
	m.Want(2, "skip 1d", "missing the data directory for oslo")
	if oslo, err := host.Configs(beside("oslo")); err != nil || host.SkippedIn(oslo).Seconds != int64(7*terms.Day) {
		t.Errorf("an admitted capital has not got the skip: %v", err)
	}
	do(m, "down")

	// A copy of folders that lack the notes, as those in a safe place do, learns the time from the backup.
	safe := harness.LocalCluster{T: t, Folder: beside("safe")}
	t.Cleanup(func() { _ = harness.ParleyCommand(t, ".", "down", "--data", safe.Folder).Run() })
	if err := exec.Command("cp", "-Rp", m.Folder, safe.Folder).Run(); err != nil {
		t.Fatal(err)
	}
	notes, _ := filepath.Glob(filepath.Join(safe.Folder, "*", "skipped.json"))
	for _, note := range notes {
		_ = os.Remove(note) // otherwise the check below fails
	}
	do(safe, "restore", beside("late"), "--force")
	configs, _ := host.Configs(safe.Folder)
	if ahead := terms.Duration(host.SkippedIn(configs).Seconds); ahead > 6*terms.Day || ahead < 5*terms.Day {
		t.Errorf("after the restore, the clocks are %v ahead, want nearly 6 days", ahead)
	}
}

// TestAKilledSkipIsFinished holds one node, so that skip is killed when it has told only the others.
func TestAKilledSkipIsFinished(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upOf(t, "lost-veto")
	conference, _ := openCluster(t, m.Folder)
	moscow, w := configOf(conference, "moscow"), &harness.Workplace{T: t}
	m.Want(0, "chair london")
	m.Want(0, "propose truce --as london")

	sendSignal(t, moscow, syscall.SIGSTOP)
	skip := harness.ParleyCommand(t, ".", "skip", "6d", "--data", m.Folder, "--wait", harness.Timeout.String())
	w.Check(skip.Start())
	harness.WaitUntil(w.T, "skip to write the last note", func() bool { return harness.IsFile(filepath.Join(moscow.Folder(), "skipped.json")) })
	w.Check(skip.Process.Kill())
	_ = skip.Wait()                                                    // it was killed
	w.Check(os.Remove(filepath.Join(moscow.Folder(), "skipped.json"))) // as if it was killed a moment earlier
	sendSignal(t, moscow, syscall.SIGCONT)

	own := harness.LocalCluster{T: t, Folder: moscow.Folder()} // the next command need not name the whole folder
	own.Want(1, "veto truce", "completed an interrupted", "REFUSED")
	wantAhead(m, 6*terms.Day, 3)
	if out := m.Want(0, "plan truce", "ADOPTED"); strings.Contains(out, "completed an interrupted") {
		t.Errorf("the skip is finished twice: %s", out)
	}
}
