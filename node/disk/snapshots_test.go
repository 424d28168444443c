package disk

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"github.com/hashicorp/raft"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func TestInspectFindsTheSnapshotsOfRaftAndWritesNothing(t *testing.T) {
	dir := newFolder(t, 15)
	s, err := Open(dir, nil)
	must(t, err)
	_, wire := raft.NewInmemTransport("kyiv")
	for _, index := range []uint64{9, 10} { // their names sort the other way round
		sink, err := s.Snapshots.Create(1, index, 1, raft.Configuration{}, 1, wire)
		must(t, err)
		_, err = sink.Write([]byte("the state"))
		must(t, err, sink.Close())
	}
	want, err := s.Snapshots.List()
	snapshots := filepath.Join(dir, snapshotsFolder)
	newest := filepath.Join(snapshots, want[0].ID)
	must(t, err, s.Close(), os.CopyFS(newest+".tmp", os.DirFS(newest)))

	past := time.Unix(1e9, 0)
	must(t, os.Chtimes(snapshots, past, past))
	s, err = Inspect(dir)
	must(t, err)
	got, err := s.Snapshots.List()
	if must(t, err); !reflect.DeepEqual(got, want) {
		t.Errorf("got the snapshots %+v, want %+v", got, want)
	}
	_, content, err := s.Snapshots.Open(want[0].ID)
	must(t, err)
	state, err := io.ReadAll(content)
	if must(t, err, content.Close(), s.Close()); string(state) != "the state" {
		t.Errorf("the snapshot has %q", state)
	}
	if info, err := os.Stat(snapshots); err != nil || !info.ModTime().Equal(past) {
		t.Errorf("a file was created in the folder of the snapshots (%v)", err)
	}

	must(t, os.WriteFile(filepath.Join(newest, "state.bin"), []byte("the stale"), 0o600))
	if _, err := Inspect(dir); !errors.Is(err, ErrDamaged) {
		t.Errorf("with a damaged snapshot, Inspect returned %v; want ErrDamaged", err)
	}

	must(t, os.RemoveAll(snapshots))
	s, err = Inspect(dir)
	must(t, err)
	must(t, s.Close())
	if _, err := os.Stat(snapshots); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the folder of the snapshots was created (%v)", err)
	}
}
