package disk

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"github.com/parley-sim/parley/node/storage"
)

func TestFolderIsPrivateAndLocked(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "kyiv")
	s, err := Open(dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]os.FileMode{".": 0o700, "snapshots": 0o700, "raft.db": 0o600} {
		path := filepath.Join(dir, name)
		if info, err := os.Stat(path); err != nil {
			t.Error(err)
		} else if got := info.Mode().Perm(); got != want {
			t.Errorf("%s has the mode %v, want %v", path, got, want)
		}
	}
	if _, err := Open(dir, nil); !errors.Is(err, ErrInUse) {
		t.Errorf("a second Open returned %v, want ErrInUse", err)
	}
	// While the data file is open, somebody moves it, and then puts another one in its place.
	path := filepath.Join(dir, "raft.db")
	if s.Lost() {
		t.Error("nobody has moved the data file, but Lost returned true")
	}
	if err := os.Rename(path, path+".moved"); err != nil {
		t.Fatal(err)
	}
	if !s.Lost() {
		t.Error("the data file was moved, but Lost returned false")
	}
	if err := os.WriteFile(path, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	if !s.Lost() {
		t.Error("another file is in the place of the data file, but Lost returned false")
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
}

// TestEmptyDataFile checks that Open returns ErrDamaged if the data file is empty, or if there are
// snapshots but no data file. With a new data file, the capital would forget for whom it has voted.
func TestEmptyDataFile(t *testing.T) {
	dir := t.TempDir()
	path := filepath.Join(dir, "raft.db")
	// A crash during the first start can leave this file. Open must remove it.
	if err := os.WriteFile(path+".new", []byte("half"), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := Open(dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if files, err := filepath.Glob(path + "*"); err != nil || len(files) != 1 {
		t.Errorf("the data files are %q (error %v), want only raft.db", files, err)
	}
	if err := os.Truncate(path, 0); err != nil {
		t.Fatal(err)
	}
	_, err = Open(dir, nil)
	if !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), path) {
		t.Errorf("with an empty data file, Open returned %v; want ErrDamaged and the path of the file", err)
	}
	if err := errors.Join(os.Remove(path), os.Mkdir(filepath.Join(dir, "snapshots", "1-2-3"), 0o700)); err != nil {
		t.Fatal(err)
	}
	if _, err = Open(dir, nil); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), path) {
		t.Errorf("with a snapshot, but no data file, Open returned %v; want ErrDamaged and the path of the file", err)
	}
}

// newFolder creates a data folder with log entries. The parameter "entries" is the number of log
// entries, and must be a multiple of 5.
func newFolder(t *testing.T, entries int) (dir string) {
	t.Helper()
	dir = filepath.Join(t.TempDir(), "kyiv")
	s, err := Open(dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	for i := 1; i <= entries; i += 5 {
		var batch []*raft.Log
		for n := i; n < i+5; n++ {
			batch = append(batch, &raft.Log{Index: uint64(n), Term: 1, Data: []byte(strings.Repeat("a move ", 30))})
		}
		if err := s.Log.StoreLogs(batch); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(s.Stable.SetUint64([]byte("CurrentTerm"), 3), s.Stable.Set([]byte("LastVoteCand"), []byte("kyiv")), s.Close()); err != nil {
		t.Fatal(err)
	}
	return dir
}

// findsDamage reports whether Open finds damage in the data file of a folder. If Open finds none,
// findsDamage checks that the file still has all entries. The parameter "entries" is their number.
func findsDamage(t *testing.T, dir string, entries int) bool {
	t.Helper()
	s, err := Open(dir, nil)
	if err != nil {
		if !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), filepath.Join(dir, "raft.db")) {
			t.Fatalf("Open returned %v, want ErrDamaged and the path of the data file", err)
		}
		return true
	}
	defer func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	}()
	last, err := s.Log.LastIndex()
	if err != nil || last != uint64(entries) {
		t.Errorf("Open found no damage, but the last entry is %d (error %v), want %d", last, err, entries)
	}
	for i := uint64(1); i <= last; i++ {
		var l raft.Log
		if err := s.Log.GetLog(i, &l); err != nil || string(l.Data) != strings.Repeat("a move ", 30) || l.Extensions != nil {
			t.Fatalf("Open found no damage, but entry %d cannot be read or was changed: error %v, data %q, extensions %q", i, err, l.Data, l.Extensions)
		}
	}
	return false
}

