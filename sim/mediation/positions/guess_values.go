package positions

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/sim/mediation/remarks"
)

// rolesBesideValues tells drafts from parties in a table with one row for each value.
func (x *guesser) rolesBesideValues() {
	limits := x.limitColumns()
	open := slices.DeleteFunc(x.open(), func(c *Column) bool { return limits[c] != nil })
	isCross := func(word string) bool {
		return !isTick(word) && againstMark().MatchString(strings.TrimSuffix(word, "\ufe0f"))
	}
	rows, walk := x.valueRows(), x.walkRow()
	crosses := slices.ContainsFunc(open, func(c *Column) bool { return x.hasAny(c, isCross) }) // then a tick is a party's mark for a value
	for _, c := range open {
		if c.Heading != "" && x.wanted[c] == "" {
			x.settle(c, x.contentsOf(c, rows, walk), crosses)
		}
	}
	for c, party := range limits {
		if c.Role, c.owner = RoleParty, party.Heading; party.Role != RoleParty {
			c.quote("Its heading names no party.")
		}
	}
}

// limitColumns finds columns such as "North red line", each with the column "North".
func (x *guesser) limitColumns() map[*Column]*Column {
	open, owners := x.open(), map[string]*Column{}
	for _, c := range open {
		if owner, a := splitAspect(c.Heading); a <= positionAspect {
			owners[key(owner)] = c
		}
	}
	limits := map[*Column]*Column{}
	for _, c := range open {
		owner, a := splitAspect(c.Heading)
		if party := owners[key(owner)]; a.isLimit() && party != nil && owner != "" && x.knownRole(c) == "" && c.Role != RoleDraft {
			limits[c], c.aspect = party, a
		}
	}
	return limits
}

// valueRow is a row with a value.
type valueRow struct {
	at      int
	article string   // the key of its title
	stretch *Stretch // nil if its article is no range
}

func (x *guesser) valueRows() (rows []valueRow) {
	title, ranges := "", map[string]bool{}
	for i := x.body; i < len(x.words); i++ {
		title = cmp.Or(x.word(i, x.title), title)
		label := x.label(i)
		isWalk := isWalkRow(cmp.Or(x.word(i, x.title), label)) && (x.word(i, x.title) == "" || label == "")
		if label == "" || label == x.word(x.header, x.value) || isWalk {
			continue
		}
		row := valueRow{at: i, article: title}
		if strings.ContainsFunc(label, unicode.IsDigit) || openRow().MatchString(label) {
			row.stretch, _ = cmp.Or(x.habit, bothThousands).rowStretch(label)
		}
		rows, ranges[title] = append(rows, row), ranges[title] || row.stretch != nil
	}
	for i, row := range rows {
		if row.stretch == nil && ranges[row.article] { // one number of a range
			number, _ := cutUnit(x.label(row.at))
			n, _ := cmp.Or(x.habit, bothThousands).read(number)
			rows[i].stretch = &Stretch{From: n, To: n}
		}
	}
	return rows
}

// walkRow returns the row of the walk-aways, or 0.
func (x *guesser) walkRow() (like int) {
	for i := x.body; i < len(x.words); i++ {
		title, label := x.word(i, x.title), x.label(i)
		switch word := cmp.Or(title, label); {
		case remarks.WalkRow().MatchString(word):
			return i
		case remarks.LikeWalkRow().MatchString(word) && (title == "" || label == "") && slices.ContainsFunc(x.words[i], isNumeral):
			like = i
		}
	}
	return like
}

// contents counts the kinds of cells in a column.
type contents struct {
	filled, ticks, words int  // words: such as "refuses"
	bits                 int  // 1 and 0, outside ranges
	ranges               int  // the ranges in which it has a number, as a draft has
	walks                bool // it has a walk-away
}

func (x *guesser) contentsOf(c *Column, rows []valueRow, walk int) contents {
	has, ranges := contents{walks: walk != 0 && !isBlank(x.word(walk, c.at))}, map[string]bool{}
	for _, row := range rows {
		word := x.word(row.at, c.at)
		isSum := isNumeral(word) && sumRow().MatchString(x.label(row.at))
		if isUnticked(word) || isSum || x.spreads(row.at, c.at) {
			continue
		}
		switch has.filled++; {
		case isTick(word):
			has.ticks++
		case !isNumeral(word) && (stanceOf(word).word != "" || tradeStart().MatchString(word)):
			has.words++
		case row.stretch != nil:
			number, unit := cutUnit(word)
			n, err := cmp.Or(x.habit, bothThousands).read(number)
			if isPoints := pointsWord().MatchString(unit); err == nil && !isPoints && row.stretch.From <= n && n <= row.stretch.To {
				ranges[row.article] = true
			}
		case word == "1", word == "0":
			has.bits++
		}
	}
	has.ranges = len(ranges)
	return has
}

// settle gives a column its role. If its heading names none, it is a draft only with an x, or with one number in each range.
func (x *guesser) settle(c *Column, has contents, crosses bool) {
	head := key(c.Heading)
	named := draftHead().MatchString(head) || draftHead().MatchString(key(c.group)) || author().MatchString(head) || assumedFor().MatchString(head)
	picksOne := !has.walks && has.filled > 0 && has.ranges+has.bits == has.filled
	// A party's heading can have "(confidential)" too, so then the cells must be those of a draft.
	named = named || namesPrivatePlan(c.Heading) || labelSuggestsPlan(c.Heading) && x.hasAny(c, isX) && has.words == 0
	switch known := x.knownRole(c); {
	case known != "":
		c.Role = known
	case x.areParties && x.mustBeParty(c) && has.ticks == 0:
		c.Role = RoleParty
	case named && has.filled == 0 && !has.walks:
		c.Role, c.Says = RoleNotes, "a draft without values, which is left out"
	case has.ticks > 0 && (named || !crosses), named && has.words == 0 && !has.walks, picksOne && has.bits == 0:
		c.Role = RoleDraft
	case picksOne:
		c.Role = RoleParty
		x.mistake(x.body-1, c.at, "A 1 in this column can be a plan’s x or a party’s point. Choose with --column %s=draft or --column %[1]s=party.", c.Name)
	default:
		c.Role = RoleParty
	}
}
