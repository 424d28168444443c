package cluster

import (
	"bytes"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/commands/admincmd"
	"github.com/parley-sim/parley/cmd/internal/tests/e2e/harness"
	"github.com/parley-sim/parley/node/host"
)

var fourCapitals = []string{"kyiv", "london", "moscow", "oslo"}

// admitOslo admits and starts Oslo, with the consent of the given capitals.
func admitOslo(m *harness.Cluster, by []string, flags ...string) {
	m.T.Helper()
	m.Do(0, append([]string{"admit", "oslo", "--as", by[0], "--role", "guarantor", "--new-folder", m.Path("oslo")}, flags...)...)
	for _, id := range by[1:] {
		m.Do(0, "admit", "oslo", "--as", id)
	}
	m.Start("oslo")
	m.Do(0, "say", "admitted", "--as", "oslo")
}

// awaitVoters waits until all running capitals have the record, and vote in Raft.
func awaitVoters(m *harness.Cluster) {
	m.T.Helper()
	harness.AwaitApplied(m.T, m.Folder)
	for id, h := range m.Hosts {
		harness.WaitUntil(m.T, id+" votes", func() bool { return h.Node().NoVoteReason() == "" })
	}
}

func wipe(m *harness.Cluster, ids ...string) {
	m.T.Helper()
	for _, id := range ids {
		m.Must(os.RemoveAll(m.Path(id, "data")))
	}
}

// filesOf returns the content of all files of the conference.
func filesOf(m *harness.Cluster) map[string]string {
	all := map[string]string{}
	m.Must(filepath.WalkDir(m.Folder, func(path string, d fs.DirEntry, err error) error {
		content, _ := os.ReadFile(path) // empty for a folder
		all[path] = string(content)
		return err
	}))
	return all
}

// TestRecoveriesAfterAdmissionAndRotation follows each recovery of docs/engineers/repair.md in a conference
// that has admitted a capital, made a backup, and then rotated keys.
func TestRecoveriesAfterAdmissionAndRotation(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	type conference struct {
		*harness.Cluster
		safe, backup string // the operator's copy of the folders, and the backup
	}
	fromSafe := func(m conference, ids ...string) {
		for _, id := range ids {
			m.Must(os.RemoveAll(m.Path(id)), os.Rename(filepath.Join(m.safe, id), m.Path(id)))
		}
	}
	for name, recovery := range map[string]func(m conference){
		"all nodes are lost": func(m conference) {
			m.Stop(fourCapitals...)
			fromSafe(m, fourCapitals...)
			for _, id := range fourCapitals {
				m.Do(0, "restore", m.backup, "--data", m.Path(id))
			}
			m.Start(fourCapitals...)
		},
		"a backup replaces the record": func(m conference) {
			m.Stop(fourCapitals...)
			harness.WantText(m.T, m.Do(0, "restore", m.backup, "--force").Stderr, "has later moves", "older than the latest signing key of kyiv, oslo")
			m.Start(fourCapitals...)
		},
		"disks are lost one after the other": func(m conference) {
			for _, id := range []string{"kyiv", "oslo"} {
				m.Stop(id)
				fromSafe(m, id)
				awaitVoters(m.Start(id))
			}
		},
		"only a founder is left": func(m conference) {
			m.Stop(fourCapitals...)
			wipe(m.Cluster, "london", "moscow", "oslo")
			m.Do(0, "restore", m.Folder, "--without", "london,moscow,oslo")
			m.Start(fourCapitals...)
		},
		"only the admitted capital is left": func(m conference) {
			m.Stop(fourCapitals...)
			fromSafe(m, "kyiv", "london", "moscow")
			m.Do(0, "restore", m.Folder, "--without", "kyiv,london,moscow")
			m.Start(fourCapitals...)
		},
		"one capital is restored alone": func(m conference) {
			m.Stop("oslo")
			m.Do(0, "restore", m.backup, "--data", m.Path("oslo"), "--force")
			<-m.Start("oslo").Hosts["oslo"].Failed()
			repaired, err := m.Hosts["oslo"].Repair(m.T.Context())
			m.Must(err)
			m.Hosts["oslo"] = repaired
		},
		"a folder is lost without a copy": func(m conference) {
			m.Stop("moscow")
			m.Must(os.RemoveAll(m.Path("moscow")))
			others := []string{"kyiv", "london", "oslo"}
			for _, id := range others {
				m.Do(0, "expel", "moscow", "--as", id)
			}
			for _, id := range others {
				m.Do(0, "admit", "moscow", "--as", id, "--role", "belligerent", "--new-folder", m.Path("moscow"))
			}
			m.Start("moscow")
		},
	} {
		if testing.Short() && name != "all nodes are lost" && name != "only the admitted capital is left" {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := conference{harness.StartCluster(t), t.TempDir(), filepath.Join(t.TempDir(), "backup")}
			admitOslo(m.Cluster, []string{"kyiv", "london", "moscow"})
			m.Do(0, "backup", "-o", m.backup)
			for _, id := range []string{"kyiv", "kyiv", "oslo"} {
				harness.WantText(t, m.Do(0, "rotate", "key", "--as", id).Stderr, "update your backup copy of ")
			}
			awaitVoters(m.Cluster)
			for _, id := range fourCapitals {
				m.Must(os.Mkdir(filepath.Join(m.safe, id), 0o700))
				for _, file := range []string{"config.json", "charter.json", "ca.crt", "capital.crt", "capital.key", "signing.key"} {
					content, err := os.ReadFile(m.Path(id, file))
					m.Must(err, os.WriteFile(filepath.Join(m.safe, id, file), content, 0o600))
				}
			}
			recovery(m)
			awaitVoters(m.Cluster)
			for _, id := range fourCapitals {
				m.Do(0, "say", "again", "--as", id)
				harness.WantText(t, m.Do(0, "record", "--at", id).Out, "“admitted”")
			}
		})
	}
}