// TestDamagedDataFile checks that Open returns an error whenever an entry of the data file is lost
// or changed. The test cuts off the file at many places, and changes bytes in all parts of the
// file.
func TestDamagedDataFile(t *testing.T) {
	const entries = 60
	dir := newFolder(t, entries)
	if findsDamage(t, dir, entries) {
		t.Fatal("Open refused an undamaged file")
	}
	path := filepath.Join(dir, "raft.db")
	original, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	refused := func(b []byte) bool {
		t.Helper()
		if err := os.WriteFile(path, b, 0o600); err != nil {
			t.Fatal(err)
		}
		return findsDamage(t, dir, entries)
	}
	page := os.Getpagesize()
	cut := 0
	for size := page + page/2; size < len(original); size += 3 * page {
		if refused(original[:size]) {
			cut++
		}
	}
	t.Logf("the file has %d bytes; Open refused %d shorter copies; the other shorter copies still had all entries", len(original), cut)
	if cut < 5 {
		t.Errorf("Open refused %d shorter files, want at least 5", cut)
	}
	changed, noticed := 0, 0
	for at := 8; at < len(original); at += 3989 { // a prime number, so that each byte is at another place in its page
		b := slices.Clone(original)
		b[at] ^= 0x41
		changed++
		if refused(b) {
			noticed++
		}
	}
	empty, tooLong := 0, 0
	for at := 2 * page; at+page <= len(original); at += page {
		b := slices.Clone(original)
		clear(b[at : at+page]) // as if this page was never written
		if refused(b) {
			empty++
		}
		b = slices.Clone(original)
		b[at+15] = 0x41 // now this page claims to continue on a billion other pages
		if refused(b) {
			tooLong++
		}
	}
	t.Logf("Open noticed %d of %d changed bytes, %d empty pages and %d pages with a wrong length; the other changes damaged no entry",
		noticed, changed, empty, tooLong)
	if noticed == 0 || empty == 0 || tooLong == 0 {
		t.Errorf("Open noticed %d changed bytes, %d empty pages and %d pages with a wrong length, want at least one of each", noticed, empty, tooLong)
	}
	if refused(original) {
		t.Error("Open refused the undamaged file at the end")
	}
}

