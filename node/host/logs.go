package host

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"os"
	"slices"
	"sync"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/api"
)

// NodeLog is what one node has said of its Raft log.
type NodeLog struct {
	node.Log
	Read    bool   `json:"read"`               // the node has sent its log; otherwise Log has only what its status says
	NoRoute bool   `json:"no_route,omitempty"` // the node runs a release that cannot send its log
	Why     string `json:"why,omitempty"`      // why the log was not read
}

// Logs reads the Raft logs of machines that Status or Network has listed, in the same order. It needs
// no quorum. All logs have the same indexes, as far as they reach: the last "limit" ones up to the
// index "to", or up to the end of the longest log if that is 0. In that case, they also have the
// indexes at which a shorter log ends, since that is where entries can differ.
func (c *Client) Logs(ctx context.Context, machines []Machine, to uint64, limit int) []NodeLog {
	logs := make([]NodeLog, len(machines))
	c.eachLog(machines, func(i int, from *api.Client) { logs[i] = readLog(ctx, &machines[i], from, to, limit) })
	longest := uint64(0)
	for _, log := range logs {
		if log.Read {
			longest = max(longest, log.LastIndex)
		}
	}
	last := min(cmp.Or(to, longest), longest)
	before := last - min(last, uint64(limit)) // the entries begin after this index
	ends := map[uint64]int{}                  // how many entries to read, by the last one's index
	for i := range logs {
		log := &logs[i]
		log.Entries = slices.DeleteFunc(log.Entries, func(e node.LogEntry) bool { return e.Index <= before })
		if to == 0 && log.Read && log.LastIndex > 0 && log.LastIndex <= before {
			uncommitted := log.LastIndex - min(log.CommitIndex, log.LastIndex)
			ends[log.LastIndex] = max(ends[log.LastIndex], 1, int(min(uncommitted, uint64(limit))))
		}
	}
	c.eachLog(machines, func(i int, from *api.Client) {
		for end, count := range ends {
			if logs[i].Read {
				logs[i].add(readLog(ctx, &machines[i], from, end, count), end-uint64(count))
			}
		}
	})
	return logs
}

// add adds the entries after an index from a second answer of the same node.
func (l *NodeLog) add(more NodeLog, after uint64) {
	if !more.Read { // a gap would look like entries that the node lacks
		*l = more
		return
	}
	l.Entries = append(l.Entries, slices.DeleteFunc(more.Entries, func(e node.LogEntry) bool { return e.Index <= after })...)
	slices.SortStableFunc(l.Entries, func(a, b node.LogEntry) int { return cmp.Compare(a.Index, b.Index) })
	l.Entries = slices.CompactFunc(l.Entries, func(a, b node.LogEntry) bool { return a.Index == b.Index })
}

// eachLog calls read for all machines at the same time. The client is nil if the address is not known.
func (c *Client) eachLog(machines []Machine, read func(i int, from *api.Client)) {
	var work sync.WaitGroup
	for i := range machines {
		var from *api.Client
		if machines[i].address != "" {
			from = c.Interfaces(Peer{Capital: machines[i].ID, API: machines[i].address})
		}
		work.Go(func() { read(i, from) })
	}
	work.Wait()
}

func readLog(ctx context.Context, x *Machine, from *api.Client, to uint64, limit int) NodeLog {
	unread := NodeLog{Log: node.Log{Capital: x.ID, LastIndex: x.LastIndex, CommitIndex: x.CommitIndex, Entries: []node.LogEntry{}}}
	if !x.Answered() || from == nil {
		unread.Why = x.Why
		return unread
	}
	ctx, cancel := context.WithTimeout(ctx, statusTime)
	defer cancel()
	log, err := from.Log(ctx, to, limit)
	var problem *api.Problem
	switch {
	case err == nil:
		return NodeLog{Log: log, Read: true}
	case errors.Is(err, context.DeadlineExceeded), errors.Is(err, os.ErrDeadlineExceeded):
		unread.Why = "the request timed out"
	case !errors.As(err, &problem):
		unread.Why = err.Error()
	case problem.Status == http.StatusNotFound:
		unread.NoRoute, unread.Why = true, "its version of Parley cannot send its log"
	default:
		unread.Why = problem.Detail
	}
	return unread
}
