package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/copies"
	"github.com/parley-sim/parley/sim/report/text"
)

// logRow is an entry in words, or one of its moves, or several entries of Raft's own.
type logRow struct {
	first, last    uint64 // indexes
	differs        bool   // another row has another entry at this index
	isRoutine      bool   // no party has made it, and it has changed no plan
	day, what, yes string
	details        []Line
	cells          []string // one for each node
}

// The cells that have no Raft term.
const (
	cellLacks    = "-"
	cellUnknown  = "?"
	cellSnapshot = "in snapshot"
)

// loggedMove names a move in one entry.
type loggedMove struct {
	index, raftTerm uint64
	node.LogMove
}

func (l *LogView) rows() (all []logRow) {
	entries, differ := l.entries(), l.Differ()
	if len(entries) == 0 {
		return nil
	}
	recorded, firstAt := l.recordedRows(entries[0].Index)
	for _, e := range entries {
		var rows []logRow
		for _, m := range e.Moves {
			row, has := recorded[loggedMove{e.Index, e.RaftTerm, m}]
			if !has {
				row = l.unrecordedRow(e, m, firstAt[m])
			}
			rows = append(rows, row)
		}
		if rows == nil {
			rows = []logRow{{what: e.Kind, isRoutine: true}}
		}
		for _, row := range rows {
			row.first, row.last, row.differs = e.Index, e.Index, slices.Contains(differ, e.Index)
			row.cells = each(l.Nodes, func(n LogNode) string { return n.cell(e) })
			all = appendRow(all, row)
		}
	}
	return all
}

// appendRow adds a row. Routine entries that follow each other share one, if their cells are equal.
func appendRow(all []logRow, row logRow) []logRow {
	if len(all) == 0 || !row.isRoutine || row.differs {
		return append(all, row)
	}
	last := &all[len(all)-1]
	if !last.isRoutine || last.differs || last.last+1 < row.first || !slices.Equal(last.cells, row.cells) {
		return append(all, row)
	}
	last.last, last.what, last.day = row.last, last.what+", "+row.what, ""
	return all
}

func (n *LogNode) cell(e *node.LogEntry) string {
	i, found := slices.BinarySearchFunc(n.Entries, e.Index, func(x node.LogEntry, index uint64) int { return cmp.Compare(x.Index, index) })
	switch {
	case found && sameEntry(&n.Entries[i], e):
		return fmt.Sprint(e.RaftTerm, only(!n.Entries[i].Committed, "*"))
	case found, n.Read && e.Index > n.LastIndex:
		return cellLacks
	case n.Read && e.Index <= n.SnapshotIndex:
		return cellSnapshot
	}
	return cellUnknown
}

// recordedRows words the moves of the record from an index on. It also returns the index of each move.
func (l *LogView) recordedRows(from uint64) (map[loggedMove]logRow, map[node.LogMove]uint64) {
	rows, indexes := map[loggedMove]logRow{}, map[node.LogMove]uint64{}
	history, counts := copies.Replay(l.Record)
	w := NewTimeline(l.Words).Words
	w.ids = true
	for i := range l.Record {
		e := &l.Record[i]
		w.Take(e)
		move := node.LogMove{Capital: e.Move.Capital, Number: e.Move.Number, Verb: e.Move.Verb, Plan: e.Move.Plan}
		if indexes[move] = e.Index; e.Index < from {
			continue
		}
		row := w.logRow(e, history.After(i).Plan(move.Plan), history.After(i+1).Plan(move.Plan))
		row.day = fmt.Sprint(w.Day(e.Move.Time))
		row.yes = only(counts[i].Asked > 0, fmt.Sprint(counts[i].Yes, "/", counts[i].Asked))
		row.details = append(row.details, w.decisions(e, history.After(i+1))...)
		rows[loggedMove{e.Index, e.RaftTerm, move}] = row
	}
	return rows, indexes
}

// logRow words a move of the record, with its plan before and after it.
func (w Words) logRow(e *terms.Entry, before, after copies.Plan) logRow {
	m, version := e.Move, after.Version
	switch {
	case m.Verb == terms.VerbClock && len(e.Result.Events) > 0:
		return logRow{what: "deadline"}
	case m.Verb == terms.VerbClock || m.Verb.HasNoCapital():
		return logRow{what: string(m.Verb), isRoutine: true}
	case e.Result.Refused:
		version = m.Version
	}
	if m.Draft = nil; m.Verb != terms.VerbSay { // parley record has the titles and the reasons
		m.Text = ""
	}
	isAmended := m.Verb == terms.VerbAmend && !e.Result.Refused
	plan := func(id string) string {
		return id + only(isAmended, " to") + only(version > 0, fmt.Sprint(" v", version))
	}
	isAfterVote := !e.Result.Refused && before.Version > 0 && before.State != string(terms.Open)
	row := logRow{what: w.moveSentence([]string{m.Capital}, &m, isAfterVote, plan)}
	row.details = details(AboutText, w.Tabled(e, before.Terms))
	if e.Result.Refused {
		row.details = append(row.details, Line{Text: "REFUSED: " + w.refusalOf(&e.Move, &e.Result), Look: text.Bad})
	}
	return row
}

// decisions says which stages an entry has closed, and which plans it has decided or ended.
func (w Words) decisions(e *terms.Entry, after copies.Copy) (all []Line) {
	for i := range e.Result.Events {
		x := &e.Result.Events[i]
		plan := after.Plan(x.Plan)
		say := func(look text.Look, what string) {
			all = append(all, Line{Text: fmt.Sprintf("%s%s v%d %s", arrow, x.Plan, cmp.Or(x.Version, plan.Version), what), Look: look})
		}
		switch x.Kind {
		case terms.EventStagePassed:
			if plan.State == string(terms.Open) {
				say(text.Plain, "passes "+passedStage(x)+w.bySilence(x))
			}
		case terms.EventDecided:
			say(outcomeLooks[terms.Outcome(x.Detail)], "is "+strings.ToUpper(x.Detail)+w.bySilence(x))
		case terms.EventInForce:
			say(text.Good, "enters into force")
		case terms.EventExtended:
			say(text.Good, "is extended")
		case terms.EventExpired, terms.EventCollapsed:
			say(text.Plain, "has "+strings.ToUpper(string(x.Kind)))
		}
	}
	return all
}

// unrecordedRow words a move that the record lacks, or has from the entry at another index. A log names no terms.
func (l *LogView) unrecordedRow(e *node.LogEntry, m node.LogMove, recordedAt uint64) logRow {
	if m.Verb == terms.VerbClock || m.Verb.HasNoCapital() {
		return logRow{what: string(m.Verb), isRoutine: true}
	}
	row := logRow{what: l.Words.Whose(m.Capital) + " " + MoveNoun(&terms.Move{Verb: m.Verb}) + only(m.Plan != "", " ("+m.Plan+")")}
	switch {
	case recordedAt > 0:
		row.details = []Line{{Text: fmt.Sprint("sent again: the record has it once, from index ", recordedAt)}}
	case len(l.Record) > 0 && l.mayBeRecorded(e):
		row.details = []Line{{Text: "not known whether it is recorded", Look: text.Unsure}}
	case len(l.Record) > 0:
		row.details = []Line{{Text: "not in the record", Look: text.Unsure}}
	}
	return row
}
