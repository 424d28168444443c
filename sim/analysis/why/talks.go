package why

import (
	"cmp"
	"slices"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
)

const (
	// talksWork is the work for the single changes and pairs if capitals bargain. It is estimated from
	// the size of the talks, and not timed, so that the answer is the same everywhere.
	talksWork = 2_500_000

	// fewestTalks is enough for a change of each usual kind.
	fewestTalks = 8
)

// talksAllowed returns how many single changes and pairs are played, or 0 if there is no limit.
func talksAllowed(s *model.Scenario, base *sim.Report, o Options) int {
	if !s.Bargains() {
		return 0
	}
	articles := len(s.Charter.Terms)
	move := len(s.Charter.Capitals) + articles + articles*articles/250 // with many articles, the search for a draft takes over
	each := max(len(base.Record), 1) * move
	return cmp.Or(o.Negotiations, max(talksWork/each, fewestTalks))
}

// limitTalks marks the single changes for which no run is left. Each kind gets the same number of
// runs, spread evenly over its changes.
func (x *changeSearch) limitTalks() {
	if x.talks == 0 || len(x.singles) <= x.talks {
		return
	}
	byKind, shares := map[Kind][]*trial{}, map[Kind]int{}
	var kinds []Kind
	for _, t := range x.singles {
		kind := t.changes[0].Kind
		if byKind[kind] == nil {
			kinds = append(kinds, kind)
		}
		t.result, byKind[kind] = tooLong, append(byKind[kind], t)
	}
	for left, i := x.talks, 0; left > 0; i++ {
		if kind := kinds[i%len(kinds)]; shares[kind] < len(byKind[kind]) {
			shares[kind]++
			left--
		}
	}
	for kind, all := range byKind {
		for i := range shares[kind] {
			all[i*len(all)/shares[kind]].result = leftOut
		}
	}
	x.tried.LongSingles = len(x.singles) - x.talks
	x.tried.ByKind = shares
}

// playableSingles returns the single changes that limitTalks has left.
func (x *changeSearch) playableSingles() []*trial {
	return slices.DeleteFunc(slices.Clone(x.singles), func(t *trial) bool { return t.result == tooLong })
}

// hasTalksFor reports whether there are runs for some pairs, besides all single changes.
func (x *changeSearch) hasTalksFor(pairs int) bool {
	return x.talks == 0 || len(x.singles)+pairs <= x.talks
}

// playUntilOneSucceeds is like play. But if capitals bargain, it leaves out the trials after the first
// that leads to the goal.
func (x *changeSearch) playUntilOneSucceeds(all []*trial) {
	if x.talks == 0 {
		x.play(all...)
		return
	}
	for _, t := range all {
		x.play(t)
		if t.succeeds() {
			return
		}
	}
}

// blocksAllTalks reports whether bargainers can draft nothing that passes while a capital objects to
// every text. Then a run without their drafts shows the same failure. With them it takes a hundred
// times as long, since an objection without a reason gives the search for a draft nothing to go by.
func (x *changeSearch) blocksAllTalks(capital string) bool {
	if x.talks == 0 || x.goal.Name != "undone" {
		return false
	}
	if slices.ContainsFunc(x.scenario.Script, func(s model.Step) bool { return slices.Contains(s.By, capital) }) {
		return false // by proposing or amending, it would consent
	}
	return slices.ContainsFunc(x.roundsOf(x.view.ID), func(r *round) bool {
		isMember := slices.ContainsFunc(r.ballot.Voters(), func(v terms.Voter) bool { return v.ID == capital && v.Member })
		return isMember && !r.winsWithout(capital, terms.Object) && !r.winsWithout(capital, terms.Absent)
	})
}

// stopBargaining lets all bargainers only answer.
func (v *variant) stopBargaining() {
	for _, p := range v.Parties {
		if p.Policy != nil && p.Policy.Bargains {
			v.party(p.Capital).Policy.Bargains = false
		}
	}
}
