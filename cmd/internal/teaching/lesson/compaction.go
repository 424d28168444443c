package lesson

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/exercises"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/observe/raftlogs"
	"github.com/parley-sim/parley/sim/text"
)

// Exercise 13: catching up after a partition. Paris was the leader, and was cut off. If the new leader or
// Paris has deleted the last entry that their logs share, the leader sends Paris the same snapshot again and
// again. This is a bug in the Raft library (hashicorp/raft#697). The student changes how many entries are kept.

// healsAt is when the partition heals in the scripts of the checks.
const healsAt = 4 * terms.Day

// catchesUp returns a check that the nodes become idle after the partition heals. id names the feedback if they do not.
func catchesUp(id string) check {
	// The logs conflict during the partition, so this expectation fails, and its finding has every node's log.
	readLogs := exercises.Line{"at": (healsAt - terms.Minute).String(), "logs": "equal"}
	return check{judge: machinesIdle(id), probes: []exercises.Line{readLogs}, slow: true}
}

// machinesIdle returns the judge of [catchesUp].
func machinesIdle(id string) judge {
	return func(s *submission, r *run) *mistake {
		trailing, back := "The default", r.Scenario.Start.Add(healsAt)
		if n := s.mine.Machines.TrailingLogs; n != nil {
			if trailing = fmt.Sprint(*n); *n == 0 {
				return s.mistake("none-kept", nil)
			}
		}
		i := slices.IndexFunc(r.Timeline, func(it sim.Item) bool { return it.Kind == sim.ItemUnsettled && it.At >= back })
		if i < 0 {
			return nil
		}
		return s.mistake(id, r.moment(i), "text", r.Timeline[i].Text, "snapshots", r.Raft.Snapshots, "trailing", trailing,
			"deleted", s.whoDeletedSharedEntry(r, r.leaderBefore(i)))
	}
}

// leaderBefore returns the winner of the last election before an item of the timeline, or "".
func (r *run) leaderBefore(item int) string {
	for _, it := range slices.Backward(r.Timeline[:item]) {
		if it.Kind == sim.ItemElection {
			return it.Capital
		}
	}
	return ""
}

// whoDeletedSharedEntry returns a sentence that names the nodes which lacked the last shared entry when the partition
// healed: the leader, and the followers whose logs conflict with the leader's. It returns "" if they all had the entry.
func (s *submission) whoDeletedSharedEntry(r *run, leader string) string {
	facts := r.Findings[len(r.Findings)-1].Facts
	if facts == nil || facts.AllLogs == nil {
		return ""
	}
	known := raftlogs.Known{Logs: facts.AllLogs.Logs, Record: r.Record}
	shared, conflicting := lastSharedEntry(known)
	if conflicting == nil {
		return ""
	}
	var culprits, followers []string
	for _, log := range known.Logs {
		switch {
		case slices.ContainsFunc(log.Entries, func(e node.LogEntry) bool { return e.Index == shared }):
		case log.Capital == leader:
			culprits = append(culprits, "the leader ("+s.names(leader)+")")
		case slices.Contains(conflicting, log.Capital):
			followers = append(followers, log.Capital)
		}
	}
	if len(followers) == 1 {
		culprits = append(culprits, "a follower ("+s.names(followers...)+")")
	} else if len(followers) > 1 {
		culprits = append(culprits, fmt.Sprintf("%d followers (%s)", len(followers), s.names(followers...)))
	}
	if culprits == nil {
		return ""
	}
	return fmt.Sprintf("When the partition healed, that was entry %d, and %s had deleted it.", shared, text.Join(culprits, "and"))
}

// lastSharedEntry returns the index before the first entry that was never committed, and the nodes that have such entries.
func lastSharedEntry(known raftlogs.Known) (index uint64, conflicting []string) {
	for _, log := range known.Logs {
		i := slices.IndexFunc(log.Entries, func(e node.LogEntry) bool { return !known.IsCommitted(&e) })
		if i < 0 {
			continue
		}
		if before := log.Entries[i].Index - 1; conflicting == nil || before < index {
			index = before
		}
		conflicting = append(conflicting, log.Capital)
	}
	return index, conflicting
}
