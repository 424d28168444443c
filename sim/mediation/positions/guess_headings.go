package positions

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
	"github.com/parley-sim/parley/sim/report/sheet"
)

// Split divides a text into cells, at the separator on which most rows agree. It also reports whether a row
// has the headings Article and Value.
func Split(src string) (t *grid.Table, headed bool) { return SplitAt(src, "\t;,") }

// SplitAt is like [Split], and chooses among some separators.
func SplitAt(src, separators string) (t *grid.Table, headed bool) {
	t = grid.Split(src, separators, rank, named)
	return t, t.Rank >= grid.Certain
}

// HasHeadings reports whether a row of a grid names the column of the articles or the parties, and others beside it.
func HasHeadings(g *grid.Grid) bool {
	for i := range g.Cells {
		if rank(g.Texts(i)) >= named {
			return true
		}
	}
	return false
}

// named is the lowest rank of a row that has the heading of the articles or the parties.
const named = grid.Certain / 2

// rank says how likely a row is to have the headings. A title has fewer than three different cells;
// an empty corner counts as one.
func rank(row []string) int {
	var words []string
	for _, cell := range row {
		if cell != "" && len(words) < maxDrafts {
			words = append(words, key(cell[:min(len(cell), 200)]))
		}
	}
	namesParties := slices.ContainsFunc(words[:min(len(words), 2)], partiesHead().MatchString)
	if len(words) > 1 && row[0] == "" {
		words = append(words, "")
	}
	slices.Sort(words)
	switch words = slices.Compact(words); {
	case len(words) < 2:
	case headed(words, articleHeads) >= 0 && headed(words, valueHeads) >= 0:
		return grid.Certain
	case len(words) < 3:
	case words[0] == "" && len(words) == 3:
		return len(words)
	case headed(words, articleHeads) >= 0, namesParties:
		return named + len(words)
	default:
		return len(words)
	}
	return 0
}

// headed returns the column with one of some headings, or -1.
func headed(words []string, heads []pattern) int {
	for _, head := range heads {
		if i := slices.IndexFunc(words, head().MatchString); i >= 0 {
			return i
		}
	}
	return -1
}

// findHeadings finds the row or the two rows with the headings, and the columns Article and Value if they are named.
func (x *guesser) findHeadings() {
	if x.header = x.headingRow(); x.header < 0 {
		x.mistakes = Mistakes{"A1: No heading row found. Start with a row such as: Issue, North, South. " +
			"For parties in rows, start it with Party."}
		return
	}
	x.body = x.header + 1
	if x.header > 0 && hasAspects(x.words[x.header]) && filledIn(x.words[x.header-1]) > 1 && !x.isDateRow(x.header-1) { // the names stand above Position and Red line
		x.header--
	} else if x.hasSecondHeader() {
		x.body++
	}
	x.nameColumns()
	x.wantRoles(x.columns)
	x.findArticlesAndValues()
}

// headingRow returns the first wide row, unless one below it has a heading such as Issue. It returns -1 for none.
func (x *guesser) headingRow() int {
	const near = 3 // far below the first wide row, a word such as "issue" is no heading
	header, level := -1, 0
	for i, words := range x.words {
		if header >= 0 && i >= header+near && headed(words, valueHeads) < 0 { // ranking each row of a long table is slow
			continue
		}
		switch n := rank(words); {
		case n == grid.Certain:
			return i
		case n > 0 && level == 0 && (n >= named || !x.isDateRow(i)):
			header, level = i, n
		case n >= named && level < named && i < header+near && !x.isRowBelow(header, i):
			header, level = i, n
		}
	}
	if header >= 0 {
		return header
	}
	return x.headingRowOfTwo()
}

// isRowBelow reports whether a row is one of a table that begins above it, though it has a word such as "Foreign policy".
func (x *guesser) isRowBelow(header, i int) bool {
	above, below := x.words[header], x.words[i]
	for j, word := range below {
		if j > 0 && word != "" && above[j] == "" { // a title, or the names of groups
			return false
		}
	}
	isPlain := func(word string) bool {
		return issueHead().MatchString(word) || plainPartyHead().MatchString(word) || word == "topic"
	}
	return !hasAspects(below) && !slices.ContainsFunc(below[:2], isPlain)
}

