package scenarios

import (
	"slices"
	"strings"
)

// Nearest returns the known word that was most likely meant, or "". A synonym (adopted for passed)
// comes before a similar spelling. A look-alike with the opposite meaning (veto for vote, bound for
// unbound) is not suggested.
func Nearest(written string, known []string) string {
	lower := strings.ToLower(written)
	for _, m := range meanings {
		if slices.Contains(m.written, lower) && slices.Contains(known, m.word) {
			return m.word
		}
	}
	return nearestSpelling(written, known)
}

// nearestSpelling is like [Nearest], without synonyms. Similar words differ in up to a third of their
// letters or, if they are short, in one or two (kiev, kyiv).
func nearestSpelling(written string, known []string) string {
	best, least := "", len(written)+1
	w := []rune(strings.ToLower(written))
	if len(w) == 0 || len(w) > 64 {
		return ""
	}
	for _, k := range known {
		r := []rune(strings.ToLower(k))
		if len(r) > 64 || k == written {
			continue
		}
		if d := distance(w, r); d <= maxMistakes(max(len(w), len(r))) && d < least && d < len(w) && d < len(r) {
			best, least = k, d
		}
	}
	if mayReverse(written, best, known) {
		return ""
	}
	return best
}

// maxMistakes returns the greatest distance at which two words can still count as similar. The
// parameter "letters" is the length of the longer word.
func maxMistakes(letters int) int {
	if letters < 4 {
		return 1
	}
	return max(2, letters/3)
}

// distance returns the least number of changes that turn a into b. A change inserts, deletes or
// replaces one letter, or swaps two neighbours. This is the restricted Damerau distance (1964): no
// part of a word is changed twice.
func distance(a, b []rune) int {
	// These are three neighbouring rows of a table. In row i, the item j is the distance between
	// a[:i] and b[:j].
	before, above, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range above {
		above[j] = j
	}
	for i := 1; i <= len(a); i++ {
		row[0] = i
		for j := 1; j <= len(b); j++ {
			replace := above[j-1]
			if a[i-1] != b[j-1] {
				replace++
			}
			row[j] = min(above[j]+1, row[j-1]+1, replace)
			if i > 1 && j > 1 && a[i-1] == b[j-2] && a[i-2] == b[j-1] {
				row[j] = min(row[j], before[j-2]+1)
			}
		}
		before, above, row = above, row, before
	}
	return above[len(b)]
}

// suggest returns a hint on an unknown word, or "" if there is none.
func suggest(written string, known []string) string {
	if k := meantWord(written, known); k != "" {
		return "did you mean " + quote(k) + "?"
	}
	return ""
}
