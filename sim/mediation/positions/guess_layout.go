package positions

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// chooseLayout settles the layout, or makes the only mistake: no cell has a meaning before.
func (x *guesser) chooseLayout() {
	switch {
	case x.Layout == "":
		x.layout = x.findLayout()
	case slices.Contains(Layouts, x.Layout):
		x.layout = x.Layout
	default:
		x.mistakes = Mistakes{fmt.Sprintf("Unknown layout %s (available: values, issues, parties, long).",
			grid.Quoted(string(x.Layout)))}
	}
}

// findLayout goes by the headings where they tell, and else by the cells. It returns "" after a mistake.
func (x *guesser) findLayout() Layout {
	if x.isLong() {
		return Long
	}
	parties := x.headedParties()
	if x.value >= 0 && (parties == nil || x.chosenAs(RoleValue) != nil) {
		return ByValue
	}
	lead := cmp.Or(parties, x.issueColumn())
	beside := x.after(lead)
	switch {
	case len(beside) == 0 && lead.at == x.title && len(x.candidates()) > 2 && x.rival == nil: // as in a sheet that runs from right to left
		return ByIssue
	case len(beside) == 0:
		x.mistake(x.header, lead.at, "No layout fits: the sheet needs a column for the issues, and others beside it. Write headings such as: Issue, North, South.")
		return ""
	case lead.at != x.title && x.lacksNames(lead, beside, parties != nil):
		return ""
	case parties != nil:
		return x.layoutBelowParty(parties, beside)
	}
	if layout, isSettled := x.layoutOfValues(lead, beside); isSettled {
		return layout
	}
	switch {
	case x.wanted[lead] == RoleArticle:
		return ByIssue
	case x.wanted[lead] == RoleParty:
		return ByParty
	case lead.at == x.title && x.rival == nil:
		x.noteTransposed(lead, beside, rowsAreParties(lead))
		return ByIssue
	}
	return x.layoutByNames(cmp.Or(x.rival, lead), beside)
}

func rowsAreParties(names *Column) way {
	return way{means: "each row is a party, with its name in column " + names.Name, layout: ByParty}
}

func rowsAreIssues(party *Column) way {
	return way{means: "each row is an issue and " + grid.Quoted(party.Heading) + " is a party", layout: ByIssue}
}

// layoutBelowParty is for a sheet with a heading such as Party. Away from the corner, "State" can also be one party.
func (x *guesser) layoutBelowParty(parties *Column, beside []*Column) Layout {
	corner := x.firstColumn()
	if corner.at < parties.at && x.look(x.texts(corner)) == likeIssues && x.look(x.texts(parties)) != likeParties {
		x.ask(corner, twoLayouts, rowsAreIssues(parties), rowsAreParties(parties))
		return ""
	}
	x.noteTransposed(parties, beside, rowsAreIssues(beside[0]))
	return ByParty
}

// noteTransposed warns if all names speak against the corner, which a spreadsheet keeps when it transposes.
func (x *guesser) noteTransposed(lead *Column, beside []*Column, other way) {
	issues, parties := x.look(x.texts(lead)), x.look(headingsOf(beside))
	if other.layout == ByParty {
		issues, parties = parties, issues
	}
	if parties == likeParties && issues != likeParties {
		x.noteCell(x.body-1, lead.at, "the sheet was read as this heading says. But if %s, %s", other.means, x.how(other))
	}
}

const twoLayouts = "Two layouts fit, and no heading says which. Write Issue or Party in this cell, or choose a layout."

// layoutByNames is for a sheet whose headings do not say what its rows are.
func (x *guesser) layoutByNames(lead *Column, beside []*Column) Layout {
	down, across := leadOfParties(x.texts(lead), x.Into), leadOfParties(headingsOf(beside), x.Into)
	rows := len(x.words) - x.body
	taken, other := rowsAreIssues(beside[0]), rowsAreParties(lead)
	switch {
	case across-down >= clearLead:
	case down-across >= clearLead && rows <= maxParties:
		taken, other = other, taken
	case rows > maxArticles:
		x.mistake(x.header, lead.at, "No layout fits: no heading says Article, Issue or Party, and the sheet has more than %d rows. Is it a table of positions?", maxArticles)
		return ""
	default:
		x.ask(lead, twoLayouts, taken, other)
		return ""
	}
	x.note("%s says neither Issue nor Party, so the layout was inferred from the names. If %s, %s",
		x.place(x.header, lead.at), other.means, x.how(other))
	return taken.layout
}

