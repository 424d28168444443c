package stress

import (
	"context"
	"reflect"
	"strings"
	"testing"

	"github.com/parley-sim/parley/node/terms"
	"github.com/parley-sim/parley/scenarios/model"
	"github.com/parley-sim/parley/sim"
	"github.com/parley-sim/parley/sim/simtest/grown"
	"github.com/parley-sim/parley/sim/text"
)

func TestAStreamStaysWithinItsBudget(t *testing.T) {
	if testing.Short() {
		t.Skip("NOT RUN with -short: a search on real Raft")
	}
	file := grown.Stream{Seed: 1, Proposals: 10, Window: "10s", Faults: []string{"at: 1s, crash: leader, for: 2s, repeat: 4, every: 5s"}}.Scenario()
	search := func(survives terms.Duration, cores int) *Result {
		runs := 0
		play := func(ctx context.Context, s *model.Scenario) (*sim.Report, error) {
			runs++
			r, err := sim.Play(ctx, s, sim.Options{})
			if err == nil {
				r.Raft.Messages = leastWork // as in a long stream
			}
			return r, err
		}
		r, err := Test(t.Context(), file, Options{Seed: 1, Play: play, Survives: survives, numCores: cores})
		if err != nil {
			t.Fatal(err)
		}
		if most := 2 + 5*runsOfCapital; runs > most {
			t.Errorf("got %d runs on Raft, want at most %d", runs, most)
		}
		return r
	}
	r := search(0, 1)
	var page strings.Builder
	if err := r.WriteText(&page, text.Options{Width: 1000}, ""); err != nil {
		t.Fatal(err)
	}
	if len(r.Findings) == 0 || strings.Count(page.String(), "Not tried, or tried only in part: ") != 1 {
		t.Errorf("want a finding, and once what was not tried:\n%s", &page)
	}
	if other := search(0, 4); !reflect.DeepEqual(other.NotTried, r.NotTried) || len(other.Findings) != len(r.Findings) {
		t.Errorf("not tried with four cores: %+v, but with one: %+v", other.NotTried, r.NotTried)
	}
	if r := search(oneSecond, 1); r.Failure() != "" || r.hasSurvived() || r.Unfinished() == "" {
		t.Errorf("an unfinished search gives the failure %q and the uncertainty %q, want only an uncertainty", r.Failure(), r.Unfinished())
	}
}

func TestSurvivesCountsSeconds(t *testing.T) {
	const file = `format: 2
capitals: [a, b, c]
procedure: {rule: unanimous, window: 10s}
script: [{at: 0s, propose: op, by: a}, {at: 4s, consent: op, by: [b, c]}]
`
	for survives, fails := range map[terms.Duration]bool{3: false, 8: true} {
		r, err := Test(t.Context(), []byte(file), Options{Seed: 1, Survives: survives, NoLonger: true})
		if err != nil {
			t.Fatal(err)
		}
		if (r.Failure() != "") != fails || r.Unfinished() != "" {
			t.Errorf("up to %s: got the failure %q and the uncertainty %q; want a failure: %t", survives, r.Failure(), r.Unfinished(), fails)
		}
	}
}
