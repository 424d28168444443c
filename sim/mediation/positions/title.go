package positions

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// This file reads the rows above the headings: a title, and the day for which the positions hold.

var asOf = grid.Pattern(`(?i)^(.*?)\bas (?:of|at)\b:? *(.+)$`)

// readTitle returns the title and the date. A title that has the date keeps it, and then there is no other.
func (t *table) readTitle() (title, date string) {
	names := max(t.title, t.value)
	if c := t.columnWith(RoleParty); c != nil && t.columnWith(RolePosition) == nil && c.at < t.title {
		names = c.at
	}
	for i := range t.header {
		j := slices.IndexFunc(t.words[i], isFilled)
		day, rest := splitDate(t.sentence(i))
		hasGroups := j > names && (filledIn(t.words[i]) > 1 || slices.ContainsFunc(t.words[i], partiesHead().MatchString))
		canBeTitle := j >= 0 && title == "" && !hasGroups && !strings.HasPrefix(t.word(i, j), "# ") && t.g.Cells[i][j].Kind != grid.Failed
		switch {
		case canBeTitle && !t.isDateRow(i):
			if title = t.cell(i, j); date == "" && !HasDate(title) {
				date = day
			}
			t.noteBesideTitle(i, j, date != "" && date == day)
		case day != "" && date == "" && !HasDate(title):
			if date = day; rest != "" {
				t.noteRow(i, "only its date was read.")
			}
		default:
			t.noteRow(i, "it is above the headings, and is not read.")
		}
	}
	return title, date
}

func (t *table) noteBesideTitle(row, column int, butDate bool) {
	var others []string
	for _, c := range t.g.Cells[row][column+1:] {
		if c != nil && !c.Copy {
			others = append(others, c.Name())
		}
	}
	switch {
	case butDate:
		t.note("%s is the title. Of %s, only the date was read.", t.place(row, column), text.Join(others, "and"))
	case others != nil:
		t.note("%s is the title. Not read beside it: %s.", t.place(row, column), text.Join(others, "and"))
	}
}

// sentence joins the cells of a row: "As of" and the date can be two, and a comma divides "May 3, 2020".
func (t *table) sentence(row int) string {
	var cells []string
	for j, c := range t.g.Cells[row] {
		if t.word(row, j) != "" && !c.Copy {
			cells = append(cells, c.Text)
		}
	}
	return strings.Join(cells, " ")
}

// isDateRow reports whether a row begins with "As of" and a date.
func (t *table) isDateRow(row int) bool {
	s := strings.TrimLeft(t.sentence(row), "([ ")
	m := asOf().FindStringSubmatch(s)
	return m != nil && m[1] == "" && HasDate(s)
}

// HasDate reports whether a title says as of when the positions hold.
func HasDate(title string) bool {
	date, _ := splitDate(title)
	return date != ""
}

// splitDate returns the date after "as of", and the other words. A date that names no single day, as
// "May 2020" and "03/04/2020" do not, stays as it is written.
func splitDate(s string) (date, rest string) {
	const mostWords = 4 // "Thursday, 13 February 2020"
	m := asOf().FindStringSubmatch(s)
	if m == nil {
		return "", s
	}
	words := strings.Fields(m[2])
	for n := min(len(words), mostWords); n > 0; n-- {
		written := strings.TrimRight(strings.Join(words[:n], " "), ".,;:)]")
		if at, err := scenarios.ReadInstant(written); err == nil && !strings.Contains(written, ":") {
			date, rest = at.Time().Format("2 January 2006"), strings.Join(words[n:], " ")
			break
		}
		endsDate := strings.ContainsFunc(words[n-1], unicode.IsDigit) || n == len(words) && scenarios.IsDate(written)
		if date == "" && endsDate && !strings.ContainsAny(written, "(;") {
			date, rest = written, strings.Join(words[n:], " ")
		}
	}
	return date, strings.Trim(m[1]+rest, "([ ")
}
