package disk

import (
	"errors"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"
	raftboltdb "github.com/hashicorp/raft-boltdb/v2"

	"github.com/parley-sim/parley/node/storage"
)

func TestOnlyTheFirstEntriesMayLackAChecksum(t *testing.T) {
	dir := t.TempDir()
	storeBare := func(index uint64) {
		store, err := raftboltdb.NewBoltStore(filepath.Join(dir, dataFile))
		if err == nil {
			err = errors.Join(store.StoreLog(&raft.Log{Index: index, Term: 1}), store.Close())
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	storeBare(1)
	for _, index := range []uint64{2, 3} {
		withStores(t, dir, func(s storage.Stores) error { return s.Log.StoreLog(&raft.Log{Index: index, Term: 1}) })
	}
	storeBare(3)
	if _, err := Open(dir, nil); !errors.Is(err, ErrDamaged) {
		t.Errorf("with the last entry's checksum gone, Open returned %v; want ErrDamaged", err)
	}
}
