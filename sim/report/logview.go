package report

import (
	"cmp"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/internal/copies"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/text"
)

// LogView has the Raft logs of a run or a cluster at one moment. It serves parley log.
type LogView struct {
	Words  Words // that have taken no move
	Nodes  []LogNode
	Record []terms.Entry // as far as any node has applied it; it may lack its beginning if no entry is about a plan

	run *sim.Report // nil for a cluster
	at  terms.Instant
}

// LogNode is a node of a [LogView].
type LogNode struct {
	node.Log
	Read     bool   // its log is known
	State    string // as in parley status
	RaftTerm uint64
	Votes    bool
	CutOff   bool
	Holds    copies.Copy // nil if that is not known
}

const stateDown = "down"

// SetPlans takes the result of a local read.
func (n *LogNode) SetPlans(plans []terms.PlanView) { n.Holds = copies.Of(plans) }

// LogViewAt returns the logs of a run after all that happens up to a time. The events are those of [sim.Options.Watch].
func LogViewAt(r *sim.Report, events []sim.Event, at terms.Instant) *LogView {
	charter := &r.Scenario.Charter
	var m *copies.Moment
	for m = range copies.Moments(charter, r.Record, events) {
		if m.Next > at {
			break
		}
	}
	view := &LogView{Words: WordsIn(r.Scenario), Record: r.Record[:m.Recorded], run: r, at: at}
	history, _ := copies.Replay(view.Record)
	for _, c := range charter.Capitals {
		n := m.Nodes[c.ID]
		view.Nodes = append(view.Nodes, LogNode{
			Log: m.Log(c.ID), Read: true, State: cmp.Or(strings.ToLower(n.Role), stateDown), RaftTerm: n.RaftTerm,
			Votes: c.VotesInRaft(), CutOff: n.CutOff && n.Role != "", Holds: history.After(n.Moves()),
		})
	}
	return view
}

// entries returns each entry of any log once, in order.
func (l *LogView) entries() (all []*node.LogEntry) {
	byIndex := map[uint64][]*node.LogEntry{}
	for _, n := range l.Nodes {
		for i := range n.Entries {
			e := &n.Entries[i]
			if !slices.ContainsFunc(byIndex[e.Index], func(other *node.LogEntry) bool { return sameEntry(e, other) }) {
				byIndex[e.Index], all = append(byIndex[e.Index], e), append(all, e)
			}
		}
	}
	slices.SortStableFunc(all, func(a, b *node.LogEntry) int {
		return cmp.Or(cmp.Compare(a.Index, b.Index), cmp.Compare(a.RaftTerm, b.RaftTerm))
	})
	return all
}

// sameEntry compares two entries with one index. Raft needs only their terms, but a forked record can repeat those.
func sameEntry(a, b *node.LogEntry) bool {
	isUnread := a.Kind == node.EntryUnreadable || b.Kind == node.EntryUnreadable
	return a.RaftTerm == b.RaftTerm && (isUnread || slices.Equal(a.Moves, b.Moves))
}

// Differ returns the indexes at which nodes have different entries.
func (l *LogView) Differ() []uint64 {
	indexes, all := []uint64{}, l.entries()
	for i := 1; i < len(all); i++ {
		if all[i].Index == all[i-1].Index {
			indexes = append(indexes, all[i].Index)
		}
	}
	return slices.Compact(indexes)
}

// mostStacked is how many names stand above the largest column. More are counted.
const mostStacked = 6

// logColumn stands for nodes with equal cells.
type logColumn struct {
	names []string
	nodes []int
	width int
}

// logTable lays out the rows of a LogView.
type logTable struct {
	*LogView
	*text.Page
	rows []rows.Row
}

// Table writes the entries, and below them what each node holds. If height is above 0, it leaves out
// the first rows until the text has so many lines, or one row.
func (l *LogView) Table(o Options, height int) string {
	rows := l.rows()
	if height > 0 {
		rows = rows[max(0, len(rows)-height):]
	}
	for ; ; rows = rows[1:] {
		t := logTable{LogView: l, Page: text.NewPage(o), rows: rows}
		t.writeEntries()
		t.writeCopies()
		if height <= 0 || len(rows) <= 1 || strings.Count(t.String(), "\n") <= height {
			return t.String()
		}
	}
}