func TestDamagedSnapshot(t *testing.T) {
	dir := newFolder(t, 5)
	s, err := Open(dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	_, wire := raft.NewInmemTransport("kyiv")
	sink, err := s.Snapshots.Create(1, 4, 1, raft.Configuration{}, 1, wire)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := sink.Write([]byte("the state")); err != nil {
		t.Fatal(err)
	}
	if err := errors.Join(sink.Close(), s.Log.DeleteRange(1, 4), s.Close()); err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(dir, "snapshots", sink.ID(), "state.bin")
	if s, err = Open(dir, nil); err != nil {
		t.Fatal(err)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte("the stale"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(dir, nil); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), sink.ID()) {
		t.Errorf("with a damaged snapshot, Open returned %v; want ErrDamaged and the snapshot's id", err)
	}
	if err := os.RemoveAll(filepath.Join(dir, "snapshots", sink.ID())); err != nil {
		t.Fatal(err)
	}
	if _, err := Open(dir, nil); !errors.Is(err, ErrDamaged) || !strings.Contains(err.Error(), "starts with entry 5") {
		t.Errorf(`without the snapshot, Open returned %v; want ErrDamaged and "starts with entry 5"`, err)
	}
}

// TestLostEntries checks that a missing entry, or another entry in its place, counts as damage.
func TestLostEntries(t *testing.T) {
	for _, lost := range []uint64{1, 3} {
		dir := newFolder(t, 5)
		s, err := Open(dir, nil)
		if err != nil {
			t.Fatal(err)
		}
		if err := errors.Join(s.Log.DeleteRange(lost, lost), s.Close()); err != nil {
			t.Fatal(err)
		}
		if !findsDamage(t, dir, 5) {
			t.Errorf("Open did not notice that entry %d is missing", lost)
		}
	}
	log := &checkedLog{LogStore: shiftedLog{raft.NewInmemStore()}}
	if err := log.StoreLog(&raft.Log{Index: 2}); err != nil {
		t.Fatal(err)
	}
	if err := log.GetLog(1, &raft.Log{}); !errors.Is(err, ErrDamaged) {
		t.Errorf("GetLog(1) found entry 2 and returned %v, want ErrDamaged", err)
	}
}

// shiftedLog returns for each index the entry after it.
type shiftedLog struct{ raft.LogStore }

func (s shiftedLog) GetLog(index uint64, l *raft.Log) error { return s.LogStore.GetLog(index+1, l) }

// TestEntriesWithoutChecksums checks that Open accepts a data file that raft-boltdb itself has
// written, without checksums.
func TestEntriesWithoutChecksums(t *testing.T) {
	dir := t.TempDir()
	store, err := raftboltdb.NewBoltStore(filepath.Join(dir, "raft.db")) // the file also has a list of free pages
	if err != nil {
		t.Fatal(err)
	}
	for i := uint64(1); i <= 200; i++ {
		if err := store.StoreLog(&raft.Log{Index: i, Term: 1, Data: []byte(strings.Repeat("a move ", 30))}); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(store.DeleteRange(1, 1), store.StoreLog(&raft.Log{Index: 1, Term: 1, Data: []byte(strings.Repeat("a move ", 30))}), store.Close()); err != nil {
		t.Fatal(err)
	}
	if findsDamage(t, dir, 200) {
		t.Error("Open refused a file without checksums")
	}
}

// TestLargeAndDeletedEntries checks that Open accepts a data file with deleted entries, and with
// entries that need several pages.
func TestLargeAndDeletedEntries(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "kyiv")
	for round := range uint64(6) {
		s, err := Open(dir, nil)
		if err != nil {
			t.Fatal(err)
		}
		snapshot, _ := s.Snapshots.Create(1, 100*round+1, 1, raft.Configuration{}, 1, nil)
		if err := snapshot.Close(); err != nil {
			t.Fatal(err)
		}
		var batch []*raft.Log
		for i := 100*round + 1; i <= 100*(round+1); i++ {
			size := 100
			if i%17 == 0 {
				size = 300 << 10
			}
			batch = append(batch, &raft.Log{Index: i, Term: 1, Data: make([]byte, size), Extensions: []byte("kept")})
			if i%20 > 0 {
				continue
			}
			if err := s.Log.StoreLogs(batch); err != nil {
				t.Fatal(err)
			}
			batch = nil
		}
		if round > 0 {
			if err := s.Log.DeleteRange(100*(round-1)+1, 100*round-20); err != nil {
				t.Fatal(err)
			}
		}
		if err := s.Close(); err != nil {
			t.Fatal(err)
		}
	}
	s, err := Open(dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	var l raft.Log
	if err := s.Log.GetLog(595, &l); err != nil || len(l.Data) != 300<<10 || string(l.Extensions) != "kept" {
		t.Errorf("GetLog(595) returned the error %v, %d bytes and the extensions %q; want no error, 307200 bytes and \"kept\"", err, len(l.Data), l.Extensions)
	}
	if err := s.Close(); err != nil {
		t.Error(err)
	}
}

// TestAnOverwrittenDataFileIsNoticed copies an earlier state over the open file, which keeps its inode.
func TestAnOverwrittenDataFileIsNoticed(t *testing.T) {
	writes := map[string]func(storage.Stores) error{
		"append": func(s storage.Stores) error { return s.Log.StoreLog(&raft.Log{Index: 7, Term: 1}) },
		"delete": func(s storage.Stores) error { return s.Log.DeleteRange(1, 2) },
		"vote":   func(s storage.Stores) error { return s.Stable.Set([]byte("LastVoteCand"), []byte("paris")) },
		"term":   func(s storage.Stores) error { return s.Stable.SetUint64([]byte("CurrentTerm"), 4) },
		"none":   nil, // an idle node must notice it, too
	}
	for name, write := range writes {
		t.Run(name, func(t *testing.T) {
			check := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			dir := newFolder(t, 5)
			path := filepath.Join(dir, "raft.db")
			earlier, err := os.ReadFile(path)
			check(err)
			s, err := Open(dir, nil)
			check(err)
			defer func() { check(s.Close()) }()
			check(s.Log.StoreLog(&raft.Log{Index: 6, Term: 1}))
			if s.Replaced() {
				t.Fatal("its own write counts as that of another program")
			}
			if err := os.WriteFile(path, earlier, 0o600); err != nil {
				t.Skipf("NOT RUN: this system does not overwrite an open file: %v", err)
			}
			if write != nil {
				if err := write(s); !errors.Is(err, errOverwritten) {
					t.Errorf("the write returned %v, want %v", err, errOverwritten)
				}
			}
			if !s.Replaced() || !s.Lost() {
				t.Errorf("Replaced = %t and Lost = %t, want both true", s.Replaced(), s.Lost())
			}
			if now, _ := os.ReadFile(path); !slices.Equal(now, earlier) {
				t.Error("the store has changed what was copied")
			}
		})
	}
}
