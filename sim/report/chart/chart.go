// Package chart writes reports with charts, for a terminal and as an HTML file without scripts.
// This package serves the parley command. To write a run, use [github.com/parley-sim/parley/sim/report].
// It does not know what the numbers mean.
//
// A report is a list of sections, and a section is a list of blocks: [Para], [Bars], [Scatter] and
// [Table]. [Text] writes them for a terminal, and [Page] as HTML. Every chart of the page has its
// most important values as text, too. The colours of the page suit colour-blind readers (Okabe and
// Ito, "Color universal design", 2008), in light and dark mode. [Page] escapes all texts.
//
// The package uses no plotting library. The charts of gonum.org/v1/plot have the same colours in
// light and dark mode, and no titles for screen readers. Libraries such as
// github.com/go-echarts/go-echarts need a script in the page.
package chart

import (
	"bytes"
	_ "embed"
	"fmt"
	"html/template"
	"io"
	"math"
	"strconv"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/parley-sim/parley/sim/text"
)

// DefaultWidth is the width of text in columns, unless [Options] say another width.
const DefaultWidth = text.DefaultWidth

// Options say how text is written: its width, and whether it has colours.
type Options = text.Options

// Section is a part of a report under its heading. If Heading is empty, none is written.
type Section struct {
	Heading string
	Blocks  []Block
}

// Block is a part of a section: [Para], [Line], [Note], [Bars], [Scatter], [Grid] or [Table].
type Block interface {
	text(p *text.Page)             // writes the block for a terminal
	html() (name string, data any) // the name of a template in page.html, and the data for it
}

// Look is the style of a paragraph or a bar, such as bold. Some readers do not see the style, so
// the words alone must say everything.
type Look = text.Look

// The styles of a paragraph or a bar.
const (
	Plain  = text.Plain
	Bold   = text.Bold
	Faint  = text.Faint
	Good   = text.Good
	Bad    = text.Bad
	Unsure = text.Unsure
)

// Para is a paragraph. A newline in the text starts a new line.
type Para struct {
	Text string
	Look Look   // the style of the text
	Mark string // written before the text, such as "-" in a list; further lines are indented to the text
}

// Text writes a report for a terminal. The title can be empty. All errors that Text returns come
// from w.
func Text(w io.Writer, o Options, title string, sections ...Section) error {
	p := text.NewPage(o)
	p.Para(Bold, "", "", title)
	for _, s := range sections {
		p.Gap()
		p.Para(Bold, "", "", s.Heading)
		for i, b := range s.Blocks {
			if i > 0 && !(isPara(s.Blocks[i-1]) && isPara(b)) {
				p.Gap()
			}
			b.text(p)
		}
	}
	_, err := io.WriteString(w, p.String())
	return err
}

func isPara(b Block) bool {
	switch b.(type) {
	case Para, Line, Note:
		return true
	}
	return false
}

func (x Para) text(p *text.Page) {
	if x.Text == "" {
		p.Gap()
		return
	}
	mark := ""
	if x.Mark != "" {
		mark = text.OneLine(x.Mark) + " "
	}
	p.Para(x.Look, mark, strings.Repeat(" ", text.Columns(mark)), x.Text)
}

func (x Para) html() (string, any) { return "para", x }

// Line is an indented line that is never wrapped, such as an address that the reader will copy.
type Line string

func (x Line) text(p *text.Page) { p.Line("  " + text.OneLine(string(x))) }

func (x Line) html() (string, any) { return Para{Text: string(x)}.html() }

// colours are the colours of the points on a terminal: the first for the first [Series], and so on.
// Bars with the style Plain have the first colour. Most colours are similar to those of the page.
var colours = [...]ansi.Style{
	ansi.NewStyle(ansi.AttrBlueForegroundColor), ansi.NewStyle(ansi.AttrYellowForegroundColor),
	ansi.NewStyle(ansi.AttrGreenForegroundColor), ansi.NewStyle(ansi.AttrRedForegroundColor),
	ansi.NewStyle(ansi.AttrMagentaForegroundColor), ansi.NewStyle(ansi.AttrCyanForegroundColor),
	ansi.NewStyle(ansi.AttrWhiteForegroundColor), ansi.NewStyle(ansi.AttrBrightBlackForegroundColor),
}

// formatNumber writes a number with at most four significant digits, but a whole number below
// 1,000,000,000 with all its digits.
func formatNumber(v float64) string {
	switch {
	case math.IsNaN(v) || math.IsInf(v, 0):
		return "?"
	case v == math.Trunc(v) && math.Abs(v) < 1e9:
		return strconv.Itoa(int(v))
	}
	return strconv.FormatFloat(v, 'g', 4, 64)
}

// finite returns v, or 0 if v is too large to be drawn, or not a number. So the difference between
// two results cannot overflow.
func finite(v float64) float64 {
	if math.Abs(v) < 1e150 {
		return v
	}
	return 0
}

// Table is rows of cells below a head.
type Table struct {
	Title string
	Head  []string // the titles of the columns
	Right []bool   // for each column: whether it is aligned to the right; false if missing
	Rows  [][]string
}

func (x Table) text(p *text.Page) {
	p.Para(Plain, "", "", text.OneLine(x.Title))
	p.Table("", x.Right, append([][]string{x.Head}, x.Rows...))
}

func (x Table) html() (string, any) { return "table", x }

//go:embed page.html
var pageSource string // the template of the page

// Page writes a report as one HTML file that needs no network and no scripts.
func Page(w io.Writer, title string, sections ...Section) error {
	t, err := template.New("page").Funcs(template.FuncMap{
		"clean":   text.OneLine,
		"kind":    func(b Block) string { kind, _ := b.html(); return kind },
		"data":    func(b Block) any { _, data := b.html(); return data },
		"isRight": func(right []bool, column int) bool { return column < len(right) && right[column] },
		"lines":   func(s string) []string { return strings.Split(text.Clean(s), "\n") },
	}).Parse(pageSource)
	if err != nil {
		return fmt.Errorf("cannot parse the page template: %w", err)
	}
	var out bytes.Buffer
	if err := t.Execute(&out, map[string]any{"Title": title, "Sections": sections}); err != nil {
		return fmt.Errorf("cannot write the page: %w", err)
	}
	_, err = w.Write(out.Bytes())
	return err
}
