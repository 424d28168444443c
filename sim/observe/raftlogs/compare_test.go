package raftlogs_test

import (
	"testing"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/observe/raftlogs"
)

func TestOnlyTheRecordTellsWhatASnapshotHides(t *testing.T) {
	logs := []node.Log{
		{LastIndex: 5, Entries: []node.LogEntry{{Index: 5, RaftTerm: 2}}},
		{LastIndex: 6, SnapshotIndex: 6},
	}
	for _, test := range []struct {
		index, raftTerm uint64 // of the record's last move
		conflict        uint64
		isCertain       bool
	}{{6, 2, 0, true}, {5, 3, 5, true}, {6, 3, 0, false}} {
		known := raftlogs.Known{Logs: logs, Record: []terms.Entry{{Index: test.index, RaftTerm: test.raftTerm}}}
		if c, isCertain := known.Compare(logs); c.Conflict != test.conflict || isCertain != test.isCertain {
			t.Errorf("%+v: got %+v, certain: %t", test, c, isCertain)
		}
	}
}