// TestNothingGoodIsReplacedSilently tries to replace a backup and a record with worse ones.
func TestNothingGoodIsReplacedSilently(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.StartCluster(t)
	early, late := filepath.Join(t.TempDir(), "early"), filepath.Join(t.TempDir(), "late")
	m.Do(0, "propose", "truce", "--as", "kyiv")
	m.Do(0, "backup", "-o", early)
	m.Do(0, "say", "a later move", "--as", "moscow")
	m.Do(0, "backup", "-o", late)
	awaitVoters(m)

	harness.WantText(t, harness.RunInProcess(t, "restore", early, "--dry-run").Out, "is intact", "2 moves", "Capitals: kyiv, london, moscow", "truce: OPEN", "Add --data")
	const drops = "A restore would drop 1 move from the record on kyiv, london and moscow"
	harness.WantText(t, m.Do(0, "restore", early, "--dry-run").Out, drops, "a later move") // while the capitals run
	m.Stop("kyiv", "london", "moscow")
	before := filesOf(m)
	harness.WantText(t, m.Do(0, "restore", early, "--dry-run").Out, drops, "a later move", "Nothing was changed")
	harness.WantText(t, m.Do(0, "restore", late, "--dry-run").Out, "would not drop any capital's moves")
	var checked admincmd.RestoreResult
	if m.Read(&checked, 0, "restore", early, "--dry-run"); !checked.DryRun || len(checked.Dropped) != 1 || checked.Dropped[0].Moves[0].Move.Text != "a later move" {
		t.Errorf("the JSON of a dry run is %+v, want the dropped move", checked)
	}
	if !maps.Equal(before, filesOf(m)) {
		t.Error("a dry run has changed files")
	}

	good, err := os.ReadFile(late)
	m.Must(err)
	harness.WantText(t, m.Do(0, "restore", early, "--force").Stderr, "the record on kyiv, london, moscow has later moves missing from the restored record (1, starting at move 3")
	wipe(m, "london")
	m.Start("kyiv", "london")
	harness.WantText(t, m.Do(3, "backup", "-o", late, "--at", "london", "--local").Stderr, "the record on london's node is empty")
	harness.WantText(t, m.Do(0, "backup", "-o", late, "--at", "kyiv", "--local").Stderr, "1 move that the new one lacks", "Renamed the old file to "+late+".replaced-")
	kept, err := filepath.Glob(late + ".replaced-*")
	m.Must(err)
	if now, err := os.ReadFile(kept[0]); err != nil || !bytes.Equal(now, good) {
		t.Errorf("the good backup was changed (error: %v)", err)
	}
	m.Stop("kyiv", "london")

	// A new cluster has other keys.
	fresh := filepath.Join(t.TempDir(), "fresh")
	harness.RunInProcess(t, "init", harness.Talks, "--share-unlisted", "-o", fresh)
	for _, flag := range []string{"--dry-run", "--json"} {
		harness.WantText(t, m.Do(2, "restore", early, "--data", fresh, flag).Stderr, "do not have the signing keys that belong to the record: kyiv, london, moscow")
	}
	m.Do(0, "restore", early, "--data", fresh, "--force")
	harness.WantText(t, m.Do(2, "restore", early, "--data", fresh, "--force").Stderr, "Even --force")

	m.Must(os.RemoveAll(m.Path("london")), os.RemoveAll(m.Path("moscow")))
	harness.WantText(t, m.Do(0, "restore", m.Folder, "--without", "london,moscow").Stderr, "signing.key", "cannot make moves again")
}

