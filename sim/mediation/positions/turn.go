package positions

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/mediation/grid"
)

// entry is a cell of a sheet whose parties have rows, with what it is about. value and cell can be nil.
type entry struct {
	party, issue, value, cell *grid.Cell
	column                    *Column
}

// turned returns a table that has the cells of this one, with a column for each party. So all layouts are read
// by the same code. Each cell keeps its name, and messages point to the sheet as its author has it.
func (t *table) turned(layout Layout) (_ table, ok bool) {
	entries := t.entriesByParty
	if layout == Long {
		entries = t.longEntries
	}
	var all, quoted []entry
	for _, e := range entries() {
		if e.column.isQuoted {
			quoted = append(quoted, e)
		} else {
			all = append(all, e)
		}
	}
	if len(all) == 0 && len(t.mistakes) == 0 {
		t.mistake(t.body, 0, "The sheet has no position. Write a party and its positions into each row.")
	}
	corner := func(heading string) *grid.Cell {
		return &grid.Cell{Row: t.g.Rows[t.header], Column: t.g.Columns[0], Text: heading}
	}
	x := &turning{table: t, heads: []*grid.Cell{corner("Issue")}, rowOf: map[[2]string]int{}, columnOf: map[string]int{}, made: map[int]bool{}, cells: map[[2]int]*grid.Cell{}}
	value := -1
	if slices.ContainsFunc(all, func(e entry) bool { return e.value != nil }) {
		x.heads, value = append(x.heads, corner("Value")), 1
	}
	for _, e := range all {
		x.put(e)
	}
	if len(x.heads)*len(x.lines) > grid.MaxCells {
		t.mistakes = append(t.mistakes, "The sheet is too large: the limit is one million positions (parties × issues). "+
			"Split the sheet.")
	}
	if len(t.mistakes) > 0 {
		return table{}, false
	}
	turned := newTable(x.grid(), t.keyOf)
	turned.body, turned.title, turned.value, turned.isTurned, turned.notes = 1, 0, value, true, t.notes
	turned.quoted = quoted
	for j, c := range x.heads {
		turned.columns = append(turned.columns, &Column{Name: c.Name(), Heading: c.Text, at: j, isMade: x.made[j]})
	}
	return turned, true
}

// turning collects entries in rows for the issues or their values, and columns for the parties.
type turning struct {
	*table
	heads    []*grid.Cell
	lines    []int // for each row, the first row of the sheet that has it
	rowOf    map[[2]string]int
	columnOf map[string]int
	made     map[int]bool // the columns of limits
	cells    map[[2]int]*grid.Cell
}

func (x *turning) row(e entry) int {
	name := [2]string{x.keyOf(e.issue.Text)}
	if e.value != nil {
		name[1] = x.keyOf(e.value.Text)
	}
	if x.rowOf[name] == 0 {
		x.lines = append(x.lines, cmp.Or(e.value, e.issue).Row)
		row := len(x.lines)
		x.rowOf[name], x.cells[[2]int{row, 0}] = row, e.issue
		if e.value != nil {
			x.cells[[2]int{row, 1}] = e.value
		}
	}
	return x.rowOf[name]
}

func (x *turning) column(party *grid.Cell, suffix string) int {
	name := x.keyOf(party.Text + suffix)
	if x.columnOf[name] == 0 {
		head := *party
		head.Text += suffix
		x.made[len(x.heads)] = suffix != ""
		x.columnOf[name], x.heads = len(x.heads), append(x.heads, &head)
	}
	return x.columnOf[name]
}

func (x *turning) put(e entry) {
	at := [2]int{x.row(e), x.column(e.party, "")}
	if e.column.aspect.isLimit() { // also for an empty cell, which lifts a limit in the next round
		at[1] = x.column(e.party, " "+e.column.part())
	}
	switch before := x.cells[at]; {
	case e.cell == nil:
	case before == nil:
		x.cells[at] = e.cell
	case x.keyOf(before.Text) != x.keyOf(e.cell.Text):
		x.mistakeAt(e.cell.Name(), "%s has another %s of %s on %s. Keep one.", before.Name(), e.column.part(), e.party.Text, grid.Quoted(cmp.Or(e.value, e.issue).Text))
	}
}