func (t *logTable) writeEntries() {
	if len(t.rows) == 0 {
		return
	}
	printer := rows.Measure(t.rows)
	room, columns := printer.Spare(t.Width), t.columns(false)
	if widthOfAll(columns) > room {
		columns = t.columns(true)
	}
	for len(columns) > 0 { // what still does not fit stands in further tables
		n := len(columns)
		for n > 1 && widthOfAll(columns[:n]) > max(room, t.Width/3) {
			n--
		}
		t.writeRows(printer, columns[:n])
		t.Blank()
		columns = columns[n:]
	}
	hasTimes := slices.ContainsFunc(t.rows, func(r rows.Row) bool { return r.At.Time != "" })
	t.Para(text.Faint, "", "", only(hasTimes, t.Words.zoneNote()))
	t.Para(text.Faint, "", "", t.legend()+t.leftOut())
}

func (t *logTable) name(n int) string { return t.Words.Name(t.Nodes[n].Capital) }

// groups puts each node with the first that is like it.
func (t *logTable) groups(areAlike func(a, b int) bool) (all [][]int) {
	for n := range t.Nodes {
		if i := slices.IndexFunc(all, func(group []int) bool { return areAlike(group[0], n) }); i >= 0 {
			all[i] = append(all[i], n)
		} else {
			all = append(all, []int{n})
		}
	}
	return all
}

func (t *logTable) columns(areShared bool) (all []logColumn) {
	logged := slices.DeleteFunc(slices.Clone(t.rows), func(r rows.Row) bool { return r.Cells == nil })
	groups := t.groups(func(a, b int) bool {
		return areShared && !slices.ContainsFunc(logged, func(r rows.Row) bool { return r.Cells[a] != r.Cells[b] })
	})
	largest := slices.MaxFunc(groups, func(a, b []int) int { return len(a) - len(b) })
	for _, nodes := range groups {
		c := logColumn{names: each(nodes, t.name), nodes: nodes, width: 2}
		if len(nodes) > mostStacked && nodes[0] == largest[0] {
			c.names = []string{fmt.Sprint("all ", len(nodes), only(len(groups) > 1, " others"))}
		}
		for _, cell := range append(each(logged, func(r rows.Row) string { return r.Cells[nodes[0]] }), c.names...) {
			c.width = min(max(c.width, text.Columns(cell)), t.Width/3)
		}
		all = append(all, c)
	}
	return all
}

func widthOfAll(columns []logColumn) (width int) {
	for _, c := range columns {
		width += 1 + c.width
	}
	return width
}

func (t *logTable) writeRows(printer *rows.Printer, columns []logColumn) {
	var widths []int
	var names [][]string
	for _, c := range columns {
		widths, names = append(widths, c.width), append(names, c.names)
	}
	printer.SetCells(widths)
	printer.Head(t.Page, names...)
	var last uint64
	for _, r := range t.rows {
		if last > 0 && r.First > last+1 {
			printer.Print(t.Page, &rows.Row{Mark: "..."})
		}
		if r.Cells != nil {
			last, r.Cells = r.Last, each(columns, func(c logColumn) string { return r.Cells[c.nodes[0]] })
		}
		printer.Print(t.Page, &r)
	}
}

// legend explains the signs that the table has.
func (t *logTable) legend() string {
	var cells strings.Builder
	for _, r := range t.rows {
		cells.WriteString(only(r.First > 0, r.Mark) + strings.Join(r.Cells, ""))
	}
	explain := func(sign, meaning string) string {
		return only(strings.Contains(cells.String(), sign), " "+sign+"\u00a0"+meaning)
	}
	return "The number under each node is the entry's Raft term." +
		explain("*", "means stored, but not known to be committed.") +
		explain(cellLacks, "means the node does not have the entry.") + explain("!", "marks an index where the logs conflict.")
}

// unread names what some nodes have not sent.
func (t *logTable) unread(nodes []int) string {
	switch {
	case slices.ContainsFunc(nodes, func(n int) bool { return t.Nodes[n].Read }):
		return "the plans"
	case len(nodes) > 1:
		return "their logs"
	}
	return "its log"
}

