package tabled

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
)

func wordsOf(s string) []string {
	return strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.Nd) })
}

// SaysMore reports whether an id looks like the rest of a longer title: an import makes ids of titles, and
// they stay when a remark is cut from the title. A short id is the author's handle, which programs rely on.
// So an id says more only if it has several words, is longer than the title, and has a word that the title lacks.
func SaysMore(id, title string) bool {
	const cutOff = 30 // bytes: so long an id may have only the first words of its title
	words, inTitle := wordsOf(id), wordsOf(title)
	isLong := len(id) > len(strings.Join(inTitle, "-")) || len(id) >= cutOff
	return title != "" && len(words) > 1 && isLong && slices.ContainsFunc(words, func(word string) bool {
		return strings.ContainsFunc(word, unicode.IsLetter) && !slices.ContainsFunc(inTitle, func(w string) bool { return strings.HasPrefix(w, word) })
	})
}

// ids has the ids that are taken.
type ids map[string]bool

// shown returns the id under which a version has something that it names.
func (taken ids) shown(id, title string) string {
	if !SaysMore(id, title) {
		return id
	}
	kept := slices.DeleteFunc(wordsOf(id), func(word string) bool { return !slices.Contains(wordsOf(title), word) })
	if len(kept) == 0 {
		return taken.free("renamed")
	}
	return taken.free(strings.Join(kept, "-"))
}

// free takes an id, with a number if it needs one.
func (taken ids) free(stem string) string {
	id := stem
	for n := 2; taken[id]; n++ {
		id = fmt.Sprintf("%s-%d", stem, n)
	}
	taken[id] = true
	return id
}
