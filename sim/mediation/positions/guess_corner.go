package positions

import (
	"cmp"
	"slices"
	"strings"
)

// This file finds the column that says what each row is about. A word such as Policy or Options heads that
// column, or the values, only near the corner. Further right, it is the title of one issue or of remarks.

// findArticlesAndValues finds the columns Article and Value, if the user or their headings name them.
func (x *guesser) findArticlesAndValues() {
	if c := cmp.Or(x.chosenAs(RoleArticle), x.headedArticles()); c != nil {
		x.title = c.at
	}
	if c := cmp.Or(x.chosenAs(RoleValue), x.headedValues()); c != nil {
		x.value = c.at
	}
}

// headedAs returns the column that has one of some headings and no chosen role, or nil.
func (x *guesser) headedAs(heads ...pattern) *Column {
	return x.headedBut(nil, heads)
}

func (x *guesser) headedBut(other *Column, heads []pattern) *Column {
	for _, head := range heads {
		c := first(x.columns, func(c *Column) bool { return c != other && x.wanted[c] == "" && head().MatchString(key(c.Heading)) })
		if c != nil {
			return c
		}
	}
	return nil
}

// headedArticles returns the column whose heading says that it has the issues, or nil. It also finds its rival.
func (x *guesser) headedArticles() *Column {
	c := x.headedAs(articleHeads...)
	if c != nil && x.isMostly(c, isNumeral) { // such as Item before Topic
		c = cmp.Or(x.headedBut(c, articleHeads), c)
	}
	if c != nil && x.isLastRemark(c) {
		c = x.headedBut(c, articleHeads)
	}
	if c == nil {
		return nil
	}
	names := first(x.between(-1, c.at), x.namesRows)
	if names == nil {
		return c
	}
	head, corner, gap := key(c.Heading), key(names.Heading), len(x.between(names.at, c.at))
	switch {
	case gap > 1 && isArticleHead(corner):
		return names
	case isIssueHead(head):
	case gap > 0 && isQualified(head) && x.headedAs(positionHead) == nil, x.isMostly(c, isVote):
		return nil
	case gap > 0, isQualified(head), memberHead().MatchString(corner):
		x.rival = names
	}
	return c
}

// isLastRemark reports whether a column such as "Open questions" ends a table whose rows have their names before it.
func (x *guesser) isLastRemark(c *Column) bool {
	before := x.between(-1, c.at)
	return isQualified(key(c.Heading)) && len(x.after(c)) == 0 && len(before) > 2 && x.hasNames(before[0]) && !x.repeats(c)
}

func isArticleHead(head string) bool { return headed([]string{head}, articleHeads) >= 0 }

// isIssueHead reports whether a heading is one of the two that the manual names. No issue has such a title.
func isIssueHead(head string) bool { return isOneOf(strings.TrimSuffix(head, "s"), "issue", "article") }

// isQualified reports whether a heading of issues has a word before it, as "Key issue" and "Foreign policy" have.
func isQualified(head string) bool {
	_, rest, isLonger := strings.Cut(head, " ")
	return isLonger && isArticleHead(head) && isArticleHead(rest)
}

// namesRows reports whether a column gives each row a name of its own.
func (x *guesser) namesRows(c *Column) bool {
	head := key(c.Heading)
	isSection := doubtHead().MatchString(head) && !isArticleHead(head)
	return !isSection && !x.isEmpty(c) && !x.repeats(c) && !x.isMostly(c, isMark)
}

// headedValues returns the column whose heading says that it has the values, or nil.
func (x *guesser) headedValues() *Column {
	c, lead := x.headedAs(valueHeads...), x.issueColumn()
	if c == nil || x.repeats(lead) {
		return c
	}
	before := x.between(lead.at, c.at)
	hasMarks := func(other *Column) bool { return other != c && !x.hasWords(other) }
	if len(before) > 0 && !slices.ContainsFunc(x.after(lead), hasMarks) { // Issue, North, South, Options
		return nil
	}
	return c
}

// headedParties returns the column whose heading says that each row is a party, or nil.
func (x *guesser) headedParties() *Column {
	all := x.candidates()
	parties := first(all, func(c *Column) bool { return partiesHead().MatchString(key(c.Heading)) })
	switch {
	case parties == nil:
		return nil
	case x.title >= 0:
		isFirst := parties == all[0] || x.rival != nil
		if isFirst && parties.at < x.title && !x.repeats(parties) && x.chosenAs(RoleArticle) == nil {
			return parties
		}
		return nil
	case memberHead().MatchString(key(all[0].Heading)) && x.repeats(parties): // Name before Party
		return all[0]
	}
	return parties
}

// issueColumn returns the column of the issues, if these have rows.
func (x *guesser) issueColumn() *Column {
	if x.title >= 0 {
		return x.columns[x.title]
	}
	return x.firstColumn()
}

// partyColumn returns the column of the parties, if each has a row.
func (x *guesser) partyColumn() *Column {
	return cmp.Or(x.chosenAs(RoleParty), x.headedParties(), x.rival, x.issueColumn())
}

// firstColumn returns the first column that has more than the numbers of the rows, or their sections.
func (x *guesser) firstColumn() *Column {
	all := x.candidates()
	if len(all) == 0 {
		return x.columns[0]
	}
	isAside := x.isMostly(all[0], isNumeral) || doubtHead().MatchString(key(all[0].Heading))
	if isAside && len(all) > 2 && !x.isMostly(all[1], isMark) {
		return all[1]
	}
	return all[0]
}
