package rows

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/text"
)

// Comparison is two runs side by side, in words.
type Comparison struct {
	Lines   []Compared // the moves, the deadline and the terms that differ
	Outcome Compared

	Effect string // the first move whose result changes: "Paris's amendment misses the deadline"; "" if no move differs
	Reason string // Effect, after the move that the fault delays if that is another one
}

// Compared is one row of a [Comparison]. A cell can have several lines.
type Compared struct {
	Label string
	Cells [2]string
	Note  string // for a line below the row
}

// HasSameLines reports whether two comparisons show the same moves at the same times.
func (c *Comparison) HasSameLines(other *Comparison) bool { return slices.Equal(c.Lines, other.Lines) }

const widestLabel = 26 // a wider one gets a line of its own

// Write writes the table. base and changed are the headings of its two columns.
func (c *Comparison) Write(p *text.Page, indent, base, changed string) {
	all := slices.Concat([]Compared{{Cells: [2]string{base, changed}}}, c.Lines, []Compared{c.Outcome})
	widths := widthsOf(all, p.Width-text.Columns(indent)-2*gap)
	look := text.Faint
	for _, row := range all {
		if row.hasWideLabel() {
			p.Para(look, indent, indent, row.Label)
		}
		var columns [3][]string
		for i, cell := range row.columns() {
			for line := range strings.SplitSeq(cell, "\n") {
				columns[i] = append(columns[i], wrap(line, widths[i], widths[i])...)
			}
		}
		for k := range max(len(columns[0]), len(columns[1]), len(columns[2])) {
			line := indent
			for i, lines := range columns {
				part := ""
				if k < len(lines) {
					part = lines[k]
				}
				line += text.Pad(part, widths[i], false) + spaces(gap)
			}
			p.Line(p.Styled(look, strings.TrimRight(line, " ")))
		}
		if row.Note != "" {
			p.Para(text.Faint, indent+spaces(gap), indent+spaces(gap+1), "("+row.Note+")")
		}
		look = text.Plain
	}
}

func (c *Compared) hasWideLabel() bool { return text.Columns(c.Label) > widestLabel }

func (c *Compared) columns() [3]string {
	label := text.Clean(c.Label)
	if c.hasWideLabel() {
		label = ""
	}
	return [3]string{label, text.Clean(c.Cells[0]), text.Clean(c.Cells[1])}
}

func widthsOf(all []Compared, room int) (widths [3]int) {
	for _, row := range all {
		for i, cell := range row.columns() {
			for line := range strings.SplitSeq(cell, "\n") {
				widths[i] = max(widths[i], text.Columns(line))
			}
		}
	}
	room = max(room, len(widths))
	for widths[0]+widths[1]+widths[2] > room {
		widths[slices.Index(widths[:], slices.Max(widths[:]))]--
	}
	return widths
}
