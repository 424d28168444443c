package report

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/internal/copies"
	"github.com/parley-sim/parley/sim/report/text"
)

// entryWidth is what the column ENTRY gets before each node gets a column.
const entryWidth = 34

// logColumn stands for nodes with equal cells.
type logColumn struct {
	heading string
	nodes   []int
	width   int
}

// logTable lays out the rows of a LogView.
type logTable struct {
	*LogView
	*text.Page
	rows            []logRow
	index, day, yes int // the widths of these columns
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

func (r logRow) indexes() string {
	return only(r.differs, "! ") + fmt.Sprint(r.first) + only(r.last > r.first, fmt.Sprint("-", r.last))
}

func (t *logTable) widest(heading string, cell func(logRow) string) int {
	width := text.Columns(heading)
	for _, r := range t.rows {
		width = max(width, text.Columns(cell(r)))
	}
	return width
}

func (t *logTable) writeEntries() {
	if len(t.rows) == 0 {
		return
	}
	t.index = t.widest("INDEX", logRow.indexes)
	t.day = t.widest("DAY", func(r logRow) string { return r.day })
	t.yes = t.widest("YES", func(r logRow) string { return r.yes })
	const gaps = 7
	room := t.Width - t.index - t.day - t.yes - gaps
	columns := t.columns(false)
	areShared := widthOfAll(columns) > room-entryWidth
	if areShared {
		columns = t.columns(true)
	}
	longest := t.widest("ENTRY", func(r logRow) string { return r.what })
	for rest := columns; len(rest) > 0; { // what still does not fit stands in further tables
		n := len(rest)
		for n > 1 && widthOfAll(rest[:n]) > room-entryWidth {
			n--
		}
		t.writeRows(rest[:n], min(longest, max(room-widthOfAll(rest[:n]), len("ENTRY"))))
		t.Blank()
		rest = rest[n:]
	}
	if areShared && len(columns) > 1 {
		for _, c := range columns {
			t.Para(text.Plain, c.heading+": ", "    ", strings.Join(each(c.nodes, t.name), ", "))
		}
	}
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
	groups := t.groups(func(a, b int) bool {
		return areShared && !slices.ContainsFunc(t.rows, func(r logRow) bool { return r.cells[a] != r.cells[b] })
	})
	for i, nodes := range groups {
		heading := t.name(nodes[0])
		if areShared && len(groups) == 1 {
			heading = "ALL"
		} else if areShared {
			heading = strings.Repeat(string(rune('A'+i%26)), 1+i/26)
		}
		all = append(all, logColumn{heading, nodes, max(2, t.widest(heading, func(r logRow) string { return r.cells[nodes[0]] }))})
	}
	return all
}

func widthOfAll(columns []logColumn) (width int) {
	for _, c := range columns {
		width += 1 + c.width
	}
	return width
}

func (t *logTable) writeRows(columns []logColumn, width int) {
	line := func(index, day, what, yes string, cell func(logColumn) string) string {
		cells := each(columns, func(c logColumn) string { return text.Pad(cell(c), c.width, true) })
		return fmt.Sprintf("%*s  %*s  %s  %*s  %s", t.index, index, t.day, day, text.Pad(what, width, false), t.yes, yes, strings.Join(cells, " "))
	}
	t.Line(t.Styled(text.Bold, line("INDEX", "DAY", "ENTRY", "YES", func(c logColumn) string { return c.heading })))
	indent := strings.Repeat(" ", t.index+t.day+4)
	for i, r := range t.rows {
		if i > 0 && r.first > t.rows[i-1].last+1 {
			t.Line(text.Pad("...", t.index, true))
		}
		what := text.OneLine(r.what)
		first, _, _ := strings.Cut(ansi.Wrap(what, width, ""), "\n")
		first = ansi.Truncate(first, width, "")
		t.Line(line(r.indexes(), r.day, first, r.yes, func(c logColumn) string { return r.cells[c.nodes[0]] }))
		t.Para(text.Plain, indent, indent, strings.TrimSpace(strings.TrimPrefix(what, first)))
		for _, l := range r.details {
			t.Para(l.Look, indent+level, indent+level+level, l.Text)
		}
	}
}

// legend explains the signs that the table has.
func (t *logTable) legend() string {
	var cells strings.Builder
	for _, r := range t.rows {
		cells.WriteString(only(r.differs, "!") + strings.Join(r.cells, ""))
	}
	explain := func(sign, meaning string) string {
		return only(strings.Contains(cells.String(), sign), " "+sign+"\u00a0"+meaning)
	}
	return "A node's cell has the entry's Raft term." + explain("*", "is stored, and not known to be committed.") +
		explain(cellLacks, "means that the node lacks the entry.") + explain("!", "marks an index with different entries.")
}

// writeCopies writes each copy once, below the nodes that hold it.
func (t *logTable) writeCopies() {
	for _, nodes := range t.groups(func(a, b int) bool { return reflect.DeepEqual(t.Nodes[a].Holds, t.Nodes[b].Holds) }) {
		held := t.Nodes[nodes[0]].Holds
		who := strings.Join(each(nodes, func(n int) string { return t.name(n) + t.Nodes[n].states() }), ", ")
		hold := who + " hold" + only(len(nodes) == 1, "s")
		t.Gap()
		switch {
		case held == nil:
			t.Para(text.Plain, "", level, who+": the copy is not known")
		case len(held) == 0:
			t.Para(text.Plain, "", level, hold+" no plan")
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
	all := without([]string{only(!isPlain, n.State), only(n.CutOff, "cut off"), only(isNonVoter, "non-voter")}, []string{""})
	return only(len(all) > 0, text.Unbroken(" ("+strings.Join(all, ", ")+")"))
}

// planHeld writes the state of a plan, and its terms. Of a long text, it gives only the terms in which the copies differ.
func (t *logTable) planHeld(p copies.Plan) []string {
	line := fmt.Sprintf("%s v%d, %s", p.ID, p.Version, strings.ReplaceAll(p.State, "-", " "))
	line += only(p.Stage != "" && p.Stage != "1", " (stage "+p.Stage+")")
	shown := p.Terms
	if len(shown) > longText {
		var others [][]terms.Setting
		for _, n := range t.Nodes {
			if other := n.Holds.Plan(p.ID); other.Version > 0 {
				others = append(others, other.Terms)
			}
		}
		shown = copies.Differing(shown, others...)
		line += ", " + text.Count(len(p.Terms), "term") + only(len(shown) > 0, ", among them")
	}
	return append([]string{line}, t.Words.Articles(shown)...)
}
