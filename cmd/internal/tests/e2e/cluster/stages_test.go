//go:build unix

package cluster

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

const talksInTwoStages = `scenario: stages
capitals: [north, south, isle]
procedures:
  talks:
    stages:
      - {name: parties, members: [north, south], rule: unanimous, window: 5d, silence: consent}
      - {name: backers, members: [isle], rule: unanimous, window: 4d}
plans: {truce: {}}
`

// TestASilenceInAnEarlierStageIsTold cuts South off until its stage has passed, and lets it veto afterwards.
func TestASilenceInAnEarlierStageIsTold(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	folder := t.TempDir()
	file, backup := filepath.Join(folder, "stages.yaml"), filepath.Join(folder, "backup")
	if err := os.WriteFile(file, []byte(talksInTwoStages), 0o600); err != nil {
		t.Fatal(err)
	}
	m := upOf(t, file)
	m.Want(0, "propose truce --as north")
	m.Want(0, "isolate south")
	m.Want(0, "skip", "South none silence counted as consent", "its node is now partitioned")
	m.Want(0, "heal")
	m.Want(1, "veto truce --as south")
	m.Want(0, "consent truce --as isle")
	const late = "South none silence counted as consent in stage “parties”; " +
		"its veto reached the record after the vote had closed, and was refused"
	m.Want(0, "plans", late)
	m.Want(0, "backup -o "+backup)
	for _, command := range [][]string{{"verify", backup}, {"restore", backup, "--dry-run"}} {
		stdout, _ := harness.RunParley(t, 0, command...)
		harness.WantText(t, strings.Join(strings.Fields(stdout), " "), "Silence counted as consent for South in stage “parties”.")
	}
}

func TestARestoreGivesAnExpelledCapitalNoRecord(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m, backup := harness.UpDetached(t, "north", "south", "isle"), filepath.Join(t.TempDir(), "backup")
	m.Want(0, "expel north --as south")
	m.Want(0, "expel north --as isle", "a rule that needs consent from north can no longer be met")
	m.Want(0, "say secret --as south")
	m.Want(0, "backup --as south -o "+backup)
	harness.RunParley(t, 0, "down", "--data", m.Folder)
	_, stderr := harness.RunParley(t, 2, "restore", backup, "--force", "--data", m.Folder, "--as", "north")
	harness.WantText(t, stderr, "nothing to restore: this record has expelled north")
	stdout, _ := harness.RunParley(t, 0, "restore", backup, "--force", "--data", m.Folder)
	harness.WantText(t, stdout, "is empty because this capital was expelled (the old data is in")
	stdout, _ = harness.RunParley(t, 0, "verify", backup, "--data", m.Folder)
	harness.WantText(t, stdout, "matches south's record")
	harness.RunParley(t, 2, "verify", backup, "--data", m.Folder, "--as", "north")
	harness.RunParley(t, 0, "restore", m.Folder, "--data", m.Folder, "--without", "north")
	harness.RunParley(t, 0, "up", "--data", m.Folder, "--detach")
	m.Want(0, "say more --as isle")
	m.Want(0, "record", "secret", "more")
	inOwnProcess(m, 0, "restart", "north")
	m.Eventually(0, "status", "north - expelled")
	if _, own := (harness.LocalCluster{T: t, Folder: filepath.Join(m.Folder, "north")}).Try("record", "--local"); strings.Contains(own, "secret") {
		t.Errorf("the expelled capital has a later move: %s", own)
	}
}

// TestAFailedRestoreKeepsAnExpelledSource lets a restore from the folder of an expelled capital fail, and runs it again.
func TestAFailedRestoreKeepsAnExpelledSource(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	north := harness.LocalCluster{T: t, Folder: filepath.Join(m.Folder, "north")}
	m.Want(0, "expel north --as south")
	m.Want(0, "expel north --as isle")
	harness.AwaitApplied(t, m.Folder)
	harness.RunParley(t, 0, "down", "--data", m.Folder)
	damaged := filepath.Join(m.Folder, "south", "skipped.json")
	if err := os.WriteFile(damaged, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	restore := []string{"restore", north.Folder, "--force", "--data", m.Folder}
	_, stderr := harness.RunParley(t, 2, restore...)
	harness.WantText(t, stderr, "skipped.json")
	if err := os.Remove(damaged); err != nil {
		t.Fatal(err)
	}
	stdout, _ := harness.RunParley(t, 0, restore...)
	harness.WantText(t, stdout, "is empty because this capital was expelled (the old data is in")
}

func TestALostVetoOfAnExtensionCanBeRetried(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upWith(t, "north south isle --rule majority --veto isle")
	m.Want(0, "propose truce --set zone=wide --lasts 10d --as all")
	m.Want(0, "extend truce --for 90d --as north,south")
	m.Want(0, "crash isle")
	m.Want(3, "veto truce --as isle --wait 1s", "The vote on extending truce does not wait for this move.")
	inOwnProcess(m, 0, "restart", "isle")
	m.Want(0, "plan truce", "veto on the extension not recorded")
	pasteAll(t, ".", inOwnProcess(m, 0, "plan", "truce"))
	m.Want(0, "skip")
	m.Want(0, "plan truce", "was not extended")
}

func TestALateRetryIsToldApartFromTheLostVeto(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upWith(t, "north south isle --rule majority --veto isle --callers north")
	m.Want(0, "propose truce --set zone=wide --as north,south")
	m.Want(0, "crash isle")
	m.Want(3, "veto truce --as isle --wait 1s")
	m.Want(0, "call truce --as north")
	inOwnProcess(m, 0, "restart", "isle")
	m.Want(1, "veto truce --as isle")
	m.Want(0, "plan truce", "its veto reached the record after the vote had closed", "an earlier veto was not recorded")
}

func TestARetryThatCountsForAnExtensionLeavesTheVetoLost(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := upWith(t, "north south isle --rule majority --veto isle")
	m.Want(0, "propose peace --set line=river --lasts 10d --as isle,north")
	m.Want(0, "crash isle")
	m.Want(3, "veto peace --as isle --wait 1s")
	m.Want(0, "call peace --as north")
	inOwnProcess(m, 0, "restart", "isle")
	m.Want(0, "veto peace --as isle")
	if told := m.Want(0, "plan peace", "veto not recorded"); strings.Contains(told, "To retry") {
		t.Errorf("the vote on the plan is over, but: %s", told)
	}
}
