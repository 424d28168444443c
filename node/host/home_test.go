//go:build unix

package host_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/host"
)

// runAndSay starts the capitals, records some statements and a snapshot, and stops them.
func runAndSay(t *testing.T, configs []*host.Config, texts ...string) (record []string) {
	t.Helper()
	var hosts []*host.Host
	for _, c := range configs {
		hosts = append(hosts, start(t, c))
	}
	for _, text := range texts {
		say(t, client(t, configs[0]), text)
	}
	record = readTexts(t, hosts[0])
	if len(texts) > 0 {
		must(t, hosts[0].Node().Snapshot(t.Context()))
	}
	for _, h := range hosts {
		closeHost(t, h)
	}
	return record
}

// TestASnapshotOfAnotherFoundingIsSetAside founds the same folder twice, so that charter, keys and
// ports are equal. A node of 0.5.0 could leave its snapshot in the second.
func TestASnapshotOfAnotherFoundingIsSetAside(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	runAndSay(t, configs, "old 1", "old 2", "old 3", "old 4")
	snapshots, old := filepath.Join(configs[0].DataFolder(), "snapshots"), filepath.Join(t.TempDir(), "old")
	must(t, os.Rename(snapshots, old))
	for _, c := range configs {
		must(t, errors.Join(os.RemoveAll(c.DataFolder()), os.Remove(filepath.Join(c.Folder(), host.FoundedFile))))
	}
	runAndSay(t, configs, "new")
	must(t, errors.Join(os.RemoveAll(snapshots), os.Rename(old, snapshots)))

	if b, err := configs[0].Record(); err == nil {
		t.Errorf("the stopped folder is read as a record of %d moves", b.Info.Sequence)
	}
	if got := runAndSay(t, configs); !slices.Equal(got, []string{"new"}) {
		t.Errorf("the record has %q, want only the statement of the second founding", got)
	}
	if kept, _ := filepath.Glob(filepath.Join(configs[0].DataFolder(), "foreign-*")); len(kept) != 1 {
		t.Errorf("the foreign snapshot was not kept: %q", kept)
	}
}

// TestACapitalWritesNothingIntoANewFolder has a capital that goes on without its folder.
func TestACapitalWritesNothingIntoANewFolder(t *testing.T) {
	t.Parallel()
	_, configs := newConference(t)
	h := start(t, configs[0])
	start(t, configs[1])
	start(t, configs[2])
	own := client(t, configs[0])
	say(t, own, "a")
	readTexts(t, h)
	folder := configs[0].Folder()
	must(t, errors.Join(os.Rename(folder, folder+".old"), os.Mkdir(folder, 0o700), os.WriteFile(filepath.Join(folder, host.ConfigFile), nil, 0o600)))
	say(t, own, "b")
	if err := h.Node().Snapshot(t.Context()); err == nil {
		t.Error("it has written a snapshot")
	}
	closeHost(t, h)
	if files, _ := os.ReadDir(folder); len(files) != 1 {
		t.Errorf("the new folder has %v, want only its config.json", files)
	}
}
