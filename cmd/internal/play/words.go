package play

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Split cuts a line into words as a shell does. But an apostrophe within a word is no quote, and only a # that
// stands alone begins a comment, so that a statement stays whole.
func Split(line string) (words []string, err error) {
	if !utf8.ValidString(line) {
		return nil, errors.New("this line is not UTF-8: give your terminal or your file that encoding")
	}
	for {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line+" ", "# ") {
			return words, nil
		}
		var word string
		if word, line, err = cutWord(line); err != nil {
			return nil, err
		}
		words = append(words, word)
	}
}

func cutWord(line string) (word, rest string, err error) {
	var b strings.Builder
	var quote, last rune
	isEscaped := false
	for i, c := range line {
		opens := c == '"' || c == '\'' && !unicode.IsLetter(last) && !unicode.IsDigit(last)
		switch {
		case isEscaped:
			isEscaped = false
			b.WriteRune(c)
		case c == '\\' && quote != '\'' && strings.IndexAny(line[i+1:], ` "'\`) == 0:
			isEscaped = true
		case quote != 0 && c == quote:
			quote = 0
		case quote == 0 && opens:
			quote = c
		case quote == 0 && unicode.IsSpace(c):
			return b.String(), line[i:], nil
		default:
			b.WriteRune(c)
		}
		last = c
	}
	if quote != 0 {
		return "", "", fmt.Errorf("the closing %c is missing after %s", quote, line)
	}
	return b.String(), "", nil
}
