package positions

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// This file finds the layout with one row for each party and issue.

// longColumns are the columns of that layout. value can be nil.
type longColumns struct{ party, issue, value, position *Column }

var idSuffix = grid.Pattern(`[ _:]+(?:id|no\.|nr\.?)$`)

// namedLongColumns returns the columns that the user or their headings name.
func (x *guesser) namedLongColumns() longColumns {
	l := longColumns{
		party:    cmp.Or(x.chosenAs(RoleParty), x.headedAs(partiesHead, memberHead)),
		value:    cmp.Or(x.chosenAs(RoleValue), x.headedAs(valueHeads...)),
		position: cmp.Or(x.chosenAs(RolePosition), x.headedAs(positionHead)),
	}
	isOneIssue := x.rival != nil && l.position == nil && x.Layout == ""
	if x.title >= 0 && x.columns[x.title] != l.party && !isOneIssue {
		l.issue = x.columns[x.title]
	}
	for _, c := range x.columns { // a data set can have only numbers for them: party_id, statement_id
		what := idSuffix().ReplaceAllString(key(c.Heading), "")
		switch {
		case l.position == nil || x.wanted[c] != "" || what == key(c.Heading):
		case l.party == nil && partiesHead().MatchString(what):
			l.party = c
		case l.issue == nil && isArticleHead(what):
			l.issue = c
		}
	}
	return l
}

// hasLimits reports whether the heading of a column is only a word such as Red line or Fallback.
func (x *guesser) hasLimits(c *Column) bool {
	owner, a := splitAspect(c.Heading)
	return x.wanted[c] == "" && owner == "" && a.isLimit()
}

// unnamed returns the columns that can have a part which no heading names.
func (x *guesser) unnamed(l longColumns) []*Column {
	return slices.DeleteFunc(x.candidates(), func(c *Column) bool {
		head := key(c.Heading)
		isAside := remarks.NotesWord().MatchString(head) || doubtHead().MatchString(head) && !pointsHead().MatchString(head)
		isNamed := x.wanted[c] != "" || x.hasLimits(c) || slices.Contains([]*Column{l.party, l.issue, l.value, l.position}, c)
		return isAside || isNamed || l.position != nil && x.isLastRemark(c)
	})
}

// hasNames reports whether a column has words that are no marks. It can be nil.
func (x *guesser) hasNames(c *Column) bool {
	isNoName := func(word string) bool { return isMark(word) || stanceOf(word).word != "" }
	return c != nil && !x.isEmpty(c) && !x.isMostly(c, isNoName)
}

// isLong reports whether one column has the parties, and another the issues.
func (x *guesser) isLong() bool {
	l := x.namedLongColumns()
	rest := x.unnamed(l)
	isHeaded := x.hasNames(l.party) && x.wanted[l.party] == ""
	hasNumbers := l.party != nil && x.isMostly(l.party, isNumeral) && x.repeats(l.party)
	switch {
	case x.chosenAs(RolePosition) != nil:
		return true
	case l.issue != nil && l.position != nil && (isHeaded || hasNumbers):
		return true
	case isHeaded && l.issue != nil && l.value != nil:
		return len(rest) <= 1
	case isHeaded && l.issue != nil && len(rest) <= 1 && slices.ContainsFunc(x.columns, x.hasLimits):
		return true
	case isHeaded && l.issue != nil && len(rest) == 1:
		isOneOfSeveral := l.party.at < l.issue.at && !isIssueHead(key(l.issue.Heading)) // Party, Term, Area
		return x.repeats(l.party) || x.repeats(l.issue) && !isOneOfSeveral
	case isHeaded && l.issue != nil:
		return partiesHead().MatchString(key(l.party.Heading)) && x.repeats(l.party) && x.repeats(l.issue)
	case l.value != nil:
		return false
	case isHeaded:
		hasIssues := l.position != nil && len(rest) > 0 || len(rest) == 2 && x.repeats(rest[0])
		return hasIssues && x.repeats(l.party)
	}
	// Without the heading Party, two columns must repeat their names, and one other must remain.
	all := slices.DeleteFunc(slices.Concat([]*Column{l.issue}, rest, []*Column{l.position}), func(c *Column) bool { return c == nil })
	repeatsNames := func(c *Column) bool { return x.hasNames(c) && x.repeats(c) }
	if len(all) != 3 || !repeatsNames(all[0]) || !repeatsNames(all[1]) {
		return false
	}
	return l.position != nil || x.longParty(all[0], all[1]) != nil
}

// longParty returns which of two columns looks like the parties, or nil.
func (x *guesser) longParty(a, b *Column) *Column {
	switch left, right := x.look(x.texts(a)), x.look(x.texts(b)); {
	case left == likeParties && right != likeParties:
		return a
	case right == likeParties && left != likeParties:
		return b
	}
	return nil
}

// findLongColumns fills the parts that no heading names from left to right, unless it has to ask.
func (x *guesser) findLongColumns() longColumns {
	l := x.namedLongColumns()
	rest := x.unnamed(l)
	having := func(c *Column, what string, role Role) way {
		return way{grid.Quoted(c.Heading) + " has the " + what, Long, c, role}
	}
	switch mayAsk := x.Layout == ""; {
	case len(rest) < 2:
	case l.party == nil && l.issue == nil:
		if l.party = x.longParty(rest[0], rest[1]); l.party == nil && mayAsk {
			x.ask(rest[0], "No heading says which column has the parties. Write Party above it, or set the column’s role.",
				having(rest[0], "parties", RoleParty), having(rest[1], "parties", RoleParty))
		}
		rest = x.unnamed(l)
	case l.party != nil && l.issue != nil && l.position == nil && mayAsk:
		x.ask(rest[0], "No heading says which column has the positions. Write Position above it, or set the column’s role.",
			having(rest[0], "positions", RolePosition), having(rest[1], "positions", RolePosition))
	}
	for _, part := range []**Column{&l.party, &l.issue, &l.position} {
		if *part == nil && len(rest) > 0 {
			*part, rest = rest[0], rest[1:]
		}
	}
	if l.position == nil {
		l.position, l.value = l.value, nil
	}
	if l.party == nil || l.issue == nil || l.position == nil && !slices.ContainsFunc(x.columns, x.hasLimits) {
		x.mistake(x.header, 0, "A sheet with %s needs three columns. Write the headings Party, Issue and Position.", Long.Words())
	}
	return l
}

func (x *guesser) rolesOfLong() {
	l := x.findLongColumns()
	if len(x.mistakes) > 0 {
		return
	}
	for _, c := range x.columns {
		switch {
		case c == l.party:
			c.Role, c.Says = RoleParty, "the parties"
		case c == l.issue:
			c.Role, c.Says = RoleArticle, "the terms"
		case c == l.value:
			c.Role, c.Says = RoleValue, "their values"
		case c == l.position:
			c.Role, c.Says = RolePosition, "the positions"
		case x.hasLimits(c):
			_, c.aspect = splitAspect(c.Heading)
			c.Role, c.Says = RolePosition, "the "+c.part()+"s"
		default:
			c.Role, c.Says = RoleNotes, "notes, which are not read"
		}
	}
}