// headingRowOfTwo is for a table of two columns.
func (x *guesser) headingRowOfTwo() int {
	hasTwo := func(words []string) bool { return filledIn(words) == 2 }
	isHeaded := func(words []string) bool {
		return hasTwo(words) && (headed(words, articleHeads) >= 0 || slices.ContainsFunc(words, partiesHead().MatchString))
	}
	if i := slices.IndexFunc(x.words, isHeaded); i >= 0 {
		return i
	}
	hasEmptyCorner := func(words []string) bool { return len(words) == 2 && words[0] == "" && words[1] != "" }
	return slices.IndexFunc(x.words, func(words []string) bool { return hasTwo(words) || hasEmptyCorner(words) })
}

// nameColumns makes the columns. Of two rows of headings the lower counts, unless one has only aspects.
func (x *guesser) nameColumns() {
	above, below := x.words[x.header], x.words[x.body-1]
	isLimit := func(word string) bool {
		owner, a := splitAspect(word)
		return owner == "" && a.isLimit()
	}
	aspectsBelow, aspectsAbove := hasAspects(below), slices.ContainsFunc(above, isLimit)
	upper := ""
	for j, at := range x.g.Columns {
		c := &Column{Name: sheet.ColumnName(at), Heading: x.cell(x.header, j), at: j}
		x.columns = append(x.columns, c)
		upper = cmp.Or(c.Heading, upper) // in a text file, a merged cell is empty but for its first column
		lower := x.cell(x.body-1, j)
		switch isRepeated := lower != "" && repeatsIn(below, below[j]); {
		case lower == "" || lower == c.Heading:
		case aspectsBelow && (isRepeated || c.Heading != "" && aspectHead().MatchString(below[j])):
			c.Heading = upper + " " + lower
		case aspectsAbove && (stanceHead().MatchString(key(upper)) || isRepeated && isLimit(upper)):
			c.Heading = lower + " " + upper
		default:
			c.group, c.Heading = c.Heading, lower
			c.inPrivateGroup = hasPrivateLabel(upper) || saysPrivate(upper) && !author().MatchString(lower)
		}
	}
	if x.body > x.header+1 {
		x.noteRow(x.header, "this row and the next were read as the headings.")
	}
}

// hasAspects reports whether a row has a heading such as Position more than once.
func hasAspects(words []string) bool {
	return slices.ContainsFunc(words, func(word string) bool { return stanceHead().MatchString(word) && repeatsIn(words, word) })
}

func repeatsIn(words []string, word string) bool {
	return slices.Contains(words[slices.Index(words, word)+1:], word)
}

// filledIn counts the different keys of a row.
func filledIn(words []string) int {
	return len(slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(words))), func(word string) bool { return word == "" }))
}

// hasSecondHeader reports whether the row below the headings has more of them: names below Drafts and
// Parties, or Position and Red line below names.
func (x *guesser) hasSecondHeader() bool {
	if x.body == len(x.words) {
		return false
	}
	above, below := x.words[x.header], x.words[x.body]
	title := headed(above, articleHeads)
	if title < 0 || partiesHead().MatchString(above[0]) && below[0] != "" && below[0] != above[0] {
		title = max(0, slices.IndexFunc(above, partiesHead().MatchString))
	}
	value, aspects := headed(above, valueHeads), hasAspects(below)
	var names []string
	hasGroups := value >= 0 // some upper heading is not the name of one column
	for j, word := range below {
		switch {
		case word == "":
		case word == above[j]:
			hasGroups = hasGroups || x.g.Cells[x.body][j].Copy
		case j == title || j == value || isMark(word) && !aspects:
			return false
		case !remarks.NotesWord().MatchString(above[j]) && !numberHead().MatchString(above[j]):
			names = append(names, x.cell(x.body, j))
			hasGroups = hasGroups || above[j] == "" || repeatsIn(above, above[j])
		}
	}
	return aspects || filledIn(terse.Each(names, key)) > 1 && hasGroups
}