// writeCopies writes each copy once, below the nodes that hold it.
func (t *logTable) writeCopies() {
	for _, nodes := range t.groups(func(a, b int) bool { return reflect.DeepEqual(t.Nodes[a].Holds, t.Nodes[b].Holds) }) {
		held := t.Nodes[nodes[0]].Holds
		who := strings.Join(each(nodes, func(n int) string { return t.name(n) + t.Nodes[n].states() }), ", ")
		hold := "State on " + who + ":"
		t.Gap()
		switch {
		case held == nil:
			t.Para(text.Plain, "", level, who+": cannot read "+t.unread(nodes))
		case len(held) == 0:
			t.Para(text.Plain, "", level, hold+" no plans")
		default:
			t.writePlans(hold, held)
		}
	}
}

// writePlans writes a copy in one line if that fits, else each plan, and else each term.
func (t *logTable) writePlans(hold string, held copies.Copy) {
	for i, p := range held {
		parts := t.planHeld(p)
		line := strings.Join(parts, " · ")
		if len(held) == 1 && text.Columns(hold+line) < t.Width {
			t.Para(text.Plain, "", "", hold+" "+line)
			return
		}
		t.Para(text.Plain, "", "", only(i == 0, hold))
		if text.Columns(level+line) <= t.Width {
			parts = []string{line}
		}
		for j, part := range parts {
			t.Para(text.Plain, level+only(j > 0, level), level+level+level, part)
		}
	}
}

func (n *LogNode) states() string {
	isPlain := n.State == "follower" || n.CutOff && n.State == "candidate"
	isNonVoter := !n.Votes && n.Read && n.State != "expelled"
	all := without([]string{only(!isPlain, n.State), only(n.CutOff, "cut-off"), only(isNonVoter, "non-voter")}, []string{""})
	return only(len(all) > 0, text.Unbroken(" ("+strings.Join(all, ", ")+")"))
}

// planHeld writes the state of a plan, and its terms. Of a long text, it gives only the terms in which the copies differ.
func (t *logTable) planHeld(p copies.Plan) []string {
	line := fmt.Sprintf("%s v%d, %s", p.ID, p.Version, strings.ReplaceAll(p.State, "-", " "))
	line += only(p.Stage != "" && p.Stage != "1", " (stage "+p.Stage+")")
	line += only(p.Vetoes != nil, ", with a veto from "+t.Words.Amid(p.Vetoes))
	shown := p.Terms
	if len(shown) > longText {
		var others [][]terms.Setting
		for _, n := range t.Nodes {
			if other := n.Holds.Plan(p.ID); other.Version > 0 {
				others = append(others, other.Terms)
			}
		}
		shown = copies.Differing(shown, others...)
		line += ", " + text.Count(len(p.Terms), "term") + only(len(shown) > 0, ", including")
	}
	return append([]string{line}, t.Words.Articles(shown)...)
}

// This section sets the rows of a record beside the entries of the nodes' logs.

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

// noTime stands in the column AT for an entry that is not in the record, since only that has times.
const noTime = "undated"

// differs marks an index at which the nodes have different entries.
const differs = "! "

// told has the rows of a record or a run.
type told struct {
	rows      []rows.Row
	moves     map[loggedMove]int // the place of each one's row
	elections map[uint64]int     // by Raft term
	next      int                // the first row that is not in the log's table yet
}

func logMoveOf(m *terms.Move) node.LogMove {
	return node.LogMove{Capital: m.Capital, Number: m.Number, Verb: m.Verb, Plan: m.Plan}
}

// add adds rows. If the last has an index, it is that of the last entry of a record.
func (t *told) add(all []rows.Row, record []terms.Entry) {
	t.rows = append(t.rows, all...)
	if len(all) > 0 && all[len(all)-1].First > 0 {
		e := &record[len(record)-1]
		t.moves[loggedMove{e.Index, e.RaftTerm, logMoveOf(&e.Move)}] = len(t.rows) - 1
	}
}

// before returns the new rows before a place, as far back as they have no entry: the table lacks that one.
func (t *told) before(place int) []rows.Row {
	first := place
	for first > t.next && t.rows[first-1].First == 0 {
		first--
	}
	t.next = max(t.next, place)
	return t.rows[first:place]
}

// rest returns the new rows up to the next one with an entry.
func (t *told) rest() []rows.Row {
	rest := t.rows[t.next:]
	if i := slices.IndexFunc(rest, func(r rows.Row) bool { return r.First > 0 }); i >= 0 {
		return rest[:i]
	}
	return rest
}

