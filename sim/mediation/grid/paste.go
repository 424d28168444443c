package grid

import (
	"cmp"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/parley-sim/parley/sim/report/sheet"
)

// Pasted is a cell of a table on the clipboard.
type Pasted struct {
	Row     int      `json:"row"`
	Column  int      `json:"column"`
	Rows    int      `json:"rows"`    // how many it spans
	Columns int      `json:"columns"` // likewise
	Text    string   `json:"text"`    // as it is shown
	Number  *float64 `json:"number"`  // as it is stored, if the spreadsheet tells
	Date    bool     `json:"date"`    // Number counts days
	Struck  bool     `json:"struck"`
	Partly  bool     `json:"partly"` // a part is struck out, which Text lacks
	Hidden  bool     `json:"hidden"` // its row is hidden
}

// OfPasted returns the grid of a table on the clipboard: a list of [Pasted] in JSON.
func OfPasted(src []byte) (*Grid, error) {
	var table []Pasted
	if err := json.Unmarshal(src, &table); err != nil {
		return nil, fmt.Errorf("the pasted table cannot be read: %w", err)
	}
	s := &Source{HiddenRows: map[int]bool{}}
	for _, p := range table {
		c := Cell{Row: p.Row, Column: p.Column, Text: sheet.Text(p.Text), Struck: p.Struck}
		switch {
		case p.Row < 0 || p.Column < 0:
			continue
		case p.Number != nil && p.Date:
			c.SetDate(*p.Number, p.Text)
		case p.Number != nil && strings.Contains(p.Text, "%"):
			c.SetNumber(100**p.Number, p.Text)
		case p.Number != nil:
			c.SetNumber(*p.Number, p.Text)
		case formulaError().MatchString(p.Text):
			c.Kind = Failed
		}
		if p.Partly {
			s.NotePartlyStruck(&c)
		}
		if p.Rows > 1 || p.Columns > 1 {
			s.Merged = append(s.Merged, Range{p.Row, p.Column, p.Row + cmp.Or(p.Rows, 1) - 1, p.Column + cmp.Or(p.Columns, 1) - 1})
		}
		s.Cells, s.HiddenRows[p.Row] = append(s.Cells, c), p.Hidden
	}
	return s.Grid()
}
