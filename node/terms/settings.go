package terms

import (
	"slices"
	"strings"
)

// Amended returns a plan's terms after an amendment that sets some of them and drops others. The
// arguments can be in any order, and are not changed. The result is sorted by term.
func Amended(old, set []Setting, drop []string) []Setting {
	old, set = sortedByTerm(old), sortedByTerm(set)
	drop = slices.Clone(drop)
	slices.Sort(drop)
	text := make([]Setting, 0, len(old)+len(set))
	for _, x := range old {
		for len(set) > 0 && set[0].Term < x.Term {
			text, set = append(text, set[0]), set[1:]
		}
		isReplaced := len(set) > 0 && set[0].Term == x.Term
		_, isDropped := slices.BinarySearch(drop, x.Term)
		if !isReplaced && !isDropped {
			text = append(text, x)
		}
	}
	return append(text, set...)
}

// SameSettings reports whether two lists give the same terms the same values, in any order. Each
// list must have a term at most once.
func SameSettings(a, b []Setting) bool {
	isSame := func(x, y Setting) bool { return x.Term == y.Term && x.Value.Equal(y.Value) }
	return len(a) == len(b) && slices.EqualFunc(sortedByTerm(a), sortedByTerm(b), isSame)
}

// sortedByTerm makes a copy only if the settings are not sorted yet. Those in the state always are.
func sortedByTerm(settings []Setting) []Setting {
	byTerm := func(a, b Setting) int { return strings.Compare(a.Term, b.Term) }
	if slices.IsSortedFunc(settings, byTerm) {
		return settings
	}
	sorted := slices.Clone(settings)
	slices.SortFunc(sorted, byTerm)
	return sorted
}
