// Package terse has the small loops and conditions that many packages need, each as one expression.
// It knows nothing of Parley.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package terse

// Each converts each item. Like slices.Clone, it keeps nil apart from an empty list.
func Each[T, U any](all []T, convert func(T) U) []U {
	if all == nil {
		return nil
	}
	converted := make([]U, len(all))
	for i, x := range all {
		converted[i] = convert(x)
	}
	return converted
}

// Filter returns a new list of the items to keep, or nil if there are none.
func Filter[T any](all []T, keep func(T) bool) (kept []T) {
	for _, x := range all {
		if keep(x) {
			kept = append(kept, x)
		}
	}
	return kept
}

// Only returns some words if a condition holds, and otherwise "".
func Only(holds bool, words string) string {
	if holds {
		return words
	}
	return ""
}

// Plural returns one if n is 1, and otherwise many.
func Plural[N int | uint64](n N, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}