// layoutOfValues is for a sheet without the heading Value, which can have a row for each value all the same: its
// headings can be in any language. It reports whether that is so, or whether it has asked.
func (x *guesser) layoutOfValues(titles *Column, beside []*Column) (_ Layout, isSettled bool) {
	values, others := beside[0], beside[1:]
	isSide := func(word string) bool { return sideOf(word).kind == plainSide }
	switch {
	case x.wanted[values] != "", x.namesParty(values, titles):
		return "", false
	case x.hasWalkAways(titles, values):
		return ByValue, true
	case x.isMostly(values, isSide) || !x.hasRowsOfValues(titles, values, others):
		return "", false
	case x.repeats(titles) && x.isMostly(values, aspectHead().MatchString):
		x.mistake(x.body, values.at, "Positions, fallbacks and red lines need columns, not rows. "+
			"Keep one row for each issue, with headings such as: North position, North red line.")
		return "", true
	}
	asValues := way{means: "column " + values.Name + " has the values of the issues", layout: ByValue}
	const question = "Two layouts fit, and no heading says which. If this column has values, write Value in this cell. " +
		"Otherwise, choose a layout."
	switch {
	case slices.ContainsFunc(others, x.hasChoices):
	case len(others) == 0:
		return "", false
	case slices.ContainsFunc(others, x.hasWords): // values fit badly, so any hint at another layout is enough
		hasHint := titles.at == x.title || x.look(headingsOf(beside)) == likeParties || x.look(x.texts(titles)) == likeParties
		return ByValue, !hasHint
	case len(others) == 1 && x.Into == nil && x.repeats(values) && !x.isMostly(values, isVote):
		x.ask(values, question, asValues, way{means: "each row is one party on one issue", layout: Long})
		return "", true
	case x.isMostly(values, isNumeral) && x.look(headingsOf(others)) != likeParties && (len(others) == 1 || x.hasSingleRow(titles)):
		x.ask(values, question, asValues, rowsAreIssues(values))
		return "", true
	}
	return ByValue, true
}

// namesParty reports whether a heading is the name of a party. Where the corner is in capitals, these tell nothing.
func (x *guesser) namesParty(c, corner *Column) bool {
	name := c.Heading
	if acronym().MatchString(corner.Heading) {
		name = key(name)
	}
	_, a := splitAspect(name)
	return x.look([]string{name}) == likeParties || a == positionAspect && x.repeatsAspect(c)
}

// repeatsAspect reports whether another heading has an aspect, too. "Position" alone can head the values.
func (x *guesser) repeatsAspect(c *Column) bool {
	return slices.ContainsFunc(x.after(c), func(other *Column) bool {
		_, a := splitAspect(other.Heading)
		return a == positionAspect
	})
}

// hasWalkAways reports whether a row has the walk-aways. A party would have a cell where the values have none.
func (x *guesser) hasWalkAways(titles, values *Column) bool {
	return slices.ContainsFunc(x.words[x.body:], func(row []string) bool {
		title, value := row[titles.at], row[values.at]
		return remarks.WalkRow().MatchString(cmp.Or(title, value)) && (title == "" || title == value || !isMark(value) && x.repeats(titles) || isBlank(value))
	})
}

