package why

import (
	"fmt"
	"path/filepath"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
)

// changedLine is a line to remove from the file, or to add.
type changedLine struct {
	place string // such as "talks.yaml:12"; "" if it follows the line before
	text  string // after its sign; "" if the place is a whole instruction
}

// changedLines compares the file with the text that was played, so that a reader's edit gives just that text.
func (f *changeFinder) changedLines(played string) []changedLine {
	own, _ := f.options.Places.Edited() // a text with edits was played, so there is no error
	long, all := f.withRoundsOf(played)
	if len(all) == 0 {
		long = own
	}
	writingOut := differences(own, long)
	for _, d := range differences(long, played) {
		changed := changedLine{text: d.text}
		if !d.follows {
			changed.place = f.placeOfLine(lineBefore(writingOut, d.line), d.text[0] == '+')
		}
		all = append(all, changed)
	}
	return all
}

// difference is a line that only one of two texts has.
type difference struct {
	line    int    // in the first text; for an added line, the one before which it comes
	text    string // with its sign
	follows bool   // no unchanged line is between it and the difference before it
}

func differences(from, to string) (all []difference) {
	whole := func(s string) []byte {
		return []byte(strings.TrimRight(strings.ReplaceAll(s, "\r\n", "\n"), "\n") + "\n")
	}
	number, follows := 0, false
	for line := range strings.Lines(string(diff.Diff("", whole(from), "", whole(to)))) {
		isChange := number > 0 && (line[0] == '-' || line[0] == '+')
		if isChange {
			all = append(all, difference{number, strings.TrimSuffix(line, "\n"), follows})
		}
		follows = isChange
		switch {
		case line[0] == '@':
			_, _ = fmt.Sscanf(line, "@@ -%d", &number) // each part of a diff begins like this
		case number > 0 && line[0] != '+':
			number++
		}
	}
	return all
}

// lineBefore returns the number that a line had before some changes. A new line gets the number of the first line
// that it replaces.
func lineBefore(changes []difference, line int) int {
	growth, replaced := 0, 0
	for _, d := range changes {
		if !d.follows {
			if line < d.line+growth {
				break
			}
			replaced = d.line
		}
		switch {
		case d.text[0] == '-':
			growth--
		case line == d.line+growth:
			return replaced
		default:
			growth++
		}
	}
	return line - growth
}

// placeOfLine names a line of the text with the steps of --with, or the gap before it.
func (f *changeFinder) placeOfLine(number int, isNew bool) string {
	line := f.scenario.LineInFile(number)
	for isNew && line == 0 {
		number++
		line = f.scenario.LineInFile(number)
	}
	if line == 0 {
		return "--with"
	}
	return fmt.Sprintf("%s:%d", filepath.Base(f.scenario.File), line)
}
