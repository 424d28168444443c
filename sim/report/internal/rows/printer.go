package rows

import (
	"strings"

	"github.com/parley-sim/parley/sim/text"
)

// The widths that decide a layout.
const (
	gap       = 2
	widestWho = 14 // a longer name runs on into WHAT
	leastWhat = 30 // with less, each time gets a line of its own
	roomyWhat = 44 // with less, the lines below a row begin under WHO
)

// Printer writes rows one by one. Its columns are fixed beforehand, so a row can be printed as soon as it happens.
type Printer struct {
	number, day, at, index, who, yes int // the widths of these columns; 0 leaves one out
	cells                            []int
	last                             When // the time of the last row
}

// Measure returns a printer whose columns can hold some rows, or samples of those that will come.
func Measure(all []Row) *Printer {
	t := &Printer{who: len("WHO")}
	widen := func(width *int, heading, cell string) {
		if cell != "" {
			*width = max(*width, len(heading), text.Columns(cell))
		}
	}
	for i := range all {
		r := &all[i]
		widen(&t.number, "MOVE", r.Number)
		widen(&t.day, "DAY", r.At.Day)
		widen(&t.at, "AT", r.At.Time)
		widen(&t.index, "INDEX", r.Index())
		widen(&t.yes, "YES", r.Yes)
		t.who = max(t.who, min(widestWho, text.Columns(r.Who)))
	}
	return t
}

// Spare returns how much of a width the columns of nodes can take.
func (t *Printer) Spare(width int) int {
	return width - column(t.number) - column(t.index) - column(t.who) - column(t.yes) - leastWhat - 1
}

// SetCells adds columns for nodes, with their widths. Each takes one more for its gap.
func (t *Printer) SetCells(widths []int) { t.cells, t.last = widths, When{} }

// column returns the width of a column with its gap.
func column(width int) int {
	if width == 0 {
		return 0
	}
	return width + gap
}

func cell(s string, width int, right bool) string {
	if width == 0 {
		return ""
	}
	return text.Pad(s, max(width, text.Columns(s)), right) + spaces(gap)
}

// isStacked reports whether a page is too narrow for the column AT.
func (t *Printer) isStacked(p *text.Page) bool {
	return t.Spare(p.Width)+1-len(t.cellsOf(nil))-column(t.day)-column(t.at) < 0
}

// lead returns what stands before WHO.
func (t *Printer) lead(p *text.Page, number string, at When, index string) string {
	number = cell(number, t.number, true)
	if t.isStacked(p) {
		return number + cell(index, max(t.index, 1), true)
	}
	return number + cell(at.Day, t.day, true) + cell(at.Time, t.at, false) + cell(index, t.index, true)
}

func (t *Printer) cellsOf(cells []string) (line string) {
	for i, width := range t.cells {
		if i < len(cells) {
			line += " " + text.Pad(cells[i], width, true)
		} else {
			line += spaces(1 + width)
		}
	}
	return spaces(min(1, len(line))) + line
}

// tail returns what stands after WHAT.
func (t *Printer) tail(yes string, cells []string) string {
	return text.Pad(yes, max(column(t.yes), text.Columns(yes)), true) + t.cellsOf(cells)
}

// Head writes the headings. Above each column of nodes stand all its names.
func (t *Printer) Head(p *text.Page, names ...[]string) {
	height := 1
	for _, all := range names {
		height = max(height, len(all))
	}
	for above := height - 1; above >= 0; above-- {
		cells := make([]string, len(names))
		for i, all := range names {
			if above < len(all) {
				cells[i] = all[len(all)-1-above]
			}
		}
		left, yes := "", ""
		if above == 0 {
			left = t.lead(p, "MOVE", When{"DAY", "AT"}, "INDEX"[:min(5, t.index)]) + cell("WHO", t.who, false) + "WHAT"
			yes = "YES"[:min(3, t.yes)]
		}
		p.Line(p.Styled(text.Bold, between(p, left, t.tail(yes, cells))))
	}
}

