// Package sheet writes CSV files and workbooks in which users' text stays text. Every CSV file of
// Parley goes through it.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package sheet

import (
	"encoding/csv"
	"io"
	"regexp"
	"strings"
	"unicode"
)

// Write writes a whole file for people. It begins with a byte order mark: without one, Excel shows
// Zoë as ZoÃ«.
func Write(w io.Writer, rows [][]string) error {
	if _, err := io.WriteString(w, "\ufeff"); err != nil {
		return err
	}
	return Append(w, rows...)
}

// Append writes rows without a byte order mark: more rows of a file, or a file for programs.
func Append(w io.Writer, rows ...[]string) error {
	safe := make([][]string, len(rows))
	for i, row := range rows {
		for _, cell := range row {
			safe[i] = append(safe[i], guard(cell))
		}
	}
	return csv.NewWriter(w).WriteAll(safe)
}

var negative = regexp.MustCompile(`^-\d+(\.\d+)?$`)

// formula reports whether a spreadsheet could take a cell for a formula. A negative number is none.
func formula(cell string) bool {
	first := strings.TrimLeftFunc(cell, unicode.IsSpace)
	return strings.IndexAny(first, "=+-@＝＋－＠") == 0 && !negative.MatchString(cell) || strings.IndexAny(cell, "\t\r") == 0
}

// guard puts an apostrophe before a formula, and removes the characters that steer a terminal.
func guard(cell string) string {
	cell = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) && !strings.ContainsRune("\t\r\n", r) {
			return -1
		}
		return r
	}, cell)
	if formula(cell) {
		return "'" + cell
	}
	return cell
}

// Text returns a cell that has been read, without the apostrophe that Write puts before a formula.
func Text(cell string) string {
	if rest, ok := strings.CutPrefix(cell, "'"); ok && formula(rest) {
		return rest
	}
	return cell
}
