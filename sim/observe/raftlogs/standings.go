package raftlogs

import (
	"slices"

	"github.com/parley-sim/parley/node"
)

// Standings says how each node's log compares with the most up-to-date one. It converts to sim.FinalLogs, which explains the lists.
type Standings struct {
	Latest, Behind, Conflicting, Hidden, Unread []string
}

// StandingsOf compares the logs of some capitals. A capital without a log in k is unread.
func (k Known) StandingsOf(capitals []string) (all Standings) {
	var latest node.Log
	if len(k.Logs) > 0 {
		latest = k.Latest()
	}
	for _, id := range capitals {
		i := slices.IndexFunc(k.Logs, func(l node.Log) bool { return l.Capital == id })
		if i < 0 {
			all.Unread = append(all.Unread, id)
			continue
		}
		switch c, isCertain := k.Compare([]node.Log{latest, k.Logs[i]}); {
		case c.Conflict > 0:
			all.Conflicting = append(all.Conflicting, id)
		case k.Logs[i].LastIndex < latest.LastIndex:
			all.Behind = append(all.Behind, id)
		case !isCertain:
			all.Hidden = append(all.Hidden, id)
		default:
			all.Latest = append(all.Latest, id)
		}
	}
	return all
}
