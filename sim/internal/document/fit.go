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
		return slices.Concat(g.Band, g.Title).lines(100)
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

// Fitting returns how many groups fit into some lines. The last of them is no band.
func (t *Table) Fitting(lines int) (groups int) {
	for i, g := range t.Groups {
		if lines -= t.lines(g); lines < 0 {
			break
		} else if g.Band == nil {
			groups = i + 1
		}
	}
	return groups
}

// From returns the table from a group on, under the band that this group has.
func (t *Table) From(group int) *Table {
	rest := *t
	rest.Groups = t.Groups[group:]
	for _, g := range slices.Backward(t.Groups[:group]) {
		if g.Band != nil && len(rest.Groups) > 0 && rest.Groups[0].Band == nil {
			rest.Groups = append([]Group{g}, rest.Groups...)
		}
	}
	return &rest
}

// Count returns the number of groups that are no bands.
func (t *Table) Count() int {
	return len(slices.DeleteFunc(slices.Clone(t.Groups), func(g Group) bool { return g.Band != nil }))
}
