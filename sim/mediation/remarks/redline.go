package remarks

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/mediation/grid"
)

var (
	// RedLineMark matches what makes a position a need: "(red line)", or "; red line" at its end.
	RedLineMark = grid.Pattern(`(?i) ?[(\[（［]red[ -]?line ?[?？]?[)\]）］][?？]?|(?:[,;:]| [–—-]) red[ -]?line ?\??$`)
	// Trade matches a condition after a value: "; only with 6: Automatic". No party's version has it.
	Trade = grid.Pattern(`(?i)(?:^|; ?)(only with [^:]+: .+)$| ?[(（](only with [^:]+: .+)[)）]$`)

	redLine    = grid.Pattern(`(?:^|\PL)red[\s\p{Pd}_]*line`) // not "shared line"
	otherLimit = grid.Pattern(`\b(?:` + limitWords + `|` + walkWords + `|` + likeWalkWords + `)\b`)
	wordGap    = grid.Pattern(`[\p{Pd}_\d]`) // as in "walk-away", "bottom_line" and "fallback17"
	// aside matches the punctuation that sets a remark off from a value, but not that of "4,500" or "3–6 months".
	aside = grid.Pattern(`[()\[\]（）［］{};|—]|[,:!?/] |\pL[,:]\pL|\pL\pL\. | \p{Pd}+ `)
)

// MentionsRedLine reports whether some words speak of a red line.
func MentionsRedLine(words string) bool { return redLine().MatchString(Key(words)) }

// MentionsLimit reports whether they speak of a red line, a fallback, a bottom line or a walk-away.
func MentionsLimit(words string) bool {
	key := wordGap().ReplaceAllString(Key(words), " ")
	isLimit := func(word string) bool { return word != "threshold" } // as in a title
	return redLine().MatchString(key) || slices.ContainsFunc(otherLimit().FindAllString(key, -1), isLimit)
}

// Unmarked returns a cell without the mark of a red line and without a trade.
func Unmarked(cell string) string {
	cell = strings.TrimSpace(strings.Replace(cell, RedLineMark().FindString(cell), "", 1))
	return Trade().ReplaceAllString(cell, "")
}

// InDoubt reports whether a cell mentions a limit, and is more than a value with the mark of a red line after it,
// and perhaps a trade. Then nobody can know which of its words are public. "Drones (red line)" is not in doubt,
// and a redacted copy shows "Drones". A comma or a bracket before the mark, as in "Drones, for now (red line)",
// or any words after the mark, may be a remark, so the copy withholds the value.
func InDoubt(cell string) bool {
	if !MentionsLimit(cell) {
		return false
	}
	cell = Key(cell)
	mark := RedLineMark().FindString(cell)
	if mark == "" {
		return true
	}
	value, after, _ := strings.Cut(cell, mark)
	if after = Trade().ReplaceAllString(after, ""); after != "" && after != "." {
		return true
	}
	value = Trade().ReplaceAllString(value, "")
	return MentionsLimit(value) || aside().MatchString(value)
}
