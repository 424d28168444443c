package chart

import "github.com/parley-sim/parley/sim/text"

// Grid is a table of shares. On a page, each cell has a colour between that of [Bad] and that of [Good].
type Grid struct {
	Title string
	Head  []string // the title of the rows' labels, and then the titles of the columns
	Rows  []GridRow
}

// GridRow is one row of a [Grid].
type GridRow struct {
	Label string
	Cells []GridCell
}

// GridCell is one cell of a [Grid].
type GridCell struct {
	Text  string
	Share *float64 // from 0 to 1; nil for a cell without a colour
}

func (x Grid) text(p *text.Page) {
	t := Table{Title: x.Title, Head: x.Head}
	for i := range x.Head {
		t.Right = append(t.Right, i > 0)
	}
	for _, r := range x.Rows {
		row := []string{r.Label}
		for _, c := range r.Cells {
			row = append(row, c.Text)
		}
		t.Rows = append(t.Rows, row)
	}
	t.text(p)
}

func (x Grid) html() (string, any) { return "grid", x }