func (l *LogView) tell() *told {
	all := &told{moves: map[loggedMove]int{}, elections: map[uint64]int{}}
	if l.run == nil {
		t := newTeller(l.Words)
		for i := range l.Record {
			all.add(t.entry(&l.Record[i], &sim.Fate{}), l.Record[:i+1])
		}
		return all
	}
	t := newRunTeller(&Run{Scenario: l.run.Scenario, Report: l.run})
	for i := range l.run.Timeline {
		it := &l.run.Timeline[i]
		if cmp.Or(it.CommittedAt, it.At) > l.at {
			continue
		}
		if it.Kind == sim.ItemElection {
			all.elections[it.RaftTerm] = len(all.rows)
		}
		told := t.item(it)
		all.add(told, l.run.Record[:t.taken])
	}
	if l.at > l.run.Scenario.Start.Add(l.run.Horizon()) {
		all.add(t.unended(), nil)
	}
	return all
}

// rows returns the table, with a cell for each node.
func (l *LogView) rows() (all []rows.Row) {
	entries, differ := l.entries(), l.Differ()
	if len(entries) == 0 {
		return nil
	}
	told, firstAt := l.tell(), map[node.LogMove]uint64{}
	for i := range l.Record {
		firstAt[logMoveOf(&l.Record[i].Move)] = l.Record[i].Index
	}
	for _, e := range entries {
		add := func(row rows.Row) {
			row.First, row.Last, row.Mark = e.Index, e.Index, only(slices.Contains(differ, e.Index), differs)
			row.Cells = each(l.Nodes, func(n LogNode) string { return l.cell(&n, e) })
			if row.At.Time == "" && len(told.rows) > 0 && (row.Kind == rows.Move || !l.isCommitted(e)) {
				row.At.Time = noTime
			}
			all = appendRow(all, row)
		}
		if place, has := told.elections[e.RaftTerm]; has && e.Kind == node.EntryNoOp {
			all = append(all, told.before(place+1)...)
		}
		if len(e.Moves) == 0 {
			add(routineRow(e.Kind))
		}
		for _, m := range e.Moves {
			place, isRecorded := told.moves[loggedMove{e.Index, e.RaftTerm, m}]
			if !isRecorded {
				add(l.unrecordedRow(e, m, firstAt[m]))
				continue
			}
			all = append(all, told.before(place)...)
			told.next = max(told.next, place+1)
			add(told.rows[place])
		}
	}
	return append(all, told.rest()...)
}

// routineRow stands for an entry that no party has made, and that has changed no plan.
func routineRow(kind string) rows.Row {
	return rows.Row{Kind: rows.Nodes, What: kind, Look: text.Faint}
}

// appendRow adds a row. Routine entries that follow each other share one, if their cells are equal.
func appendRow(all []rows.Row, row rows.Row) []rows.Row {
	isRoutine := func(r *rows.Row) bool { return r.Kind == rows.Nodes && r.First > 0 && r.Mark == "" }
	if len(all) == 0 || !isRoutine(&row) {
		return append(all, row)
	}
	last := &all[len(all)-1]
	if !isRoutine(last) || last.Last+1 < row.First || !slices.Equal(last.Cells, row.Cells) {
		return append(all, row)
	}
	last.Last, last.What = row.Last, last.What+", "+row.What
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

// unrecordedRow words a move that the record lacks, or has from the entry at another index. A log names no terms.
func (l *LogView) unrecordedRow(e *node.LogEntry, m node.LogMove, recordedAt uint64) rows.Row {
	move := &terms.Move{Verb: m.Verb}
	if !isOfParty(move) {
		return routineRow(string(m.Verb))
	}
	row := rows.Row{Who: l.Words.Name(m.Capital), What: MoveNoun(move) + only(m.Plan != "", " ("+m.Plan+")")}
	switch {
	case recordedAt > 0:
		row.Effects = []rows.Effect{{Text: fmt.Sprint("duplicate: recorded only once, at index ", recordedAt)}}
	case len(l.Record) > 0 && l.mayBeRecorded(e):
		row.Effects = []rows.Effect{{Text: "may or may not have been recorded", Look: text.Unsure}}
	case len(l.Record) > 0:
		row.Effects = []rows.Effect{{Text: "not in the record", Look: text.Unsure}}
	}
	return row
}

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
