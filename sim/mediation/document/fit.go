package document

import "slices"

// PageLines is how many lines of a table fit on a page. Lines are estimated from the number of
// characters, since only the reader's program knows the font; the figure leaves a margin.
const PageLines = 57

// lineLength is how many characters of a table fit across the page.
const lineLength = 112

// Lines estimates how many lines of a table some blocks take.
func Lines(blocks ...Block) (n int) {
	for _, block := range blocks {
		switch x := block.(type) {
		case Paragraph:
			if x.Kind == Headline || x.Kind == Lead {
				n += 1 + (x.Text.Len()/85+1)*4/3
			} else {
				n += 1 + x.Text.lines(100)
			}
		case List:
			n += Lines(x.bullets())
		case Bullets:
			for _, item := range x {
				n += item.lines(90)
			}
		case *Table:
			n++
			for _, g := range x.Groups {
				n += x.lines(g)
			}
		}
	}
	return n
}

// lines estimates the lines of a text in a share of the page's width, in percent.
func (t Text) lines(width int) int {
	n, length, room := 0, 0, max(lineLength*width/100-1, 1)
	for i, s := range t {
		if t.beginsLine(i) {
			n, length = n+length/room+1, 0
		}
		length += len([]rune(s.Words))
	}
	return n + length/room + 1
}

func (t *Table) lines(g Group) (n int) {
	if len(g.Rows) == 0 {
		return g.Title.lines(100)
	}
	for _, row := range g.Rows {
		most := 1
		for i, cell := range row {
			most = max(most, cell.lines(t.Widths[i+1]))
		}
		n += most
	}
	if n = max(n, g.Title.lines(t.Widths[0]-3)); t.Roomy {
		n++
	}
	return n
}

// isTall reports whether a group is higher than half a page. Such a group may break, since Word
// hides what does not fit on the page of a row that may not.
func (t *Table) isTall(g Group) bool { return t.lines(g) > PageLines/2 }

// Without returns the table without a column, which is not the first. The others share its width.
func (t *Table) Without(column int) *Table {
	less := *t
	less.Head = slices.Delete(slices.Clone(t.Head), column, column+1)
	less.Widths = slices.Delete(slices.Clone(t.Widths), column, column+1)
	for i, w := range less.Widths {
		less.Widths[i] = w * 100 / (100 - t.Widths[column])
	}
	if column >= len(t.Head)-t.Names {
		less.Names--
	}
	less.Groups = slices.Clone(t.Groups)
	for i, g := range less.Groups {
		less.Groups[i].Rows = nil
		for _, row := range g.Rows {
			less.Groups[i].Rows = append(less.Groups[i].Rows, slices.Delete(slices.Clone(row), column-1, column))
		}
	}
	return &less
}

// IsEmpty reports whether no row has words in a column, which is not the first.
func (t *Table) IsEmpty(column int) bool {
	return !slices.ContainsFunc(t.Groups, func(g Group) bool {
		return slices.ContainsFunc(g.Rows, func(row []Text) bool { return row[column-1].Len() > 0 })
	})
}
