package why

import (
	"context"
	"iter"
	"slices"
	"strings"

	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/explain/replay"
	"github.com/parley-sim/parley/sim/mediation/briefing"
	"github.com/parley-sim/parley/sim/mediation/feasible"
)

// Player plays a scenario on real Raft in virtual time. If the parameter "whole" is false, the
// report need not have the timeline and the record. A player must allow calls from several
// goroutines at the same time.
type Player func(ctx context.Context, s *model.Scenario, whole bool) (*sim.Report, error)

// raft returns the player as package replay needs it.
func (p Player) raft() replay.Raft {
	return func(ctx context.Context, s *model.Scenario) (*sim.Report, error) { return p(ctx, s, true) }
}

// changeSearch plays the scenario with changes. It looks for changes with which the plan reaches
// another outcome, the goal: see [Goal].
type changeSearch struct {
	*changeFinder
	ctx     context.Context
	player  Player
	replays *replay.Player
	budget  int // how many runs on real Raft are still allowed
	talks   int // see talksAllowed

	singles        []*trial           // the trials that playSingles plays
	misleading     int                // see Answer.misleading
	others         []*trial           // see isForOtherList
	begun, planned int                // how many runs have begun, and how many single changes and pairs there can be
	tried          Tried              // how many changes were tried, and with how many runs
	prospect       *feasible.Prospect // nil if the plan was adopted
	nearest        []*feasible.Deal   // its nearest texts that may be shown
	lead           []briefing.Line    // its words
	texts          map[uint64]bool    // the other texts that were played with no other change: see keyOfText
	textSucceeds   bool               // one of them leads to the goal
}

// newSearch returns a search that knows the changes to try.
func newSearch(ctx context.Context, f *changeFinder, player Player) (*changeSearch, error) {
	x := &changeSearch{changeFinder: f, ctx: ctx, player: player, budget: raftRunsAllowed(f.scenario, f.options),
		texts: map[uint64]bool{}, tried: Tried{ByKind: map[Kind]int{}, Plays: 1}}
	if f.base.On != string(sim.Direct) {
		x.tried.RealRuns = 1
	}
	stepped := map[string]bool{} // the lengths and times that change by a few steps: see shifts
	for _, c := range f.findChanges() {
		if c.idle && !f.tryAll {
			x.tried.Idle++
			continue
		}
		x.singles = append(x.singles, &trial{changes: []*Change{c}})
		x.tried.ByKind[c.Kind]++
		if c.onlySingle && c.Kind != KindRequirement {
			stepped[c.target] = true
		}
	}
	x.tried.Bounded = len(stepped)
	x.talks = talksAllowed(f.scenario, f.base, f.options)
	x.limitTalks()
	x.tried.Singles = len(x.singles) - x.tried.LongSingles
	x.planned = x.tried.Singles
	if !f.options.Singles && f.goal.moreConsent && x.tried.LongSingles == 0 {
		_, counts := pairsOf(x.singles)
		if x.hasTalksFor(counts.Pairs) {
			x.planned += counts.Pairs
		}
	}
	var err error
	x.replays, err = replay.New(ctx, f.scenario, f.base, replay.Options{})
	return x, err
}

// findFlips plays single changes and, unless the options or the goal say otherwise, changes
// together. It returns the trials that lead to the goal, and whether it has combined changes.
func (x *changeSearch) findFlips() (found []*trial, combined bool) {
	found, combined = x.playChanges()
	for i, t := range found {
		found[i] = x.withFewerExtenders(t)
	}
	return found, combined
}

func (x *changeSearch) playChanges() (found []*trial, combined bool) {
	x.play(x.playableSingles()...)
	found = x.smallestFlips(x.singles)
	if x.options.Singles || !x.goal.moreConsent && len(found) > 0 { // if one change can make an agreement fail, pairs are not tried
		return found, false
	}
	found = append(found, x.smallestFlips(x.playPairs())...)
	found = append(found, x.findAnswers(found)...)
	return append(found, x.findTexts(found)...), true
}

// playPairs plays the changes in pairs, and returns the pairs that lead to the goal. It leaves out
// changes that reach the goal alone, and those without a known outcome.
func (x *changeSearch) playPairs() (found []*trial) {
	needsNoPartner := func(t *trial) bool { return t.result != missed && t.result != tooLong && t.result != unpromising }
	pairs, n := pairsOf(slices.DeleteFunc(slices.Clone(x.singles), needsNoPartner))
	if x.tried.LongSingles > 0 { // then not all answers are tried together either
		x.tried.LongPairs = n.Pairs + n.PairsOfAnswers + n.PairsOfValues
		return nil
	}
	x.tried.PairsOfAnswers, x.tried.PairsOfValues = n.PairsOfAnswers, n.PairsOfValues
	if !x.hasTalksFor(n.Pairs) {
		x.tried.LongPairs = n.Pairs
		return nil
	}
	x.tried.Pairs, x.planned = n.Pairs, x.begun+n.Pairs
	var batch []*trial // there can be millions of pairs, so only some of them are in memory
	play := func() {
		x.play(batch...)
		found, batch = append(found, slices.DeleteFunc(batch, func(t *trial) bool { return !t.succeeds() })...), nil
	}
	for a, b := range pairs {
		if batch = append(batch, &trial{changes: []*Change{a, b}}); len(batch) == 512 {
			if play(); x.ctx.Err() != nil {
				break
			}
		}
	}
	play()
	return found
}

