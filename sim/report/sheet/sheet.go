// Package sheet writes CSV files and workbooks in which users' text stays text. Every CSV file of
// Parley goes through it.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package sheet

import (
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
	var b strings.Builder
	for _, row := range rows {
		for i, cell := range row {
			if i > 0 {
				b.WriteByte(',')
			}
			b.WriteString(quote(guard(cell)))
		}
		b.WriteByte('\n')
	}
	_, err := io.WriteString(w, b.String())
	return err
}

// breaks are the characters, other than the comma, at which a spreadsheet may start a new cell.
const breaks = ";\t\r\n"

// quote puts a cell in quotation marks if it needs them. encoding/csv would not do so for a semicolon or a tab.
func quote(cell string) string {
	startsWithSpace := strings.IndexFunc(cell, unicode.IsSpace) == 0
	if !startsWithSpace && !strings.ContainsAny(cell, `,"`+breaks) {
		return cell
	}
	return `"` + strings.ReplaceAll(cell, `"`, `""`) + `"`
}

var afterBreak = regexp.MustCompile("[" + breaks + "][^" + breaks + "]*")

// mapParts changes each part of a cell that follows a break. A spreadsheet that does not split at commas
// overlooks the cell's quotation marks, and makes a cell of each such part.
func mapParts(cell string, change func(string) string) string {
	if !strings.ContainsAny(cell, breaks) {
		return cell
	}
	return afterBreak.ReplaceAllStringFunc(cell, func(part string) string { return part[:1] + change(part[1:]) })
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
	safe := mapParts(cell, func(part string) string {
		if partIsFormula(part) {
			return "'" + part
		}
		return part
	})
	if formula(cell) {
		return "'" + safe
	}
	return safe
}

// partIsFormula skips quotation marks, which such a spreadsheet may take for those of the cell.
func partIsFormula(part string) bool { return formula(strings.TrimLeft(part, `" `)) }

// Text returns a cell that has been read, without the apostrophes that Write puts before formulas.
func Text(cell string) string {
	cell = mapParts(cell, func(part string) string {
		if rest, ok := strings.CutPrefix(part, "'"); ok && partIsFormula(rest) {
			return rest
		}
		return part
	})
	if rest, ok := strings.CutPrefix(cell, "'"); ok && formula(rest) {
		return rest
	}
	return cell
}
