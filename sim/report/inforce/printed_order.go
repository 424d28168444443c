package inforce

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

var digits = regexp.MustCompile(`[0-9]+`)

// printedOrder returns the indexes of the rows, with item-2 before item-10. The rows themselves stay in
// alphabetical order, because programs can rely on that order in JSON.
func (t Told) printedOrder() []int {
	titles := make(map[string]string, len(t.Agenda))
	for i := range t.Agenda {
		titles[t.Agenda[i].ID] = t.Agenda[i].Title
	}
	order, keys := make([]int, len(t.Rows)), make([]string, len(t.Rows))
	for i, r := range t.Rows {
		name := strings.ToLower(cmp.Or(titles[r.Term], r.Term))
		order[i], keys[i] = i, digits.ReplaceAllStringFunc(name, sortableNumber)
	}
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(keys[a], keys[b]) })
	return order
}

// sortableNumber puts the length of a number before its digits, so that numbers sort correctly as text.
func sortableNumber(number string) string {
	number = strings.TrimLeft(number, "0")
	return fmt.Sprintf("%06d%s", len(number), number)
}