// between fills a line between its two ends.
func between(p *text.Page, left, right string) string {
	return strings.TrimRight(left+spaces(p.Width-text.Columns(left+right))+right, " ")
}

// Print writes a row. It leaves out a time that the row before had, unless the moves are numbered.
func (t *Printer) Print(p *text.Page, r *Row) {
	at := r.At
	if at == t.last && t.number == 0 {
		at = When{}
	}
	if at.Time != "" {
		t.last = at
		if t.isStacked(p) {
			p.Line(at.String())
		}
	}
	lead := t.lead(p, r.Number, at, r.Index())
	if r.Kind == Nodes {
		t.printRuled(p, lead, r)
	} else {
		t.printMove(p, lead, r, t.tail(r.Yes, r.Cells))
	}
}

// Answer writes one row by itself, after the word that says what became of its move.
func Answer(p *text.Page, word string, r *Row) {
	lead, tail := word+" ", ""
	if r.First > 0 {
		lead += "index " + r.Index() + spaces(gap)
	}
	if r.Yes != "" {
		tail = spaces(gap) + "yes " + r.Yes
	}
	t := &Printer{who: min(widestWho, text.Columns(r.Who))}
	t.printMove(p, lead, r, tail)
}

func (t *Printer) printRuled(p *text.Page, lead string, r *Row) {
	const start = "── "
	cells, left := t.cellsOf(r.Cells), text.Columns(lead)
	room := p.Width - left - text.Columns(start+cells)
	for _, line := range wrap(r.What, room, room) {
		rule := strings.Repeat("─", max(0, room-text.Columns(line)-1))
		p.Line(between(p, lead+p.Styled(r.Look, strings.TrimSpace(start+line+" "+rule)), cells))
		lead, cells = spaces(left), ""
	}
	hang(p, text.Faint, spaces(left+gap+1), left+gap+1, r.Hint)
}

func (t *Printer) printMove(p *text.Page, lead string, r *Row, tail string) {
	left, below := lead+cell(r.Who, t.who, false), text.Columns(lead)+column(t.who)
	needed := roomyWhat
	if t.number > 0 { // the record's columns leave less than that of a standard terminal
		needed = leastWhat
	}
	if p.Width-below < needed {
		below = text.Columns(lead) + gap
	}
	room, what, effects := p.Width-text.Columns(left+tail), r.What, r.Effects
	if room < 0 { // the name is wrapped, too
		left, what, room = lead, r.Who+" "+what, p.Width-text.Columns(lead+tail)
	}
	lines := wrap(what, room, p.Width-below-gap)
	first := p.Styled(r.Look, lines[0])
	if len(lines) == 1 && r.Details == nil && len(effects) == 1 {
		if inline := " " + arrow + text.OneLine(effects[0].Text); text.Columns(lines[0]+inline) <= room {
			first, effects = first+p.Styled(effects[0].Look, inline), nil
		}
	}
	p.Line(between(p, left+first, tail))
	for _, line := range lines[1:] {
		p.Line(spaces(below+gap) + p.Styled(r.Look, line))
	}
	for _, line := range r.Details {
		hang(p, text.Plain, spaces(below+gap), below+2*gap, line)
	}
	for _, e := range joined(effects, p.Width-below-gap) {
		hang(p, e.Look, spaces(below)+arrow, below+gap, e.Text)
	}
	hang(p, text.Faint, spaces(below+gap), below+gap, r.Hint)
}

const arrow = "→ "

// joined puts effects of one look into one line, as far as they fit a width.
func joined(all []Effect, width int) (lines []Effect) {
	for _, e := range all {
		n := len(lines) - 1
		if n >= 0 && lines[n].Look == e.Look && text.Columns(lines[n].Text+"; "+e.Text) <= width {
			lines[n].Text += "; " + e.Text
		} else {
			lines = append(lines, e)
		}
	}
	return lines
}
