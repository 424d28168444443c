package main

import (
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/parley-sim/parley/cmd/internal/commands/admincmd"
	"github.com/parley-sim/parley/node/host"
)

var fourCapitals = []string{"kyiv", "london", "moscow", "oslo"}

func (m *cluster) path(names ...string) string {
	return filepath.Join(m.folder, filepath.Join(names...))
}

func (m *cluster) must(errs ...error) {
	m.t.Helper()
	if err := errors.Join(errs...); err != nil {
		m.t.Fatal(err)
	}
}

func (m *cluster) config(id string) *host.Config {
	m.t.Helper()
	c, err := host.LoadConfig(m.path(id, host.ConfigFile))
	m.must(err)
	return c
}

// admitOslo admits and starts Oslo, with the consent of the given capitals.
func (m *cluster) admitOslo(by []string, flags ...string) {
	m.t.Helper()
	m.do(0, append([]string{"admit", "oslo", "--as", by[0], "--role", "guarantor", "--new-folder", m.path("oslo")}, flags...)...)
	for _, id := range by[1:] {
		m.do(0, "admit", "oslo", "--as", id)
	}
	m.start("oslo")
	m.do(0, "say", "admitted", "--as", "oslo")
}

// awaitVoters waits until all running capitals have the record, and vote in Raft.
func (m *cluster) awaitVoters() {
	m.t.Helper()
	awaitApplied(m.t, m.folder)
	for id, h := range m.hosts {
		waitUntil(m.t, id+" votes", func() bool { return h.Node().NoVoteReason() == "" })
	}
}

func (m *cluster) wipe(ids ...string) {
	m.t.Helper()
	for _, id := range ids {
		m.must(os.RemoveAll(m.path(id, "data")))
	}
}

