package play

import (
	"slices"
	"strconv"
	"strings"

	"github.com/parley-sim/parley/sim/text"
)

// Vocabulary is what Tab completes.
type Vocabulary struct{ Commands, IDs, Names, PlanIDs, PlanNames []string }

// complete returns a line without its last word, and the words that begin as this does.
func (v Vocabulary) complete(line string) (head string, found []string) {
	if !endsInFreeText(line) {
		return v.completeWord(line)
	}
	if endsInSubjectOfReport(line) {
		plans := Vocabulary{IDs: v.PlanIDs, Names: v.PlanNames}
		if head, found = plans.completeWord(line); found != nil {
			return head, found
		}
	}
	return line, []string{" "} // the editor cannot tell a pasted tab from a typed one
}

// endsInSubjectOfReport reports whether a line ends in the first argument of report, which is a plan or begins a text.
func endsInSubjectOfReport(line string) bool {
	words, _, _ := cutWords(line + "x")
	verb, places := placesOfText(words)
	return verb == "report" && slices.Equal(places, []int{len(words) - 1})
}

func (v Vocabulary) completeWord(line string) (head string, found []string) {
	if _, _, err := Split(line); err != nil {
		return v.completeInQuotes(line)
	}
	start := strings.LastIndexAny(line, " ,/|") + 1
	head, begun := line[:start], line[start:]
	if slices.Contains([]string{"", "parley", "help"}, strings.TrimSpace(head)) {
		return head, beginningWith(begun, v.Commands)
	}
	if found = beginningWith(begun, v.IDs); found == nil {
		found = beginningWith(begun, v.Names)
	}
	for i, word := range found {
		if strings.ContainsAny(word, ` "'\`) {
			found[i] = strconv.Quote(word)
		}
	}
	if len(found) > 1 { // the editor writes what all have in common, which must not be less than was typed
		for i, word := range found {
			found[i] = withBeginning(begun, word)
		}
	}
	return head, found
}

func (v Vocabulary) completeInQuotes(line string) (head string, found []string) {
	start := strings.LastIndexAny(line, `"'`) + 1
	head, begun := line[:start], line[start:]
	quote := head[max(start-1, 0):]
	for _, name := range beginningWith(begun, v.Names) {
		if !strings.Contains(name, quote) {
			found = append(found, withBeginning(begun, name)+quote)
		}
	}
	return head, found
}

// withBeginning gives a word the case of the letters that were typed.
func withBeginning(begun, word string) string {
	if len(word) >= len(begun) && strings.EqualFold(word[:len(begun)], begun) {
		return begun + word[len(begun):]
	}
	return word
}

func beginningWith(begun string, words []string) (found []string) {
	for _, word := range words {
		if strings.HasPrefix(strings.ToLower(word), strings.ToLower(begun)) && text.OneLine(word) == word {
			found = append(found, word)
		}
	}
	return found
}
