package report

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/explain/copies"
	"github.com/parley-sim/parley/sim/report/internal/rows"
	"github.com/parley-sim/parley/sim/report/wording"
	"github.com/parley-sim/parley/sim/text"
)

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

// Table writes the entries, and below them whether the logs agree, and what each node holds.
// If height is above 0, it leaves out the first rows until the text has so many lines, or one row.
func (l *LogView) Table(o Options, height int) string {
	rows, agreement := l.rows(), l.agreement()
	if height > 0 {
		rows = rows[max(0, len(rows)-height):]
	}
	for ; ; rows = rows[1:] {
		t := logTable{LogView: l, Page: text.NewPage(o), rows: rows}
		t.writeEntries()
		t.writeAgreement(agreement)
		t.writeCopies(agreement.Behind)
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
	t.Para(text.Faint, "", "", terse.Only(hasTimes, t.Words.ZoneNote()))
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
		c := logColumn{names: terse.Each(nodes, t.name), nodes: nodes, width: 2}
		switch {
		case len(nodes) > 1 && len(groups) == 1:
			c.names = []string{allNodes(len(nodes))}
		case len(nodes) > mostStacked && nodes[0] == largest[0]:
			c.names = []string{fmt.Sprintf("all %d others", len(nodes))}
		}
		for _, cell := range append(terse.Each(logged, func(r rows.Row) string { return r.Cells[nodes[0]] }), c.names...) {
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
			last, r.Cells = r.Last, terse.Each(columns, func(c logColumn) string { return r.Cells[c.nodes[0]] })
		}
		printer.Print(t.Page, &r)
	}
}

// legend explains the signs that the table has.
func (t *logTable) legend() string {
	var cells strings.Builder
	for _, r := range t.rows {
		cells.WriteString(terse.Only(r.First > 0, r.Mark) + strings.Join(r.Cells, ""))
	}
	explain := func(sign, meaning string) string {
		return terse.Only(strings.Contains(cells.String(), sign), " "+sign+"\u00a0"+meaning)
	}
	return "The number under each node is the entry's Raft term." +
		explain("*", "means stored, but not known to be committed.") +
		explain(cellLacks, "means the node does not have the entry.") +
		explain(cellUnknown, "means it is unknown whether the node has the entry.") +
		explain("!", "marks an index where the logs conflict.")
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

// writeCopies writes each copy below the nodes that hold it. Nodes that are behind are listed separately,
// because they can lack votes that the copy does not show.
func (t *logTable) writeCopies(behind []string) {
	isBehind := func(n int) bool { return slices.Contains(behind, t.Nodes[n].Capital) }
	areAlike := func(a, b int) bool {
		return isBehind(a) == isBehind(b) && reflect.DeepEqual(t.Nodes[a].Holds, t.Nodes[b].Holds)
	}
	for _, nodes := range t.groups(areAlike) {
		held := t.Nodes[nodes[0]].Holds
		who := strings.Join(terse.Each(nodes, func(n int) string { return t.name(n) + t.Nodes[n].states() }), ", ")
		hold := "Plans on " + who + ":"
		t.Gap()
		switch {
		case held == nil:
			t.Para(text.Plain, "", level, who+": cannot read "+t.unread(nodes))
		case len(held) == 0:
			t.Para(text.Plain, "", level, hold+" none")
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
		t.Para(text.Plain, "", "", terse.Only(i == 0, hold))
		if text.Columns(level+line) <= t.Width {
			parts = []string{line}
		}
		for j, part := range parts {
			t.Para(text.Plain, level+terse.Only(j > 0, level), level+level+level, part)
		}
	}
}

func (n *LogNode) states() string {
	isTermShown := len(n.Entries) > 0 && n.Entries[len(n.Entries)-1].RaftTerm == n.RaftTerm
	isNonVoter := !n.Votes && n.Read && n.State != "expelled" && n.Outside == ""
	all := wording.Without([]string{
		n.Outside, terse.Only(n.State != "follower", n.State), terse.Only(n.Paused, "paused"), terse.Only(n.CutOff, "cut-off"),
		terse.Only(isNonVoter, "non-voter"),
		terse.Only(n.RaftTerm > 0 && !isTermShown, fmt.Sprint("Raft term ", n.RaftTerm)),
	}, []string{""})
	return terse.Only(len(all) > 0, text.Unbroken(" ("+strings.Join(all, ", ")+")"))
}

// planHeld writes the state of a plan, and its terms. Of a long text, it gives only the terms in which the copies differ.
func (t *logTable) planHeld(p copies.Plan) []string {
	line := fmt.Sprintf("%s v%d, %s", p.ID, p.Version, strings.ReplaceAll(p.State, "-", " "))
	if p.ReplacedBy != "" {
		line = fmt.Sprintf("%s v%d, replaced by %s", p.ID, p.Version, p.ReplacedBy)
	}
	line += terse.Only(p.Stage != "" && p.Stage != "1", " (stage "+p.Stage+")")
	line += terse.Only(p.Vetoes != nil, ", with a veto from "+t.Words.Amid(p.Vetoes))
	shown := p.Terms
	if len(shown) > wording.LongText {
		var others [][]terms.Setting
		for _, n := range t.Nodes {
			if other := n.Holds.Plan(p.ID); other.Version > 0 {
				others = append(others, other.Terms)
			}
		}
		shown = copies.Differing(shown, others...)
		line += ", " + text.Count(len(p.Terms), "term") + terse.Only(len(shown) > 0, ", including")
	}
	return append([]string{line}, t.Words.Articles(shown)...)
}

// leftOut says so if the table does not begin where the log does.
func (t *logTable) leftOut() string {
	i := slices.IndexFunc(t.rows, func(r rows.Row) bool { return r.First > 0 })
	first := t.rows[max(0, i)].First
	command := `"parley record"`
	if t.Words.Adviser != nil {
		command = t.Words.Adviser.Command("record")
	}
	return terse.Only(first > 1, fmt.Sprintf(" Entries before index %d are not shown. Run %s to see all moves.", first, command))
}
