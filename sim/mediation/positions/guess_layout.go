package positions

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/parley-sim/parley/node/support/advice"
	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/text"
)

// This file finds the layout from the headings. A word such as Policy or State says what the rows are only in
// the corner. Further right, it can be the title of one issue, or the name of one party.

// chooseLayout settles the layout, or makes the only mistake: no cell has a meaning before.
func (x *guesser) chooseLayout() {
	switch x.layout = cmp.Or(x.Layout, x.headedLayout()); {
	case x.layout == "":
		x.askForLayout()
	case !slices.Contains(Layouts, x.layout):
		x.mistakes = Mistakes{fmt.Sprintf("Unknown layout %s (available: values, issues, parties, long).", grid.Quoted(string(x.layout)))}
		x.layout = ""
	}
}

// headedLayout returns the layout that the headings and the chosen roles name, or "" for none or several.
func (x *guesser) headedLayout() Layout {
	corner, l := x.firstColumn(), x.namedLongColumns()
	partiesLead := x.wanted[corner] == RoleParty || x.wanted[corner] == "" && partiesHead().MatchString(key(corner.Heading))
	switch {
	case x.isLong(l):
		return Long
	case len(x.candidates()) < 2:
		return ""
	case x.chosenAs(RoleValue) != nil:
		return ByValue
	case l.hasPartyAndIssue(), partiesLead && x.title >= 0:
		return ""
	case partiesLead:
		return ByParty
	case x.title < 0 && x.headedAs(plainPartyHead) != nil && !memberHead().MatchString(key(corner.Heading)): // but Name, Party can be either
		return ByParty
	case x.title < 0:
		return ""
	case x.value >= 0:
		return ByValue
	}
	return ByIssue
}

// askForLayout names each layout for which the sheet has enough columns, with the roles that these would have.
func (x *guesser) askForLayout() {
	issues, l := x.issueColumn(), x.filledLongColumns()
	if len(x.candidates()) < 2 {
		x.mistake(x.header, issues.at, "No layout fits: the sheet needs a column for the issues, and others beside it. "+
			"Write headings such as: Issue, North, South.")
		return
	}
	x.mistake(x.header, x.firstColumn().at, "The headings do not say which layout the sheet has. Use the headings of one, or choose it.")
	x.offer(ByIssue, "Issue, then the parties", []*Column{issues}, RoleArticle)
	x.offer(ByParty, "Party, then the issues", []*Column{x.partyColumn()}, RoleParty)
	if len(x.candidates()) > 2 {
		x.offer(ByValue, "Term, Value, then the plans and the parties", []*Column{issues, x.valueColumn()}, RoleArticle, RoleValue)
		x.offer(Long, "Party, Issue, Position", []*Column{l.party, l.issue, l.position}, RoleParty, RoleArticle, RolePosition)
	}
}

// offer says how the user chooses a layout: by headings, and by a command unless the sheet is in the page.
func (x *guesser) offer(layout Layout, headings string, columns []*Column, roles ...Role) {
	if slices.Contains(columns, nil) {
		return
	}
	command := fmt.Sprintf("%s --layout %s", x.Command, layout)
	for i, c := range columns {
		if x.wanted[c] == "" {
			command += fmt.Sprintf(" --column %s=%s", c.Name, roles[i])
		}
	}
	line := fmt.Sprintf("%s (%s)", text.UpperFirst(layout.Words()), headings)
	if x.Command != "" {
		line += ": " + advice.Bare(command)
	}
	x.mistakes = append(x.mistakes, line)
}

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
func (x *guesser) headedAs(heads ...pattern) *Column { return x.headedAmong(x.columns, heads) }

func (x *guesser) headedAmong(columns []*Column, heads []pattern) *Column {
	for _, head := range heads {
		if c := first(columns, func(c *Column) bool { return x.wanted[c] == "" && head().MatchString(key(c.Heading)) }); c != nil {
			return c
		}
	}
	return nil
}

// headedArticles returns the column whose heading says that it has the issues, or nil.
func (x *guesser) headedArticles() *Column {
	all := x.candidates()
	isBeyondCorner := func(c *Column) bool {
		return !isArticleHead(key(c.Heading)) && !doubtHead().MatchString(key(c.Heading))
	}
	corner := all
	if i := slices.IndexFunc(all, isBeyondCorner); i >= 0 {
		corner = all[:i]
	}
	isTitle := func(word string) bool { return !isNumeral(word) }
	titles := terse.Filter(corner, func(c *Column) bool { return x.hasAny(c, isTitle) }) // in Article, Topic, the first only numbers the rows
	c := cmp.Or(x.headedAmong(titles, articleHeads), x.headedAmong(corner, articleHeads))
	if c == nil && x.headedAs(valueHeads...) != nil && x.headedAmong(all[:min(len(all), 1)], []pattern{partiesHead}) == nil {
		return x.headedAs(articleHeads...)
	}
	return cmp.Or(c, x.headedAs(issueHead))
}

func isArticleHead(head string) bool { return headed([]string{head}, articleHeads) >= 0 }

// headedValues returns the column whose heading says that it has the values, or nil.
func (x *guesser) headedValues() *Column {
	c := x.headedAs(valueHeads...)
	if c != nil && key(c.Heading) == "options" && len(x.between(x.issueColumn().at, c.at)) > 0 { // Issue, North, South, Options
		return nil
	}
	return c
}

// issueColumn returns the column of the issues, if these have rows.
func (x *guesser) issueColumn() *Column {
	if x.title >= 0 {
		return x.columns[x.title]
	}
	return x.firstColumn()
}

// valueColumn returns the column of the values, if these have rows. It can be nil.
func (x *guesser) valueColumn() *Column {
	issues := x.issueColumn()
	if c := cmp.Or(x.chosenAs(RoleValue), x.headedAs(valueHeads...)); c != nil && c != issues {
		return c
	}
	return first(x.between(issues.at, len(x.columns)), func(c *Column) bool { return x.wanted[c] == "" })
}

// partyColumn returns the column of the parties, if each has a row.
func (x *guesser) partyColumn() *Column {
	corner := x.firstColumn()
	if x.wanted[corner] == RoleParty {
		return corner
	}
	return cmp.Or(x.chosenAs(RoleParty), x.headedAs(partiesHead), corner)
}

// firstColumn returns the first column whose heading is not that of notes, row numbers or sections.
func (x *guesser) firstColumn() *Column {
	hasNames := func(c *Column) bool {
		return x.wanted[c] != "" || !doubtHead().MatchString(key(c.Heading)) || isArticleHead(key(c.Heading))
	}
	return cmp.Or(first(x.candidates(), hasNames), x.columns[0])
}
