package scenarios

import (
	"slices"
	"strings"
	"unicode"
)

// contrasts has pairs of words that look alike, but must never be suggested for each other. A word of
// three letters or more also stands for those that start with it, as min does for minimum.
var contrasts = [][2]string{
	{"vote", "veto"}, {"voted", "vetoed"}, {"voter", "vetoer"}, {"voting", "vetoing"},
	{"pass", "laps"}, {"lasted", "lapsed"}, {"abort", "adopt"}, {"elect", "reject"}, {"select", "reject"}, {"respect", "reject"},
	{"oppos", "propos"}, {"contest", "consent"}, {"dissent", "consent"}, {"assent", "dissent"}, {"assent", "absent"},
	{"announc", "denounc"}, {"accept", "except"}, {"recall", "call"}, {"resign", "sign"}, {"ensure", "unsure"},
	{"no", "do"}, {"no", "on"}, {"no", "go"}, {"nay", "say"}, {"nay", "yay"}, {"not", "now"},
	{"halt", "heal"}, {"seal", "heal"}, {"and", "any"}, {"never", "ever"}, {"neither", "either"},
	{"none", "one"}, {"none", "done"}, {"none", "some"},
	{"min", "max"}, {"minor", "major"}, {"least", "most"}, {"less", "more"}, {"lower", "upper"}, {"low", "high"},
	{"under", "over"}, {"before", "after"}, {"first", "last"}, {"pre", "post"}, {"start", "stop"}, {"start", "end"},
	{"inclu", "exclu"}, {"import", "export"}, {"intern", "extern"}, {"increas", "decreas"}, {"enabl", "disabl"},
	{"rearm", "disarm"}, {"offens", "defens"}, {"unilateral", "bilateral"}, {"asymmetr", "symmetr"},
	{"on", "off"}, {"online", "offline"}, {"in", "out"}, {"inside", "outside"}, {"with", "without"}, {"yes", "no"},
	{"north", "south"}, {"east", "west"},
}

// negatingPrefixes turn a word into its opposite.
var negatingPrefixes = []string{"un", "dis", "de", "in", "im", "il", "ir", "mis", "no", "non", "not", "anti"}

// mayReverse reports whether the written word could just as well be the opposite of a suggestion, or a
// misspelling of that opposite. Each part of a name such as max_troops can make the difference.
func mayReverse(written, suggestion string, known []string) bool {
	letters := []rune(strings.Join(nameParts(written), ""))
	distanceTo := func(word string) int { return distance(letters, []rune(word)) }
	parts := nameParts(suggestion)
	own := distanceTo(strings.Join(parts, ""))
	for i, part := range parts {
		before, rest := strings.Join(parts[:i], ""), strings.Join(parts[i:], "")
		for _, opposite := range contrastsOf(part) {
			if distanceTo(before+opposite+rest[len(part):]) <= own {
				return true
			}
		}
		for _, opposite := range negationsOf(rest) {
			// Most of these are not real words, so only a known one wins a tie.
			if d := distanceTo(before + opposite); d < own || d == own && slices.Contains(known, before+opposite) {
				return true
			}
		}
	}
	return false
}

// nameParts splits a name into its words, in lower case.
func nameParts(name string) []string {
	return strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return unicode.IsPunct(r) || unicode.IsSpace(r) })
}

// contrastsOf returns the opposites of a word according to [contrasts].
func contrastsOf(word string) (all []string) {
	for _, pair := range contrasts {
		for side, stem := range pair {
			if ending, found := strings.CutPrefix(word, stem); found && (ending == "" || len(stem) > 2) {
				all = append(all, pair[1-side]+ending)
			}
		}
	}
	return all
}

// negationsOf returns a word with each negating prefix, and without any that it has.
func negationsOf(word string) (all []string) {
	for _, prefix := range negatingPrefixes {
		all = append(all, prefix+word)
		if plain, found := strings.CutPrefix(word, prefix); found {
			all = append(all, plain)
		}
	}
	return all
}
