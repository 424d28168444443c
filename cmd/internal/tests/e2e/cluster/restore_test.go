package cluster

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/commands/admincmd"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
)

func TestABackupIsRestoredWithTheSameState(t *testing.T) {
	t.Parallel()
	m := harness.StartCluster(t)
	m.Do(0, "propose", "truce", "--as", "kyiv")
	m.Do(0, "consent", "truce", "--as", "kyiv")
	file := filepath.Join(t.TempDir(), "talks.backup")
	var b admincmd.BackupResult
	m.Read(&b, 0, "backup", "-o", file)
	if b.StateHash == "" || b.Sequence != 3 || b.Conference != "talks" {
		t.Errorf("got the backup %+v, want 3 moves of the conference talks, and a state hash", b)
	}
	m.Do(0, "consent", "truce", "--as", "moscow")
	harness.WantText(t, m.Do(2, "restore", file).Stderr, "stop the node first")
	m.StopAll()
	harness.WantText(t, m.Do(2, "restore", file).Stderr, "already has a record", "--force to replace it")
	var r admincmd.RestoreResult
	m.Read(&r, 0, "restore", file, "--force")
	if r.StateHash != b.StateHash || len(r.Capitals) != 3 {
		t.Errorf("parley restore: got %+v, want 3 capitals and the state hash %s", r, b.StateHash)
	}
	for _, c := range r.Capitals {
		if !harness.IsFile(filepath.Join(c["replaced"], "raft.db")) {
			t.Errorf("parley restore has not kept the old record of %s: there is no raft.db in the folder %q", c["id"], c["replaced"])
		}
	}
	if r.NewHistory == "" || r.NewHistory == b.History {
		t.Errorf("the restored record has the history id %q, want a new one; the backup has %q", r.NewHistory, b.History)
	}
	m.Start("kyiv", "london", "moscow")
	harness.WaitUntil(t, "the new leader has recorded the restore", func() bool {
		return strings.Contains(m.Do(0, "record").Out, r.NewHistory)
	})
	harness.AwaitApplied(t, m.Folder)
	harness.WantText(t, m.Do(0, "record").Out, "continues here (new history id "+r.NewHistory, "restored from a backup that")
	harness.WantText(t, m.Do(0, "status").Out, "history id "+r.NewHistory)
	var st host.ConferenceStatus
	m.Read(&st, 0, "status")
	for _, x := range st.Capitals {
		if x.History != r.NewHistory || x.StateHash != st.Capitals[0].StateHash {
			t.Errorf("parley status after the restore: got %+v, want the history %s and the state hash %s", x, r.NewHistory, st.Capitals[0].StateHash)
		}
	}
	harness.WantText(t, m.Do(0, "plan", "truce").Out, "truce v1: OPEN")
	m.Do(0, "consent", "truce", "--as", "moscow")
	harness.WantText(t, m.Do(0, "plan", "truce").Out, "truce v1: ADOPTED, IN FORCE")

	// If only london is restored, its record differs from that of the others. Repair replaces the
	// record of london.
	m.Stop("london")
	config, err := host.LoadConfig(filepath.Join(m.Folder, "london", host.ConfigFile))
	if err != nil {
		t.Fatal(err)
	}
	if err := os.RemoveAll(config.DataFolder()); err != nil {
		t.Fatal(err)
	}
	m.Do(0, "restore", file, "--as", "london")
	m.Start("london")
	if err := <-m.Hosts["london"].Failed(); !errors.Is(err, node.ErrForked) {
		t.Fatalf("london failed with %v, want ErrForked", err)
	}
	if m.Hosts["london"], err = m.Hosts["london"].Repair(t.Context()); err != nil {
		t.Fatal(err)
	}
	harness.AwaitApplied(t, m.Folder)

	// Restore fails at the last capital, but has already restored the others. So the exit status is
	// 3, and the message says what to do.
	m.StopAll()
	configs, err := host.Configs(m.Folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range configs {
		if err := os.RemoveAll(c.DataFolder()); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Symlink("nowhere", configs[2].DataFolder()); err != nil { // a folder cannot replace a symbolic link
		t.Fatal(err)
	}
	harness.WantText(t, m.Do(3, "restore", file).Stderr, "Run the same command again", "adding --force")

	if err := os.WriteFile(file, []byte("no backup\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	m.Do(2, "restore", file, "--force")
}

// TestRestoreWithoutSigningKeys restores a backup while a capital has another signing key than the
// record. Restore and the commands for moves must say that the capital needs its old key.
func TestRestoreWithoutSigningKeys(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.StartCluster(t)
	m.Do(0, "say", "before", "--as", "kyiv")
	file := filepath.Join(t.TempDir(), "backup")
	m.Do(0, "backup", "-o", file)
	m.StopAll()
	nowhere := filepath.Join(t.TempDir(), "new")
	harness.WantText(t, m.Do(2, "restore", file, "--data", nowhere).Stderr, "parley init "+file+" -o "+nowhere, "signing.key")
	key, old := filepath.Join(m.Folder, "kyiv", "signing.key"), filepath.Join(t.TempDir(), "signing.key")
	other, err := os.ReadFile(filepath.Join(m.Folder, "moscow", "signing.key"))
	if err := errors.Join(err, os.Rename(key, old), os.WriteFile(key, other, 0o600)); err != nil {
		t.Fatal(err)
	}
	harness.WantText(t, m.Do(0, "restore", file, "--force").Stderr, "do not have the signing keys that belong to the record: kyiv. Copy the file signing.key")
	m.Start("kyiv", "london", "moscow")
	harness.WantText(t, m.Do(3, "say", "with another key", "--as", "kyiv").Out, "NOT RECORDED: Kyiv's statement kyiv has no signing key", "Copy the signing.key")
	if err := os.Rename(old, key); err != nil {
		t.Fatal(err)
	}
	harness.WantText(t, m.Do(0, "say", "with the old key", "--as", "kyiv").Out, "RECORDED: index", "Kyiv says")
}

// TestRestoreWithoutTwoCapitals checks that London can continue alone if the two others are lost.
func TestRestoreWithoutTwoCapitals(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.StartCluster(t)
	m.Do(0, "say", "before", "--as", "london")
	m.StopAll()
	harness.WantText(t, m.Do(2, "restore", m.Folder, "--without", "kyiv,paris").Stderr, `"paris" in --without`)
	m.Do(0, "restore", m.Folder, "--without", "Kyiv,moscow")
	m.Start("london").Do(0, "say", "after", "--as", "london")
	harness.WantText(t, m.Do(0, "record").Out, "before", "not restored: kyiv, moscow", "after")
}
