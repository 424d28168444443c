package cluster

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

const scenarioWithSecrets = `format: 2
scenario: talks
capitals: [north, south, isle] # a secret remark
plans:
  peace: {terms: {buffer: 5 km, monitors: UN}, lasts: 90d}
  secret: {terms: {buffer: 2 km}, working: true}
`

func upWithSecrets(t *testing.T) (m harness.LocalCluster, file string) {
	file = filepath.Join(t.TempDir(), "talks.yaml")
	mustSucceed(t, os.WriteFile(file, []byte(scenarioWithSecrets), 0o600))
	return upWith(t, file), file
}

func TestOneLostDirectoryIsRebuilt(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m, _ := upWithSecrets(t)
	k := newKeeper(t, m, "north", "south", "isle")
	public := k.read("isle", "scenario.yaml")
	k.put("north", "scenario.yaml", []byte(scenarioWithSecrets))
	m.Want(0, "rotate key --as isle")
	key := k.read("isle", "signing.key")
	m.Want(0, "crash isle")
	k.lose("isle")

	k.put("isle", "signing.key", k.keys["isle"])
	harness.WantText(t, inOwnProcess(m, 0, "up", "--detach"), "cannot rebuild", "no signing key")
	m.Want(0, "say meanwhile --as north")

	k.put("isle", "signing.key", key)
	harness.WantText(t, inOwnProcess(m, 0, "restart"), "rebuilt", "Restarted: isle")
	if got := k.read("isle", "scenario.yaml"); !bytes.Equal(got, public) || bytes.Contains(got, []byte("secret")) {
		t.Errorf("the rebuilt scenario is\n%s\nwant\n%s", got, public)
	}
	k.wantWhole("“meanwhile”")

	// A restore that lacks a voter warns, and has a way back too.
	inOwnProcess(m, 0, "down")
	k.lose("isle")
	for flag, status := range map[string]int{"--dry-run": 0, "--force=false": 2, "--force": 0} {
		harness.WantText(t, inOwnProcess(m, status, "restore", k.backup, flag), "cannot start after", "--without isle")
	}
	k.put("isle", "signing.key", key)
	k.comeBack()
	k.wantWhole()
}

func TestDirectoriesFromABackupWaitForTheirRestore(t *testing.T) {
	t.Parallel()
	skipIfShort(t)
	m, file := upWithSecrets(t)
	m.Want(0, "expel north --change-voters --as all")
	k := newKeeper(t, m, "south", "isle")
	inOwnProcess(m, 0, "down")

	const members = "south 127.0.0.2\nisle 127.0.0.3\n"
	for _, lines := range []string{members, members + "north 127.0.0.4\n"} {
		hosts, folder := filepath.Join(t.TempDir(), "hosts"), filepath.Join(t.TempDir(), "new")
		mustSucceed(t, os.WriteFile(hosts, []byte(lines), 0o600))
		harness.RunParley(t, 0, "init", k.backup, "-o", folder, "--hosts", hosts)
		configs, err := host.Configs(folder)
		mustSucceed(t, err)
		if want := strings.Count(lines, "\n"); len(configs) != want || len(configs[0].Peers) != want {
			t.Errorf("got %d directories and the peers %v for:\n%s", len(configs), configs[0].Peers, lines)
		}
	}

	k.lose()
	told, _ := harness.RunParley(t, 0, "init", k.backup, "-o", m.Folder)
	harness.WantText(t, told, "unproposed plans", "parley up SCENARIO")
	for _, flag := range []string{"--detach", "--dev"} {
		harness.WantText(t, inOwnProcess(m, 3, "up", flag), "nothing was started", "parley restore BACKUP")
	}
	for id, key := range k.keys {
		k.put(id, "signing.key", key)
	}
	inOwnProcess(m, 0, "restore", k.backup)
	inOwnProcess(m, 0, "up", file, "--detach")
	m.Want(0, "propose peace --as south", "monitors")
}