// TestAddressOfAnotherCapital admits a capital at the addresses of a member, and then of an expelled one.
func TestAddressOfAnotherCapital(t *testing.T) {
	t.Parallel()
	skipVariant(t)
	m := harness.StartCluster(t)
	london := m.Config("london")
	at := []string{"--raft", london.Raft.Address(), "--interface", london.API.Address()}
	refused := m.Do(2, append([]string{"admit", "oslo", "--as", "kyiv", "--role", "guarantor", "--new-folder", m.Path("oslo")}, at...)...)
	if harness.WantText(t, refused.Stderr, "is already used by london"); harness.IsFile(m.Path("oslo", host.ConfigFile)) {
		t.Error("the refused capital has got a folder")
	}
	m.Do(0, "admit", "bern", "--as", "kyiv", "--role", "observer", "--new-folder", filepath.Join(t.TempDir(), "bern"))
	m.Do(0, "admit", "bern", "--as", "moscow")
	m.Do(0, "expel", "london", "--as", "kyiv")
	harness.WantText(t, m.Do(0, "expel", "london", "--as", "moscow").Out, "London is expelled",
		"(kyiv, moscow) must agree again", "parley admit bern --as moscow --data ")
	harness.WantText(t, m.Do(0, "admit", "bern", "--as", "moscow").Out, "Bern is admitted")
	m.Stop("london")
	admitOslo(m, []string{"kyiv", "moscow"}, at...)
	awaitStatus(m, "oslo", "kyiv")
	if voters := m.Hosts["kyiv"].Node().Stats().Voters; slices.Contains(voters, "london") {
		t.Errorf("the voters are %q, with the expelled capital", voters)
	}
}

func TestInitWarnsAboutTwoVoters(t *testing.T) {
	t.Parallel()
	for role, warns := range map[string]bool{"observer": true, "mediator": false} {
		file := filepath.Join(t.TempDir(), "two.yaml")
		if err := os.WriteFile(file, []byte("scenario: two\ncapitals: {a: {role: belligerent}, b: {role: belligerent}, c: {role: "+role+"}}\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		if a := harness.RunInProcess(t, "init", file, "-o", file+".d"); a.Status != 0 || bytes.Contains([]byte(a.Stderr), []byte("are the only Raft voters")) != warns {
			t.Errorf("with a third capital as %s: got %+v, want a warning: %t", role, a, warns)
		}
	}
}
