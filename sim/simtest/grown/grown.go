// Package grown writes scenarios for benchmarks and tests. Each is of an ordinary size in all
// respects but one, so that two of them show how the cost of a command grows with that one.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
package grown

import (
	"fmt"
	"math/rand/v2"
	"strings"
)

// Axis is the respect in which a scenario is large.
type Axis string

// The axes. Otherwise a scenario has 5 capitals and one plan with 6 terms of 3 options each.
const (
	Capitals Axis = "capitals"
	Weighted Axis = "weighted" // capitals, which vote by their population
	Terms    Axis = "terms"    // only two of them matter to a capital
	Scored   Axis = "scored"   // terms, for all of which every capital gives points
	Plans    Axis = "plans"    // all of them are open at the same time
	Duties   Axis = "duties"   // steps of the agreement, each of which requires the one before it
	Reports  Axis = "reports"  // violations that are reported and confirmed
)

// Scenario returns the text of a scenario that has n things of one kind.
func Scenario(axis Axis, n int) []byte {
	size := func(ordinary int, axes ...Axis) int {
		for _, a := range axes {
			if a == axis {
				return n
			}
		}
		return ordinary
	}
	terms, random := size(6, Terms, Scored), rand.New(rand.NewPCG(1, 1))
	eachTerm := func(value func() string) string {
		all := make([]string, terms)
		for i := range all {
			all[i] = fmt.Sprintf("t%d: %s", i, value())
		}
		return "{" + strings.Join(all, ", ") + "}"
	}
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }

	line("scenario: grown\nhorizon: 30d\ncapitals:")
	for i := range size(5, Capitals, Weighted) {
		limit, scores := map[int]string{1: ", red_lines: [{t0: o0}]", 2: ", needs: [{t1: o0}]"}[i], ""
		switch axis {
		case Duties, Reports: // the plan must be adopted
			limit = ""
		case Scored:
			scores = fmt.Sprintf(", walk_away: %d, scores: %s", 4*terms, eachTerm(func() string {
				return fmt.Sprintf("{o0: %d, o1: %d, o2: %d}", random.IntN(10), random.IntN(10), random.IntN(10))
			}))
		}
		line("  c%d: {weights: {population: %d}, policy: {replies_in: 6h..2d%s}%s}", i, 1+random.IntN(1400), limit, scores)
	}
	line("terms: %s", eachTerm(func() string { return "{choice: [o0, o1, o2]}" }))
	rule := "unanimous"
	if axis == Weighted {
		rule = "{all: [{share: 55%}, {share: 65%, of: population}, {no_objection_from: [c0, c1]}]}, decides: when-won"
	}
	line("procedures: {signing: {stages: [{rule: %s, window: 10d}]}}\nplans:", rule)
	for p := range size(1, Plans) {
		line("  p%d:\n    title: Plan %[1]d\n    terms: %s", p, eachTerm(func() string { return "o0" }))
	}
	switch axis {
	case Reports:
		line("    verified_by: c4")
	case Duties:
		line("    steps:\n      s0: {by: c0, within: 1d}")
		for i := 1; i < n; i++ {
			line("      s%d: {by: c%d, within: 1d, requires: s%d}", i, i%5, i-1)
		}
	}
	line("script:")
	for p := range size(1, Plans) {
		line("  - {at: %dm, propose: p%[1]d, by: c0}", p)
	}
	const day = 24 * 60 * 60
	at := func(halves int) int { return 3*day + halves*10*day/n } // spread over 20 days
	for i := range size(0, Duties) {
		line("  - {at: %ds, do: s%d, by: c%d}", at(2*i), i, i%5)
	}
	for i := range size(0, Reports) {
		line("  - {at: %ds, report: shots %d, of: p0, against: c1, by: c0}", at(2*i), i)
		line("  - {at: %ds, confirm: shots %d, by: c4}", at(2*i+1), i)
	}
	return []byte(b.String())
}
