package disk

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"hash/crc64"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/internal/hlog"
)

// openSnapshots returns the snapshot store of a data folder.
func openSnapshots(dir string, logger *zap.Logger, readOnly bool) (raft.SnapshotStore, error) {
	if readOnly {
		return snapshotReader{filepath.Join(dir, snapshotsFolder)}, nil
	}
	return raft.NewFileSnapshotStoreWithLogger(dir, snapshotsRetained, hlog.New(logger).Named("snapshots"))
}

// snapshotReader reads the files of a [raft.FileSnapshotStore], which cannot be opened without writing a test file.
type snapshotReader struct{ folder string }

// snapshotMeta is the content of a snapshot's meta.json.
type snapshotMeta struct {
	raft.SnapshotMeta
	CRC []byte // of state.bin
}

func (snapshotReader) Create(raft.SnapshotVersion, uint64, uint64, raft.Configuration, uint64,
	raft.Transport) (raft.SnapshotSink, error) {
	return nil, errors.New("the data directory was opened only for reading")
}

// List returns the snapshots that a node would find, the newest first.
func (r snapshotReader) List() (all []*raft.SnapshotMeta, err error) {
	entries, err := os.ReadDir(r.folder)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	for _, entry := range entries {
		if !entry.IsDir() || filepath.Ext(entry.Name()) == ".tmp" {
			continue
		}
		meta, err := r.meta(entry.Name())
		if err == nil && meta.Version >= raft.SnapshotVersionMin && meta.Version <= raft.SnapshotVersionMax {
			all = append(all, &meta.SnapshotMeta)
		}
	}
	slices.SortFunc(all, func(a, b *raft.SnapshotMeta) int {
		return cmp.Or(cmp.Compare(b.Term, a.Term), cmp.Compare(b.Index, a.Index), cmp.Compare(b.ID, a.ID))
	})
	return all[:min(len(all), snapshotsRetained)], nil
}

// Open verifies the checksum of a snapshot, and returns its content.
func (r snapshotReader) Open(id string) (*raft.SnapshotMeta, io.ReadCloser, error) {
	meta, err := r.meta(id)
	if err != nil {
		return nil, nil, err
	}
	content, err := os.ReadFile(filepath.Join(r.folder, id, "state.bin"))
	if err != nil {
		return nil, nil, err
	}
	sum := crc64.New(crc64.MakeTable(crc64.ECMA))
	_, _ = sum.Write(content) // a hash does not fail
	if !bytes.Equal(sum.Sum(nil), meta.CRC) {
		return nil, nil, errors.New("the snapshot does not match its checksum")
	}
	return &meta.SnapshotMeta, io.NopCloser(bytes.NewReader(content)), nil
}

func (r snapshotReader) meta(id string) (*snapshotMeta, error) {
	text, err := os.ReadFile(filepath.Join(r.folder, id, "meta.json"))
	if err != nil {
		return nil, err
	}
	meta := &snapshotMeta{}
	return meta, json.NewDecoder(bytes.NewReader(text)).Decode(meta) // like Raft, it ignores what follows the object
}
