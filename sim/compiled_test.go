package sim_test

import (
	"reflect"
	"testing"

	"github.com/parley-sim/parley/scenarios"
	"github.com/parley-sim/parley/sim"
)

// TestBriefRuns checks that runs without sentences, in the memory of other runs, have the facts of
// ordinary ones.
func TestBriefRuns(t *testing.T) {
	factsOf := func(r *sim.Report) (all []any) {
		for _, p := range r.Plans {
			all = append(all, p.ID, p.Outcome, p.Version, p.DecidedAt, p.Terms, p.Tally)
			for _, why := range p.Because {
				all = append(all, why.Kind, why.Capitals, why.Terms)
			}
		}
		for _, f := range r.Findings {
			all = append(all, f.Held, f.Unjudged)
		}
		for _, it := range r.Timeline {
			if it.Move != nil {
				m := *it.Move
				m.SetsOff = nil // a brief run does not look for causes
				all = append(all, m)
			}
		}
		return append(all, r.Moves, r.Status(), r.Record[len(r.Record)-1].Move, len(r.Record))
	}
	for _, name := range scenarios.All() {
		file, text, err := scenarios.Open(name)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenarios.Parse(file, text)
		if err != nil {
			t.Fatal(err)
		}
		full, err := sim.Compile(s)
		brief, err2 := sim.CompileBrief(s)
		if err != nil || err2 != nil {
			t.Fatal(err, err2)
		}
		for seed := range int64(2) {
			want := factsOf(full.Play(seed))
			brief.Read(seed, func(r *sim.Report) {
				if got := factsOf(r); !reflect.DeepEqual(got, want) {
					t.Errorf("%s, seed %d: got\n%+v\nwant\n%+v", name, seed, got, want)
				}
			})
		}
	}
}
