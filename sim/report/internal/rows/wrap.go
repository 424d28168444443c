package rows

import (
	"strings"

	"github.com/charmbracelet/x/ansi"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/text"
)

// wrap breaks words into lines, of which the first has its own width. Unlike a paragraph, it does not break at
// a hyphen, since ids, dates and the names of files have them. It cuts only a word that no line can hold, and never a command.
func wrap(words string, first, rest int) []string {
	return advice.Wrap(text.Fold(words), rest, func(prose string) []string {
		lines := wrapProse(prose, first, rest)
		first = rest
		return lines
	})
}

func wrapProse(words string, first, rest int) (lines []string) {
	room := first
	for _, line := range terse.Fill(strings.Split(words, " "), " ", first, rest) {
		line = strings.ReplaceAll(strings.TrimPrefix(line, " "), "\u00a0", " ")
		if text.Columns(line) > room {
			line = ansi.Wrap(line, max(min(room, rest), 2), "")
		}
		lines, room = append(lines, strings.Split(line, "\n")...), rest
	}
	return lines
}

// hang writes words after a prefix. Further lines are indented.
func hang(p *text.Page, look text.Look, prefix string, indent int, words string) {
	for _, line := range wrap(words, p.Width-text.Columns(prefix), p.Width-indent) {
		if strings.TrimSpace(prefix+line) != "" {
			p.Line(prefix + p.Styled(look, line))
		}
		prefix = spaces(indent)
	}
}

func spaces(n int) string { return strings.Repeat(" ", max(0, n)) }

// LabelWidth is the column in which the words of [Labelled] begin.
const LabelWidth = 8

// Labelled writes the lines above or below a table. The first has a label, such as "Needs". Empty lines are left out.
func Labelled(p *text.Page, label string, look text.Look, lines ...string) {
	for _, line := range lines {
		if line != "" {
			hang(p, look, p.Styled(text.Bold, label)+spaces(LabelWidth-len(label)), LabelWidth+2, line)
			label = ""
		}
	}
}
