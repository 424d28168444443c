package model

import (
	"slices"
	"strconv"

	"github.com/parley-sim/parley/node/terms"
)

// Unsure marks what the author of a scenario doubts about a capital. A run ignores the marks.
type Unsure struct {
	RedLines [][]terms.Test // these are also the last items of Policy.RedLines
	Needs    [][]terms.Test // these are also the last items of Policy.Needs
	WalkAway bool
	Scores   []string // the terms whose points are unsure
}

// AcceptsValue reports whether the policy records a value as one that suits the capital. It does
// not look at limits or points. The policy can be nil.
func (p *Policy) AcceptsValue(x terms.Setting) bool {
	lists := func(t terms.Test) bool { return t.Term == x.Term && t.Holds([]terms.Setting{x}) }
	return p != nil && (p.AcceptsAll || slices.ContainsFunc(p.Accepts, func(item []terms.Test) bool { return slices.ContainsFunc(item, lists) }))
}

// limits returns all limits under a key of the file, "red_lines" or "needs", and the unsure ones.
func (p *Policy) limits(key string) (all, unsure [][]terms.Test) {
	if key == "needs" {
		return p.Needs, p.Unsure.Needs
	}
	return p.RedLines, p.Unsure.RedLines
}

// IsUnsure reports whether item i of RedLines or Needs is unsure: key is "red_lines" or "needs".
// It compares the tests, so it also holds for a copy of the policy that lacks some limits.
func (p *Policy) IsUnsure(key string, i int) bool {
	all, unsure := p.limits(key)
	return HasLimit(unsure, all[i])
}

// LimitPath returns where the file has item i of RedLines or Needs: key is "red_lines" or "needs".
// The path begins below the key "policy": see [github.com/parley-sim/parley/scenarios/edit.Places.At].
// The policy must be as it was read.
func (p *Policy) LimitPath(key string, i int) []string {
	all, unsure := p.limits(key)
	if firm := len(all) - len(unsure); i >= firm {
		return []string{"unsure", key, strconv.Itoa(i - firm)}
	}
	return []string{key, strconv.Itoa(i)}
}

// HasLimit reports whether a list of red lines or needs has one with exactly these tests.
func HasLimit(all [][]terms.Test, limit []terms.Test) bool {
	same := func(a, b terms.Test) bool {
		return a.Term == b.Term && a.Op == b.Op && slices.EqualFunc(a.Values, b.Values, terms.Value.Equal)
	}
	return slices.ContainsFunc(all, func(x []terms.Test) bool { return slices.EqualFunc(x, limit, same) })
}
