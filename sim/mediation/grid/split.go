package grid

import (
	"fmt"
	"strings"

	"github.com/parley-sim/parley/sim/report/sheet"
)

// Table is a text whose separator is known. An empty line is a row, so that a cell has the name that
// a spreadsheet shows.
type Table struct {
	Rank      int // of the row that is most like the headings
	src       string
	separator byte
	notes     []string
}

// Certain is the rank of a row that has the headings beyond doubt.
const Certain = 1 << 20

// Split chooses among some separators the one on which most rows agree: it gives them the same number
// of cells. Below a row whose rank is at least headed, shorter rows agree too, since people leave out
// the empty cells at the end. In a tie, the better headings decide, and then the order of the separators.
func Split(src, separators string, rank func(row []string) int, headed int) *Table {
	const sample, ranked = 256 << 10, 200                                                              // bytes, and rows
	if first, rest, _ := strings.Cut(src, "\n"); strings.HasPrefix(strings.Trim(first, `"`), "sep=") { // for Excel, which hides this line
		src = rest
	}
	if strings.HasPrefix(src, "```") {
		src = codeFence().ReplaceAllString(src, "")
	}
	if table, is := fromMarkdown(src); is {
		src, separators = table, "\t"
	}
	best, most := &Table{src: src, separator: separators[0]}, 0
	for _, separator := range []byte(separators) {
		t := &Table{src: src[:min(len(src), sample)], separator: separator}
		if strings.IndexByte(t.src, separator) < 0 {
			continue
		}
		widths, headings, agree := map[int]int{}, 0, 0
		for i, row := range t.Rows() {
			if i < ranked && t.Rank < headed {
				t.Rank, headings = max(t.Rank, rank(row)), len(row)
			}
			width := len(row)
			if t.Rank >= headed && width > 1 {
				width = max(width, headings)
			}
			if width > 1 {
				widths[width]++
				agree = max(agree, widths[width])
			}
		}
		if agree > most || agree == most && t.Rank > best.Rank {
			t.src = src
			best, most = t, agree
		}
	}
	return best
}

// Rows returns the texts of all cells, also the empty ones.
func (t *Table) Rows() (rows [][]string) {
	t.read(func(c Cell) {
		rows = append(rows, make([][]string, c.Row+1-len(rows))...)
		rows[c.Row] = append(rows[c.Row], c.Text)
	})
	return rows
}

// Grid returns the cells of the table.
func (t *Table) Grid() (*Grid, error) {
	s, widths, widest := &Source{}, map[int]int{}, 0
	t.read(func(c Cell) {
		if c.Text != "" && len(s.Cells) <= MaxCells {
			c.Text = sheet.Text(c.Text)
			s.Cells = append(s.Cells, c)
		}
		if widest = max(widest, c.Column+1); t.separator == '\t' && len(s.Cells) > 0 && s.Cells[len(s.Cells)-1].Row == c.Row {
			widths[c.Row] = c.Column + 1
		}
	})
	if s.Notes = t.notes; len(s.Cells) > MaxCells {
		return nil, ErrTooLarge
	}
	g, err := s.Grid()
	if err == nil {
		g.Short = map[int]bool{}
		for row, width := range widths {
			g.Short[row] = width == widest-1
		}
	}
	return g, err
}

// read does not use encoding/csv: pasted cells, .tsv files and Markdown tables have quotation marks among their
// words, which its strict mode refuses, and after which its lazy mode swallows rows.
func (t *Table) read(visit func(Cell)) {
	t.notes = nil
	src, ends := t.src, string([]byte{t.separator, '\n'})
	for c := (Cell{}); src != "" || c.Column > 0; {
		if t.separator != '\t' {
			src = strings.TrimLeft(src, " \t")
		}
		n := 0
		if c.Text, n = t.quoted(src, c); n == 0 {
			if n = strings.IndexAny(src, ends); n < 0 {
				n = len(src)
			}
			c.Text = src[:n]
		}
		last := n == len(src) || src[n] == '\n'
		if src = src[min(n+1, len(src)):]; c.Text != "" || c.Column > 0 || !last {
			visit(c)
		}
		if c.Column++; last {
			c = Cell{Row: c.Row + 1}
		}
	}
}

// quoted reads a cell in quotation marks, and returns its length in src. That is 0 if the marks
// belong to the words, as in: "Never again" (the minister).
func (t *Table) quoted(src string, at Cell) (cell string, n int) {
	if !strings.HasPrefix(src, `"`) {
		return "", 0
	}
	end := 1
	for {
		i := strings.IndexByte(src[end:], '"')
		if i < 0 {
			return "", 0
		}
		if end += i + 1; !strings.HasPrefix(src[end:], `"`) {
			break
		}
		end++
	}
	if n = t.closes(src, end); n == 0 {
		return t.withLoneMarks(src)
	}
	cell = strings.ReplaceAll(src[1:end-1], `""`, `"`)
	name, s := at.Name(), string(t.separator)
	switch _, later, _ := strings.Cut(cell, "\n"); {
	case strings.Contains(later, s) && (s == "\t" || strings.Contains(later, s+s) || strings.Contains(later, s+"x"+s)):
		t.notes = append(t.notes, name+": its quotation mark is closed only in a later row, so it was read as part of the text.")
		return "", 0
	case strings.Count(later, s)-strings.Count(later, s+" ") >= 2:
		t.notes = append(t.notes, fmt.Sprintf("%s: the %d lines between its quotation marks were read as one cell. If they are rows, delete the marks.", name, 1+strings.Count(cell, "\n")))
	}
	return cell, n
}

// closes returns where the cell ends if only spaces follow src[:end] in it, and else 0.
func (t *Table) closes(src string, end int) int {
	rest := strings.TrimLeft(src[end:], " ")
	if rest != "" && rest[0] != t.separator && rest[0] != '\n' {
		return 0
	}
	return len(src) - len(rest)
}

// withLoneMarks reads a cell whose inner marks were typed once: "UN, "armed" police".
func (t *Table) withLoneMarks(src string) (cell string, n int) {
	for i, marks := 1, 1; t.separator != '\t' && i < min(len(src), 1024) && src[i] != '\n'; i++ {
		if src[i] != '"' {
			continue
		}
		if marks++; src[i-1] == t.separator {
			break
		}
		if n = t.closes(src, i+1); n > 0 && marks%2 == 0 {
			return src[1:i], n
		}
	}
	return "", 0
}