// hasRowsOfValues looks for what only the layout of values has: articles with several rows, a draft's x, or ranges.
func (x *guesser) hasRowsOfValues(titles, values *Column, others []*Column) bool {
	isStretch := func(word string) bool {
		stretch, _ := x.rowStretch(word)
		return stretch != nil
	}
	hasLimits := func(c *Column) bool {
		return x.isMostly(c, func(word string) bool { return stanceOf(word).word != "" })
	}
	isDraft := func(c *Column) bool {
		isNamed := draftHead().MatchString(key(c.Heading)) || author().MatchString(c.Heading) || labelSuggestsPlan(c.Heading)
		return isNamed && x.isMostly(c, isX)
	}
	return x.repeats(titles) || slices.ContainsFunc(others, isDraft) || x.isMostly(values, isStretch) && slices.ContainsFunc(others, hasLimits)
}

// hasSingleRow reports whether some title has only one row, and so no values to choose from.
func (x *guesser) hasSingleRow(titles *Column) bool {
	rows, title := map[string]int{}, ""
	for _, row := range x.words[x.body:] {
		title = cmp.Or(row[titles.at], title)
		if filledIn(row) > 1 {
			rows[title]++
		}
	}
	return slices.Contains(slices.Collect(maps.Values(rows)), 1)
}

// hasChoices reports whether a column has mostly what is written beside a value: an x, or a word such as "refuses".
func (x *guesser) hasChoices(c *Column) bool { return x.isMostly(c, isPosition) }

// hasWords reports whether a column that can be a party has mostly what cannot stand beside a value.
func (x *guesser) hasWords(c *Column) bool {
	head := key(c.Heading)
	if remarks.NotesWord().MatchString(head) || doubtHead().MatchString(head) || isArticleHead(head) {
		return false
	}
	return x.isMostly(c, func(word string) bool {
		isPoints := isNumeral(pointsWord().ReplaceAllString(word, ""))
		return !isMark(word) && !isVote(word) && !isPoints && !isLimitText(word)
	})
}

// isVote reports whether a key can be a mark for, against or neutral.
func isVote(word string) bool {
	return sideOf(word).kind != noSide || unknown().MatchString(word) || isOneOf(word, "1", "0", "-1")
}

// lacksNames makes a mistake if a table lacks its headings, or the names of its rows, and reports that.
func (x *guesser) lacksNames(lead *Column, beside []*Column, isHeaded bool) bool {
	switch rowsAreAlike := x.hasLikeRows(lead, beside); {
	case !isHeaded && arePositions(beside):
		x.mistake(x.header, lead.at, "This row has positions, and no row above it has headings. Add one, such as: Issue, "+
			"North, South. For parties in rows, start it with Party; for a row for each value, with Article, Value.")
	case rowsAreAlike && x.isMostly(lead, isVote):
		x.mistake(x.header, 0, "No column says what the rows are about: all have only marks. Insert a first column, with Issue and the titles of the issues, or with Party and the names of the parties.")
	case rowsAreAlike && !isHeaded:
		x.mistake(x.header, lead.at, "Several rows of marks have the same name in this column. "+
			"Give each a unique name, and write Party or Issue into this cell.")
	}
	return len(x.mistakes) > 0
}

// hasLikeRows reports whether a table of marks has rows that its first two columns do not tell apart. So it
// has no row for each value either.
func (x *guesser) hasLikeRows(lead *Column, beside []*Column) bool {
	hasOthers := func(c *Column) bool { return !x.isEmpty(c) && !x.isMostly(c, isVote) }
	if len(beside) < 2 || slices.ContainsFunc(beside, hasOthers) {
		return false
	}
	seen := map[[2]string]bool{}
	for _, row := range x.words[x.body:] {
		pair := [2]string{row[lead.at], row[beside[0].at]}
		if seen[pair] && pair[0] != "" {
			return true
		}
		seen[pair] = true
	}
	return false
}

// arePositions reports whether what was taken for headings is a row of positions. The first can be a value.
func arePositions(headings []*Column) bool {
	rest := terse.Each(headingsOf(headings[1:]), key)
	isWord := func(head string) bool { return !isMark(head) }
	isOurs := func(head string) bool { return isPosition(head) && !redLineHead().MatchString(head) }
	return len(rest) > 0 && !slices.ContainsFunc(rest, isWord) || slices.ContainsFunc(rest, isOurs)
}
