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
	s := &settler{guesser: x, rows: x.valueRows(), walk: x.walkRow()}
	s.crosses = slices.ContainsFunc(open, func(c *Column) bool { return x.hasAny(c, isCross) })
	for _, c := range slices.Backward(open) {
		if c.Heading != "" {
			s.settle(c)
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

// settler goes through the columns from the right, since drafts usually stand before the parties.
type settler struct {
	*guesser
	rows         []valueRow
	walk         int
	crosses      bool // some column has marks against a value, so a tick is a mark for it
	partyFollows bool // a column to the right can only be a party
}

// contents says what the cells of a column look like.
type contents struct {
	filled, ticks, words int  // words: such as "refuses"
	ones, zeros          int  // 1 and 0, outside ranges
	picks                int  // numbers that could be a draft's: they repeat their value, or lie in their stretch
	several              bool // an article has more than one of ones and picks
}

func (s *settler) contentsOf(c *Column) (x contents) {
	picked := map[string]bool{}
	for _, row := range s.rows {
		word, label, before := s.word(row.at, c.at), s.label(row.at), x.ones+x.picks
		isSum := isNumeral(word) && sumRow().MatchString(label)
		if isUnticked(word) || isSum || s.spreads(row.at, c.at) {
			continue
		}
		switch x.filled++; {
		case isTick(word):
			x.ticks++
		case !isNumeral(word) && (stanceOf(word).word != "" || tradeStart().MatchString(word)):
			x.words++
		case row.stretch != nil:
			number, unit := cutUnit(word)
			n, err := cmp.Or(s.habit, bothThousands).read(number)
			if isPoints := pointsWord().MatchString(unit); err == nil && !isPoints && row.stretch.From <= n && n <= row.stretch.To {
				x.picks++
			}
		case word == "1":
			x.ones++
		case word == "0":
			x.zeros++
		case word == label:
			x.picks++
		}
		if x.ones+x.picks > before {
			x.several, picked[row.article] = x.several || picked[row.article], true
		}
	}
	return x
}

func (s *settler) settle(c *Column) {
	head, x := key(c.Heading), s.contentsOf(c)
	walks := s.walk != 0 && !isBlank(s.word(s.walk, c.at))
	named := draftHead().MatchString(head) || draftHead().MatchString(key(c.group)) || author().MatchString(head) || assumedFor().MatchString(head)
	picksOne := !walks && !x.several && x.ones+x.picks > 0 && x.ones+x.picks+x.zeros == x.filled
	// A party's heading can have "(confidential)" too, so then the cells must be those of a draft.
	named = named || namesPrivatePlan(c.Heading) || labelSuggestsPlan(c.Heading) && (picksOne || s.hasAny(c, isX) && x.words == 0)
	switch known := s.knownRole(c); {
	case s.wanted[c] != "":
	case known != "":
		c.Role = known
	case s.areParties && s.mustBeParty(c) && x.ticks == 0:
		c.Role = RoleParty
	case named && x.filled == 0 && !walks:
		c.Role, c.Says = RoleNotes, "a draft without values, which is left out"
	case x.ticks > 0 && (named || !s.crosses), named && x.words == 0 && !walks, picksOne && x.ones+x.zeros == 0:
		c.Role = RoleDraft
	case picksOne && s.partyFollows:
		c.Role, c.Doubt = RoleDraft, "Each 1 was read as an x, not as a party’s point."
	case picksOne:
		c.Role, c.Doubt = RoleParty, "Its numbers were read as points, not as the marks of a draft."
	default:
		c.Role = RoleParty
	}
	isCertain := x.words > 0 || walks || x.filled > 0 && !picksOne
	s.partyFollows = s.partyFollows || c.Role == RoleParty && isCertain
}
