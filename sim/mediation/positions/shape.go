package positions

import (
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
)

// Layout says what a row of a sheet stands for.
type Layout string

// The layouts. The last two are turned into one of the first two before their cells are read: see [table.turned].
const (
	ByValue Layout = "values"
	ByIssue Layout = "issues"
	ByParty Layout = "parties"
	Long    Layout = "long"
)

// Layouts lists the layouts.
var Layouts = []Layout{ByValue, ByIssue, ByParty, Long}

// Words describes a layout: "one row for each value".
func (l Layout) Words() string {
	return "one row for each " + map[Layout]string{ByValue: "value", ByIssue: "issue", ByParty: "party", Long: "party and issue"}[l]
}

func (l Layout) hasPartiesInRows() bool { return l == ByParty || l == Long }

// shape is all that is guessed about a sheet. [guess] makes it, and [read] takes it as it is.
type shape struct {
	layout       Layout
	header, body int      // the first row of the headings, and the row below them
	columns      []Column // one for each of the grid
	names        []Column // if the parties have rows: one for each column of the turned table
	notes        []string // what no heading has told
}

// withShape returns the table with the headings and roles of a shape.
func (t table) withShape(s shape) table {
	t.header, t.body, t.notes = s.header, s.body, slices.Concat(t.notes, s.notes)
	t.setColumns(s.columns)
	return t
}

func (t *table) setColumns(columns []Column) {
	t.columns = terse.Each(columns, func(c Column) *Column { return &c })
	t.title, t.value = -1, -1
	if c := t.columnWith(RoleArticle); c != nil {
		t.title = c.at
	}
	if c := t.columnWith(RoleValue); c != nil {
		t.value = c.at
	}
}
