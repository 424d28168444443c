package positions

import (
	"fmt"
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/mediation/remarks"
	"github.com/parley-sim/parley/sim/text"
)

// giveRoles gives each column of the sheet its role.
func (x *guesser) giveRoles() {
	switch x.layout {
	case Long:
		x.rolesOfLong()
	case ByParty:
		x.rolesBesideParties(x.partyColumn())
	case ByIssue:
		x.title, x.value = x.issueColumn().at, -1
		x.rolesBesideArticles()
	default:
		if x.findValueColumn(); len(x.mistakes) == 0 {
			x.rolesBesideArticles()
		}
	}
}

// findValueColumn settles which columns have the articles and the values. Without their headings, they are the first two.
func (x *guesser) findValueColumn() {
	x.title = x.issueColumn().at
	if values := x.valueColumn(); values != nil {
		x.value = values.at
		return
	}
	x.mistake(x.header, x.title, "The sheet needs columns for the terms and their values, and others beside them. "+
		"Write headings such as: Article, Value, First draft, North, South.")
}

// rolesBesideArticles is for a table whose articles have rows.
func (x *guesser) rolesBesideArticles() {
	for _, c := range x.columns {
		c.owner = c.Heading
		x.giveRole(c)
	}
	open := x.open()
	isLast := x.value < 0 && len(open) > 1 && open[len(open)-1].at < x.title
	for _, c := range open {
		if c.at < x.title && !isLast && x.describesArticles(c) {
			c.Role, c.Says, c.Doubt = RoleNotes, "not read", "It comes before the terms, and has no x and no word such as refuses."
		}
	}
	if x.value < 0 {
		x.rolesInWords()
	} else {
		x.rolesBesideValues()
	}
}

// describesArticles reports whether nothing shows that a column is a draft or a party.
func (x *guesser) describesArticles(c *Column) bool {
	if x.wanted[c] != "" || x.knownRole(c) != "" || c.Heading == "" && x.isEmpty(c) || x.mustBeParty(c) {
		return false
	}
	walks := x.value >= 0 && x.walkRow() > 0 && x.word(x.walkRow(), c.at) != ""
	return !walks && !x.hasAny(c, isPosition)
}

func (x *guesser) giveRole(c *Column) {
	switch wanted := x.wanted[c]; {
	case c.at == x.title:
		c.Role = RoleArticle
	case c.at == x.value:
		c.Role = RoleValue
	case wanted == RoleArticle, wanted == RoleValue && x.value >= 0:
		x.mistake(x.header, c.at, "Only one column can have the role %s.", wanted)
	case wanted == RoleValue, wanted == RolePosition:
		x.mistake(x.header, c.at, "This column cannot have the role %s in a sheet with %s.", wanted, x.layout.Words())
	case wanted == RoleBridge && x.value >= 0:
		x.mistake(x.body-1, c.at, "The role “bridge” is for a sheet with one row for each term. Here, give each further value a row.")
	case wanted != "":
		c.Role = wanted
	default:
		x.roleByHeading(c)
	}
}

func (x *guesser) roleByHeading(c *Column) {
	switch head := key(c.Heading); {
	case x.isStruck(x.body-1, c.at):
		c.Role, c.Heading, c.Says = RoleNotes, x.g.Cells[x.body-1][c.at].Text, "its heading is struck out, so it is not read"
	case x.knownRole(c) != "":
	case wordingHead().MatchString(head):
		c.Role = RoleWording
	case numberHead().MatchString(head):
		c.Role, c.Says = RoleNotes, "row numbers, which are not read"
	case x.mustBeParty(c):
	case remarks.Head().MatchString(head), remarks.NotesWord().MatchString(key(c.group)), remarks.NotesWord().MatchString(head) && !x.hasAny(c, isPosition):
		c.Role = RoleNotes
	case remarks.NotesWord().MatchString(head) && !author().MatchString(head):
		c.Role = RoleNotes
		x.mistake(x.body-1, c.at, "The heading suggests notes, but the column has positions. Choose with --column %s=notes, %[1]s=party or %[1]s=draft.", c.Name)
	case doubtHead().MatchString(head), isArticleHead(head) && !x.hasAny(c, isPosition):
		c.Role, c.Says, c.Doubt = RoleNotes, "not read", "Its heading does not look like the name of a party or a draft."
	}
}

// mustBeParty reports whether a column is a party whatever words its name has, as "Private sector" has one for
// remarks: it stands under the heading Party, or it has a red line. A heading that is only a role is no name.
func (x *guesser) mustBeParty(c *Column) bool {
	head := key(c.Heading)
	owner, a := splitAspect(c.Heading)
	isRole := remarks.Are(c.Heading) || doubtHead().MatchString(head) || isPlainDraft(head) || remarks.NotesWord().MatchString(key(c.group))
	hasAuthor := author().MatchString(head) || assumedFor().MatchString(head) || namesPrivatePlan(c.Heading)
	if head == "" || isRole || hasAuthor || owner == "" || a != noAspect && !x.areParties {
		return false
	}
	return x.areParties || x.showsRedLines(c)
}

// showsRedLines reports whether a column has a red line in a cell, or another column with its red lines.
func (x *guesser) showsRedLines(c *Column) bool {
	hasItsRedLines := func(o *Column) bool {
		owner, isIts := strings.CutPrefix(o.Heading, c.Heading+" ")
		return isIts && redLineHead().MatchString(key(owner))
	}
	return x.hasAny(c, HasRedLine) || slices.ContainsFunc(x.columns, hasItsRedLines)
}

// isPlainDraft reports whether a key is "draft" or "draft 2".
func isPlainDraft(head string) bool { return strings.TrimRight(head, " 0123456789") == "draft" }

// rolesBesideParties is for a sheet with a row for each party, and a column for each issue.
func (x *guesser) rolesBesideParties(names *Column) {
	findAspects(x.columns)
	uses := map[string]int{}
	for _, c := range x.columns {
		uses[key(c.Heading)]++
	}
	for _, c := range x.columns {
		head, wanted := key(c.Heading), x.wanted[c]
		isAside := remarks.Head().MatchString(head) || numberHead().MatchString(head) || c.aspect == otherAspect
		describes := c.at < names.at || aboutPartyHead().MatchString(head) || partiesHead().MatchString(head)
		c.Role, c.Says, c.Instead = RoleNotes, "notes, which are not read", RoleArticle
		switch {
		case c == names:
			c.Role, c.Says = RoleParty, "the parties"
		case wanted == RoleNotes, head == "" && x.isEmpty(c):
		case wanted != "" && wanted != RoleArticle:
			x.mistake(x.body-1, c.at, "In a sheet with %s, one column must have the role “party”, "+
				"and the others “article” or “notes”.", ByParty.Words())
		case wanted == "" && (isAside || x.isStruck(x.body-1, c.at)):
		case wanted == "" && describes:
			c.Says, c.Doubt = "not read", "It seems to describe the parties rather than an issue."
		case head == "":
			x.mistake(x.body-1, c.at, "This column has no heading. Write the title of its issue, or Notes.")
		case c.aspect.isLimit():
			c.Role, c.Says = RoleArticle, fmt.Sprintf("the %ss on %s", c.part(), text.Quoted(c.owner))
		case isAboutLimits(head), wanted == "" && remarks.Are(c.Heading):
			c.Role, c.Says = RoleArticle, quotedSays
		default:
			c.Role, c.Says = RoleArticle, "a term"
		}
		if uses[head] > 1 && c.group != "" {
			c.owner = c.group + ": " + c.owner
		}
	}
}
