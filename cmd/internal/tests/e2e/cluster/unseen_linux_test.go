package cluster

import (
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
)

func TestOnlyTheWholeDirectorySuppliesAVersion(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle")
	south := harness.LocalCluster{T: t, Folder: filepath.Join(m.Folder, "south")}
	m.Want(0, "propose truce --set zone=wide --as isle")
	south.Want(0, "record")
	m.Want(0, "amend truce --set zone=narrow --as isle")
	south.Want(0, "terms") // it shows no open plan
	for _, yes := range []string{"consent truce", "abstain truce", "lift truce", "amend truce --set zone=wide"} {
		south.Want(1, yes, "REFUSED", "To read it: parley plan truce", "--version 2")
	}
	m.Want(0, "consent truce --as north", "consents to v2")
	south.Want(0, "plan truce", "narrow")
	south.Want(0, "consent truce", "ADOPTED")
}

func TestAVersionAfterARestoreMustBeShown(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m := harness.UpDetached(t, "north", "south", "isle", "dune")
	backup := filepath.Join(t.TempDir(), "early.backup")
	m.Want(0, "propose truce --set zone=wide --as north")
	m.Want(0, "backup -o "+backup)
	m.Want(0, "amend truce --set zone=narrow --as north")
	m.Want(0, "plan truce --as south")
	for _, command := range []string{"down", "restore " + backup + " --force", "up --detach"} {
		harness.RunParley(t, 0, append(strings.Fields(command), "--data", m.Folder)...)
	}
	m.Want(0, "amend truce --set zone=narrow --as isle,north", "North consents to v2")
	for _, yes := range []string{"consent truce --version 2", "consent truce"} {
		m.Want(1, yes+" --as south", "restored from a backup", "To read it: parley plan truce")
	}
	click := harness.ParleyCommand(t, ".", "consent", "truce", "--version", "2", "--as", "dune", "--data", m.Folder)
	click.Env = append(click.Environ(), console.FromPage+"=1")
	if out, err := click.CombinedOutput(); err != nil {
		t.Errorf("the consent from the control page: %v: %s", err, out)
	}
	_, screen := onTerminal(m, "abstain truce --as south", func() string { return "y" })
	harness.WantText(t, screen, "RECORDED")
}
