package terse

import (
	"strings"

	"github.com/charmbracelet/x/ansi"
)

// Fill joins as many words into each line as fit. The first line has its own width in columns, and stays empty if
// only a later line can hold the first word. Unlike ansi.Wordwrap, Fill never breaks a word, since ids and flags have
// hyphens: a word that is too long gets a line of its own. Without words there are no lines.
func Fill(words []string, between string, first, rest int) (lines []string) {
	room := first
	for _, word := range words {
		last := len(lines) - 1
		switch {
		case last < 0 && first < rest && ansi.StringWidth(word) > first:
			lines, room = []string{"", word}, rest
		case last < 0:
			lines = []string{word}
		case ansi.StringWidth(lines[last]+between+word) <= room:
			lines[last] += between + word
		default:
			lines, room = append(lines, strings.TrimLeft(word, " ")), rest
		}
	}
	return lines
}
