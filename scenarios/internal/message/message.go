package message

import (
	"fmt"
	"strconv"
	"strings"
	"unicode"
)

// maxListed is the number of words after which a list in a message is shortened.
const maxListed = 20

// CommaList joins words with commas. It shortens long lists.
func CommaList(words []string) string {
	if len(words) > maxListed {
		return fmt.Sprintf("%s and %d more", strings.Join(words[:maxListed], ", "), len(words)-maxListed)
	}
	return strings.Join(words, ", ")
}

// JoinWords joins words for a sentence: "a, b or c". It shortens long lists.
func JoinWords(words []string, conjunction string) string {
	switch {
	case len(words) == 0:
		return "nothing"
	case len(words) == 1:
		return words[0]
	case len(words) > maxListed:
		return CommaList(words)
	}
	return strings.Join(words[:len(words)-1], ", ") + " " + conjunction + " " + words[len(words)-1]
}

// Printable writes the control characters of a message as escapes, so that a word of the file cannot
// steer the terminal.
func Printable(s string) string {
	if !strings.ContainsFunc(s, unicode.IsControl) {
		return s
	}
	var b strings.Builder
	for _, r := range s {
		if unicode.IsControl(r) {
			b.WriteString(strings.Trim(strconv.QuoteRune(r), "'"))
		} else {
			b.WriteRune(r)
		}
	}
	return b.String()
}

// Quote puts a word of the file into quotes. It shortens a long word.
func Quote(s string) string { return fmt.Sprintf("%q", Clip(s)) }

// Clip shortens a text to 60 characters.
func Clip(s string) string {
	if r := []rune(s); len(r) > 60 {
		return string(r[:60]) + "…"
	}
	return s
}

// Detail is what the parser notes about a problem, in order to print it well.
type Detail struct {
	Written  string // the unknown word
	Misleads bool   // the file is valid, but would be misread

	// If the text is too long for one line, Headline is printed in its place, and Footer at the end.
	Headline, Footer string

	OffersFormat1, OffersFormat2 bool // the problem is cured by that "format" line

	Topic  SheetTopic // 0 if the problem needs no part of the cheat sheet
	Advice string     // the same in warnings that differ only in the value that they quote; can be ""
}

// WithPath puts the path of a key, if there is one, before the text of a problem.
func WithPath(path, text string) string {
	if path == "" {
		return text
	}
	return path + ": " + text
}
