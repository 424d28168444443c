package why_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/analysis/why"
	"github.com/parley-sim/parley/sim/simtest/grown"
)

// TestNegotiationsAreLimited checks that each change is played or counted as not tried, and that no
// claim rests on a run that is missing.
func TestNegotiationsAreLimited(t *testing.T) {
	text := string(grown.Sheet{Articles: 3, Parties: 2, Drafts: 1, Bargains: true, Seed: 1}.Scenario())
	player := testPlayer{t, sim.Direct}
	whole := explain(t, player, text, why.Options{Singles: true})
	if whole.Tried.LongSingles != 0 || whole.Goal.Name != "undone" {
		t.Fatalf("short talks: tried %+v for the goal %q; want all single changes, and an agreement", whole.Tried, whole.Goal.Name)
	}
	const runs = 8
	few := explain(t, player, text, why.Options{Negotiations: runs})
	if tried := few.Tried; tried.Singles != runs || tried.Singles+tried.LongSingles != whole.Tried.Singles || tried.Pairs != 0 || few.Exhaustive {
		t.Errorf("tried %+v (exhaustive: %t); want %d of %d single changes, and no pairs", tried, few.Exhaustive, runs, whole.Tried.Singles)
	}
	if len(few.Tried.ByKind) != len(whole.Tried.ByKind) || few.Tried.Plays > 3*runs {
		t.Errorf("tried %+v; want few runs, with each of the kinds %v", few.Tried, whole.Tried.ByKind)
	}
	if slices.ContainsFunc(few.Facts, func(f why.Fact) bool { return strings.Contains(f.Text, "No single capital") }) {
		t.Errorf("the facts %v claim more than was played", few.Facts)
	}
	if out := strings.Join(strings.Fields(printed(t, text, few)), " "); !strings.Contains(out, "single changes were skipped") {
		t.Errorf("the report does not say what was left out:\n%s", out)
	}
}

func TestLongTalksLeaveOutPairs(t *testing.T) {
	if testing.Short() {
		t.Skip("plays 200 negotiations")
	}
	text := string(grown.Sheet{Articles: 28, Parties: 5, Drafts: 1, Bargains: true}.Scenario())
	a := explain(t, testPlayer{t, sim.Direct}, text, why.Options{})
	if a.Tried.LongSingles != 0 || a.Tried.Pairs != 0 || len(a.Flips) == 0 && a.Tried.LongPairs == 0 {
		t.Errorf("tried %+v; want all single changes, and the pairs counted but not played", a.Tried)
	}
	if !slices.ContainsFunc(a.Facts, func(f why.Fact) bool { return len(f.Capitals) == 5 }) {
		t.Errorf("the facts %v do not say that each party can block", a.Facts)
	}
}
