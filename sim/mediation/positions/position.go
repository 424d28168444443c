package positions

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/parley-sim/parley/node/support/terse"
	"github.com/parley-sim/parley/sim/mediation/grid"
	"github.com/parley-sim/parley/sim/mediation/remarks"
)

var acronym = grid.Pattern(`^\p{Lu}[\p{Lu}./&+-]{1,7}$`)

// position is a holder's cell, in its parts.
type position struct {
	*holder
	row        int
	label      string // "" if nothing is known
	word       string // its key
	need       Limit
	conditions []string // see cutTrades
	like       *holder  // it has the value of that one
	reference  string   // the words that say so
	isPrivate  bool     // it is in a paper, and refers to a cell that is in none
	inDoubt    bool     // it is in a paper, and some of its words may be private
	isBound    bool     // its key begins like a limit on a number
	hidesLimit bool     // it speaks of a red line, but not as a remark after the value

	cells      []limitCell // see limitCells
	limitsRead bool
}

var (
	reference  = grid.Pattern(`(?i)^(same as|as|like|supports?|backs|agrees with|follows|aligned with) (.+)$`)
	noPosition = anyOf(`(?:no (?:(?:stated|known|clear|official|public|firm) )?(?:position|view|stance|preference|opinion|comment|answer|data|information)` +
		`(?: stated| known| yet| taken)?|` +
		`flexible|indifferent|undecided|(?:not|none) (?:stated|specified|mentioned|addressed)|unspecified)\.?`)
)

// positions reads the cells of a row, one for each holder.
func (x *wordReader) positions(row int) []*position {
	all := terse.Each(x.holders, func(h *holder) *position { return x.position(h, row) })
	at := map[*holder]*position{}
	for _, p := range all {
		at[p.holder] = p
	}
	for _, p := range all {
		if p.like == nil {
			continue
		}
		from := at[p.like]
		staysTabled := x.isTabled(from.holder)
		for n := 0; from.like != nil && n < len(all); n++ {
			from = at[from.like]
			staysTabled = staysTabled && x.isTabled(from.holder)
		}
		if p.isPrivate = x.isTabled(p.holder) && !staysTabled; p.isPrivate {
			continue
		}
		if from.like != nil || isBlank(from.word) {
			x.noteCell(row, p.column.at, "the party it refers to has no position here, so nothing is recorded.")
			continue
		}
		p.label, p.word, p.isBound = from.label, from.word, from.isBound
		x.likes = append(x.likes, fmt.Sprintf("%s (%s)", x.place(row, p.column.at), p.like.name()))
	}
	return all
}

func (x *wordReader) position(h *holder, row int) *position {
	p := &position{holder: h, row: row}
	if h.column == nil {
		return p
	}
	label, word := x.cell(row, h.column.at), x.word(row, h.column.at)
	p.inDoubt = x.isTabled(h) && remarks.InDoubt(label)
	if strings.Contains(word, "line") || strings.Contains(word, "only with") {
		label = p.cutRemarks(label)
		word = key(label)
	}
	m := reference().FindStringSubmatch(label)
	switch {
	case unknown().MatchString(word), noPosition().MatchString(word):
		x.unknown = append(x.unknown, x.place(row, h.column.at))
		return &position{holder: h, row: row}
	case m != nil && x.names.find(m[2]) != nil:
		p.like, p.reference = x.names.find(m[2]), label
		return p
	case m != nil && (strings.EqualFold(m[1], "same as") || acronym().MatchString(m[2])):
		x.noteCell(row, h.column.at, "no single party is called %s, so these words were read as a value.", grid.Quoted(m[2]))
	case remarks.MentionsRedLine(word) && sideOf(word).kind == noSide:
		p.hidesLimit = true
	}
	p.label, p.word, p.isBound = label, word, x.isBound(word)
	return p
}

// cutRemarks reads "(red line)" and a trade, and returns the cell without them.
func (p *position) cutRemarks(label string) string {
	label, p.need = cutRedLine(label)
	m := remarks.Trade().FindStringSubmatch(label)
	if m == nil {
		return label
	}
	_, p.conditions = cutTrades(key(m[1] + m[2]))
	return cmp.Or(strings.TrimSuffix(label, m[0]), onlyTrade)
}

// cutRedLine returns a cell without the remark "(red line)", and the limit that this stands for.
func cutRedLine(cell string) (string, Limit) {
	if !strings.Contains(strings.ToLower(cell), "line") {
		return cell, 0
	}
	remark := remarks.RedLineMark().FindString(cell)
	if remark == "" || remark == cell {
		return cell, 0
	}
	return strings.TrimSpace(strings.Replace(cell, remark, "", 1)), stance{unsure: strings.ContainsAny(remark, "?？")}.limit()
}

// onlyTrade stands for a cell that has a trade and no value: it is the mark that records nothing more.
const onlyTrade = "accepts?"
