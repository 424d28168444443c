package positions

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// aspect says which side of a party a column has, if it has several: "North position", "North red line".
type aspect int

const (
	noAspect aspect = iota
	positionAspect
	otherAspect // such as its interests
	redLineAspect
	fallbackAspect
	bottomLineAspect
	unknownAspect // "North minimum" beside "North position": it may be a limit
)

func (a aspect) isLimit() bool { return a >= redLineAspect }

const (
	positionWords = `(?:(?:opening|stated|current|public) )?positions?|stance|demands?|prefers|preference`
	redLineWords  = `red[ -]?lines?`
	aspectWords   = positionWords + `|` + redLineWords + `|` + remarks.FallbackWords + `|` + remarks.BottomLineWords +
		`|interests?|priority|salience|weight|importance|flexibility|batna|rationale|reasons?|notes?|comments?|remarks?|sources?|confidence`
)

var (
	redLineHead    = anyOf(redLineWords + `|` + redLineWords + `\?`)
	fallbackHead   = anyOf(remarks.FallbackWords)
	bottomLineHead = anyOf(remarks.BottomLineWords)
	stanceHead     = anyOf(positionWords)
	aspectHead     = anyOf(aspectWords)
	aspectAfter    = grid.Pattern(`(?i)^(.+?)(?:['’]s?)?(?: ?[(（]|[ :,_–—-]+)(` + aspectWords + `)[)）]?$`) // for a heading as it is written
	aspectBefore   = grid.Pattern(`(?i)^(` + aspectWords + `)(?: of |: ?| [–—-] | ?[(（])(.+?)[)）]?$`)
)

// splitAspect divides a heading such as "North red line".
func splitAspect(heading string) (owner string, a aspect) {
	word := ""
	if aspectHead().MatchString(key(heading)) {
		word = heading
	} else if m := aspectAfter().FindStringSubmatch(heading); m != nil {
		owner, word = m[1], m[2]
	} else if m := aspectBefore().FindStringSubmatch(heading); m != nil {
		owner, word = m[2], m[1]
	}
	switch word = key(word); {
	case word == "":
		return heading, noAspect
	case redLineHead().MatchString(word):
		return owner, redLineAspect
	case fallbackHead().MatchString(word):
		return owner, fallbackAspect
	case bottomLineHead().MatchString(word):
		return owner, bottomLineAspect
	case !stanceHead().MatchString(word):
		return owner, otherAspect
	}
	if name, limit := splitAspect(owner); limit.isLimit() { // "North fallback position"
		return name, limit
	}
	return owner, positionAspect
}

// part names what a column has of its party: "red line".
func (c *Column) part() string {
	switch c.aspect {
	case redLineAspect:
		return "red line"
	case fallbackAspect:
		return "fallback"
	case bottomLineAspect:
		return "bottom line"
	case unknownAspect:
		return afterOwner(c.Heading, c.owner)
	}
	return "position"
}

var afterName = grid.Pattern(`^(?:['’]s?)?(?: ?[(（]([^()（）]+)[)）]|[ :,_–—-]+(.+))$`)

// afterOwner returns the words of a heading that follow a name, or "" if it does not begin with that name.
func afterOwner(heading, owner string) string {
	rest, begins := strings.CutPrefix(heading, owner)
	if !begins || owner == "" {
		return ""
	}
	if m := afterName().FindStringSubmatch(rest); m != nil {
		return m[1] + m[2]
	}
	return ""
}

var capitalisedWords = grid.Pattern(`^\p{Lu}\S*(?: \p{Lu}\S*)+$`)

// findAspects gives each column its owner and its aspect. A heading stays whole unless another column has
// the same owner: "Water sources" is an issue. A bare "Red line" that repeats belongs to the column before it.
func findAspects(columns []*Column) {
	headings, owners := map[string]int{}, map[string]int{}
	for _, c := range columns {
		headings[key(c.Heading)]++
	}
	before, anyShared := "", false
	for _, c := range columns {
		c.owner, c.aspect = splitAspect(c.Heading)
		if c.owner == "" && c.aspect != noAspect && headings[key(c.Heading)] > 1 {
			c.owner, c.Heading = before, strings.TrimSpace(before+" "+c.Heading)
		}
		before = c.owner
		owners[key(c.owner)]++
		anyShared = anyShared || c.owner != "" && c.aspect != noAspect && owners[key(c.owner)] > 1
	}
	for _, c := range columns {
		isShared := owners[key(c.owner)] > 1 || c.aspect.isLimit() || c.aspect == positionAspect && anyShared
		if c.owner == "" || !isShared {
			c.owner, c.aspect = c.Heading, noAspect
		}
	}
}

// findOwners gives a party the further columns that begin with its name, whatever word follows. So "North ideal"
// beside "North red line" is its position, and "North minimum" beside "North position" is no second party.
func findOwners(columns []*Column) {
	own := map[string][]*Column{}
	for _, c := range columns {
		own[key(c.owner)] = append(own[key(c.owner)], c)
	}
	isAlone := func(c *Column) bool {
		isPlan := author().MatchString(c.Heading) || namesPrivatePlan(c.Heading)
		return c.aspect <= positionAspect && len(own[key(c.owner)]) == 1 && !isPlan
	}
	for _, c := range columns {
		owner, a := splitAspect(c.Heading)
		hasOwn := slices.ContainsFunc(own[key(owner)], func(o *Column) bool { return o.aspect <= positionAspect })
		if a != positionAspect && (!a.isLimit() || hasOwn) {
			continue // beside "Sudan" and "Sudan red line", "Sudan Liberation Army" is a party
		}
		for _, o := range columns {
			part := key(afterOwner(o.Heading, owner))
			if o == c || part == "" || !isAlone(o) {
				continue
			}
			if a.isLimit() {
				o.owner, o.aspect = owner, positionAspect
				own[key(owner)] = append(own[key(owner)], o)
				break
			}
			if capitalisedWords().MatchString(afterOwner(o.Heading, owner)) { // "Sudan Liberation Army" beside "Sudan position"
				continue
			}
			if _, itsAspect := splitAspect(o.Heading); itsAspect == noAspect && !draftHead().MatchString(part) && !remarks.AnalystWord().MatchString(part) {
				c.owner, c.aspect, o.owner, o.aspect = owner, positionAspect, owner, unknownAspect
			}
		}
	}
}
