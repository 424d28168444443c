package standing

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim/internal/matrix"
	"github.com/parley-sim/parley/sim/policy"
)

// Knowledge says why a value is known to suit a party.
type Knowledge int

// The kinds of knowledge.
const (
	Unknown Knowledge = iota
	InItsPaper
	Needed
	Listed
	HasPoints
)

// Suits says whether a value is known to suit a party.
func (b *Book) Suits(party string, x terms.Setting) Knowledge {
	p, text := matrix.PartyOf(b.Scenario, party), []terms.Setting{x}
	about := func(t terms.Test) bool { return t.Term == x.Term }
	needs := false
	if p.Policy != nil {
		for _, t := range slices.Concat(p.Policy.Needs...) {
			if about(t) && !t.Holds(text) {
				return Unknown
			}
			needs = needs || about(t)
		}
		if slices.ContainsFunc(p.Policy.RedLines, func(l []terms.Test) bool { return about(l[0]) && !matrix.SpansArticles(l) && policy.AllHold(l, text) }) {
			return Unknown
		}
	}
	switch {
	case needs:
		return Needed
	case slices.ContainsFunc(b.tabled[party], func(paper []terms.Setting) bool { return matrix.SameValue(matrix.ValueIn(paper, x.Term), &x.Value) }):
		return InItsPaper
	case p.Policy.AcceptsValue(x):
		return Listed
	case slices.ContainsFunc(p.Scores, func(s scenarios.Score) bool { return s.Term == x.Term }):
		return HasPoints
	}
	return Unknown
}
