package model

import (
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// MaxDraftDeals is the number of deals up to which a capital that bargains surely finds its best
// draft. With more, it may have to stop early, and offers the best that it has found.
const MaxDraftDeals = 1_000_000

// Bargains reports whether a capital of the scenario bargains: see [Policy].
func (s *Scenario) Bargains() bool { return slices.ContainsFunc(s.Parties, Party.bargains) }

func (p Party) bargains() bool { return p.Policy != nil && p.Policy.Bargains }

// CountsPoints reports whether the capital's scores decide its votes: it also has a walk-away, concedes or bargains.
func (p *Party) CountsPoints() bool {
	concedes := p.Policy != nil && p.Policy.Concession != nil
	return len(p.Scores) > 0 && (p.WalkAway != nil || concedes || p.bargains())
}

// OpenedByBargainer returns the plan that a capital that bargains proposes by itself: the first
// one, if the script proposes none. Otherwise it returns nil.
func (s *Scenario) OpenedByBargainer() *Plan {
	if len(s.Plans) == 0 || !s.Bargains() ||
		slices.ContainsFunc(s.Script, func(x Step) bool { return x.Move != nil && x.Move.Verb == terms.VerbPropose }) {
		return nil
	}
	return &s.Plans[0]
}
