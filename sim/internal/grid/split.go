package grid

import (
	"fmt"
	"slices"
	"strings"
)

// Table is a text that has been divided into cells. An empty line is a row, so that a cell has the
// name that a spreadsheet shows.
type Table struct {
	Rows      [][]string
	separator byte
	notes     []string
}

// Split divides a text at commas, semicolons or tabs: at those with which a row gets the highest
// rank as a row of headings.
func Split(src string, rank func(row []string) int) *Table {
	if first, rest, _ := strings.Cut(src, "\n"); strings.HasPrefix(strings.Trim(first, `"`), "sep=") { // for Excel, which hides this line
		src = rest
	}
	best, highest := byte(','), 0
	for _, separator := range []byte(",;\t") {
		start := &Table{separator: separator}
		start.read(src[:min(len(src), 256<<10)])
		for _, row := range start.Rows {
			if n := rank(row); n > 0 {
				if n > highest {
					best, highest = separator, n
				}
				if n >= Certain {
					break
				}
			}
		}
	}
	t := &Table{separator: best}
	t.read(src)
	return t
}

// Certain is the rank of a row that has the headings beyond doubt.
const Certain = 1 << 20

// Grid returns the cells of the table.
func (t *Table) Grid() (*Grid, error) {
	g, err := Of(t.Rows)
	if err != nil {
		return nil, err
	}
	g.Notes, g.Short = append(g.Notes, t.notes...), map[int]bool{}
	if t.separator == '\t' && len(t.Rows) > 0 {
		longest := len(slices.MaxFunc(t.Rows, func(a, b []string) int { return len(a) - len(b) }))
		for _, row := range g.Rows {
			g.Short[row] = len(t.Rows[row]) == longest-1
		}
	}
	return g, nil
}

func (t *Table) read(src string) {
	ends := string([]byte{t.separator, '\n'})
	var row []string
	for src != "" || row != nil {
		if t.separator != '\t' {
			src = strings.TrimLeft(src, " \t")
		}
		cell, n := t.quoted(src, len(row))
		if n == 0 {
			if n = strings.IndexAny(src, ends); n < 0 {
				n = len(src)
			}
			cell = src[:n]
		}
		last := n == len(src) || src[n] == '\n'
		if src = src[min(n+1, len(src)):]; cell != "" || row != nil || !last {
			row = append(row, cell)
		}
		if last {
			t.Rows, row = append(t.Rows, row), nil
		}
	}
}

// quoted reads a cell in quotation marks, and returns its length in src. That is 0 if the marks
// belong to the words, as in: "Never again" (the minister).
func (t *Table) quoted(src string, column int) (cell string, n int) {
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
	name, s := (&Cell{Row: len(t.Rows), Column: column}).Name(), string(t.separator)
	switch _, later, _ := strings.Cut(cell, "\n"); {
	case strings.Contains(later, s) && (s == "\t" || strings.Contains(later, s+s) || strings.Contains(later, s+"x"+s)):
		t.notes = append(t.notes, name+": its quotation mark is closed only in a later row, so it was read as a part of the words.")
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
