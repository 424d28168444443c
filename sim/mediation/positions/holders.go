package positions

import (
	"slices"
	"strings"
	"unicode"

	"github.com/parley-sim/parley/node/support/terse"
)

// holder is whose positions a column in words has: a party, a draft, or nobody.
type holder struct {
	column  *Column   // nil for a party that has only columns of limits
	limits  []*Column // its red lines, fallbacks and the like
	party   *Party    // whose limits its cells can tell, or nil
	draft   *Draft
	inWords bool // it has a position that is no mark
}

// holders makes the parties and drafts of a sheet in words.
func (r *reader) holders(open []*Column) (all []*holder) {
	byName := map[string]*holder{}
	for _, c := range open {
		if c.Role != RoleParty {
			all = append(all, &holder{column: c, draft: &Draft{Title: c.Heading, Choices: map[*Article]Choice{}}})
			continue
		}
		h := byName[bare(c.owner)]
		if h == nil {
			p := &Party{Name: c.owner, Cells: map[*Article][]Cell{}, Written: map[*Article][]string{}, Refers: map[*Article][]string{}}
			h = &holder{party: p, draft: &Draft{Title: positionOf(p), By: p, Working: true, isAssumed: true, Choices: map[*Article]Choice{}}}
			byName[bare(c.owner)], r.Parties, all = h, append(r.Parties, p), append(all, h)
		}
		r.addPart(h.party, c)
		switch {
		case c.aspect.isLimit():
			h.limits = append(h.limits, c)
		case h.column != nil:
			r.mistake(r.body-1, c.at, "%s already has a column of this kind. Keep one, or call the other Notes.", c.owner)
		default:
			h.takePositions(c)
		}
	}
	return all
}

// takePositions gives a party its column. If the heading has "(by …)" and no private label, it has tabled these words.
func (h *holder) takePositions(c *Column) {
	h.column = c
	m := author().FindStringSubmatch(c.Heading)
	if m == nil || c.isPrivate() {
		return
	}
	h.draft.Working, h.draft.isAssumed, h.draft.Title = false, false, unquoted(m[1])
	if m[1] == "" || bare(m[1]) == bare(m[2]) {
		h.draft.Title = paperOf(h.party)
	}
}

// bare is the same for "the North" and "North".
func bare(name string) string { return strings.TrimPrefix(key(name), "the ") }

func isMediator(name string) bool { return bare(name) == "mediator" }

// paperOf is the title of a party's paper that has none, and positionOf that of what is assumed of a party.
func paperOf(p *Party) string    { return "Paper of " + p.Name }
func positionOf(p *Party) string { return "Position of " + p.Name }

// holderNames finds the holder that a cell such as "Same as GC" means.
type holderNames map[string]*holder // nil for a name that fits several

func namesOf(all []*holder) holderNames {
	names := holderNames{}
	for _, short := range []bool{true, false} { // a whole name wins over the initials of another
		found := holderNames{}
		for _, h := range all {
			for _, name := range h.names(short) {
				if other, taken := found[name]; taken && other != h {
					found[name] = nil
				} else {
					found[name] = h
				}
			}
		}
		for name, h := range found {
			names[name] = h
		}
	}
	return names
}

func (h *holder) name() string {
	if h.party != nil {
		return h.party.Name
	}
	return h.draft.Title
}

// names returns the whole name of a holder, or its initials and what stands in or before its brackets.
func (h *holder) names(short bool) []string {
	name := h.name()
	if !short {
		return []string{strings.Join(wordsOf(name), " ")}
	}
	before, inside, _ := strings.Cut(plainBrackets.Replace(name), "(")
	all := []string{strings.Join(wordsOf(before), " "), strings.Join(wordsOf(inside), " ")}
	capitalised := slices.DeleteFunc(strings.Fields(before), func(word string) bool { return !unicode.IsUpper([]rune(word)[0]) })
	if words := wordsOf(strings.Join(capitalised, " ")); len(words) > 1 {
		initials := strings.Join(terse.Each(words, func(word string) string { return string([]rune(word)[0]) }), "")
		all = append(all, initials, initials+"s")
	}
	return slices.DeleteFunc(all, func(name string) bool { return name == "" })
}

func (n holderNames) find(name string) *holder {
	name, _ = splitAspect(name) // "Supports North's position"
	return n[strings.Join(wordsOf(name), " ")]
}
