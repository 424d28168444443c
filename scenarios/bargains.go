package scenarios

import (
	"math/big"
	"slices"

	"github.com/parley-sim/parley/node/terms"
)

// MaxDraftDeals is the number of deals up to which a capital that bargains surely finds its best
// draft. With more, it may have to stop early, and offers the best that it has found.
const MaxDraftDeals = 1_000_000

// Bargains reports whether a capital of the scenario bargains: see [Policy].
func (s *Scenario) Bargains() bool { return slices.ContainsFunc(s.Parties, Party.bargains) }

func (p Party) bargains() bool { return p.Policy != nil && p.Policy.Bargains }

// OpenedByBargainer returns the plan that a capital that bargains proposes by itself: the first
// one, if the script proposes none. Otherwise it returns nil.
func (s *Scenario) OpenedByBargainer() *Plan {
	if len(s.Plans) == 0 || !s.Bargains() ||
		slices.ContainsFunc(s.Script, func(x Step) bool { return x.Move != nil && x.Move.Verb == terms.VerbPropose }) {
		return nil
	}
	return &s.Plans[0]
}

// lintBargains warns if capitals bargain, but none of them can draft, or if they count points over
// more deals than they can compare.
func (p *linter) lintBargains(f value) {
	s := p.scenario
	first := slices.IndexFunc(s.Parties, Party.bargains)
	if first < 0 {
		return
	}
	key := f.at("capitals", s.Parties[first].Capital, "policy", "bargains").atKey()
	p.lintSingleValues(key)
	someone := func(lists ...[]string) bool {
		return slices.ContainsFunc(s.Parties, func(x Party) bool {
			return x.bargains() && !slices.ContainsFunc(lists, func(l []string) bool { return len(l) > 0 && !slices.Contains(l, x.Capital) })
		})
	}
	for i := range s.Plans {
		plan := &s.Plans[i]
		proc := s.Charter.Procedure(plan.Draft.Procedure)
		p.addWork(plan.Pos, len(s.Parties)*(1+len(proc.Amenders)+len(proc.Proposers)))
		closes := slices.ContainsFunc(proc.Stages, func(x terms.Stage) bool {
			return x.Decides == terms.AtClose || x.Decides.WaitsForAll() && x.Window == 0 && x.Closes == 0
		})
		switch {
		case !p.used[child("plans", plan.ID)]:
		case plan == s.OpenedByBargainer() && !someone(proc.Proposers):
			p.warn(key,
				`plan %q is never proposed; add a "propose" step to the script, or set "bargains: true" in a proposer's policy`,
				plan.ID)
		case !someone(proc.Amenders) && !p.hasProgram():
			p.warn(key, `the bargaining capitals cannot amend %q, so they will only vote; `+
				`set "bargains: true" in the policy for %s, or change "amenders"`, plan.ID, joinWords(proc.Amenders, "or"))
		case closes && !someone(proc.Amenders, proc.Proposers) && !p.hasProgram():
			p.warn(key, "bargaining on %q may stall: once all members have voted, it must be proposed again; "+
				`add a bargaining capital that may amend it to "proposers"`, plan.ID)
		}
	}
	deals := big.NewInt(1)
	for i := range s.Charter.Terms {
		t := &s.Charter.Terms[i]
		p.addWork(f.pos, len(s.Parties))
		if slices.ContainsFunc(s.Parties, func(x Party) bool { return slices.ContainsFunc(x.Scores, func(y Score) bool { return y.Term == t.ID }) }) {
			deals.Mul(deals, big.NewInt(draftValues(t, len(s.Charter.Capitals))))
		}
	}
	if deals.Cmp(big.NewInt(MaxDraftDeals)) > 0 {
		p.warn(key,
			"too many possible deals to compare (%s; limit: %d), so a bargaining capital may not find its best offer; "+
				"score fewer terms, or reduce the number of values", deals, MaxDraftDeals)
	}
}

// draftValues returns about how many values of a term a capital that bargains compares. It takes
// samples of long ranges, and of the sets of many capitals.
func draftValues(t *terms.Term, capitals int) int64 {
	const sample, most = 30, 256
	switch {
	case t.Kind == terms.KindFlag:
		return 2
	case t.Kind == terms.KindQuantity && t.Step > 0 && (t.Max-t.Min)/t.Step < most:
		return int64((t.Max-t.Min)/t.Step) + 1
	case t.Kind == terms.KindSet && len(t.Members) > 0:
		return 1 << min(len(t.Members), 8)
	case t.Kind == terms.KindSet:
		return 1 << min(capitals, 8)
	case len(t.Options)+len(t.Durations) > 0:
		return int64(len(t.Options) + len(t.Durations))
	}
	return sample
}
