package why_test

import (
	"slices"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
)

const slowLine = `scenario: talks
capitals: [london, kyiv, moscow]
machines: {settle_within: 3s}
procedures: {talks: {stages: [{members: [kyiv, moscow], rule: unanimous, window: 2d}]}}
plans: {truce: {title: Truce}}
script:
  - {at: 0h, propose: truce, by: london}
  - {at: 1h, chair: london}
  - {at: 2h, slow: [moscow, everyone], by: 1s}
  - {at: 1d, consent: truce, by: kyiv}
  - {at: 1d12h, consent: truce, by: moscow}
`

func TestALineThatIsTooSlowNeedsFewRunsOnRaft(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: a search on real Raft")
	}
	player := testPlayer{t, sim.Virtual}
	files := func(a *why.Answer) (all []string) {
		for _, f := range a.Flips {
			all = append(all, f.File)
		}
		return all
	}
	chosen := explain(t, player, slowLine, why.Options{Singles: true})
	all := explain(t, player, slowLine, why.Options{Singles: true, RaftRuns: 200})
	if len(all.Flips) < 3 || !slices.Equal(files(chosen), files(all)) {
		t.Errorf("found %d changes, want the same as the %d of a search that plays all on real Raft", len(chosen.Flips), len(all.Flips))
	}
	if 3*chosen.Tried.RealRuns > all.Tried.RealRuns {
		t.Errorf("%d runs on real Raft, want at most a third of %d", chosen.Tried.RealRuns, all.Tried.RealRuns)
	}
	if chosen.Tried.LeftOut == 0 || all.Tried.LeftOut > 0 {
		t.Errorf("%d and %d changes count as not tried, want some, and none with --plays", chosen.Tried.LeftOut, all.Tried.LeftOut)
	}
}
