package connect

import (
	"errors"
	"slices"

	"github.com/parley-sim/parley/node/disk"
	"github.com/parley-sim/parley/node/host"
	"github.com/parley-sim/parley/node/terms"
)

// StoredMoves returns the latest record on the disks of the stopped nodes, and how many of its entries are known to be
// committed: a node has applied them, or every voter has them. A later leader can still drop what only a quorum has.
func (s *Session) StoredMoves() (entries []terms.Entry, committed int, err error) {
	stopped := slices.DeleteFunc(slices.Clone(s.Configs), func(x *host.Config) bool { return PIDOf(s.Configs, x.Capital) != 0 })
	nodes := readNodes(stopped)
	latest := latestRecord(nodes, "")
	if latest == nil && len(stopped) > 0 {
		_, err = storedRecord(stopped[0].Folder())
	}
	if latest == nil {
		return nil, 0, err
	}
	entries = latest.Entries()
	var logs []storedLog
	common := map[string]int{}
	for i, x := range nodes {
		logs = append(logs, x.storedLog)
		if x.record == nil {
			continue
		}
		own := x.record.Entries()
		common[x.capital] = commonLength(entries, own)
		applied, length := lastApplied(stopped[i]), common[x.capital]
		for length > committed && own[length-1].Index > applied {
			length--
		}
		committed = max(committed, length)
	}
	if voters := latestVoters(logs); len(voters) > 0 {
		onAll := len(entries)
		for _, id := range voters {
			onAll = min(onAll, common[id])
		}
		committed = max(committed, onAll)
	}
	return entries, committed, nil
}

// lastApplied returns the log index up to which a stopped node knows its log to be committed, or 0.
func lastApplied(config *host.Config) uint64 {
	stores, err := disk.Inspect(config.DataFolder())
	if err != nil {
		return 0
	}
	applied, err := stores.LastApplied()
	snapshot, unread := stores.LatestSnapshot()
	if errors.Join(err, unread, stores.Close()) != nil {
		return 0
	}
	if snapshot != nil {
		return max(applied, snapshot.Index)
	}
	return applied
}
