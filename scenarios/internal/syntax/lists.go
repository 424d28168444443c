package syntax

import (
	"slices"
)

// Every reports whether something holds for all items.
func Every[T any](items []T, holds func(T) bool) bool {
	return !slices.ContainsFunc(items, func(x T) bool { return !holds(x) })
}

// Union returns a list with those items at its end that it lacks. The given list does not change.
func Union[T comparable](all []T, more ...T) []T {
	all = slices.Clip(all)
	for _, x := range more {
		if !slices.Contains(all, x) {
			all = append(all, x)
		}
	}
	return all
}

// NamesOf calls the function "name" for each item, and returns the results.
func NamesOf[T any](all []T, name func(*T) string) []string {
	names := make([]string, len(all))
	for i := range all {
		names[i] = name(&all[i])
	}
	return names
}
