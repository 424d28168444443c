package typed

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/parley-sim/parley/cmd/internal/cli/console"
	"github.com/parley-sim/parley/scenarios"
)

// name is an id, and another way to call it, which can be "".
type name struct{ id, other string }

// index finds ids by their spellings.
type index struct {
	ids           []string
	byID, byOther map[string][]string // by keyOf
	others        map[string][]string // by id
	longest       int                 // in bytes
}

var apostrophes = strings.NewReplacer("’", "'", "‘", "'")

func keyOf(word string) string { return apostrophes.Replace(scenarios.MatchKey(word)) }

func indexOf(lists ...[]name) *index {
	x := &index{byID: map[string][]string{}, byOther: map[string][]string{}, others: map[string][]string{}}
	for _, n := range slices.Concat(lists...) {
		x.add(n)
	}
	return x
}

func (x *index) add(n name) {
	note := func(by map[string][]string, key string) {
		if !slices.Contains(by[key], n.id) {
			by[key] = append(by[key], n.id)
		}
	}
	note(x.byID, keyOf(n.id))
	if n.other != "" && n.other != n.id {
		note(x.byOther, keyOf(n.other))
		x.others[n.id] = append(x.others[n.id], n.other)
	}
	x.ids = append(x.ids, n.id)
	x.longest = max(x.longest, len(n.id), len(n.other))
}

// find returns the one id that a word spells, or else the word. An id wins over another's name.
func (x *index) find(word string) (id string, isKnown bool) {
	key := keyOf(word)
	keepsSigns := func(id string) bool { return x.keepsSigns(word, id) }
	same := console.Those(x.byID[key], keepsSigns)
	if len(same) == 0 {
		same = console.Those(x.byOther[key], keepsSigns)
	}
	if len(same) == 1 {
		return same[0], true
	}
	id = scenarios.MatchID(word, same)
	return id, slices.Contains(same, id)
}

func (x *index) has(word string) bool {
	_, isKnown := x.find(word)
	return isKnown
}

// called is like find, but also takes a name from which a file would derive the id.
func (x *index) called(word string) string {
	if id, isKnown := x.find(word); isKnown {
		return id
	}
	if id := scenarios.MatchID(word, x.ids); x.keepsSigns(word, id) {
		return id
	}
	return word
}

// commas can stand between names, as in a file.
const commas = ",;،、，"

// piece is a name in an argument.
type piece struct {
	text string
	gap  string // the separators before it
}

// cut divides an argument at separators, except where they are part of a known name. The longest name wins.
// The result rest has the separators after the last piece.
func (x *index) cut(argument, separators string) (pieces []piece, rest string) {
	for {
		text := strings.TrimLeft(argument, separators+" ")
		if text == "" {
			return pieces, argument
		}
		end := x.endOfName(text, separators)
		pieces = append(pieces, piece{strings.TrimSpace(text[:end]), argument[:len(argument)-len(text)]})
		argument = text[end:]
	}
}

func (x *index) endOfName(text, separators string) int {
	reach := utf8.UTFMax * x.longest // another spelling can have more bytes
	for end := min(len(text), reach); end > 0; end-- {
		next, _ := utf8.DecodeRuneInString(text[end:])
		isBoundary := end == len(text) || strings.ContainsRune(separators, next)
		if isBoundary && x.has(text[:end]) {
			return end
		}
	}
	return strings.IndexAny(text+separators, separators)
}

// list reads names with commas between them, or a list in YAML.
func (x *index) list(arguments ...string) (ids []string) {
	for _, argument := range arguments {
		for _, item := range x.items(argument) {
			ids = append(ids, x.called(item))
		}
	}
	return ids
}

func (x *index) items(argument string) []string {
	pieces, _ := x.cut(argument, commas)
	items := console.NamesOf(pieces, func(p piece) string { return p.text })
	if len(console.Those(items, x.has)) == len(items) {
		return items
	}
	if x.has(x.called(argument)) {
		return []string{argument}
	}
	if inYAML := itemsInYAML(argument); inYAML != nil {
		return inYAML
	}
	return items
}