func (x *turning) grid() *grid.Grid {
	g := &grid.Grid{Rows: append([]int{x.heads[0].Row}, x.lines...), Pasted: x.g.Pasted}
	for j, c := range x.heads {
		g.Columns, x.cells[[2]int{0, j}] = append(g.Columns, j), c
	}
	for range g.Rows {
		g.Cells = append(g.Cells, make([]*grid.Cell, len(x.heads)))
	}
	for at, c := range x.cells {
		alone := *c
		alone.Copy = false // it has no neighbours here
		g.Cells[at[0]][at[1]] = &alone
	}
	return g
}

// filled returns a cell, or nil if it is empty or struck out, or if there is no such column.
func (t *table) filled(row int, c *Column) *grid.Cell {
	if c == nil || t.word(row, c.at) == "" {
		return nil
	}
	return t.g.Cells[row][c.at]
}

func (t *table) columnsWith(role Role) []*Column {
	return slices.DeleteFunc(slices.Clone(t.columns), func(c *Column) bool { return c.Role != role })
}

// whyNoEntry says why a row of a sheet that is turned has no positions, or returns "". names are the columns
// that say whose they are and what they are about, and others have them.
func (t *table) whyNoEntry(i int, names, others []*Column) string {
	var own []*grid.Cell // without the copies of a cell that is merged over the row
	for _, c := range slices.Concat(names, others) {
		if x := t.filled(i, c); x != nil && (len(own) == 0 || own[0].Row != x.Row || own[0].Column != x.Column) {
			own = append(own, x)
		}
	}
	isNoHeading := func(c *Column) bool { return t.word(i, c.at) != key(c.Heading) }
	switch {
	case slices.ContainsFunc(names, func(c *Column) bool { return t.isStruck(i, c.at) }):
		return "it is struck out, so the row is not read."
	case len(own) <= 1:
		return "it has no position, and is not read."
	case t.word(i, names[0].at) != "" && !slices.ContainsFunc(names, isNoHeading):
		return "it repeats the headings, and is not read."
	}
	return ""
}

const noPartyHere = "This row has no party. Write the name of its party here."

// entriesByParty reads a sheet with a row for each party, and a column for each issue.
func (t *table) entriesByParty() (entries []entry) {
	names, issues := t.columnWith(RoleParty), t.columnsWith(RoleArticle)
	titles := terse.Each(issues, func(c *Column) *grid.Cell {
		return &grid.Cell{Row: t.g.Rows[t.body-1], Column: t.g.Columns[c.at], Text: c.owner}
	})
	for i := t.body; i < len(t.words) && len(t.mistakes) <= maxMistakes; i++ {
		party := t.filled(i, names)
		if why := t.whyNoEntry(i, []*Column{names}, issues); why != "" {
			t.noteRow(i, why)
			continue
		}
		if party == nil {
			t.mistake(i, names.at, noPartyHere)
			continue
		}
		for j, c := range issues {
			entries = append(entries, entry{party: party, issue: titles[j], cell: t.filled(i, c), column: c})
		}
		for _, c := range t.quotedColumns() {
			entries = append(entries, entry{party: party, cell: t.filled(i, c), column: c})
		}
	}
	return entries
}

// longEntries reads a sheet with a row for each party and issue. An empty party or issue is that of the row
// above, as under a merged cell.
func (t *table) longEntries() (entries []entry) {
	parties, issues, values, positions := t.columnWith(RoleParty), t.columnWith(RoleArticle), t.columnWith(RoleValue), t.columnsWith(RolePosition)
	positions = append(positions, t.quotedColumns()...)
	var above entry
	for i := t.body; i < len(t.words) && len(t.mistakes) <= maxMistakes; i++ {
		e := entry{party: t.filled(i, parties), issue: t.filled(i, issues), value: t.filled(i, values)}
		if why := t.whyNoEntry(i, []*Column{parties, issues}, append([]*Column{values}, positions...)); why != "" {
			t.noteRow(i, why)
			above = e // it can be the heading of the rows below
			continue
		}
		e.party, e.issue = cmp.Or(e.party, above.party), cmp.Or(e.issue, above.issue)
		above = e
		switch {
		case e.party == nil:
			t.mistake(i, parties.at, noPartyHere)
		case e.issue == nil:
			t.mistake(i, issues.at, "This row has no issue. Write the title of its issue here.")
		case values != nil && e.value == nil && !isWalkRow(key(e.issue.Text)):
			t.mistake(i, values.at, "This row has no value. Write the value that its position is about.")
		default:
			for _, e.column = range positions {
				e.cell = t.filled(i, e.column)
				entries = append(entries, e)
			}
		}
	}
	return entries
}
