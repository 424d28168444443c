// Package grid holds the cells of a spreadsheet as their author sees them, whether they come from a
// workbook, a text with separators or the clipboard. It does not know what they mean.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
//
// A text can separate its cells by commas, semicolons or tabs, or be a Markdown table. A number is the one that
// is stored, whatever the cell displays, and 33.5% is 33.5. The clipboard may have only rounded numbers, and a
// note then says so. Each cell of a merged range gets its content. Hidden rows and columns are read, and struck-out
// words are skipped, each with a note. Colours and comments are ignored.
package grid

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/node/support/textfile"
	"github.com/parley-sim/parley/sim/report/sheet"
	"github.com/parley-sim/parley/sim/text"
)

// The limits of a sheet.
const (
	MaxSize  = 16 << 20  // bytes of a file, also of an unpacked workbook
	MaxCells = 1_000_000 // the rows that are used, times the columns that are used
)

// ErrTooLarge is the error about more than [MaxCells].
var ErrTooLarge = fmt.Errorf("the sheet is too large: the limit is %d cells, not counting empty rows and columns. "+
	"Copy the positions to a separate sheet", MaxCells)

// Kind says what a cell stores.
type Kind uint8

// The kinds of cells. A date is a [Text] that has only one meaning, such as 2025-04-02.
const (
	Text   Kind = iota
	Number      // see Cell.Stored
	Failed      // a formula without a stored result, or with an error; Cell.Text is the formula or the error
)

// Cell is a cell that is not empty.
type Cell struct {
	Row, Column int // in the sheet, from 0; a copy has those of the first cell of its merged range
	Kind        Kind
	Text        string  // on one line; of a number, as its format shows it, but never rounded
	Stored      float64 // a number; one that is shown as a percentage counts in per cent
	Struck      bool    // it is struck out
	Copy        bool    // it lies under a merged cell
}

// Name returns the name that a spreadsheet shows for the cell, such as D2.
func (c *Cell) Name() string { return sheet.ColumnName(c.Column) + strconv.Itoa(c.Row+1) }

// Range is a rectangle of cells, with both ends included.
type Range struct{ Top, Left, Bottom, Right int }

// Source is what a reader has found in a sheet, in any order.
type Source struct {
	Cells                     []Cell
	Merged                    []Range
	HiddenRows, HiddenColumns map[int]bool
	Notes                     []string
}

// Grid is a sheet without its empty rows and columns, so its size does not depend on where the
// cells lie.
type Grid struct {
	Cells         [][]*Cell    // nil where a cell is empty
	Rows, Columns []int        // for each row and column of Cells, that of the sheet
	Short         map[int]bool // the rows of the sheet that have one cell fewer than the longest
	Pasted        bool         // it comes from the clipboard, so a number that is a Text can have been rounded
	Notes         []string     // what the author may not expect: hidden cells, other sheets
}

// Grid lays out the cells, and fills the merged ranges.
func (s *Source) Grid() (*Grid, error) {
	var cells []*Cell
	rows, columns := map[int]int{}, map[int]int{}
	for i := range s.Cells {
		c := &s.Cells[i]
		if c.Text = text.OneLine(c.Text); strings.TrimSpace(textfile.Plain(c.Text)) != "" && c.Row >= 0 && c.Column >= 0 {
			cells, rows[c.Row], columns[c.Column] = append(cells, c), 0, 0
		}
	}
	if int64(len(rows))*int64(len(columns)) > MaxCells {
		return nil, ErrTooLarge
	}
	g := &Grid{Rows: slices.Sorted(maps.Keys(rows)), Columns: slices.Sorted(maps.Keys(columns)), Notes: s.Notes}
	for i, row := range g.Rows {
		rows[row], g.Cells = i, append(g.Cells, make([]*Cell, len(columns)))
	}
	for i, column := range g.Columns {
		columns[column] = i
	}
	for _, c := range cells {
		g.Cells[rows[c.Row]][columns[c.Column]] = c
	}
	g.noteHidden("Row", g.Rows, s.HiddenRows, func(row int) string { return strconv.Itoa(row + 1) })
	g.noteHidden("Column", g.Columns, s.HiddenColumns, sheet.ColumnName)
	return g, g.fill(s.Merged)
}

func (g *Grid) noteHidden(what string, used []int, hidden map[int]bool, name func(int) string) {
	var names []string
	for _, i := range used {
		if hidden[i] {
			names = append(names, name(i))
		}
	}
	if len(names) == 1 {
		g.Notes = append(g.Notes, what+" "+names[0]+" is hidden, and was read like the others.")
	} else if len(names) > 1 {
		g.Notes = append(g.Notes, what+"s "+text.Join(names, "and")+" are hidden, and were read like the others.")
	}
}

// fill repeats each merged cell in the cells under it.
func (g *Grid) fill(merged []Range) error {
	work := 0
	for _, m := range merged {
		top, hasRow := slices.BinarySearch(g.Rows, m.Top)
		left, hasColumn := slices.BinarySearch(g.Columns, m.Left)
		if !hasRow || !hasColumn || g.Cells[top][left] == nil {
			continue
		}
		first, same := g.Cells[top][left], *g.Cells[top][left]
		same.Copy = true
		for i := top; i < len(g.Rows) && g.Rows[i] <= m.Bottom; i++ {
			for j := left; j < len(g.Columns) && g.Columns[j] <= m.Right; j++ {
				if work++; work > MaxCells { // only ranges that overlap come so far
					return ErrTooLarge
				}
				c := g.Cells[i][j]
				if c != nil && c != first && !c.Copy && c.Text != first.Text {
					g.Notes = append(g.Notes, fmt.Sprintf("%s, %s: it is hidden by the merged cell %s, and is not read.",
						c.Name(), Quoted(c.Text), first.Name()))
				}
				if c != first {
					g.Cells[i][j] = &same
				}
			}
		}
	}
	return nil
}

// Quoted quotes a cell for a message, and shortens a long one.
func Quoted(cell string) string {
	if r := []rune(cell); len(r) > 80 {
		cell = string(r[:77]) + "…"
	}
	return text.Quoted(cell)
}

// Texts returns the texts of a row of Cells.
func (g *Grid) Texts(row int) []string {
	texts := make([]string, len(g.Columns))
	for i, c := range g.Cells[row] {
		if c != nil {
			texts[i] = c.Text
		}
	}
	return texts
}

// NotePartlyStruck says that a cell was read without the words that are struck out.
func (s *Source) NotePartlyStruck(c *Cell) {
	s.Notes = append(s.Notes, fmt.Sprintf("%s: a part is struck out, so it was read as %s.", c.Name(), Quoted(c.Text)))
}
