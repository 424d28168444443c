package positions

import (
	"fmt"
	"maps"
	"slices"
	"strings"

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
	x.findRemarks(open)
	x.findAuthors(open)
	x.findStrayLimits(open)
}

var link = grid.Pattern(`^(?:https?://|www\.)`)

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
		c.Role, c.Doubt = RoleDraft, "If it is a party rather than a plan, remove the label from its name."
	case x.mustBeParty(c):
		c.Role = RoleParty
		if draftHead().MatchString(head) || bridgeHead().MatchString(head) {
			c.Doubt = "If it is a plan rather than a party, write (private draft) or (by …) after its name."
		}
	case bridgeHead().MatchString(head), headed([]string{head}, valueHeads) >= 0:
		c.Role = RoleBridge
	case draftHead().MatchString(head):
		c.Role = RoleDraft
	case x.isMostly(c, link().MatchString), remarks.AnalystWord().MatchString(head):
		c.Role, c.Says, c.Doubt = RoleNotes, "not read", "It looks like remarks rather than a party."
	default:
		c.Role = RoleParty
	}
}

// findRemarks looks for a column whose cells are unlike those of the other parties: words among marks, or long
// sentences among short values.
func (x *guesser) findRemarks(open []*Column) {
	const sentence = 50 // bytes
	parties := slices.DeleteFunc(slices.Clone(open), func(c *Column) bool { return c.Role != RoleParty || c.aspect.isLimit() })
	if len(parties) < 3 {
		return
	}
	isSide := remembered(func(word string) bool { return isMark(word) || sideOf(word).kind != noSide })
	isOurs := func(word string) bool {
		return isSide(word) || reference().MatchString(word) || remarks.RedLineMark().MatchString(word) || isLimitText(word)
	}
	length, marked := map[*Column]int{}, 0
	for _, c := range parties {
		texts := x.texts(c)
		length[c] = len(strings.Join(texts, "")) / max(1, len(texts))
		if x.isMostly(c, isSide) {
			marked++
		}
	}
	lengths := slices.Sorted(maps.Values(length))
	median, mostAreMarked := lengths[(len(lengths)-1)/2], marked >= 2 && 2*marked >= len(parties)
	for _, c := range parties {
		isNamed := x.wanted[c] != "" || x.knownRole(c) != "" || c.aspect == positionAspect
		switch {
		case isNamed || length[c] == 0 || lookOf([]string{c.Heading}, nil) == likeParties:
		case mostAreMarked && !x.hasAny(c, isOurs) && !x.mustBeParty(c):
			c.Role, c.Says, c.Doubt = RoleNotes, "not read", "It has only words, where the parties have marks or numbers."
		case length[c] >= sentence && length[c] >= 2*median:
			c.Doubt, c.Instead = "Its cells are much longer than those of the others: "+
				"check that it is a party and not a column of remarks.", RoleNotes
		}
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
