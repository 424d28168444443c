package positions

import (
	"fmt"
	"slices"

	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// rolesInWords tells parties, drafts and remarks apart in a table with one row for each issue.
func (x *guesser) rolesInWords() {
	open, beside := x.open(), x.columns[x.title+1:]
	if len(open) > 0 && open[0].at < x.title {
		beside = slices.Concat(x.columns[:x.title], beside)
	}
	findAspects(beside)
	findOwners(open)
	for _, c := range open {
		owner, _ := cutPrivateLabel(c.owner)
		if m := author().FindStringSubmatch(owner); m != nil && c.aspect.isLimit() {
			c.owner = m[2]
		}
		if x.wanted[c] == "" {
			x.roleInWords(c)
		}
	}
	x.findAuthors(open)
	x.findStrayLimits(open)
}

func (x *guesser) roleInWords(c *Column) {
	ownerIsNotes := func(o *Column) bool {
		return x.wanted[o] == RoleNotes && o.aspect <= positionAspect && o.owner == c.owner
	}
	switch head := key(c.Heading); {
	case x.knownRole(c) != "":
		c.Role = x.knownRole(c)
	case c.aspect.isLimit() && slices.ContainsFunc(x.columns, ownerIsNotes):
		c.Role = RoleNotes
	case c.aspect == otherAspect:
		c.Role, c.Says = RoleNotes, fmt.Sprintf("notes on %s, which are not read", c.owner)
	case c.aspect != noAspect:
		c.Role = RoleParty
	case x.hasLimits(c):
		c.quote("Its heading does not include a party’s name, as in “North red line”.")
	case aspectHead().MatchString(head):
		c.Role, c.Says, c.Doubt = RoleNotes, "not read", "Its heading does not include a party’s name, as in “North position”."
	case author().MatchString(head), assumedFor().MatchString(head), namesPrivatePlan(c.Heading):
		c.Role = RoleDraft
	case x.mayNamePrivatePlan(c):
		x.mistake(x.body-1, c.at, "%s can be a party or a plan. For a party, remove the label. For a plan, write (private draft) instead.",
			grid.Quoted(c.Heading))
	case x.mustBeParty(c):
		c.Role = RoleParty
		if draftHead().MatchString(head) || bridgeHead().MatchString(head) {
			c.Doubt = "If it is a plan rather than a party, write (private draft) or (by …) after its name."
		}
	case bridgeHead().MatchString(head), headed([]string{head}, valueHeads) >= 0:
		c.Role = RoleBridge
	case draftHead().MatchString(head):
		c.Role = RoleDraft
	case remarks.AnalystWord().MatchString(head):
		c.Role, c.Says, c.Doubt = RoleNotes, "not read", "It looks like remarks rather than a party."
	default:
		c.Role = RoleParty
	}
}

// findAuthors lets a paper stand for its author, if that has no column: "North (by North)".
func (x *guesser) findAuthors(open []*Column) {
	taken := map[string]bool{}
	for _, c := range open {
		if c.Role == RoleParty && !c.aspect.isLimit() && !author().MatchString(c.unlabelled()) {
			taken[bare(c.owner)] = true
		}
	}
	needsParties := len(taken) < 2 && x.Into == nil
	for _, c := range open {
		m := author().FindStringSubmatch(c.unlabelled())
		if m == nil || c.Role == RoleNotes {
			continue
		}
		by := bare(m[2])
		isOwn, isChosen := m[1] == "" || bare(m[1]) == by, x.wanted[c] != ""
		switch {
		case taken[by] || isMediator(by):
			if c.Role == RoleParty {
				c.Role = RoleDraft
			}
		case c.Role == RoleParty, !isChosen && (isOwn || needsParties):
			c.Role, c.owner, taken[by] = RoleParty, m[2], true
		}
	}
}

// findStrayLimits finds the columns of limits whose heading names no party of the sheet: "Known red lines".
func (x *guesser) findStrayLimits(open []*Column) {
	parties, uses := map[string]bool{}, map[string]int{}
	for _, c := range open {
		if c.Role == RoleParty && !c.aspect.isLimit() {
			parties[bare(c.owner)] = true
		}
		if c.Role == RoleParty && !c.isMade {
			uses[bare(c.owner)]++
		}
	}
	for _, c := range open {
		isKnown := parties[bare(c.owner)] || uses[bare(c.owner)] > 1 || x.wanted[c] != "" || x.knownRole(&Column{Heading: c.owner}) == RoleParty
		if c.Role == RoleParty && len(parties) > 0 && !isKnown {
			c.quote(fmt.Sprintf("No column has the positions of %s. If it is a party, write the same name in both headings.", grid.Quoted(c.owner)))
		}
	}
}
