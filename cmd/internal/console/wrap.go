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

func wrapLines(sentences string, width int) (lines []string) {
	for paragraph := range strings.SplitSeq(sentences, "\n") {
		line := ""
		for _, word := range unbreakable.FindAllString(paragraph, -1) {
			if line != "" && ansi.StringWidth(line+word) > width {
				lines = append(lines, line)
				line, word = "", strings.TrimLeft(word, " ")
			}
			line += word
		}
		lines = append(lines, line)
	}
	return lines
}
