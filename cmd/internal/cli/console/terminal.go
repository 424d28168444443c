package console

import (
	"cmp"
	"os"
	"strings"

	"github.com/urfave/cli/v2"
	"golang.org/x/term"

	"github.com/parley-sim/parley/sim/text"
)

// MaxWidth is the greatest width of text on a terminal, in columns, unless --width is given. Longer
// lines are hard to read.
const MaxWidth = 100

// Terminal returns the file descriptor of a stream, and whether the stream is a terminal.
func Terminal(stream any) (fd int, ok bool) {
	f, is := stream.(interface{ Fd() uintptr })
	if !is {
		return 0, false
	}
	fd = int(f.Fd())
	return fd, term.IsTerminal(fd)
}

// widthOf returns the width of text on a terminal.
func widthOf(fd int) int {
	if w, _, err := term.GetSize(fd); err == nil && w > 0 {
		return min(w, MaxWidth)
	}
	return text.DefaultWidth
}

// Style returns the largest width of a command's lines, and whether the text has colours. The
// environment variable NO_COLOR switches the colours off, but not with --color always: see
// https://no-color.org.
func (e *Env) Style(c *cli.Context) text.Options {
	o := text.Options{Width: cmp.Or(c.Int("width"), text.DefaultWidth), Colour: c.String("color") == "always"}
	if IsFromPage() {
		o.Width = 2 * MaxWidth
	}
	fd, ok := Terminal(e.Stdout)
	if o.Piped = !ok; o.Piped {
		return o
	}
	o.Width = cmp.Or(c.Int("width"), widthOf(fd))
	if shown := enableColours(fd); c.String("color") == "auto" {
		o.Colour = shown && os.Getenv("NO_COLOR") == "" && os.Getenv("TERM") != "dumb"
	}
	return o
}

// Table aligns the cells of rows in columns, by their widths on a terminal.
func Table(rows [][]string) string {
	widths := map[int]int{}
	for _, row := range rows {
		for i := 0; i < len(row)-1; i++ {
			widths[i] = max(widths[i], text.Columns(row[i]))
		}
	}
	var b strings.Builder
	for _, row := range rows {
		for i, cell := range row {
			if i < len(row)-1 {
				cell = text.Pad(cell, widths[i]+2, false)
			}
			b.WriteString(cell)
		}
		b.WriteString("\n")
	}
	return b.String()
}
