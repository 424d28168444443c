package inforce

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/agreed"
	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/sim/text"
)

// Told is a table with its words, ready for a terminal, a page or JSON.
type Told struct {
	Table
	Cells []Cells  // one for each row
	Notes []string // about the contradictions

	Agenda []terms.Term // has the titles by which the printed rows are sorted
}

// Cells is a row in words.
type Cells struct {
	Term      string `json:"term"`
	Value     string `json:"value"`
	Agreement string `json:"agreement"`
	Index     uint64 `json:"index,omitempty"`
	Until     string `json:"until"`
	NotBound  string `json:"notBound,omitempty"` // the capitals that the agreement does not bind
	SameTerm  bool   `json:"sameTerm,omitempty"` // as in the row above; titles cannot tell that
}

// WithoutIndexes returns the table for a reader who is not told of the log.
func (t Told) WithoutIndexes() Told {
	t.Rows, t.Cells = slices.Clone(t.Rows), slices.Clone(t.Cells)
	for i := range t.Rows {
		t.Rows[i].Index, t.Cells[i].Index = 0, 0
	}
	return t
}

// Text returns the table for a terminal, or "" if it has no rows.
func (t Told) Text(o text.Options) string {
	p := text.NewPage(o)
	t.Print(p)
	return p.String()
}

// Print writes the table with its heading and its notes, unless it has no rows.
func (t Told) Print(p *text.Page) {
	if len(t.Cells) == 0 {
		return
	}
	const indexColumn = 3
	hasIndexes := slices.ContainsFunc(t.Cells, func(c Cells) bool { return c.Index > 0 })
	lines := [][]string{{"TERM", "VALUE", "AGREEMENT", "INDEX", "UNTIL"}}
	for _, i := range t.printedOrder() {
		c := t.Cells[i]
		index := "?"
		if c.Index > 0 {
			index = fmt.Sprint(c.Index)
		}
		if c.SameTerm {
			c.Term = ""
		}
		lines = append(lines, []string{c.Term, c.Value, c.Agreement, index, c.Until})
	}
	if !hasIndexes {
		for i := range lines {
			lines[i] = slices.Delete(lines[i], indexColumn, indexColumn+1)
		}
	}
	p.Gap()
	p.Para(text.Bold, "", "", "Terms in force")
	p.Table("", []bool{indexColumn: hasIndexes}, lines)
	PrintNotes(p, t.Notes)
}

// PrintNotes writes notes about contradictions.
func PrintNotes(p *text.Page, notes []string) {
	for _, note := range notes {
		p.Para(text.Plain, "Note    ", "        ", note)
	}
}

// JSON is the table for programs. Its lists are never null.
type JSON struct {
	Terms          []agreed.JSONRow `json:"terms"`
	Contradictions []Contradiction  `json:"contradictions"`

	Past []PastContradiction `json:"past_contradictions,omitempty"`
}

// JSON returns the table for encoding/json.
func (t Table) JSON() JSON {
	return JSON{agreed.JSON(t.Rows), append([]Contradiction{}, t.Contradictions...), t.Past}
}
