package disk

import (
	"errors"
	"os"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node/internal/system"
	"github.com/parley-sim/parley/node/storage"
)

// withStores opens a folder, calls use, and closes the folder.
func withStores(t *testing.T, dir string, use func(storage.Stores) error) {
	t.Helper()
	s, err := Open(dir, nil)
	if err == nil {
		err = errors.Join(use(s), s.Close())
	}
	if err != nil {
		t.Fatal(err)
	}
}

func wantSign(t *testing.T, dir, when string, want bool) {
	t.Helper()
	withStores(t, dir, func(s storage.Stores) error {
		sign, err := s.Forgotten()
		if (sign != "") != want {
			t.Errorf("%s: the sign is %q, want one: %t", when, sign, want)
		}
		return err
	})
}

func identityOf(t *testing.T, dir string) string {
	t.Helper()
	f, err := os.Open(filepath.Join(dir, dataFile))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = f.Close() }()
	return system.FileIdentity(f)
}

func TestACopyHasASignUntilItIsCleared(t *testing.T) {
	dir := newFolder(t, 3)
	if identityOf(t, dir) == "" {
		t.Skip("this file system gives files no stable identity")
	}
	moved := filepath.Join(t.TempDir(), "moved")
	if err := os.Rename(dir, moved); err != nil {
		t.Fatal(err)
	}
	wantSign(t, moved, "after a rename", false)
	copied := t.TempDir()
	if err := os.CopyFS(copied, os.DirFS(moved)); err != nil {
		t.Fatal(err)
	}
	wantSign(t, copied, "in a copy", true)
	wantSign(t, copied, "at the copy's second start", true)
	withStores(t, copied, func(s storage.Stores) error { return s.SetForgotten("") })
	wantSign(t, copied, "after it was cleared", false)
}

func TestABirthTimeOfZeroIsNoSign(t *testing.T) {
	const born = "1700000000.000000001"
	if isCopy(born, zeroBirthTime) {
		t.Error("a file that has lost its birth time counts as a copy")
	}
	if !isCopy(zeroBirthTime, born) {
		t.Error("a later copy of that file is not noticed")
	}
}

func TestAZeroedHeaderPageIsRefused(t *testing.T) {
	for page := range 2 {
		dir := newFolder(t, 3)
		path := filepath.Join(dir, dataFile)
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		clear(content[page*os.Getpagesize():][:os.Getpagesize()])
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(dir, nil); !errors.Is(err, ErrDamaged) {
			t.Errorf("with page %d zeroed, the error is %v", page, err)
		}
	}
}

func TestAnInvalidHeaderLeavesASign(t *testing.T) {
	for page := range 2 {
		dir := newFolder(t, 3)
		path := filepath.Join(dir, dataFile)
		content, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		content[page*os.Getpagesize()+headerOffset+headerFields] ^= 1
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
		wantSign(t, dir, "with an invalid header", true)
		wantSign(t, dir, "after the header was rewritten", true)
	}
}

func TestTheCommitNoteCountsOnlyForItsEntry(t *testing.T) {
	dir := t.TempDir()
	withStores(t, dir, func(s storage.Stores) error {
		return s.Log.StoreLogs([]*raft.Log{{Index: 1, Term: 1}, {Index: 2, Term: 4}})
	})
	for _, c := range []struct{ index, raftTerm, want uint64 }{{3, 4, 0}, {2, 5, 0}, {2, 4, 2}} {
		withStores(t, dir, func(s storage.Stores) error {
			s.Committed.Raise(c.index, c.raftTerm)
			s.Committed.Raise(1, 1)
			return nil
		})
		s, err := Inspect(dir)
		if err != nil {
			t.Fatal(err)
		}
		got, err := s.LastApplied()
		if err = errors.Join(err, s.Close()); err != nil || got != c.want {
			t.Errorf("with a note of entry %d in term %d, LastApplied = %d, %v; want %d", c.index, c.raftTerm, got, err, c.want)
		}
	}
}
