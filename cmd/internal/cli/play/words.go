package play

import (
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// word is a part of a line between unquoted spaces.
type word struct {
	typed      string
	bare       string // as a shell would pass it on
	withQuotes string // likewise, but with its quotation marks
}

// Split cuts a line into words as a shell does. So that a statement stays whole, an apostrophe within a word is no
// quote, quotes around only a part of a statement belong to it, and only a # that stands alone begins a comment.
func Split(line string) (words []string, comment string, err error) {
	if !utf8.ValidString(line) {
		return nil, "", errors.New("the line is not valid UTF-8; check the encoding of your terminal or input file")
	}
	all, comment, err := cutWords(line)
	if err != nil {
		return nil, "", err
	}
	for _, w := range all {
		words = append(words, w.bare)
	}
	_, places := placesOfText(all)
	for _, i := range places {
		if len(places) > 1 || !all[i].isQuotedWhole() {
			words[i] = all[i].withQuotes
		}
	}
	return words, comment, nil
}

// shellApostrophes removes the two ways in which a shell's user writes an apostrophe within single quotes.
var shellApostrophes = strings.NewReplacer(`'\''`, "", `'"'"'`, "")

func (w word) isQuotedWhole() bool {
	w, _ = cutWord(shellApostrophes.Replace(w.typed)) // what is left has balanced quotes, too
	return w.withQuotes == `"`+w.bare+`"` || w.withQuotes == "'"+w.bare+"'"
}

// cutWords returns the words of a line. After an error, the last one has the rest of the line.
func cutWords(line string) (words []word, comment string, err error) {
	for err == nil {
		line = strings.TrimSpace(line)
		if line == "" || strings.HasPrefix(line+" ", "# ") {
			return words, line, nil
		}
		var w word
		w, err = cutWord(line)
		words, line = append(words, w), line[len(w.typed):]
	}
	return words, "", err
}

func isOfWord(c rune) bool { return unicode.In(c, unicode.Letter, unicode.Digit, unicode.Mark) }

func cutWord(line string) (word, error) {
	var bare, withQuotes strings.Builder
	var quote, last rune
	isEscaped := false
	for i, c := range line {
		next, _ := utf8.DecodeRuneInString(line[i+1:]) // only needed after a character of one byte
		isApostrophe := c == '\'' && isOfWord(last) && (quote == 0 || isOfWord(next))
		closes := quote != 0 && c == quote
		last = c
		switch {
		case isEscaped, isApostrophe:
			isEscaped = false
			bare.WriteRune(c)
		case c == '\\' && quote != '\'' && strings.ContainsRune(` "'\`, next):
			isEscaped = true
			continue
		case closes && (isOfWord(next) || next == c):
			return word{typed: line}, fmt.Errorf("ambiguous quotation mark at the end of %s; "+
				`put the whole text in double quotes, and use \" for a double quote inside it`, line[:i+1])
		case closes:
			quote = 0
		case quote == 0 && (c == '"' || c == '\''):
			quote = c
		case quote == 0 && unicode.IsSpace(c):
			return word{line[:i], bare.String(), withQuotes.String()}, nil
		default:
			bare.WriteRune(c)
		}
		withQuotes.WriteRune(c)
	}
	if quote != 0 {
		return word{typed: line}, fmt.Errorf("missing closing %c after %s", quote, line)
	}
	return word{line, bare.String(), withQuotes.String()}, nil
}
