// Package text writes text for a terminal. It wraps and colours lines, and writes plurals and
// lists. Para and Table remove control characters, since a text can come from somebody else's file.
// This package serves the parley command. To write a run, use [github.com/parley-sim/parley/sim/report].
package text

import (
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/terse"
)

// The widths of text, in columns.
const (
	DefaultWidth = 80
	minWidth     = 40
)

// Options say how text is written. The zero value is 80 columns without colour.
type Options struct {
	Width  int  // in columns; 0 means DefaultWidth, and 1 to 39 mean 40
	Colour bool // with ANSI escape codes
	Piped  bool // a program may read it, so the last line of a report is not wrapped
}

// Look is the style of a part of a text, such as bold. Some readers do not see the style, so the
// words alone must say everything.
type Look uint8

// String returns the name of the look, such as "good".
func (l Look) String() string {
	return [...]string{"plain", "bold", "faint", "good", "bad", "unsure"}[l]
}

// MarshalText returns the name of the look, for encoding/json.
func (l Look) MarshalText() ([]byte, error) { return []byte(l.String()), nil }

// The looks.
const (
	Plain Look = iota
	Bold
	Faint  // less important, such as lines about machines
	Good   // green: good news, such as an adopted plan
	Bad    // bold and red: bad news, such as a veto
	Unsure // yellow: neither good nor bad news, such as a plan that has lapsed
)

// styles has the style of each look on a terminal.
var styles = [...]ansi.Style{
	Bold:   ansi.NewStyle(ansi.AttrBold),
	Faint:  ansi.NewStyle(ansi.AttrFaint),
	Good:   ansi.NewStyle(ansi.AttrGreenForegroundColor),
	Bad:    ansi.NewStyle(ansi.AttrBold, ansi.AttrRedForegroundColor),
	Unsure: ansi.NewStyle(ansi.AttrYellowForegroundColor),
}

// Page is a text for a terminal that is Width columns wide.
type Page struct {
	Width  int             // in columns
	colour bool            // write ANSI escape codes
	b      strings.Builder // the text so far
}

// NewPage returns an empty page.
func NewPage(o Options) *Page {
	if o.Width <= 0 {
		o.Width = DefaultWidth
	}
	return &Page{Width: max(o.Width, minWidth), colour: o.Colour}
}

// String returns the page.
func (p *Page) String() string { return p.b.String() }

// Blank writes an empty line.
func (p *Page) Blank() {
	p.b.WriteByte('\n')
}

// Gap writes an empty line, unless the page is empty or ends with an empty line.
func (p *Page) Gap() {
	if s := p.String(); s != "" && !strings.HasSuffix(s, "\n\n") {
		p.Blank()
	}
}

// Para wraps a text and writes it, unless it is empty. A newline in the text starts a new line.
// The first line begins with firstPrefix, and each other line begins with prefix.
func (p *Page) Para(l Look, firstPrefix, prefix, text string) {
	if text == "" {
		return
	}
	for i, line := range wrap(text, p.Width-max(Columns(firstPrefix), Columns(prefix))) {
		if i == 0 {
			line = firstPrefix + line
		} else {
			line = prefix + line
		}
		p.Line(p.Styled(l, strings.TrimRight(line, " ")))
	}
}

// Line writes a line without wrapping or cleaning it. The caller makes sure that the line fits the
// width, and cleans texts from files: see [Clean].
func (p *Page) Line(s string) {
	p.b.WriteString(strings.TrimRight(s, " "))
	p.b.WriteByte('\n')
}

// Styled returns a part of a line in the style of a look, such as green for Good. Without colours,
// it returns the part unchanged.
func (p *Page) Styled(l Look, s string) string { return p.Coloured(styles[l], s) }

// Coloured returns a part of a line in a style of package ansi. Without colours, it returns the
// part unchanged.
func (p *Page) Coloured(style ansi.Style, s string) string {
	if !p.colour || len(style) == 0 || s == "" {
		return s
	}
	return style.Styled(s)
}

// Table writes rows in columns. The first row is the head. The parameter "right" says which columns
// are aligned to the right. If the table is too wide, it wraps the cells of the widest columns.
func (p *Page) Table(indent string, right []bool, rows [][]string) {
	if len(rows) == 0 {
		return
	}
	wide := make([]int, len(rows[0]))
	total := Columns(indent) + 2*(len(wide)-1)
	for i := range wide {
		for _, row := range rows {
			wide[i] = max(wide[i], Columns(cellOf(row, i)))
		}
		total += wide[i]
	}
	for ; total > p.Width && slices.Max(wide) > minColumn; total-- {
		wide[slices.Index(wide, slices.Max(wide))]--
	}
	look := Faint
	for _, row := range rows {
		cells, high := make([][]string, len(wide)), 0
		for i := range wide {
			cells[i] = wrap(cellOf(row, i), wide[i])
			high = max(high, len(cells[i]))
		}
		for k := range high {
			line := indent
			for i, lines := range cells {
				part := ""
				if k < len(lines) {
					part = lines[k]
				}
				line += Pad(part, max(wide[i], Columns(part)), i < len(right) && right[i]) + "  " // a command can be wider
			}
			p.Line(p.Styled(look, strings.TrimRight(line, " ")))
		}
		look = Plain
	}
}

