package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"
)

// maxProblems is the number of problems after which reading stops.
const maxProblems = 200

// Errors is an error that lists what is wrong with a file, in the order of the file.
type Errors struct {
	Problems []Problem
	More     bool // reading stopped because there were too many problems
}

// Error writes every problem with its place, its line and a caret under the column. If a step or
// an expectation is unknown, its part of the [CheatSheet] follows.
func (e *Errors) Error() string {
	parts := namesOf(e.Problems, func(p *Problem) string { return p.String() })
	if e.More {
		parts = append(parts, "too many errors; fix these to see the rest")
	}
	return strings.Join(parts, "\n") + sheetFor(e.Problems)
}

// firstProblem returns the first problem as an error of one line. It is for texts that do not come
// from a file: see [Words]. If the caller has named the source of the text, such as "move 2", the
// error begins with this name.
func (e *Errors) firstProblem() error {
	p := e.Problems[0]
	if p.Path == p.File { // the source can be a command, such as "do", that is also the key
		p.Path = ""
	}
	text := strings.TrimPrefix(p.File+": "+p.summary(), ": ")
	if p.Hint != "" {
		text += "; " + p.Hint
	}
	return errors.New(text)
}

// summary returns the path of the key, and what is wrong.
func (p *Problem) summary() string {
	if p.Path == "" {
		return p.Text
	}
	return p.Path + ": " + p.Text
}

// addFixes adds alternative fixes. [Problem.String] gives each its own line. Text remains one line, for JSON and the editor.
func (p *Problem) addFixes(fixes []string) {
	fixes = namesOf(fixes, func(fix *string) string { return printable(*fix) })
	p.headline = p.Text
	p.footer = "\n    " + strings.Join(fixes, ",\n    or ")
	p.Text += "; " + strings.Join(fixes, ", or ")
}

// String writes the problem as
//
//	file:line:column: key.path: what is wrong and what to do
//	    the line of the file
//	        ^
//	    did you mean moscow?
func (p Problem) String() string {
	p.Text = cmp.Or(p.headline, p.Text)
	text := fmt.Sprintf("%s:%d:%d: %s", p.File, p.Pos.Line, p.Pos.Column, p.summary())
	if line, caret := p.excerpt(); line != "" {
		text += "\n    " + line + "\n    " + caret
	}
	if p.Hint != "" {
		text += "\n    " + p.Hint
	}
	if p.Corrected != "" {
		text += "\n    write: " + p.Corrected
	}
	return text + p.footer
}

// excerpt returns the part of the line around the column, and the line below it with a caret under
// the column. Tabs become spaces, and other control characters become question marks.
func (p *Problem) excerpt() (line, caret string) {
	const width = 100 // the greatest number of characters that are shown
	text := []rune(strings.TrimRight(p.Line, " \t\r"))
	at := max(0, min(p.Pos.Column-1, len(text)))
	from := 0
	if at > width*3/4 {
		from = at - width/2
		caret = " "
		line = "…"
	}
	to := min(len(text), from+width)
	line += strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		case !unicode.IsGraphic(r):
			return '?'
		}
		return r
	}, string(text[from:to]))
	if to < len(text) {
		line += "…"
	}
	return line, caret + strings.Repeat(" ", at-from) + "^"
}

// sortProblems sorts problems by their place in the file, and drops repetitions. If the file
// repeats a part with a YAML alias such as *north, a mistake in this part is found twice.
func sortProblems(problems []Problem) []Problem {
	slices.SortStableFunc(problems, func(a, b Problem) int {
		return cmp.Or(cmp.Compare(a.Pos.Line, b.Pos.Line), cmp.Compare(a.Pos.Column, b.Pos.Column))
	})
	seen := map[Problem]bool{}
	return slices.DeleteFunc(problems, func(p Problem) bool {
		p.Path = "" // a repetition has another path
		repeated := seen[p]
		seen[p] = true
		return repeated
	})
}

// FoldWarnings keeps only the first of the warnings that give the same advice.
// Its [Problem.String] then names the lines of all of them.
func FoldWarnings(all []Problem) (folded []Problem) {
	keyOf := func(p Problem) [3]string { return [3]string{p.File, cmp.Or(p.advice, p.Text), p.Hint} }
	linesOf := map[[3]string][]string{}
	for _, p := range all {
		key := keyOf(p)
		if linesOf[key] == nil {
			folded = append(folded, p)
		}
		linesOf[key] = append(linesOf[key], strconv.Itoa(p.Pos.Line))
	}
	for i, p := range folded {
		places := linesOf[keyOf(p)]
		switch lines := slices.Compact(places); {
		case len(lines) > 1:
			folded[i].footer += "\n    this advice applies to lines " + strings.Join(lines, ", ")
		case len(places) > 1:
			folded[i].footer += fmt.Sprintf("\n    this advice applies to %d places on this line", len(places))
		}
	}
	return folded
}

// maxListed is the number of words after which a list in a message is shortened.
const maxListed = 20

// commaList joins words with commas. It shortens long lists.
func commaList(words []string) string {
	if len(words) > maxListed {
		return fmt.Sprintf("%s and %d more", strings.Join(words[:maxListed], ", "), len(words)-maxListed)
	}
	return strings.Join(words, ", ")
}

// joinWords joins words for a sentence: "a, b or c". It shortens long lists.
func joinWords(words []string, conjunction string) string {
	switch {
	case len(words) == 0:
		return "nothing"
	case len(words) == 1:
		return words[0]
	case len(words) > maxListed:
		return commaList(words)
	}
	return strings.Join(words[:len(words)-1], ", ") + " " + conjunction + " " + words[len(words)-1]
}

// printable writes the control characters of a message as escapes, so that a word of the file cannot
// steer the terminal.
func printable(s string) string {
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

// quote puts a word of the file into quotes. It shortens a long word.
func quote(s string) string { return fmt.Sprintf("%q", clip(s)) }

// clip shortens a text to 60 characters.
func clip(s string) string {
	if r := []rune(s); len(r) > 60 {
		return string(r[:60]) + "…"
	}
	return s
}
