package report

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/report/internal/rows"
)

// mayBeRecorded reports whether an entry that the view's record lacks can be committed all the same. A leader
// can acknowledge a move and stop before any other node learns that. The record must not be empty.
func (l *LogView) mayBeRecorded(e *node.LogEntry) bool {
	if last := &l.Record[len(l.Record)-1]; e.Index <= last.Index || e.RaftTerm < last.RaftTerm {
		return false
	}
	voters, lacking := 0, 0
	for _, n := range l.Nodes {
		for _, x := range n.Entries {
			if x.Committed && x.Index == e.Index {
				return sameEntry(&x, e)
			}
		}
		if n.Votes {
			voters++
		}
		if n.Votes && n.cell(e) == cellLacks {
			lacking++
		}
	}
	return lacking == 0 || voters-lacking > voters/2
}

// leftOut says so if the table does not begin where the log does.
func (t *logTable) leftOut() string {
	i := slices.IndexFunc(t.rows, func(r rows.Row) bool { return r.First > 0 })
	first := t.rows[max(0, i)].First
	return only(first > 1, fmt.Sprintf(` Entries before index %d are not shown. Run "parley record" to see all moves.`, first))
}

// isCommitted reports whether the record or some node knows that an entry is committed.
func (l *LogView) isCommitted(e *node.LogEntry) bool {
	isIt := func(x node.LogEntry) bool { return x.Committed && x.Index == e.Index && sameEntry(&x, e) }
	if e.Committed || slices.ContainsFunc(l.Nodes, func(n LogNode) bool { return slices.ContainsFunc(n.Entries, isIt) }) {
		return true
	}
	// A leader's entries are committed in their order.
	return slices.ContainsFunc(l.Record, func(x terms.Entry) bool { return x.Index >= e.Index && x.RaftTerm == e.RaftTerm })
}

// cell minds that a snapshot has only the committed entry of an index.
func (l *LogView) cell(n *LogNode, e *node.LogEntry) string {
	switch cell := n.cell(e); {
	case cell != cellSnapshot || l.isCommitted(e):
		return cell
	case len(e.Moves) > 0 && len(l.Record) > 0 && !l.mayBeRecorded(e):
		return cellLacks
	}
	return cellUnknown
}
