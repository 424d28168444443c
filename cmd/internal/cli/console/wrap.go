package console

import (
	"regexp"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"github.com/urfave/cli/v2"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/terse"
)

// wordPattern matches a word with the spaces before it. A quotation counts as one word, since it is often meant to be copied.
var wordPattern = regexp.MustCompile(` *(?:` + advice.Quotation + `|[^ ])+`)

// Wrap breaks sentences into lines of the width of the output. Unlike ansi.Wordwrap, it keeps a
// word with a hyphen whole: that is often an id or a flag. Commands stay whole too: see [advice.Wrap].
func (e *Env) Wrap(c *cli.Context, sentences string) string {
	return strings.Join(wrapLines(sentences, max(e.Style(c).Width, 40)), "\n")
}

// Hang wraps sentences after a label, and indents further lines by the label's width. The result ends with a newline.
func Hang(label, sentences string, width int) string {
	indent := ansi.StringWidth(label)
	return label + strings.Join(wrapLines(sentences, width-indent), "\n"+strings.Repeat(" ", indent)) + "\n"
}

// wrapMessage wraps an error or a warning. Indented lines keep their indent. A line of a file stays whole,
// so that the caret below it still points at the mistake.
func wrapMessage(message string, width int) string {
	wrapped := advice.Wrap(message, width, func(prose string) []string {
		lines := strings.Split(prose, "\n")
		for i, line := range lines {
			isExcerpt := i+1 < len(lines) && strings.HasPrefix(strings.TrimSpace(lines[i+1]), "^")
			if isExcerpt || ansi.StringWidth(line) <= width {
				continue
			}
			sentences := strings.TrimLeft(line, " ")
			indent := line[:len(line)-len(sentences)]
			lines[i] = indent + strings.Join(fillLines(sentences, width-len(indent)), "\n"+indent)
		}
		return lines
	})
	return strings.Join(wrapped, "\n")
}

// wrapNote wraps the note of a progress bar. It cuts a word that no line can hold, but no command.
func wrapNote(note string, width int) string {
	lines := advice.Wrap(note, width, func(prose string) []string { return strings.Split(ansi.Wrap(prose, width, ""), "\n") })
	return strings.Join(lines, "\n")
}

func wrapLines(sentences string, width int) []string {
	return advice.Wrap(sentences, width, func(prose string) (lines []string) {
		for paragraph := range strings.SplitSeq(prose, "\n") {
			lines = append(lines, fillLines(paragraph, width)...)
		}
		return lines
	})
}

// fillLines returns at least one line.
func fillLines(paragraph string, width int) []string {
	words := wordPattern.FindAllString(paragraph, -1)
	if words == nil {
		return []string{""}
	}
	return terse.Fill(words, "", width, width)
}
