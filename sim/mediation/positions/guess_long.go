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
	if x.title >= 0 {
		l.issue = x.columns[x.title]
	} else if l.position != nil || x.Layout == Long {
		l.issue = x.headedAs(articleHeads...)
	} else {
		l.issue = x.headedAs(plainArticleHead)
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
		return isAside || isNamed
	})
}

// isLong reports whether the headings name a column for the parties, one for the issues, and one for what they hold.
func (x *guesser) isLong(l longColumns) bool {
	switch {
	case x.chosenAs(RolePosition) != nil:
		return true
	case l.party == nil || l.issue == nil || x.wanted[l.party] != "":
		return false
	case l.position != nil:
		return true
	case len(x.unnamed(l)) > 1:
		return false
	case l.value != nil: // in Term, Value, State, Rebels, the state is one party
		return l.party.at < l.value.at || l.hasPartyAndIssue()
	}
	return slices.ContainsFunc(x.columns, x.hasLimits)
}

// hasPartyAndIssue reports whether the sheet has these two headings, which no party and no issue has for a name.
func (l longColumns) hasPartyAndIssue() bool {
	return l.party != nil && l.issue != nil && plainPartyHead().MatchString(key(l.party.Heading)) && issueHead().MatchString(key(l.issue.Heading))
}

// filledLongColumns fills the parts that no heading names from left to right.
func (x *guesser) filledLongColumns() longColumns {
	l := x.namedLongColumns()
	rest := x.unnamed(l)
	for _, part := range []**Column{&l.party, &l.issue, &l.position} {
		if *part == nil && len(rest) > 0 {
			*part, rest = rest[0], rest[1:]
		}
	}
	if l.position == nil {
		l.position, l.value = l.value, nil
	}
	return l
}

func (x *guesser) rolesOfLong() {
	l := x.filledLongColumns()
	if l.party == nil || l.issue == nil || l.position == nil && !slices.ContainsFunc(x.columns, x.hasLimits) {
		x.mistake(x.header, 0, "A sheet with %s needs three columns. Write the headings Party, Issue and Position.", Long.Words())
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