// minColumn is the smallest width to which text is wrapped. Four such columns fit into minWidth.
const minColumn = 7

// cellOf returns a cell of a row, or "" if the row is too short.
func cellOf(row []string, column int) string {
	if column < len(row) {
		return OneLine(row[column])
	}
	return ""
}

// flag matches a flag of a command, such as --no-machines.
var flag = regexp.MustCompile(`--[a-z-]*`)

// wrap breaks text into lines of at most width columns, between words if possible. It does not
// break at a no-break space, or inside a command. It returns at least one line.
func wrap(text string, width int) []string {
	width = max(width, minColumn)
	return advice.Wrap(Clean(text), width, func(prose string) []string { return wrapProse(prose, width) })
}

func wrapProse(text string, width int) []string {
	text = flag.ReplaceAllStringFunc(text, func(s string) string { return strings.ReplaceAll(s, "-", "\u2011") }) // no line ends inside a flag
	// ansi.Wrap lets a hyphen that stands alone run past the end of a line.
	text = strings.ReplaceAll(text, " - ", " \u2011 ")
	lines := strings.Split(ansi.Wrap(text, width, ""), "\n")
	for i, line := range lines {
		lines[i] = strings.NewReplacer("\u00a0", " ", "\u2011", "-").Replace(strings.Trim(line, " "))
	}
	return lines
}

// Columns returns the width of a text on a terminal.
func Columns(s string) int { return ansi.StringWidth(s) }

// Pad fills a text with spaces up to n columns. If right is true, it aligns the text to the right.
// It cuts a longer text, and ends it with an ellipsis.
func Pad(s string, n int, right bool) string {
	if Columns(s) > n {
		s = ansi.Truncate(s, n, "…")
	}
	fill := strings.Repeat(" ", max(0, n-Columns(s)))
	if right {
		return fill + s
	}
	return s + fill
}

// Clean removes control characters, marks that change the direction of text, and characters that
// XML does not allow. It turns tabs into spaces, and keeps newlines, except at the end of the text.
func Clean(s string) string {
	s = strings.Map(func(r rune) rune {
		switch {
		case r == '\n':
			return r
		case r == '\t', r == '\u2800', r == '\u3164', r == '\uffa0': // the last three look like spaces, but count as letters
			return ' '
		case unicode.IsControl(r), r >= 0x202a && r <= 0x202e, r >= 0x2066 && r <= 0x2069, r == 0x200e, r == 0x200f, r == 0x61c,
			r == '\u2028', r == '\u2029', r == 0xfffe, r == 0xffff:
			return -1
		}
		return r
	}, strings.ToValidUTF8(s, "�"))
	return strings.TrimRight(s, "\n ")
}

// UpperFirst writes the first letter of a text as a capital letter.
func UpperFirst(s string) string {
	_, size := utf8.DecodeRuneInString(s) // the first letter can have several bytes
	return strings.ToUpper(s[:size]) + s[size:]
}

// Fold joins the lines of a text into one, and cleans it. It keeps no-break spaces: see [Unbroken].
func Fold(s string) string {
	return strings.Join(strings.FieldsFunc(Clean(s), func(r rune) bool { return r == ' ' || r == '\n' }), " ")
}

// OneLine joins the lines of a text into one, and cleans it. Between two words it writes one
// ordinary space, never a no-break space.
func OneLine(s string) string { return strings.Join(strings.Fields(Clean(s)), " ") }

// Join writes a list: "a", "a and b", "a, b and c". The second parameter is the word before the
// last item, such as "and" or "or".
func Join(items []string, and string) string {
	if len(items) < 2 {
		return strings.Join(items, "")
	}
	return strings.Join(items[:len(items)-1], ", ") + " " + and + " " + items[len(items)-1]
}

// Count writes a number with a noun: "1 vote", "2 votes". The second parameter is the noun in the
// singular.
func Count[N int | uint64](n N, one string) string {
	return fmt.Sprintf("%d %s", n, terse.Plural(n, one, one+"s"))
}

// Points writes a score: "1 point", "2.5 points".
func Points(score fmt.Stringer) string {
	if s := score.String(); s != "1" {
		return s + " points"
	}
	return "1 point"
}

// Number writes a number with commas: 1,234,567. A number of more than 15 digits is rounded to
// 4 digits: 1.235·10^19.
func Number(n *big.Int) string {
	if n.Sign() < 0 {
		return "-" + Number(new(big.Int).Neg(n))
	}
	s := n.String()
	if len(s) > 15 {
		f, _ := new(big.Float).SetInt(n).Float64()
		mantissa, exponent, _ := strings.Cut(fmt.Sprintf("%.3e", f), "e+")
		return mantissa + "·10^" + strings.TrimLeft(exponent, "0")
	}
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}

// Quoted writes a text in quotation marks.
func Quoted(s string) string { return "“" + OneLine(s) + "”" }

// Unbroken replaces the spaces of a text by no-break spaces, so that no line ends at them.
func Unbroken(s string) string { return strings.ReplaceAll(s, " ", "\u00a0") }
