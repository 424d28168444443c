package page

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/hashicorp/raft"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/report/wording"
)

// LiveEntries is how many of the last entries of each Raft log a live page needs.
const LiveEntries = 30

// liveLogs is what the page shows of the Raft logs. Its zero value shows nothing.
type liveLogs struct {
	shown     map[int]shownLog   // by the place of the capital
	described map[[2]uint64]bool // by index and Raft term, for each entry that the page has in words: whether as a deadline
}

type shownLog struct {
	terms            map[uint64]uint64 // the Raft term of the entry at each index
	commit, snapshot uint64
}

// SetLog tells the page the end of a node's Raft log at a certain time. The page drops all other
// entries of this node, because they may have been replaced since they were read.
func (l *Live) SetLog(log *node.Log, at time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	c := slices.IndexFunc(l.capitals, func(x filmCapital) bool { return x.ID == log.Capital })
	if c < 0 {
		return
	}
	if l.logs.shown == nil {
		l.logs = liveLogs{map[int]shownLog{}, map[[2]uint64]bool{}}
	}
	place, part := float64(c), &happenings{}
	before, now := l.logs.shown[c], shownLog{map[uint64]uint64{}, log.CommitIndex, log.SnapshotIndex}
	for i := range log.Entries {
		e := &log.Entries[i]
		now.terms[e.Index] = e.RaftTerm
		if before.terms[e.Index] != e.RaftTerm {
			part.Logs = append(part.Logs, [5]float64{0, place, float64(e.Index), float64(e.Index), float64(e.RaftTerm)})
		}
		id := [2]uint64{e.Index, e.RaftTerm}
		if asDeadline, known := l.logs.described[id]; !known || e.Deadline && !asDeadline {
			l.logs.described[id] = e.Deadline
			part.Entries = append(part.Entries, liveEntry(e, l.politics.words))
		}
	}
	for _, index := range slices.Sorted(maps.Keys(before.terms)) {
		if _, stays := now.terms[index]; !stays {
			part.Logs = append(part.Logs, [5]float64{0, place, float64(index), float64(index), 0})
		}
	}
	if now.commit != before.commit || now.snapshot != before.snapshot {
		part.Held = [][5]float64{{0, place, float64(now.commit), float64(now.snapshot), 0}}
	}
	l.logs.shown[c] = now
	if len(part.Logs)+len(part.Held)+len(part.Entries) > 0 {
		l.observe(at, func() { l.showLogChanges(*part, at) })
	}
}

// showLogChanges gives the changes of a log their time, and adds them to the page.
func (l *Live) showLogChanges(part happenings, at time.Time) {
	t := l.raftTime(at)
	dated := func(rows [][5]float64) [][5]float64 {
		rows = slices.Clone(rows)
		for i := range rows {
			rows[i][0] = millis(t)
		}
		return rows
	}
	part.Logs, part.Held = dated(part.Logs), dated(part.Held)
	l.add(t, nil, &part)
}

// liveEntry says what an entry is. It leaves out what the moves did, since they may never be committed.
func liveEntry(e *node.LogEntry, w wording.Words) logEntry {
	if e.Kind == node.EntryUnreadable {
		return logEntry{Index: e.Index, Term: e.RaftTerm, Word: "unknown", Text: "The node cannot decode this entry."}
	}
	if len(e.Moves) == 1 && e.Moves[0].Verb == terms.VerbClock && !e.Deadline {
		return logEntry{Index: e.Index, Term: e.RaftTerm, Word: string(terms.VerbClock), Text: "A timestamp written by a node."}
	}
	types := map[string]raft.LogType{node.EntryNoOp: raft.LogNoop, node.EntryBarrier: raft.LogBarrier, node.EntryConfig: raft.LogConfiguration}
	content := &sim.Content{Type: cmp.Or(types[e.Kind], raft.LogCommand).String(), Voters: e.Voters}
	var said []string
	for _, m := range e.Moves {
		content.Moves = append(content.Moves, sim.LoggedMove{Capital: m.Capital, Verb: m.Verb})
		switch m.Verb {
		case terms.VerbCharter:
			said = append(said, "The initial configuration, which lists the capitals and their rules.")
		case terms.VerbHistory:
			said = append(said, "From this entry on, the record has a new history id.")
		default:
			said = append(said, w.Whose(m.Capital)+" "+nounOf(m.Verb)+".")
		}
	}
	text := wording.Clean(cmp.Or(strings.Join(said, " "), withoutMoves(content, w)))
	return newLogEntry(e.Index, e.RaftTerm, content, text, w)
}
