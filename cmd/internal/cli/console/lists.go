package console

import (
	"slices"
	"strings"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim/text"
)

// NamesOf returns the name of each item of a list.
func NamesOf[T any](items []T, name func(T) string) []string {
	names := make([]string, len(items))
	for i, x := range items {
		names[i] = name(x)
	}
	return names
}

func CapitalIDs(c *terms.Charter) []string {
	return NamesOf(c.Capitals, func(x terms.Capital) string { return x.ID })
}

func PlanIDs(s *model.Scenario) []string {
	return NamesOf(s.Plans, func(x model.Plan) string { return x.ID })
}

func ProcedureNames(c *terms.Charter) []string {
	return NamesOf(c.Procedures, func(x terms.Procedure) string { return x.Name })
}

// DidYouMean returns the end of an error about an unknown word: `; did you mean "truce"?`, for
// example. If no known word is similar, it returns the parameter fallback.
func DidYouMean(written string, known []string, fallback string) string {
	if near := scenarios.Nearest(written, known); near != "" {
		return `; did you mean "` + near + `"?`
	}
	return fallback
}

// OneOf returns the end of an error about an unknown word. It suggests a similar known word or, if
// there is none, lists all known words: " (available: kyiv, moscow)", for example.
func OneOf(written string, known []string) string {
	if len(known) == 0 {
		return " (none available)"
	}
	return DidYouMean(written, known, " (available: "+strings.Join(known, ", ")+")")
}

// Those returns the ids for which a test is true. The result is never nil, so JSON has a list.
func Those(ids []string, test func(string) bool) []string {
	found := []string{}
	for _, id := range ids {
		if test(id) {
			found = append(found, id)
		}
	}
	return found
}

func And(ids []string) string { return text.Join(ids, "and") }

// Unique returns the words without repeats, in their order.
func Unique(words []string) []string {
	seen := map[string]bool{}
	return slices.DeleteFunc(slices.Clone(words), func(word string) bool {
		isRepeat := seen[word]
		seen[word] = true
		return isRepeat
	})
}
