package host_test

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/internal/undertest"
	"github.com/parley-sim/parley/node/terms"
)

// firstRelease returns a conference with the data folders that the first release left when it was
// killed. Kyiv and London have 18 moves, Moscow only 4. The keys are new, so nobody can make a move.
func firstRelease(t *testing.T) []*host.Config {
	t.Helper()
	return storedConference(t, "testdata/format2.zip")
}

// storedConference returns a conference with new keys, and with the data folders in a zip.
func storedConference(t *testing.T, archive string) []*host.Config {
	t.Helper()
	charter := &terms.Charter{Conference: "talks"}
	for _, id := range ids {
		charter.Capitals = append(charter.Capitals, terms.Capital{ID: id, Role: terms.Mediator})
	}
	locations, err := host.Loopback(ids)
	if err != nil {
		t.Fatal(err)
	}
	stored, err := zip.OpenReader(archive)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = stored.Close() }()
	folder := filepath.Join(t.TempDir(), "talks")
	if err := host.Init(folder, charter, locations, false); err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(folder, stored); err != nil {
		t.Fatal(err)
	}
	c, err := host.OpenConference(folder)
	if err != nil {
		t.Fatal(err)
	}
	return c.Configs
}

func TestDataFoldersOfTheFirstReleaseAreConverted(t *testing.T) {
	t.Parallel()
	configs := firstRelease(t)
	// Two conversions were killed: one while it copied the folder, and one after that.
	if err := errors.Join(os.MkdirAll(configs[0].DataFolder()+".format-2.unfinished/snapshots", 0o700),
		os.CopyFS(configs[1].DataFolder()+".format-2", os.DirFS(configs[1].DataFolder()))); err != nil {
		t.Fatal(err)
	}
	var hosts []*host.Host
	for _, c := range configs {
		hosts = append(hosts, start(t, c))
	}
	ctx, cancel := context.WithTimeout(t.Context(), undertest.Patience)
	defer cancel()
	for i, h := range hosts {
		var moves uint64
		var edition terms.Edition
		for history := ""; history == ""; { // the first leader records it
			_, err := h.Node().Read(ctx, node.Linearizable, func(s *terms.State) {
				if history, moves = s.History(), s.Sequence(); history != "" {
					edition = s.Charter().Rules()
				}
			})
			if ctx.Err() != nil {
				t.Fatalf("%s has %d moves: %v", configs[i].Capital, moves, err)
			}
		}
		if moves != 18+1 || edition != 1 {
			t.Errorf("%s has %d moves under edition %d, want the 18 old ones and the new history, under edition 1", configs[i].Capital, moves, edition)
		}
		kept := os.DirFS(configs[i].DataFolder() + ".format-2")
		owner, err := fs.ReadFile(kept, "owner.json")
		if _, missing := fs.Stat(kept, "raft.db"); missing != nil || !bytes.Contains(owner, []byte(`"format": 2`)) {
			t.Errorf("the old folder of %s was not kept: %s, %v", configs[i].Capital, owner, errors.Join(err, missing))
		}
	}
	closeHost(t, hosts[2])
	start(t, configs[2])
	if copies, _ := fs.Glob(os.DirFS(configs[2].Folder()), "data.*"); len(copies) != 1 {
		t.Errorf("after a second start, there are the copies %q, want one", copies)
	}
}

// TestASecondConversionBeginsAnotherHistory goes back to the copies, and converts them again.
func TestASecondConversionBeginsAnotherHistory(t *testing.T) {
	t.Parallel()
	configs := firstRelease(t)[:2] // a majority is enough
	ctx, cancel := context.WithTimeout(t.Context(), undertest.Patience)
	defer cancel()
	var histories [2]string
	for round := range histories {
		hosts := []*host.Host{start(t, configs[0]), start(t, configs[1])}
		for hosts[0].Node().History() == "" || hosts[1].Node().History() == "" {
			if !host.Pause(ctx, 10*time.Millisecond) {
				t.Fatal("the capitals have got no history")
			}
		}
		if histories[round] = hosts[0].Node().History(); hosts[1].Node().History() != histories[round] {
			t.Errorf("the capitals have the histories %s and %s", histories[round], hosts[1].Node().History())
		}
		for i, h := range hosts {
			closeHost(t, h)
			data := configs[i].DataFolder()
			if err := errors.Join(os.RemoveAll(data), os.Rename(data+".format-2", data)); err != nil {
				t.Fatal(err)
			}
		}
	}
	if histories[0] == histories[1] {
		t.Errorf("both conversions have the history %s", histories[0])
	}
}
