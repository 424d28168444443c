package positions

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/report/sheet"
)

// Cells returns the sheet as rows of cells.
func (s *Sheet) Cells() [][]string {
	head, last := []string{"Article", "Value"}, []string{walksAway, ""}
	for _, d := range s.Drafts {
		head, last = append(head, d.heading()), append(last, "")
	}
	for _, p := range s.Parties {
		if head, last = append(head, p.Name), append(last, ""); p.WalkAway != nil {
			last[len(last)-1] = scenarios.WriteNumber(*p.WalkAway)
		}
	}
	if s.HasWording {
		head, last = append(head, "Wording"), append(last, "")
	}
	rows := [][]string{head}
	for _, a := range s.Articles {
		for i := range a.Rows {
			rows = append(rows, s.row(a, i))
		}
	}
	if slices.ContainsFunc(last[1:], func(cell string) bool { return cell != "" }) {
		rows = append(rows, last)
	}
	return rows
}

func (s *Sheet) row(a *Article, i int) []string {
	row := []string{a.Title, a.Rows[i].Label} // with its title, a row can be sorted and filtered
	if a.Kind == terms.KindChoice && len(a.Rows) == 1 && looksLikeRange(row[1]) {
		row[1] = inQuotes(row[1])
	}
	for _, d := range s.Drafts {
		switch c, set := d.Choices[a]; {
		case !set || c.Row != i:
			row = append(row, "")
		case a.isRange():
			row = append(row, d.Value(a))
		default:
			row = append(row, "x")
		}
	}
	for _, p := range s.Parties {
		row = append(row, a.cellText(p.Cells[a][i]))
	}
	if s.HasWording {
		row = append(row, a.Rows[i].Wording)
	}
	return row
}

// inQuotes marks words that an import must take as they are. Unlike a quotation in a message, it never shortens them.
func inQuotes(words string) string { return "“" + words + "”" }

// cutQuotes undoes [inQuotes].
func cutQuotes(cell string) (words string, isQuoted bool) {
	words, opens := strings.CutPrefix(cell, "“")
	words, closes := strings.CutSuffix(words, "”")
	return words, opens && closes
}

// Shown returns cells as a written sheet has them: with one word each, so a limit hides the others.
func Shown(cells []Cell) []Cell {
	cells = slices.Clone(cells)
	for i := range cells {
		if c := &cells[i]; c.IsLimit() {
			if c.Accepts = false; c.Refuses != 0 {
				c.Needs = 0
			}
		}
	}
	return cells
}

// cellText writes a word and points, and then the trades, unless the party refuses the value anyway.
func (a *Article) cellText(c Cell) string {
	parts := []string{a.wordAndPoints(c)}
	if c.Refuses != Firm {
		parts = append(parts, slices.Compact(terse.Each(c.trades, trade.String))...)
	}
	return strings.TrimPrefix(strings.Join(parts, "; "), "; ")
}

func (a *Article) wordAndPoints(c Cell) (cell string) {
	switch {
	case c.Refuses != 0:
		cell = "refuses"
	case c.Needs != 0:
		cell = "needs"
	case c.Accepts:
		cell = "accepts"
	}
	if c.Refuses == Unsure || c.Refuses == 0 && c.Needs == Unsure {
		cell += "?"
	}
	if !c.Scored || c.Points == 0 && c.Refuses != 0 && len(a.Rows) > 1 {
		return cell
	}
	points := scenarios.WriteNumber(c.Points)
	if a.isRange() && (cell != "" || len(a.Rows) == 1) { // a number alone could be a limit, or the value of a draft
		points += " points"
	}
	return strings.TrimSpace(cell + " " + points)
}

// XLSX returns the sheet as a workbook.
func (s *Sheet) XLSX() ([]byte, error) {
	columns := []sheet.Column{{Width: 34, Frozen: true}, {Width: 40, Frozen: true}}
	for range s.Drafts {
		columns = append(columns, sheet.Column{Width: 16})
	}
	for range s.Parties {
		columns = append(columns, sheet.Column{Width: 16, Offered: []string{"accepts", "refuses", "refuses?", "needs", "needs?", "?"}})
	}
	if s.HasWording {
		columns = append(columns, sheet.Column{Width: 70})
	}
	return sheet.Workbook("Positions", columns, s.Cells())
}