// files returns the content of all files of the conference.
func (m *cluster) files() map[string]string {
	all := map[string]string{}
	m.must(filepath.WalkDir(m.folder, func(path string, d fs.DirEntry, err error) error {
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
	type conference struct {
		*cluster
		safe, backup string // the operator's copy of the folders, and the backup
	}
	fromSafe := func(m conference, ids ...string) {
		for _, id := range ids {
			m.must(os.RemoveAll(m.path(id)), os.Rename(filepath.Join(m.safe, id), m.path(id)))
		}
	}
	for name, recovery := range map[string]func(m conference){
		"all nodes are lost": func(m conference) {
			m.stop(fourCapitals...)
			fromSafe(m, fourCapitals...)
			for _, id := range fourCapitals {
				m.do(0, "restore", m.backup, "--data", m.path(id))
			}
			m.start(fourCapitals...)
		},
		"a backup replaces the record": func(m conference) {
			m.stop(fourCapitals...)
			wantText(m.t, m.do(0, "restore", m.backup, "--force").stderr, "has later moves", "older than the latest signing key of kyiv, oslo")
			m.start(fourCapitals...)
		},
		"disks are lost one after the other": func(m conference) {
			for _, id := range []string{"kyiv", "oslo"} {
				m.stop(id)
				fromSafe(m, id)
				m.start(id).awaitVoters()
			}
		},
		"only a founder is left": func(m conference) {
			m.stop(fourCapitals...)
			m.wipe("london", "moscow", "oslo")
			m.do(0, "restore", m.folder, "--without", "london,moscow,oslo")
			m.start(fourCapitals...)
		},
		"only the admitted capital is left": func(m conference) {
			m.stop(fourCapitals...)
			fromSafe(m, "kyiv", "london", "moscow")
			m.do(0, "restore", m.folder, "--without", "kyiv,london,moscow")
			m.start(fourCapitals...)
		},
		"one capital is restored alone": func(m conference) {
			m.stop("oslo")
			m.do(0, "restore", m.backup, "--data", m.path("oslo"), "--force")
			<-m.start("oslo").hosts["oslo"].Failed()
			repaired, err := m.hosts["oslo"].Repair(m.t.Context())
			m.must(err)
			m.hosts["oslo"] = repaired
		},
		"a folder is lost without a copy": func(m conference) {
			m.stop("moscow")
			m.must(os.RemoveAll(m.path("moscow")))
			others := []string{"kyiv", "london", "oslo"}
			for _, id := range others {
				m.do(0, "expel", "moscow", "--as", id)
			}
			for _, id := range others {
				m.do(0, "admit", "moscow", "--as", id, "--role", "belligerent", "--new-folder", m.path("moscow"))
			}
			m.start("moscow")
		},
	} {
		if testing.Short() && name != "all nodes are lost" && name != "only the admitted capital is left" {
			continue
		}
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			m := conference{startCluster(t), t.TempDir(), filepath.Join(t.TempDir(), "backup")}
			m.admitOslo([]string{"kyiv", "london", "moscow"})
			m.do(0, "backup", "-o", m.backup)
			for _, id := range []string{"kyiv", "kyiv", "oslo"} {
				wantText(t, m.do(0, "rotate", "key", "--as", id).stderr, "make a backup now")
			}
			m.awaitVoters()
			for _, id := range fourCapitals {
				m.must(os.Mkdir(filepath.Join(m.safe, id), 0o700))
				for _, file := range []string{"config.json", "charter.json", "ca.crt", "capital.crt", "capital.key", "signing.key"} {
					content, err := os.ReadFile(m.path(id, file))
					m.must(err, os.WriteFile(filepath.Join(m.safe, id, file), content, 0o600))
				}
			}
			recovery(m)
			m.awaitVoters()
			for _, id := range fourCapitals {
				m.do(0, "say", "again", "--as", id)
				wantText(t, m.do(0, "record", "--at", id).out, "“admitted”")
			}
		})
	}
}

// TestNothingGoodIsReplacedSilently tries to replace a backup and a record with worse ones.
func TestNothingGoodIsReplacedSilently(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	early, late := filepath.Join(t.TempDir(), "early"), filepath.Join(t.TempDir(), "late")
	m.do(0, "propose", "truce", "--as", "kyiv")
	m.do(0, "backup", "-o", early)
	m.do(0, "say", "a later move", "--as", "moscow")
	m.do(0, "backup", "-o", late)
	m.awaitVoters()

	wantText(t, runInProcess(t, "restore", early, "--dry-run").out, "is whole", "2 moves", "Capitals: kyiv, london, moscow", "truce: OPEN", "add --data")
	const drops = "A restore would drop 1 move from the record of kyiv, london and moscow"
	wantText(t, m.do(0, "restore", early, "--dry-run").out, drops, "a later move") // while the capitals run
	m.stop("kyiv", "london", "moscow")
	before := m.files()
	wantText(t, m.do(0, "restore", early, "--dry-run").out, drops, "a later move", "Nothing was changed")
	wantText(t, m.do(0, "restore", late, "--dry-run").out, "would drop no move")
	var checked admincmd.RestoreResult
	if m.read(&checked, 0, "restore", early, "--dry-run"); !checked.DryRun || len(checked.Dropped) != 1 || checked.Dropped[0].Moves[0].Move.Text != "a later move" {
		t.Errorf("the JSON of a dry run is %+v, want the dropped move", checked)
	}
	if !maps.Equal(before, m.files()) {
		t.Error("a dry run has changed files")
	}

	good, err := os.ReadFile(late)
	m.must(err)
	wantText(t, m.do(0, "restore", early, "--force").stderr, "the record of kyiv, london, moscow has later moves that the restored record lacks: 1, from move 3 on")
	m.wipe("london")
	m.start("kyiv", "london")
	wantText(t, m.do(3, "backup", "-o", late, "--at", "london", "--local").stderr, "the record of london is empty")
	wantText(t, m.do(2, "backup", "-o", late, "--at", "kyiv", "--local").stderr, "with 3 moves", "has 2 moves", "--force")
	if now, err := os.ReadFile(late); err != nil || !bytes.Equal(now, good) {
		t.Errorf("the good backup was changed (error: %v)", err)
	}
	wantText(t, m.do(0, "backup", "-o", late, "--at", "kyiv", "--local", "--force").stderr, "The old file is now "+late+".replaced-")
	m.stop("kyiv", "london")

	// A new cluster has other keys.
	fresh := filepath.Join(t.TempDir(), "fresh")
	runInProcess(t, "init", talks, "-o", fresh)
	for _, flag := range []string{"--dry-run", "--json"} {
		wantText(t, m.do(2, "restore", early, "--data", fresh, flag).stderr, "do not have the signing keys that belong to the record: kyiv, london, moscow")
	}
	m.do(0, "restore", early, "--data", fresh, "--force")
	wantText(t, m.do(2, "restore", early, "--data", fresh, "--force").stderr, "Even --force")

	m.must(os.RemoveAll(m.path("london")), os.RemoveAll(m.path("moscow")))
	wantText(t, m.do(0, "restore", m.folder, "--without", "london,moscow").stderr, "signing.key", "no way on")
}

// TestAddressOfAnotherCapital admits a capital at the addresses of a member, and then of an expelled one.
func TestAddressOfAnotherCapital(t *testing.T) {
	t.Parallel()
	m := startCluster(t)
	london := m.config("london")
	at := []string{"--raft", london.Raft.Address(), "--interface", london.API.Address()}
	refused := m.do(2, append([]string{"admit", "oslo", "--as", "kyiv", "--role", "guarantor", "--new-folder", m.path("oslo")}, at...)...)
	if wantText(t, refused.stderr, "is already an address of london"); isFile(m.path("oslo", host.ConfigFile)) {
		t.Error("the refused capital has got a folder")
	}
	m.do(0, "admit", "bern", "--as", "kyiv", "--role", "observer", "--new-folder", filepath.Join(t.TempDir(), "bern"))
	m.do(0, "admit", "bern", "--as", "moscow")
	m.do(0, "expel", "london", "--as", "kyiv")
	wantText(t, m.do(0, "expel", "london", "--as", "moscow").out, "London is expelled", "One of kyiv, moscow must agree again: parley admit bern")
	wantText(t, m.do(0, "admit", "bern", "--as", "kyiv").out, "Bern is admitted")
	m.stop("london")
	m.admitOslo([]string{"kyiv", "moscow"}, at...)
	m.awaitStatus("oslo", "kyiv")
	if voters := m.hosts["kyiv"].Node().Stats().Voters; slices.Contains(voters, "london") {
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
		if a := runInProcess(t, "init", file, "-o", file+".d"); a.status != 0 || bytes.Contains([]byte(a.stderr), []byte("two voters survive no failure")) != warns {
			t.Errorf("with a third capital as %s: got %+v, want a warning: %t", role, a, warns)
		}
	}
}