// pairsOf returns the pairs of single changes to try. The two changes of a pair must not change the
// same thing, and at least one of them must be a decision of a capital. It counts these pairs, and
// those that it leaves out because there are too many: see manyPairs.
func pairsOf(singles []*trial) (pairs iter.Seq2[*Change, *Change], n Tried) {
	var all []*Change
	for _, t := range singles {
		if !t.changes[0].onlySingle {
			all = append(all, t.changes[0])
		}
	}
	// Each level leaves out more: 1 pairs of two answers, 2 pairs of two values, 3 all pairs with a value.
	level := 0
	leftOutAt := func(a, b *Change) int {
		switch {
		case a.Kind == KindPosition && b.Kind == KindPosition:
			return 1
		case a.Kind == KindValue && b.Kind == KindValue:
			return 2
		case a.Kind == KindValue || b.Kind == KindValue:
			return 3
		}
		return 4
	}
	pairs = func(yield func(a, b *Change) bool) {
		for i, a := range all {
			isDecision := ranks[a.Kind] == 0
			for _, b := range all[i+1:] {
				fit := (isDecision || ranks[b.Kind] == 0) && !strings.HasPrefix(a.target, b.target) && !strings.HasPrefix(b.target, a.target)
				isOneChange := a.partOf != nil && a.partOf == b.partOf && len(a.partOf.Capitals) == 2
				if fit && !isOneChange && leftOutAt(a, b) > level && !yield(a, b) {
					return
				}
			}
		}
	}
	var at, matter [5]int // by level: all pairs that it leaves out, and those without an idle change
	for a, b := range pairs {
		if at[leftOutAt(a, b)]++; !a.idle && !b.idle {
			matter[leftOutAt(a, b)]++
		}
	}
	for left := matter[1] + matter[2] + matter[3] + matter[4]; left > manyPairs && level < 3; left -= matter[level] {
		if level++; level == 1 {
			n.PairsOfAnswers = at[1]
		} else {
			n.PairsOfValues += at[level]
		}
	}
	n.Pairs = at[1] + at[2] + at[3] + at[4] - n.PairsOfAnswers - n.PairsOfValues
	return pairs, n
}

// manyPairs is a limit that we chose. While there are more pairs of changes, playPairs leaves out
// those of two answers, for which findAnswers looks, too; then those of two values, for which
// findTexts does; then those of a value and another change. It tries all others.
const manyPairs = 1500

// smallestFlips returns the flips among trials with one change or with two: the trials that lead to
// the goal. It leaves out a flip if a smaller change of the same thing leads to the goal, too.
func (x *changeSearch) smallestFlips(all []*trial) []*trial {
	flips := slices.DeleteFunc(slices.Clone(all), func(t *trial) bool { return !t.succeeds() })
	keyOf := func(t *trial) (key [2]*Change) {
		copy(key[:], t.changes)
		return key
	}
	isFlip, atMost := map[[2]*Change]bool{}, map[*Change][]*Change{nil: {nil}} // atMost: the change itself, and all smaller ones
	for _, t := range flips {
		isFlip[keyOf(t)] = true
		for _, c := range t.changes {
			if atMost[c] == nil {
				atMost[c] = slices.DeleteFunc(slices.Clone(x.changes), func(o *Change) bool { return o != c && !c.isGreaterThan(o) })
			}
		}
	}
	return slices.DeleteFunc(flips, func(t *trial) bool {
		key := keyOf(t)
		return slices.ContainsFunc(atMost[key[0]], func(a *Change) bool {
			return slices.ContainsFunc(atMost[key[1]], func(b *Change) bool { return key != [2]*Change{a, b} && isFlip[[2]*Change{a, b}] })
		})
	})
}

// isGreaterThan reports whether the change c is greater than the change o. For example, c makes a
// vote a week longer, and o only a day longer. Or c replaces the whole rule of a stage, and o only
// one clause of this rule.
func (c *Change) isGreaterThan(o *Change) bool {
	return c.target == o.target && c.extent > o.extent || c.target != o.target && strings.HasPrefix(o.target, c.target)
}
