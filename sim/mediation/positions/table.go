package positions

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

const maxMistakes = 20

// table is a grid with its headings, and what has been said about its cells. Its grid never changes.
type table struct {
	habit
	g     *grid.Grid
	words [][]string          // the key of each cell; "" if it is struck out
	keyOf func(string) string // key, which the tables of one sheet compute once for each text

	header, body int // the first row of the headings, and the row below them
	title, value int // the columns Article and Value; -1: there is none
	columns      []*Column
	isTurned     bool    // it is made of a sheet whose parties have rows: see [table.turned]
	quoted       []entry // then: the cells of the columns that the briefing quotes

	notes    []string
	mistakes Mistakes
}

func newTable(g *grid.Grid, keyOf func(string) string) table {
	t := table{g: g, keyOf: keyOf, title: -1, value: -1}
	var numbers []string
	for _, row := range g.Cells {
		words, struck := make([]string, len(row)), []string(nil)
		for j, c := range row {
			switch {
			case c == nil, c.Struck && c.Copy:
			case c.Struck:
				struck = append(struck, c.Name()+" "+grid.Quoted(c.Text))
			case c.Copy && len(c.Text) > 1000: // else the work would grow with the area under a long text
				words[j] = "…"
			default:
				if words[j] = keyOf(c.Text); c.Kind == grid.Text && strings.ContainsAny(words[j], ".,") {
					numbers = append(numbers, words[j])
				}
			}
		}
		if t.words = append(t.words, words); struck != nil {
			t.note("Struck out, so it does not count: %s.", text.Join(struck, "and"))
		}
	}
	t.habit = habitOf(numbers)
	return t
}

// cell returns the text of a cell. It is "" if the cell is struck out, or if the column is -1.
func (t *table) cell(row, column int) string {
	if t.word(row, column) == "" {
		return ""
	}
	return t.g.Cells[row][column].Text
}

// word returns the key of a cell.
func (t *table) word(row, column int) string {
	if column < 0 {
		return ""
	}
	return t.words[row][column]
}

func (t *table) isStruck(row, column int) bool {
	return column >= 0 && t.g.Cells[row][column] != nil && t.g.Cells[row][column].Struck
}

// spreads reports whether a cell is a copy of one in the column of the titles or values, or before them.
func (t *table) spreads(row, column int) bool {
	if column < 0 {
		return false
	}
	c := t.g.Cells[row][column]
	return c != nil && c.Copy && c.Column != t.g.Columns[column] && c.Column <= t.g.Columns[max(t.title, t.value)]
}

// label returns the key of a row's value. A title that is merged over the row is none.
func (t *table) label(row int) string {
	if t.spreads(row, t.value) {
		return ""
	}
	return t.word(row, t.value)
}

// hasAny reports whether a cell below the heading of a column is of some kind.
func (t *table) hasAny(c *Column, is func(word string) bool) bool {
	return slices.ContainsFunc(t.words[t.body:], func(row []string) bool { return row[c.at] != "" && is(row[c.at]) })
}

func (t *table) isEmpty(c *Column) bool { return !t.hasAny(c, func(string) bool { return true }) }

// open returns the columns that are drafts or parties, or whose role is not known yet.
func (t *table) open() []*Column {
	return slices.DeleteFunc(slices.Clone(t.columns), func(c *Column) bool {
		return c.at == t.title || c.at == t.value || c.Role == RoleNotes || c.Role == RoleWording
	})
}

// columnWith returns the first column that has a role, or nil.
func (t *table) columnWith(role Role) *Column {
	return first(t.columns, func(c *Column) bool { return c.Role == role })
}

// place returns the name of a cell, such as D2. It can lie just outside the grid.
func (t *table) place(row, column int) string {
	at := func(all []int, i int) int {
		if last := len(all) - 1; i > last {
			return all[last] + 1
		}
		return all[i]
	}
	if row < len(t.g.Rows) && column < len(t.g.Columns) && t.g.Cells[row][column] != nil {
		return t.g.Cells[row][column].Name() // of a merged range, the cell in which one types
	}
	return (&grid.Cell{Row: at(t.g.Rows, row), Column: at(t.g.Columns, column)}).Name()
}

// line returns the number of a row in the spreadsheet.
func (t *table) line(row int) int { return t.g.Rows[row] + 1 }

func (t *table) mistake(row, column int, format string, args ...any) {
	t.mistakeAt(t.place(row, column), format, args...)
}

func (t *table) mistakeAt(cell, format string, args ...any) {
	switch n := len(t.mistakes); {
	case n < maxMistakes:
		m := cell + ": " + text.UpperFirst(fmt.Sprintf(format, args...))
		if !slices.Contains(t.mistakes, m) {
			t.mistakes = append(t.mistakes, m)
		}
	case n == maxMistakes:
		t.mistakes = append(t.mistakes, "There are more errors.")
	}
}

func (t *table) note(format string, args ...any) {
	t.notes = append(t.notes, fmt.Sprintf(format, args...))
}

// noteCell says something about a cell, if it is not empty.
func (t *table) noteCell(row, column int, format string, args ...any) {
	if t.word(row, column) != "" {
		t.note("%s, %s: %s", t.place(row, column), grid.Quoted(t.cell(row, column)), fmt.Sprintf(format, args...))
	}
}

// noteRow says something about a row, which it names by its first cell.
func (t *table) noteRow(row int, says string) {
	c := first(t.g.Cells[row], func(c *grid.Cell) bool { return c != nil && !c.Copy })
	if c != nil && t.isTurned {
		t.note("%s, %s: %s", c.Name(), grid.Quoted(c.Text), says)
	} else if c != nil {
		t.note("Row %d, %s: %s", t.line(row), grid.Quoted(c.Text), says)
	}
}
