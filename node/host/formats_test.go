package host

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/hashicorp/raft"
	"go.uber.org/zap"

	"github.com/parley-sim/parley/node/storage"
	"github.com/parley-sim/parley/node/terms"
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
	firstSnapshot := func(s storage.Stores) error {
		_, unused := raft.NewInmemTransport("")
		sink, err := s.Snapshots.Create(1, 1, 1, raft.Configuration{}, 1, unused)
		if err != nil {
			return err
		}
		_, _ = sink.Write([]byte("{}"))
		return sink.Close()
	}
	for name, c := range map[string]struct {
		edition terms.Edition
		store   func(storage.Stores) error
		want    int
	}{
		"old words":                       {0, entry(2), DataFormat},
		"months":                          {0, entry(3), guardedDataFormat},
		"a snapshot of the first release": {0, firstSnapshot, guardedDataFormat},
		"months under edition 3":          {3, entry(3), DataFormat},
		"later words under edition 3":     {3, entry(4), guardedDataFormat},
		"a vouch under edition 5":         {5, entry(4), DataFormat},
		"a replacement under edition 5":   {5, entry(6), replacingDataFormat},
		"a seating after a replacement":   {5, entry(6, 7, 4), seatingDataFormat},
		"a replacement between vouches":   {3, entry(4, 6, 4), replacingDataFormat},
	} {
		for _, already := range []bool{false, true} { // true: an earlier release has stored it
			h := &Host{config: &Config{Data: t.TempDir()}, stores: storage.Memory(), log: zap.NewNop()}
			steps := []func() error{
				func() error { return ensureOwner(h.config.DataFolder(), "talks", "kyiv") },
				func() error { return h.guardData(&terms.Charter{Edition: c.edition}) },
				func() error { return c.store(h.stores) },
			}
			if already {
				steps[1], steps[2] = steps[2], steps[1]
			}
			var o owner
			for _, step := range append(steps, func() error { return readJSON(filepath.Join(h.config.DataFolder(), ownerFile), &o) }) {
				if err := step(); err != nil {
					t.Fatal(err)
				}
			}
			if o != (owner{c.want, "talks", "kyiv"}) {
				t.Errorf("%s (stored already: %t): %+v, want format %d", name, already, o, c.want)
			}
		}
	}
}
