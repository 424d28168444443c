package bargain_test

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/deals"
	"github.com/parley-sim/parley/sim/policy"
	"github.com/parley-sim/parley/sim/policy/bargain"
)

// TestCompare checks the search against the analysis of deals and against trying each deal.
func TestCompare(t *testing.T) {
	improvable := 0
	for seed := range uint64(40) {
		s := parse(t, domain{parties: 2 + int(seed%2), terms: 4, values: 4, points: true, redLines: 1, walkAway: 10 + int(seed)*2, amenders: "m"}.text(seed))
		talks := bargain.Read(play(t, s, sim.Direct, 1).Record)[0]
		c := bargain.Compare(s, talks)
		want, err := deals.Analyze(t.Context(), s, deals.Options{})
		if err != nil {
			t.Fatal(err)
		}
		isNash := slices.ContainsFunc(want.Nash, func(d deals.Deal) bool { return len(bargain.Changed(d.Terms, c.Nash)) == 0 })
		if !c.Complete || isNash != (len(want.Nash) > 0) || (c.Nash != nil) != isNash {
			t.Errorf("%s: got the Nash point %v, want one of %v", s.ID, c.Nash, want.Nash)
		}
		if sample, all := c.Sample(1000); !all || len(sample) != len(allDeals(s)) {
			t.Errorf("%s: the sample has %d deals, want all %d", s.ID, len(sample), len(allDeals(s)))
		}
		better := func(text []terms.Setting) bool {
			gain := func(p *model.Party) terms.Number {
				return policy.ScoreOf(p.Scores, text) - policy.ScoreOf(p.Scores, talks.Last().Text)
			}
			return slices.ContainsFunc(c.Parties, func(p *model.Party) bool { return gain(p) > 0 }) &&
				!slices.ContainsFunc(c.Parties, func(p *model.Party) bool { return gain(p) < 0 || !accepts(s, p.Capital, text) })
		}
		exists := talks.Outcome == terms.Adopted && slices.ContainsFunc(allDeals(s), better)
		if exists != (c.Better != nil) || exists && !better(c.Better) {
			t.Errorf("%s: got the better deal %v; one exists: %t", s.ID, c.Better, exists)
		}
		if exists {
			improvable++
		}
	}
	if improvable < 3 {
		t.Errorf("%d deals could be improved, want at least 3", improvable)
	}
}

// TestNashBesideLimits has a capital with a red line and no sheet, which the Nash point does not count.
func TestNashBesideLimits(t *testing.T) {
	for _, tt := range []struct {
		scores, first string
		isLast        bool
		crosses       []string
	}{
		{`{"<= 1": 0, "> 1": 9}`, "2", true, nil},
		{`{"<= 1": 0, "> 1": 9}`, "1", false, nil},
		{`{"<= 3": 1, "> 3": 9}`, "2", false, []string{"south"}},
	} {
		s := parse(t, `scenario: made-up
capitals:
  north: {scores: {troops: `+tt.scores+`}}
  south: {policy: {bargains: true, red_lines: [{troops: "> 3"}]}}
terms: {troops: {quantity: 0..5}}
procedures: {talks: {amenders: north, stages: [{rule: unanimous}]}}
plans: {truce: {terms: {troops: `+tt.first+`}}}
script: [{at: 0h, propose: truce, by: north}]
`)
		talks := bargain.Read(play(t, s, sim.Direct, 1).Record)[0]
		c := bargain.Compare(s, talks)
		if isLast := len(bargain.Changed(talks.Last().Text, c.Nash)) == 0; isLast != tt.isLast || !slices.Equal(c.NashCrosses, tt.crosses) || accepts(s, "south", c.Nash) != (tt.crosses == nil) {
			t.Errorf("%+v: got the Nash point %v, which crosses the limits of %q", tt, c.Nash, c.NashCrosses)
		}
	}
}
