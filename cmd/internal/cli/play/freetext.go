package play

import (
	"slices"
	"strings"
)

var (
	movesWithText   = []string{"say", "report"}
	movesNamingText = []string{"confirm", "object"} // their argument is a name, or the text of a report
	flagsWithText   = []string{"saying", "reason", "title", "value"}
)

// flag reads a word such as --as or --as=kyiv. The name is "" if the word is no flag.
func (w word) flag() (name, value string, hasValue bool) {
	if !strings.HasPrefix(w.typed, "-") {
		return "", "", false
	}
	return strings.Cut(strings.TrimLeft(w.typed, "-"), "=")
}

// placesOfText returns the verb of a move whose argument can be free text, and the indexes of that text's words.
func placesOfText(words []word) (verb string, places []int) {
	first := slices.IndexFunc(words, func(w word) bool { return w.bare != "parley" })
	if first < 0 || !slices.Contains(slices.Concat(movesWithText, movesNamingText), words[first].bare) {
		return "", nil
	}
	takesFlags := true
	for i := first + 1; i < len(words); i++ {
		switch name, _, hasValue := words[i].flag(); {
		case takesFlags && words[i].typed == "--":
			takesFlags = false
		case !takesFlags || name == "":
			places = append(places, i)
		case !hasValue: // each flag of these moves takes one
			i++
		}
	}
	return words[first].bare, places
}

// endsInFreeText reports whether the next letter of an unfinished line would belong to free text.
func endsInFreeText(line string) bool {
	words, _, _ := cutWords(line + "x") // a quote can still be open
	last := len(words) - 1
	if last < 1 {
		return false
	}
	if verb, places := placesOfText(words); slices.Contains(places, last) {
		return len(places) > 1 || slices.Contains(movesWithText, verb)
	}
	name, value, hasValue := words[last].flag()
	if !hasValue {
		name, value = strings.TrimLeft(words[last-1].typed, "-"), words[last].typed
	}
	return slices.Contains(flagsWithText, name) || name == "set" && strings.Contains(value, "=")
}
