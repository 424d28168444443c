package model

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/scenarios/internal/message"
)

// Errors is an error that lists what is wrong with a file, in the order of the file.
type Errors struct {
	Problems []Problem
	More     bool // reading stopped because there were too many problems
}

// Error writes every problem with its place, its line and a caret under the column. If a step or
// an expectation is unknown, its part of the [github.com/parley-sim/parley/scenarios.CheatSheet] follows.
// If both are, a pointer to the sheet follows instead.
func (e *Errors) Error() string {
	var parts []string
	var topics []message.SheetTopic
	for _, p := range e.Problems {
		parts = append(parts, p.String())
		topics = append(topics, p.Detail.Topic)
	}
	if e.More {
		parts = append(parts, "too many errors; fix these to see the rest")
	}
	return strings.Join(parts, "\n") + message.SheetFor(topics...)
}

// String writes the problem as
//
//	file:line:column: key.path: what is wrong and what to do
//	    the line of the file
//	        ^
//	    did you mean moscow?
func (p Problem) String() string {
	p.Text = cmp.Or(p.Detail.Headline, p.Text)
	text := fmt.Sprintf("%s:%d:%d: %s", p.File, p.Pos.Line, p.Pos.Column, message.WithPath(p.Path, p.Text))
	if line, caret := p.excerpt(); line != "" {
		text += "\n    " + line + "\n    " + caret
	}
	if p.Hint != "" {
		text += "\n    " + p.Hint
	}
	if p.Corrected != "" {
		text += "\n    write: " + p.Corrected
	}
	return text + p.Detail.Footer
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

// FoldWarnings keeps only the first of the warnings that give the same advice.
// Its [Problem.String] then names the lines of all of them.
func FoldWarnings(all []Problem) (folded []Problem) {
	keyOf := func(p Problem) [3]string { return [3]string{p.File, cmp.Or(p.Detail.Advice, p.Text), p.Hint} }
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
			folded[i].Detail.Footer += "\n    this advice applies to lines " + strings.Join(lines, ", ")
		case len(places) > 1:
			folded[i].Detail.Footer += fmt.Sprintf("\n    this advice applies to %d places on this line", len(places))
		}
	}
	return folded
}
