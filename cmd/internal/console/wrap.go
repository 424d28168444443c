package console

import (
	"regexp"
	"strings"

	"github.com/charmbracelet/x/ansi"
	"github.com/urfave/cli/v2"
)

// unbreakable matches a word with the spaces before it. A quoted command or step counts as one word.
var unbreakable = regexp.MustCompile(` *(?:"(?:parley|kill|taskkill|export|\{at:) [^"]*"|[^ ])+`)

// Wrap breaks sentences into lines of the width of the output. Unlike ansi.Wordwrap, it keeps a
// word with a hyphen whole: that is often an id or a flag. A quoted command stays whole too, so that it can be copied.
func (e *Env) Wrap(c *cli.Context, sentences string) string {
	return strings.Join(wrapLines(sentences, max(e.Style(c).Width, 40)), "\n")
}

// Hang wraps sentences after a label, and indents further lines by the label's width. The result ends with a newline.
func Hang(label, sentences string, width int) string {
	indent := ansi.StringWidth(label)
	return label + strings.Join(wrapLines(sentences, width-indent), "\n"+strings.Repeat(" ", indent)) + "\n"
}

// unquotedCommand matches a command that ends a line: alone, or after a colon.
var unquotedCommand = regexp.MustCompile(`(?:^|:)( *parley [a-z].*)$`)

// wrapMessage wraps an error or a warning. Indented lines keep their indent. A line of a file stays whole,
// so that the caret below it still points at the mistake.
func wrapMessage(message string, width int) string {
	lines := strings.Split(message, "\n")
	for i, line := range lines {
		isExcerpt := i+1 < len(lines) && strings.HasPrefix(strings.TrimSpace(lines[i+1]), "^")
		if isExcerpt || ansi.StringWidth(line) <= width {
			continue
		}
		sentences := strings.TrimLeft(line, " ")
		indent := line[:len(line)-len(sentences)]
		lines[i] = indent + strings.Join(fillLines(messageWords(sentences), width-len(indent)), "\n"+indent)
	}
	return strings.Join(lines, "\n")
}

// messageWords splits a line into the parts that must stay whole.
func messageWords(line string) []string {
	at := unquotedCommand.FindStringSubmatchIndex(line)
	if at == nil {
		return unbreakable.FindAllString(line, -1)
	}
	return append(unbreakable.FindAllString(line[:at[2]], -1), line[at[2]:])
}

func wrapLines(sentences string, width int) (lines []string) {
	for paragraph := range strings.SplitSeq(sentences, "\n") {
		lines = append(lines, fillLines(unbreakable.FindAllString(paragraph, -1), width)...)
	}
	return lines
}

// fillLines returns at least one line. Each word brings the spaces before it.
func fillLines(words []string, width int) (lines []string) {
	line := ""
	for _, word := range words {
		if line != "" && ansi.StringWidth(line+word) > width {
			lines = append(lines, line)
			line, word = "", strings.TrimLeft(word, " ")
		}
		line += word
	}
	return append(lines, line)
}
