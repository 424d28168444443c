package host

import (
	"errors"
	"fmt"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/internal/format"
	"github.com/parley-sim/parley/node/storage"
)

func TestTheDataFormatRisesOnlyWhenItMust(t *testing.T) {
	entry := func(formats ...int) func(storage.Stores) error {
		return func(s storage.Stores) error {
			var logs []*raft.Log
			for i, format := range formats {
				logs = append(logs, &raft.Log{Index: uint64(i + 1), Data: fmt.Appendf(nil, "parley submission %d\n", format)})
			}
			return s.Log.StoreLogs(logs)
		}
	}
	laterSnapshot := func(s storage.Stores) error {
		_, unused := raft.NewInmemTransport("")
		sink, err := s.Snapshots.Create(1, 1, 1, raft.Configuration{}, 1, unused)
		if err != nil {
			return err
		}
		_, _ = sink.Write([]byte(format.SnapshotName(format.NewestSnapshot+1) + "\n"))
		return sink.Close()
	}
	const next = format.Newest + 1 // the guard works as in the release that adds this format
	for name, c := range map[string]struct {
		was   int
		store func(storage.Stores) error
		want  int
	}{
		"a folder of an early release": {oldestDataFormat, entry(), DataFormat},
		"entries that all nodes read":  {DataFormat, entry(2, format.Required, 4), DataFormat},
		"a new entry between old ones": {DataFormat, entry(4, next, 4), next},
		"a new snapshot":               {DataFormat, laterSnapshot, next},
		"an old entry after a new one": {next, entry(4), next},
		"an entry of a later program":  {DataFormat, entry(next + 1), next},
	} {
		h := &Host{config: &Config{Data: t.TempDir()}, stores: storage.Memory(), log: zap.NewNop()}
		file := filepath.Join(h.config.DataFolder(), ownerFile)
		var o owner
		err := errors.Join(writeJSON(file, owner{c.was, "talks", "kyiv"}), h.guardData(next))
		err = errors.Join(err, c.store(h.stores), readJSON(file, &o))
		if err != nil || o != (owner{c.want, "talks", "kyiv"}) {
			t.Errorf("%s: %+v, %v; want format %d", name, o, err, c.want)
		}
	}
}
